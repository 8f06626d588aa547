/**
 * Finds the history of a quorum that has not logged a transaction since its election. For example, servers 1 and 2
 * enter epoch 2 after 0x100000020, and the log of server 3 ends at 0x100000025. By their zxids, all three have one
 * history. The epoch files show that the quorum has left it.
 */
import type { IndexRange } from '#api/history/log.ts';
import { clipRanges, includesIndex } from '#api/history/log-ranges.ts';
import { configPath } from '#base/path.ts';
import { isRejected, type Txn } from '#zookeeper-files/format/txn.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import { partsOf } from '#zookeeper-files/log/record-view.ts';
import { lastPartOf } from './last-part.ts';
import { hasLeftEpoch } from './lost-logs.ts';
import { isWrite } from './merge-logs.ts';
import { readRuns } from './read-runs.ts';
import type { Scan } from './scan-copies.ts';
import { type History, supersedingSnapshot } from './trace-history.ts';

/** A new ACL, a `multi` of checks such as Muster's test transaction, and a `reconfig` change no zxid in a snapshot's Stats. */
const leavesStamp = (txn: Txn) =>
  !isRejected(txn) &&
  partsOf(txn.change).some(
    (part) =>
      part.kind === 'create' ||
      part.kind === 'delete' ||
      (part.kind === 'setData' && part.path !== configPath),
  );

/** Whether a snapshot would show that it includes one of these transactions. */
function hasStamp({ runs, snapshots }: History, range: IndexRange): boolean {
  // The snapshot's name is its last zxid.
  if (snapshots.some(({ stamps }) => stamps.slice(0, -1).some(({ zxid }) => includesIndex([range], zxid))))
    return true;
  for (const { scanner } of readRuns(runs, range))
    if (isWrite(scanner.opcode) && leavesStamp(scanner.txn())) return true;
  return false;
}

/**
 * A snapshot that is named after the start of an epoch shows only its last transaction that changed a zxid in a Stat.
 * It also includes the following ones of earlier epochs, unless one of them would have left such a trace.
 */
export function lastIncluded(copy: Copy, history: History, last: number): number {
  const named = Math.max(0, ...history.snapshots.filter((it) => it.copy === copy).map(({ zxid }) => zxid));
  const range = { from: last + 1, to: named };
  if (named <= last || last === 0 || hasStamp(history, range)) return last;
  return clipRanges(history.known, range).at(-1)?.to ?? last;
}

/** Returns the beginning of `history` after which servers have entered a later epoch, or null if there is none. */
export function findIdleHistory(history: History, histories: readonly History[], scan: Scan): History | null {
  const entered = scan.copies.flatMap((copy) => {
    const own = hasLeftEpoch(copy, history.head.last) ? lastPartOf(copy, histories) : null;
    if (own?.history !== history) return [];
    const received = supersedingSnapshot(copy, own.part, history.snapshots);
    return { copy, part: received ?? own.part, isExact: received === undefined };
  });
  const [latest] = entered.toSorted((a, b) => b.part.last - a.part.last || +b.isExact - +a.isExact);
  if (latest === undefined || latest.part.last === 0) return null;
  const { last } = latest.part;
  const end = latest.isExact ? last : lastIncluded(latest.copy, history, last);
  if (end >= history.head.last) return null;
  const parts = [...history.parts].filter((part) => part.last <= last);
  return {
    ...history,
    head: parts.find((part) => part.kind === 'run' && part.last === last) ?? latest.part,
    parts: new Set(parts),
    runs: history.runs.filter((run) => run.last <= last),
    snapshots: history.snapshots.filter((snapshot) => snapshot.last <= last),
    known: clipRanges(history.known, { from: 0, to: last }),
    enteredBy: entered.map(({ copy }) => copy),
  };
}
