/** Incremental, cancellable search of one member's log, from newest to oldest. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { LogFound } from '../../../cluster/api/log.ts';
import type { Failure } from '../../store/failure.ts';
import { filterOf, type LogQuestion } from '../../store/log-question.ts';
import { selectIsLive } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';

/** Number of matches to find before pausing. */
const portion = 200;
/** Poll interval for new matches in follow mode. */
const followMs = 1_000;

export type FoundEntry = LogFound['entries'][number];

export interface LogSearchState {
  /** Newest first. */
  readonly found: readonly FoundEntry[];
  /** The member being searched. Null until the first response. */
  readonly member: number | null;
  readonly first: number;
  readonly last: number;
  /** Lowest index scanned so far. */
  readonly lookedFrom: number | null;
  readonly kind: 'searching' | 'stopped' | 'complete' | 'failed';
  readonly failure: Failure | null;
}

const begun: LogSearchState = {
  ...{ found: [], member: null, first: 1, last: 0, lookedFrom: null },
  ...{ kind: 'searching', failure: null },
};

export function useLogSearch(
  question: LogQuestion,
  { member, following }: { readonly member: number | null; readonly following: boolean },
) {
  const { ask } = useOperations();
  const live = useSelect(selectIsLive);
  const [state, setState] = useState(begun);
  const latest = useRef(state);
  /** Incremented per search, so that stale responses are ignored. */
  const run = useRef(0);
  /** Entries after this index were not applied yet and may change, so they are scanned again. */
  const settled = useRef(0);

  const show = useCallback((next: LogSearchState) => {
    latest.current = next;
    setState(next);
  }, []);

  const search = useCallback(async () => {
    run.current += 1;
    const mine = run.current;
    const wanted = latest.current.found.length + portion;
    show({ ...latest.current, kind: 'searching', failure: null });
    while (latest.current.found.length < wanted) {
      const { lookedFrom, member: known } = latest.current;
      const from = lookedFrom === null ? null : lookedFrom - 1;
      const answer = await ask('log.search', {
        ...{ member: member ?? known, filter: filterOf(question), from, direction: 'older', data: false },
        count: portion,
      });
      if (run.current !== mine) return;
      if (!answer.ok) return show({ ...latest.current, kind: 'failed', failure: answer.error });
      if (lookedFrom === null) settled.current = answer.value.applied;
      const { next, entries, ...marks } = answer.value;
      const found = [...latest.current.found, ...entries];
      const { first, last } = marks;
      const oldest = next === null ? first : next + 1;
      show({ ...latest.current, member: marks.member, first, last, found, lookedFrom: oldest });
      if (next === null) return show({ ...latest.current, kind: 'complete' });
    }
    show({ ...latest.current, kind: 'stopped' });
  }, [ask, member, question, show]);

  const lookForNew = useCallback(async () => {
    const mine = run.current;
    const from = settled.current + 1;
    const { member: known, lookedFrom } = latest.current;
    if (known === null || lookedFrom === null) return;
    const answer = await ask('log.search', {
      ...{ member: member ?? known, filter: filterOf(question), from, direction: 'newer', data: false },
      count: portion,
    });
    if (!answer.ok || run.current !== mine) return;
    const { entries, next, applied, first, last } = answer.value;
    const older = latest.current.found.filter(({ index }) => index < from);
    settled.current = Math.min(applied, next === null ? last : next - 1);
    show({ ...latest.current, first, last, found: [...entries.toReversed(), ...older] });
  }, [ask, member, question, show]);

  useEffect(() => {
    if (!live) return;
    show(begun);
    void search();
    return () => {
      run.current += 1;
    };
  }, [live, search, show]);

  const follows = live && following && state.kind !== 'searching' && state.kind !== 'failed';
  useEffect(() => {
    if (!follows) return;
    const timer = setInterval(() => void lookForNew(), followMs);
    return () => clearInterval(timer);
  }, [follows, lookForNew]);

  const stop = useCallback(() => {
    run.current += 1;
    show({ ...latest.current, kind: 'stopped' });
  }, [show]);
  return { state, more: search, stop };
}
