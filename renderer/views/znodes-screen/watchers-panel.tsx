/** The sessions that watch a znode, directly or through a recursive watch on an ancestor. */

import { sessionsListedMax, type WatchedPath } from '#api/tree/sessions.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectChroot } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { SessionLabel, useSessionsById } from './sessions/session-label.tsx';
import { WatchErrors } from './sessions/watch-errors.tsx';
import { watchKindLabels } from './sessions/watch-kinds.ts';
import { ZnodeLink } from './sessions/znode-link.tsx';

type Watcher = WatchedPath['watchers'][number] & { readonly path: string };

export function WatchersPanel(props: { readonly path: string }) {
  const t = useTranslate();
  const ageOf = useAge();
  const limits = useUnavailableReason('watchDetails');
  const chroot = useSelect(selectChroot);
  const text = props.path === '/' ? chroot || '/' : chroot + props.path;
  const { query } = useQuery(
    'watch.list',
    { text, exact: true, member: null, count: sessionsListedMax },
    { everyMs: 3_000 },
  );
  const list = query.last?.value;
  const paths = list?.paths.toReversed() ?? [];
  const rows = paths.flatMap(({ path, watchers }) => watchers.map((watcher) => ({ ...watcher, path })));
  const omitted = paths.reduce((sum, { total }) => sum + total, 0) - rows.length;
  const { sessions, failure: namesFailure } = useSessionsById(rows.map(({ session }) => session));
  const failure = query.kind === 'failed' ? query.failure : namesFailure;
  const columns: readonly Column<Watcher>[] = [
    {
      key: 'client',
      label: t('sessions.name'),
      track: 'minmax(12rem,3fr)',
      cell: ({ session }) => <SessionLabel id={session} session={sessions.get(session)} />,
    },
    {
      key: 'path',
      label: t('sessions.path'),
      track: 'minmax(8rem,2fr)',
      cell: ({ path }) => <ZnodeLink path={path} />,
    },
    {
      key: 'type',
      label: t('sessions.watchType'),
      track: 'minmax(8rem,2fr)',
      cell: ({ path, kinds }) =>
        kinds.map((kind) => t(watchKindLabels[kind])).join(', ') ||
        t(path === text ? 'sessions.notReported' : 'sessions.ifRecursive'),
    },
  ];
  return (
    <>
      {failure !== null && (
        <Banner tone="warn">
          <FailureText failure={failure} />
        </Banner>
      )}
      <WatchErrors errors={list?.errors} />
      {list === undefined ? (
        failure === null && <Message kind="waiting" title={t('sessions.readingWatches')} />
      ) : (
        <>
          <DataTable
            label={t('sessions.watcherList')}
            columns={columns}
            rows={rows}
            keyOf={({ path, session, member }) => `${member} ${session} ${path}`}
            empty={<Message kind="empty" title={t('sessions.noWatches')} />}
          />
          <p className="border-t border-line px-3 py-1.5 text-xs text-ink-3">
            {[omitted > 0 && t('sessions.more', { count: omitted }), ageOf(list.atMs), limits]
              .filter(Boolean)
              .join(' · ')}
          </p>
        </>
      )}
    </>
  );
}
