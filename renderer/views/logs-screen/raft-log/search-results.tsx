/** Log search results, newest first, with search progress. */

import { countBelow, countIndexes } from '#api/history/log-ranges.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LogCriteria } from '#renderer/store/log-criteria.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { ExportButton } from '../../shared/text/export-button.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { EntryClient } from './entry-client.tsx';
import { ResultText } from './entry-result.tsx';
import { operationLabels } from './operation-labels.ts';
import { TermTag } from './term-tag.tsx';
import { useFormatIndex, useLogFormat } from './use-log-format.ts';
import { type FoundEntry, type LogSearchState, useLogSearch } from './use-log-search.ts';

export function SearchResults(props: {
  readonly query: LogCriteria;
  readonly member: number | null;
  readonly following: boolean;
  readonly selected: number | null;
  readonly onSelect: (index: number) => void;
}) {
  const t = useTranslate();
  const { query, member, following } = props;
  const { state, more, stop } = useLogSearch(query, { member, following });
  const columns = useColumns(query.path);
  return (
    <div className="flex min-w-0 grow flex-col">
      <SearchState state={state} onMore={() => void more()} onStop={stop} />
      <DataTable
        label={t('log.found')}
        columns={columns}
        rows={state.found}
        keyOf={({ index }) => String(index)}
        selected={props.selected === null ? null : String(props.selected)}
        onOpen={({ index }) => props.onSelect(index)}
        empty={
          state.kind === 'complete' && (
            <Message kind="empty" title={t('log.noMatches')} detail={t('log.noMatchesDetail')} />
          )
        }
      />
    </div>
  );
}

function SearchState(props: {
  readonly state: LogSearchState;
  readonly onMore: () => void;
  readonly onStop: () => void;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { found, member, ranges, scannedFrom, kind, failure } = props.state;
  const copies = useSelect((state) => state.copies?.copies);
  const total = countIndexes(ranges);
  const scanned = scannedFrom === null ? 0 : total - countBelow(ranges, scannedFrom);
  return (
    <div className="flex min-h-9 items-center gap-3 border-b border-line px-3 py-1 text-xs">
      <p role="status">
        {t('log.foundCount', { count: found.length })}
        {member !== null && (
          <span className="text-ink-3">
            {' '}
            {t('log.scanned', {
              scanned: count(scanned),
              total: count(total),
              member: copies?.[member - 1]?.name ?? member,
            })}
          </span>
        )}
      </p>
      {kind === 'searching' && (
        <>
          <span className="w-32">
            <ProgressBar label={t('log.searching')} done={total <= 0 ? null : scanned / total} />
          </span>
          <Button tone="quiet" onClick={props.onStop}>
            {t('log.searchStop')}
          </Button>
        </>
      )}
      {(kind === 'stopped' || kind === 'failed') && (
        <Button onClick={props.onMore}>{t('log.searchContinue')}</Button>
      )}
      {failure !== null && (
        <div role="alert" className="text-bad">
          <FailureText failure={failure} />
        </div>
      )}
      <span className="ml-auto">
        <ExportButton lines={() => found} name="log-search" disabled={found.length === 0} />
      </span>
    </div>
  );
}

/** For a `multi`, prefers the first path that matches the filter. */
function displayPath({ path, parts }: FoundEntry, filterPath: string | null): string | null {
  const match = parts?.first.find((part) => filterPath !== null && part.path.startsWith(filterPath));
  return match?.path ?? path;
}

function useColumns(filterPath: string | null): readonly Column<FoundEntry>[] {
  const t = useTranslate();
  const { count, clock, bytes } = useFormats();
  const { indexWidth } = useLogFormat();
  const formatIndex = useFormatIndex();
  return [
    {
      key: 'index',
      label: t('log.index'),
      track: indexWidth,
      align: 'end',
      cell: ({ index }) => <span className="font-mono text-xs">{formatIndex(index)}</span>,
    },
    { key: 'term', label: t('log.term'), track: '4rem', cell: ({ term }) => <TermTag term={term} /> },
    {
      key: 'time',
      label: t('log.time'),
      track: '7.5rem',
      cell: ({ timeMs }) => (
        <span className="font-mono text-xs text-ink-2">{timeMs === null ? '' : clock(timeMs)}</span>
      ),
    },
    {
      key: 'operation',
      label: t('log.operation'),
      track: '8.5rem',
      cell: ({ operation }) => t(operationLabels[operation]),
    },
    {
      key: 'path',
      label: t('log.path'),
      track: 'minmax(10rem,2fr)',
      cell: (entry) => (
        <span className="font-mono text-xs">
          {displayPath(entry, filterPath)}
          {entry.parts !== null && entry.parts.total > 1 && ` +${count(entry.parts.total - 1)}`}
        </span>
      ),
    },
    {
      key: 'result',
      label: t('log.result'),
      track: 'minmax(8rem,1fr)',
      cell: (entry) => <ResultText entry={entry} />,
    },
    {
      key: 'session',
      label: t('sessions.name'),
      track: '9.5rem',
      cell: (entry) => (
        <span className="text-xs">
          <EntryClient entry={entry} />
        </span>
      ),
    },
    {
      key: 'size',
      label: t('log.size'),
      track: '5rem',
      align: 'end',
      cell: ({ sizeBytes }) => <span className="text-xs">{bytes(sizeBytes)}</span>,
    },
  ];
}
