/** What the files prove about the transactions at the end of a history. A logged transaction need not be committed. */
import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, countIndexes, epochOf } from '#api/history/log-ranges.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { partsOf } from '#zookeeper-files/log/record-view.ts';
import { isWrite, type Run } from './merge-logs.ts';
import { listTransactions, readRuns } from './read-runs.ts';
import { copiesOf, type History, rangesOfRuns } from './trace-history.ts';

/** Transactions of one leader that a later leader lacks, and of which no file shows that they were committed. */
export interface Proposals extends IndexRange {
  /** Identifies the first of them, also among several ensembles. */
  readonly id: string;
  /** The transaction before them, which can be of an earlier epoch. */
  readonly previous: number;
  readonly runs: readonly Run[];
  /** The time of the earliest known transaction of a later leader, or infinity. */
  readonly successorMs: number;
}

/** For each kind of proof, the last transaction after `common` that it shows to be committed, or 0. */
export function findCommitted(
  history: History,
  common: number,
  isMajority: (copies: readonly Copy[]) => boolean,
): Readonly<Record<'applied' | 'answered' | 'onMajority', number>> {
  const own = { from: common + 1, to: history.head.last };
  const parts = [...history.parts].filter(({ last }) => last > common).sort((a, b) => b.last - a.last);
  const holders = new Set<Copy>();
  const onMajority = parts.find((part) => {
    for (const copy of copiesOf(part)) holders.add(copy);
    return isMajority([...holders]);
  });
  return {
    applied: Math.max(
      parts.find(({ kind }) => kind === 'snapshot')?.last ?? 0,
      // A leader commits its whole history before it proposes anything.
      clipRanges(history.known, own).at(-2)?.to ?? 0,
    ),
    answered: lastAnswered(history, own),
    onMajority: onMajority?.last ?? 0,
  };
}

/**
 * A client can use a session only after its creation was committed. The exception is a local session: its server
 * proposes it together with its first ephemeral znode.
 */
function lastAnswered({ runs }: History, range: IndexRange): number {
  const opened = new Map<bigint, number>();
  let last = 0;
  for (const { scanner } of readRuns(runs, range)) {
    const { session, change, zxid } = scanner.txn();
    if (change.kind === 'createSession') opened.set(session, zxid);
    else if (change.kind === 'closeSession') opened.delete(session);
    else if (isWrite(scanner.opcode) && opened.has(session)) {
      const mayBeLocal = partsOf(change).some((it) => it.kind === 'create' && it.owner === 'session');
      if (!mayBeLocal) last = Math.max(last, opened.get(session) ?? 0);
      opened.delete(session);
    }
  }
  return last;
}

/** The transactions from `first` to the end, which `later` lacks. Null unless they are of one epoch and all readable. */
export function proposalsFrom(
  { runs, known, head }: History,
  first: number,
  later: History,
): Proposals | null {
  const [range, other] = clipRanges(known, { from: first, to: head.last });
  if (range === undefined || other !== undefined) return null;
  if (countIndexes(clipRanges(rangesOfRuns(runs), range)) < countIndexes([range])) return null;
  const [start] = listTransactions(runs, { from: range.from, to: range.from });
  const stamps = [
    ...later.runs.map((run) => ({ zxid: run.first, timeMs: run.firstTimeMs })),
    ...later.snapshots.flatMap((snapshot) => snapshot.stamps),
  ].filter(({ zxid }) => epochOf(zxid) > epochOf(range.to));
  return {
    ...range,
    id: `${range.from}-${start?.timeMs}`,
    previous: clipRanges(known, { from: 0, to: range.from - 1 }).at(-1)?.to ?? 0,
    runs,
    successorMs: stamps.reduce((min, { timeMs }) => Math.min(min, timeMs ?? min), Number.POSITIVE_INFINITY),
  };
}
