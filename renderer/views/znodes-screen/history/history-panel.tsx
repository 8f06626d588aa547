/** History tab: past changes to a znode, read from the log and backups. */

import { RefreshCw } from 'lucide-react';
import { useState } from 'react';
import type { PastChange, ZnodeHistory } from '#api/tree/znode-commands.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import { Button } from '#renderer/ui/button.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { SessionClientLink } from '../../shared/client-display/client-link.tsx';
import { useFailures } from '../../shared/commands/use-failures.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { VersionDiff } from './version-diff.tsx';

const changesMax = 200;

export function HistoryPanel(props: {
  readonly path: string;
  /** Null if the znode no longer exists. */
  readonly current: DecodedValue | null;
}) {
  const t = useTranslate();
  const { path, current } = props;
  const { query, refetch } = useQuery('znode.history', { path, count: changesMax });
  const [selected, setSelected] = useState<string | null>(null);
  const history = query.last?.value ?? null;
  if (history === null)
    return query.kind === 'failed' ? (
      <Message kind="failed" title={t('history.failed')} detail={<FailureText failure={query.failure} />}>
        <Button onClick={refetch}>{t('history.refresh')}</Button>
      </Message>
    ) : (
      <Message kind="waiting" title={t('history.reading')} detail={t('history.readingHelp')} />
    );
  const index = Math.max(
    0,
    history.changes.findIndex((change) => keyOf(change) === selected),
  );
  const change = history.changes[index];
  return (
    <div className="flex min-h-0 grow flex-col overflow-y-auto">
      <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1 px-3 py-2 text-xs text-ink-3">
        <HistoryRange history={history} />
        <StaleWarning history={history} current={current} />
        <Button
          className="ml-auto"
          disabled={query.kind === 'waiting'}
          icon={<RefreshCw size="0.875rem" aria-hidden />}
          onClick={refetch}
        >
          {query.kind === 'waiting' ? t('history.reading') : t('history.refresh')}
        </Button>
      </div>
      <div className="flex max-h-[40%] min-h-28 shrink-0 flex-col border-y border-line">
        <ChangeTable
          changes={history.changes}
          selected={change ?? null}
          onChoose={(entry) => setSelected(keyOf(entry))}
        />
      </div>
      {change !== undefined && (
        <VersionDiff key={keyOf(change)} history={history} index={index} change={change} current={current} />
      )}
    </div>
  );
}

function keyOf({ zxid, what }: PastChange): string {
  return `${zxid} ${what}`;
}

const operationLabels = {
  created: 'history.created',
  data: 'history.data',
  acl: 'history.acl',
  deleted: 'history.deleted',
} as const satisfies Record<PastChange['what'], LabelKey>;

function ChangeTable(props: {
  readonly changes: readonly PastChange[];
  readonly selected: PastChange | null;
  readonly onChoose: (change: PastChange) => void;
}) {
  const t = useTranslate();
  const age = useAge();
  const { count, bytes, dateTime } = useFormats();
  const failureColumns = useFailureColumns(props.changes);
  const columns: readonly Column<PastChange>[] = [
    {
      key: 'when',
      label: t('history.when'),
      track: 'minmax(7rem,1fr)',
      cell: ({ atMs }) => (atMs === 0 ? '–' : <span title={dateTime(atMs)}>{age(atMs)}</span>),
    },
    {
      key: 'what',
      label: t('history.operation'),
      track: 'minmax(6rem,1fr)',
      cell: ({ what }) => t(operationLabels[what]),
    },
    {
      key: 'version',
      label: t('history.version'),
      track: '4.5rem',
      align: 'end',
      cell: ({ version }) => count(version),
    },
    {
      key: 'size',
      label: t('history.size'),
      track: '5rem',
      align: 'end',
      cell: ({ sizeBytes }) => bytes(sizeBytes),
    },
    {
      key: 'who',
      label: t('sessions.name'),
      track: 'minmax(7rem,1fr)',
      cell: ({ session }) => (session === null ? t('history.ensemble') : <SessionClientLink id={session} />),
    },
    {
      key: 'through',
      label: t('history.via'),
      track: '5.5rem',
      cell: ({ origin }) => (origin === 0 ? '–' : t('common.member', { id: origin })),
    },
  ];
  return (
    <DataTable
      label={t('history.title')}
      columns={[...columns, ...failureColumns]}
      rows={props.changes}
      keyOf={keyOf}
      selected={props.selected === null ? null : keyOf(props.selected)}
      onOpen={props.onChoose}
      empty={<p className="px-3 py-2 text-ink-2">{t('history.none')}</p>}
    />
  );
}

function useFailureColumns(changes: readonly PastChange[]): readonly Column<PastChange>[] {
  const t = useTranslate();
  const localize = useLocalize();
  const failures = useFailures();
  /** The failure that began between a change and the one before it, which is the next row. */
  const failureBefore = (change: PastChange) => {
    const previousMs = changes[changes.indexOf(change) + 1]?.atMs ?? change.atMs;
    return failures.findLast(({ atMs }) => atMs > previousMs && atMs <= change.atMs);
  };
  const failureColumn: Column<PastChange> = {
    key: 'failure',
    label: t('history.afterFailure'),
    track: 'minmax(7rem,2fr)',
    cell: (change) => {
      const cause = localize(failureBefore(change)?.account.summary.headline ?? '');
      return (
        <span title={cause} className="text-warn">
          {cause}
        </span>
      );
    },
  };
  return changes.some(failureBefore) ? [failureColumn] : [];
}

function HistoryRange({ history }: { readonly history: ZnodeHistory }) {
  const t = useTranslate();
  const { reach, changes, more } = history;
  return (
    <span>
      {reach.index === 0
        ? t('history.complete')
        : t('history.range', { index: reach.index, zxid: hexId(reach.zxid) })}{' '}
      {more > 0 && t('history.more', { shown: changes.length, count: more })}
    </span>
  );
}

/** The history is not live, so warn if the znode changed after it was loaded. */
function StaleWarning(props: { readonly history: ZnodeHistory; readonly current: DecodedValue | null }) {
  const t = useTranslate();
  const { history, current } = props;
  const newest = current?.value.stat.mzxid;
  if (newest === undefined || BigInt(newest) <= BigInt(history.upTo)) return null;
  return <span className="text-warn">{t('history.stale')}</span>;
}
