/** Chooses the entries that the strips of the members' logs show, and compares each log with the leader's. */
import type { IndexRange } from '#api/history/log.ts';
import { countBelow, countIndexes, indexAt, mergeRanges } from '#api/history/log-ranges.ts';

export interface TermRun extends IndexRange {
  readonly term: number;
}

export interface StripLog {
  /** The last runs of entries with the same term, in ascending order. */
  readonly runs: readonly TermRun[];
  readonly commit: number;
}

/** A column with more than one index stands for entries that are left out. */
export type Column = IndexRange;

/** Older changes of the term are left out. */
const termsMax = 3;

/** The columns surround the ends of the logs, their commit indexes and the last changes of the term. */
export function stripColumns(logs: readonly StripLog[], columnsMax: number): readonly Column[] {
  const runs = logs.flatMap((log) => log.runs);
  const terms = [...new Set(runs.map(({ term }) => term))].sort((a, b) => b - a).slice(0, termsMax);
  const all = mergeRanges(runs);
  const total = countIndexes(all);
  const ends = logs.flatMap((log) => log.runs.slice(-1).map(({ to }) => to));
  const changes = terms.flatMap((term) =>
    runs.flatMap((run) => (run.term === term && run.from > (all[0]?.from ?? 0) ? run.from : [])),
  );
  const commits = logs.flatMap(({ commit }) => (commit >= (all[0]?.from ?? 0) ? commit : []));
  const anchors = [...ends, ...changes, ...commits].map((index) => countBelow(all, index));
  const chosen = new Set<number>();
  const widthOf = () => chosen.size + [...chosen].filter((position) => !chosen.has(position + 1)).length - 1;
  for (let distance = 0; distance < columnsMax; distance += 1) {
    for (const position of anchors.flatMap((anchor) => [anchor - distance, anchor + distance])) {
      if (position < 0 || position >= total || chosen.has(position)) continue;
      chosen.add(position);
      if (widthOf() > columnsMax) chosen.delete(position);
    }
  }
  const positions = [...chosen].sort((a, b) => a - b);
  return positions.flatMap((position, at) => {
    const next = (positions[at - 1] ?? position - 1) + 1;
    const column = { from: indexAt(all, position), to: indexAt(all, position) };
    return next < position
      ? [{ from: indexAt(all, next), to: indexAt(all, position - 1) }, column]
      : [column];
  });
}

export const runAt = ({ runs }: StripLog, index: number) =>
  runs.find(({ from, to }) => from <= index && index <= to);

/** The uncommitted entries of earlier terms that the leader does not have (Raft §5.3). Null if there are none. */
export function divergenceOf(log: StripLog, leader: StripLog | undefined): IndexRange | null {
  const last = log.runs.at(-1);
  const leaderTerm = leader?.runs.at(-1)?.term;
  if (last === undefined || leader === undefined || leaderTerm === undefined || last.term >= leaderTerm)
    return null;
  const shared = leader.runs.findLast(({ term }) => term === last.term);
  // Without that term among its runs, only an entry of another term at the same index is evidence.
  if (shared === undefined && runAt(leader, last.to) === undefined) return null;
  const from = Math.max(last.from, log.commit + 1, (shared?.to ?? 0) + 1);
  return from <= last.to ? { from, to: last.to } : null;
}
