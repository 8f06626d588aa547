/** Table of watches grouped by path. */

import type { WatchedPath } from '#api/tree/sessions.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { SessionClientLink, useSessionsById } from '../shared/client-display/client-link.tsx';
import { FilterInput } from '../shared/client-display/filter-input.tsx';
import { WatchErrors } from '../shared/client-display/watch-errors.tsx';
import { watchKindLabels } from '../shared/client-display/watch-kinds.ts';
import { ZnodeLink } from '../shared/client-display/znode-link.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFormats } from '../shared/text/use-formats.ts';

const pathsMax = 500;
const watchersShown = 2;

export function WatchTable(props: { readonly text: string }) {
  const t = useTranslate();
  const ageOf = useAge();
  const { replace } = useOperations();
  const { query } = useQuery(
    'watch.list',
    { text: props.text, member: null, count: pathsMax },
    { everyMs: 3_000 },
  );
  const limits = useUnavailableReason('watchDetails');
  const list = query.last?.value ?? null;
  const columns = useColumns(list?.paths ?? []);
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1.5 border-b border-line px-3 py-2">
        <FilterInput
          label={t('sessions.searchPaths')}
          text={props.text}
          className="w-72"
          onText={(path) => replace({ screen: 'clients', part: 'watches', path })}
        />
        {list !== null && (
          <p className="text-xs text-ink-3">
            {t('sessions.watchTotal', { count: list.watches })}
            {' · '}
            {ageOf(list.atMs)}
            {list.more && (
              <strong className="ml-2 font-medium text-warn">
                {t('sessions.firstPaths', { count: list.paths.length })}
              </strong>
            )}
          </p>
        )}
        {limits !== null && <p className="text-xs text-ink-3">{limits}</p>}
      </div>
      <WatchErrors errors={list?.errors} />
      {query.kind === 'failed' && (
        <Banner tone="bad">
          <FailureText failure={query.failure} />
        </Banner>
      )}
      {list === null ? (
        query.kind === 'waiting' && <Message kind="waiting" title={t('sessions.readingWatches')} />
      ) : (
        <DataTable
          label={t('sessions.watchesByPath')}
          columns={columns}
          rows={list.paths}
          keyOf={({ path }) => path}
          empty={
            <Message kind="empty" title={t('sessions.noWatches')} detail={t('sessions.noWatchesDetail')} />
          }
        />
      )}
    </>
  );
}

function useColumns(paths: readonly WatchedPath[]): readonly Column<WatchedPath>[] {
  const { sessions } = useSessionsById(
    paths.flatMap(({ watchers }) => watchers.slice(0, watchersShown).map(({ session }) => session)),
  );
  const t = useTranslate();
  const { count } = useFormats();
  return [
    {
      key: 'path',
      label: t('sessions.path'),
      track: 'minmax(14rem,1fr)',
      order: ({ path }) => path,
      cell: ({ path }) => <ZnodeLink path={path} />,
    },
    {
      key: 'total',
      label: t('sessions.watchers'),
      track: '6rem',
      align: 'end',
      order: ({ total }) => total,
      cell: ({ total }) => count(total),
    },
    {
      key: 'who',
      label: t('sessions.watcherList'),
      track: 'minmax(22rem,2fr)',
      cell: ({ watchers, total }) => (
        <span className="text-xs">
          {watchers.slice(0, watchersShown).map(({ session, kinds }) => (
            <span key={session} className="mr-4">
              <SessionClientLink id={session} session={sessions.get(session)} />{' '}
              <span className="text-ink-3">{kinds.map((kind) => t(watchKindLabels[kind])).join(', ')}</span>
            </span>
          ))}
          {total > watchersShown && (
            <span className="text-ink-3">{t('sessions.more', { count: total - watchersShown })}</span>
          )}
        </span>
      ),
    },
  ];
}
