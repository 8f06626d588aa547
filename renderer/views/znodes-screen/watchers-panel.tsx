/** The clients that watch a znode, directly or through a recursive watch on an ancestor, and the watches that have fired. */

import type { FiredWatchView } from '#api/traffic/clients.ts';
import { type SessionView, sessionsListedMax, type WatchKind } from '#api/tree/sessions.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectChroot } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { ClientLink, SessionClientLink, useSessionsById } from '../shared/client-display/client-link.tsx';
import { FiredWatchText } from '../shared/client-display/fired-watch-text.tsx';
import { WatchErrors } from '../shared/client-display/watch-errors.tsx';
import { watchKindLabels } from '../shared/client-display/watch-kinds.ts';
import { ZnodeLink } from '../shared/client-display/znode-link.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useAge } from '../shared/text/use-age.ts';

const pollMs = 3_000;

interface Watcher {
  readonly session: string;
  /** Null for a watch that has fired and is not set. */
  readonly member: number | null;
  readonly path: string;
  readonly kinds: readonly WatchKind[];
  readonly fired?: FiredWatchView | undefined;
}

export function WatchersPanel(props: { readonly path: string }) {
  const t = useTranslate();
  const ageOf = useAge();
  const limits = useUnavailableReason('watchDetails');
  const chroot = useSelect(selectChroot);
  const text = props.path === '/' ? chroot || '/' : chroot + props.path;
  const { query } = useQuery(
    'watch.list',
    { text, exact: true, member: null, count: sessionsListedMax },
    { everyMs: pollMs },
  );
  const fired = useQuery(
    'watch.fired',
    { path: props.path, client: null, count: sessionsListedMax },
    { everyMs: pollMs, isEnabled: useCan('requests') },
  ).query.last?.value;
  const list = query.last?.value;
  const paths = list?.paths.toReversed() ?? [];
  const set = paths.flatMap(({ path, watchers }) => watchers.map((watcher) => ({ ...watcher, path })));
  const omitted =
    paths.reduce((sum, { total }) => sum + total, 0) -
    set.length +
    (fired ? fired.total - fired.watches.length : 0);
  const { sessions, failure: namesFailure } = useSessionsById(set.map(({ session }) => session));
  const failure = query.kind === 'failed' ? query.failure : namesFailure;
  const rows = withFirings(
    set.filter(({ session }) => !isOfConsole(sessions.get(session))),
    fired?.watches ?? [],
  );
  const columns = useColumns(text, sessions);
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
            rowHeight={2}
            keyOf={({ path, session, member, kinds }) => `${member} ${session} ${kinds} ${path}`}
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

const isOfConsole = (session: SessionView | undefined) =>
  session?.isOwn || session?.owner?.role === 'console';

/** The watches that were not set again come first. One that was set again is shown with its last firing. */
function withFirings(set: readonly Watcher[], firings: readonly FiredWatchView[]): readonly Watcher[] {
  const shown = firings.filter(({ client }) => client.role !== 'console');
  const renewed = new Map(
    shown.flatMap((it) => (it.setAgainAtMs === null ? [] : [[`${it.session} ${it.path}`, it] as const])),
  );
  return [
    ...shown
      .filter(({ setAgainAtMs }) => setAgainAtMs === null)
      .map((fired) => ({
        session: fired.session,
        member: null,
        path: fired.path,
        kinds: [fired.kind],
        fired,
      })),
    ...set.map((watcher) => ({ ...watcher, fired: renewed.get(`${watcher.session} ${watcher.path}`) })),
  ];
}

/** `shownPath` is absolute. Only a watch on an ancestor needs its path. */
function useColumns(
  shownPath: string,
  sessions: ReadonlyMap<string, SessionView>,
): readonly Column<Watcher>[] {
  const t = useTranslate();
  const hasRecord = useCan('requests');
  return [
    {
      key: 'client',
      label: t('sessions.name'),
      track: 'minmax(8rem,3fr)',
      cell: ({ session, fired }) => (
        <span className="text-xs">
          {fired ? (
            <ClientLink client={fired.client} />
          ) : (
            <SessionClientLink id={session} session={sessions.get(session)} />
          )}
        </span>
      ),
    },
    {
      key: 'type',
      label: t('sessions.watchType'),
      track: 'minmax(4.5rem,2fr)',
      cell: ({ path, kinds }) => (
        <span className="text-xs">
          {kinds.map((kind) => t(watchKindLabels[kind])).join(', ') ||
            t(path === shownPath ? 'sessions.notReported' : 'sessions.ifRecursive')}{' '}
          {path !== shownPath && <ZnodeLink path={path} />}
        </span>
      ),
    },
    hasRecord
      ? {
          key: 'state',
          label: t('sessions.state'),
          track: 'minmax(12rem,5fr)',
          cell: ({ fired }) => (
            <span className="block text-xs leading-3.5 whitespace-normal">
              {fired ? <FiredWatchText watch={fired} /> : t('clients.watchSet')}
            </span>
          ),
        }
      : {
          key: 'address',
          label: t('sessions.address'),
          track: 'minmax(9rem,3fr)',
          cell({ session }) {
            const client = sessions.get(session)?.client;
            return (
              client?.kind === 'connected' && <span className="font-mono text-xs">{client.address}</span>
            );
          },
        },
  ];
}
