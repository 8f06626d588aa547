/** The Log screen: the members' logs side by side, or search results. */

import { ArrowDown } from 'lucide-react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { countBelow, indexAt } from '#api/history/log-ranges.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ConflictingTail } from '#renderer/store/conflicting-tails.ts';
import { findConflictingTails } from '#renderer/store/conflicting-tails.ts';
import { entryAt, type LogState } from '#renderer/store/log.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { emptyLogCriteria, isEmptyCriteria, type LogCriteria } from '#renderer/store/log-criteria.ts';
import { selectEnsemble, selectMembers, selectRoute } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { SidePanelBoundary } from '#renderer/ui/error-boundary.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ExportButton } from '../../shared/text/export-button.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { EntryPanel } from './entry-panel.tsx';
import { IndexMarkerLegend } from './index-markers.tsx';
import { LogFilterBar } from './log-filter.tsx';
import { LogGrid } from './log-grid.tsx';
import { LogHelp } from './log-help.tsx';
import { LogJump } from './log-jump.tsx';
import { LogMarkLegend } from './log-mark.tsx';
import { type LogRange, locationText, logRange } from './log-rows.ts';
import { SearchResults } from './search-results.tsx';
import { useFormatIndex } from './use-log-format.ts';

const cleanupAgeMsMax = 120_000;

export function LogScreen() {
  const { navigate, replace, dispatch } = useOperations();
  const route = useSelect(selectRoute);
  const following = useSelect((state) => state.log.following);
  const { index, member, question } =
    route.screen === 'log'
      ? { question: emptyLogCriteria, ...route }
      : { question: emptyLogCriteria, index: null, member: null };
  const isSearching = !isEmptyCriteria(question);
  const [openingIndex] = useState(
    useSelect((state) => (index === null && !isSearching ? selectIndexBeforeCleanup(state) : null)),
  );
  useEffect(() => {
    if (openingIndex !== null) replace(logRoute(openingIndex, null, emptyLogCriteria));
  }, [openingIndex, replace]);
  const selectIndex = (to: number | null): void => navigate(logRoute(to, member, question));
  return (
    <div className="flex h-full flex-col bg-surface">
      <Toolbar onGo={(to) => navigate(logRoute(to, null, emptyLogCriteria))} />
      <LogFilterBar
        query={question}
        member={isSearching ? member : null}
        onSearch={(nextQuery, nextMember) => navigate(logRoute(null, nextMember, nextQuery))}
      />
      {isSearching ? (
        <div className="flex min-h-0 grow border-t border-line">
          <SearchResults
            query={question}
            member={member}
            following={following}
            selected={index}
            onSelect={selectIndex}
          />
          <SidePanelBoundary resetKey={index} onClose={() => selectIndex(null)}>
            {index !== null && <EntryPanel index={index} onClose={() => selectIndex(null)} />}
          </SidePanelBoundary>
        </div>
      ) : (
        <SideBySide
          index={index}
          onSelect={selectIndex}
          onFollow={() => dispatch({ kind: 'log.followed', following: true })}
        />
      )}
    </div>
  );
}

/** A workload that has just stopped fills the end of the log with its deletes. The last election shows more. */
function selectIndexBeforeCleanup(state: AppState): number | null {
  const { events } = state.eventList;
  const stop = events.findLast(({ kind }) => kind === 'workloadStopped' || kind === 'workloadStarted');
  if (stop?.kind !== 'workloadStopped' || state.nowMs - stop.atMs > cleanupAgeMsMax) return null;
  const ensemble = selectEnsemble(state);
  return ensemble?.members.find(({ id }) => id === ensemble.leader)?.report?.logTerms?.at(-1)?.from ?? null;
}

function logRoute(index: number | null, member: number | null, question: LogCriteria) {
  const route = { screen: 'log', index, member } as const;
  return isEmptyCriteria(question) ? route : { ...route, question };
}

function Toolbar({ onGo }: { readonly onGo: (index: number) => void }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const following = useSelect((state) => state.log.following);
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-x-4 gap-y-1.5 px-3 py-2">
      <h2 className="text-sm font-semibold">{t('log.title')}</h2>
      <span title={t('log.followHelp')} className="inline-flex">
        <Switch
          label={t('log.follow')}
          on={following}
          onChange={(on) => dispatch({ kind: 'log.followed', following: on })}
        />
      </span>
      <LogJump onGo={onGo} />
      <span className="ml-auto flex items-center gap-3">
        <LogMarkLegend />
        <LogHelp />
      </span>
    </div>
  );
}

function SideBySide(props: {
  readonly index: number | null;
  readonly onSelect: (index: number | null) => void;
  readonly onFollow: () => void;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const log = useSelect((state) => state.log);
  const members = useSelect(selectMembers);
  const columns = useSelect(selectLogColumns);
  const leader = useSelect((state) => selectEnsemble(state)?.leader ?? null);
  const tails = useMemo(() => findConflictingTails(log, { members, leader }), [log, members, leader]);
  const [visibleRange, setVisibleRange] = useState({ first: 0, last: 0 });
  const onVisibleRange = useCallback((first: number, last: number) => setVisibleRange({ first, last }), []);
  const { index } = props;
  const latest = logRange(log, index);
  // biome-ignore lint/correctness/useExhaustiveDependencies: keep the object while its content is unchanged.
  const range = useMemo(() => latest, [JSON.stringify(latest)]);
  const formatIndex = useFormatIndex();
  return (
    <>
      <CorruptionBanner log={log} onShow={props.onSelect} />
      <ConflictBanner tails={tails} leader={leader} onShow={props.onSelect} />
      <div className="flex min-h-0 grow border-t border-line">
        {log.members.size === 0 || columns.length === 0 ? (
          <Message kind="waiting" title={t('log.waiting')} />
        ) : range.count === 0 ? (
          <Message kind="empty" title={t('log.empty')} />
        ) : (
          <LogGrid range={range} selected={index} tails={tails} onVisibleRange={onVisibleRange} />
        )}
        <SidePanelBoundary resetKey={index} onClose={() => props.onSelect(null)}>
          {index !== null && <EntryPanel index={index} onClose={() => props.onSelect(null)} />}
        </SidePanelBoundary>
      </div>
      <footer className="flex h-8 shrink-0 items-center gap-3 border-t border-line px-3 text-xs whitespace-nowrap text-ink-3">
        {t('log.rowsShown', {
          first: formatIndex(visibleRange.first),
          last: formatIndex(visibleRange.last),
          total: count(Math.max(0, range.firstRow + range.count - 1)),
        })}
        {!log.following && (
          <Button tone="quiet" icon={<ArrowDown size="0.875rem" aria-hidden />} onClick={props.onFollow}>
            {t('log.toNewest')}
          </Button>
        )}
        <span className="ml-auto flex min-w-0 items-center gap-3">
          <IndexMarkerLegend hasFiles={[...log.members.values()].some(({ files }) => files !== undefined)} />
          <ExportButton name="log" lines={() => entriesIn(log, range, visibleRange)} />
        </span>
      </footer>
    </>
  );
}

/** Collects every member's loaded entries in the visible rows. */
function entriesIn(
  log: LogState,
  { ranges }: LogRange,
  { first, last }: { readonly first: number; readonly last: number },
) {
  const lines: unknown[] = [];
  for (let row = countBelow(ranges, first); row < countBelow(ranges, last + 1); row += 1) {
    for (const [member, memberLog] of log.members) {
      const entry = entryAt(memberLog, indexAt(ranges, row));
      if (entry !== undefined) lines.push({ member, ...entry });
    }
  }
  return lines;
}

function ConflictBanner(props: {
  readonly tails: ReadonlyMap<number, ConflictingTail>;
  readonly leader: number | null;
  readonly onShow: (index: number) => void;
}) {
  const t = useTranslate();
  const formatIndex = useFormatIndex();
  const { leader } = props;
  return [...props.tails.values()].map(({ member, from, to, term }) => (
    <Banner
      key={member}
      tone="warn"
      action={<Button onClick={() => props.onShow(from)}>{t('log.showConflict')}</Button>}
    >
      {t('log.conflictingTail', {
        count: to - from + 1,
        member,
        from: formatIndex(from),
        term: String(term),
        leader: leader ?? '',
      })}
    </Banner>
  ));
}

/** Shows the first corrupt record of each member. */
function CorruptionBanner(props: { readonly log: LogState; readonly onShow: (index: number) => void }) {
  const t = useTranslate();
  const copies = useSelect((state) => state.copies?.copies);
  return [...props.log.members].flatMap(([member, { files }]) =>
    (files?.corrupt ?? []).slice(0, 1).map((record) => (
      <Banner
        key={member}
        tone="bad"
        action={<Button onClick={() => props.onShow(record.index)}>{t('log.showConflict')}</Button>}
      >
        {t('log.corruptRecord', { member: copies?.[member - 1]?.name ?? member, ...locationText(record) })}
      </Banner>
    )),
  );
}
