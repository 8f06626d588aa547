/** Finds out which copies have transactions in common. A zxid together with its time identifies one, even among several ensembles. */
import { epochOf, epochZxids } from '#api/history/log-ranges.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { Scan } from './scan-copies.ts';

/** Whether the logs of the copy begin with the first transaction of their history, so that no purge hides any. */
function hasWholeHistory({ runs, snapshots }: Scan, copy: Copy): boolean {
  const first = runs.find((run) => run.copies.includes(copy))?.first ?? 0;
  if (first % epochZxids !== 1) return false;
  const base = snapshots.findLast((it) => it.copy === copy && it.last < first);
  // Release 3.4 writes no snapshot of the empty tree.
  return base === undefined ? epochOf(first) <= 1 : base.last === 0;
}

export class SharedHistory {
  /** For each copy, the time of each transaction by its identity. */
  readonly #stamps = new Map<Copy, Map<string, number>>();
  readonly #written = new Set<Copy>();
  readonly #whole: ReadonlySet<Copy>;

  constructor(scan: Scan) {
    const { copies, runs, snapshots } = scan;
    this.#whole = new Set(copies.filter((copy) => hasWholeHistory(scan, copy)));
    for (const copy of copies) this.#stamps.set(copy, new Map());
    const add = (copy: Copy, zxid: number, timeMs: number, isWrite: boolean) => {
      this.#stamps.get(copy)?.set(`${zxid} ${timeMs}`, timeMs);
      if (isWrite) this.#written.add(copy);
    };
    for (const run of runs)
      for (const copy of run.copies) {
        add(copy, run.first, run.firstTimeMs, false);
        add(copy, run.last, run.lastTimeMs, run.writes > 0);
      }
    for (const { copy, stamps } of snapshots)
      for (const { zxid, timeMs } of stamps) if (timeMs !== null) add(copy, zxid, timeMs, true);
  }

  isWhole = (copy: Copy): boolean => this.#whole.has(copy);
  hasWrites = (copy: Copy): boolean => this.#written.has(copy);

  /** The given copies, and those that share a transaction with them directly or through others. */
  relatedTo(copies: readonly Copy[]): ReadonlySet<Copy> {
    const related = new Set(copies);
    for (const copy of related)
      for (const [other, stamps] of this.#stamps)
        if ([...stamps.keys()].some((key) => this.#stamps.get(copy)?.has(key))) related.add(other);
    return related;
  }

  /** Whether both were written at the same time. An ensemble that has lost its data begins anew only after the old history. */
  overlap(a: Copy, b: Copy): boolean {
    const first = this.#periodOf(a);
    const second = this.#periodOf(b);
    return first.fromMs < second.toMs && second.fromMs < first.toMs;
  }

  endsBefore = (a: Copy, b: Copy): boolean => this.#periodOf(a).toMs <= this.#periodOf(b).fromMs;
  /** The time of the copy's oldest known transaction. Further writes do not change it. */
  startOf = (copy: Copy): number => this.#periodOf(copy).fromMs;

  /** Without transactions, the period ends before it begins, and overlaps no other. */
  #periodOf(copy: Copy): { readonly fromMs: number; readonly toMs: number } {
    const times = [...(this.#stamps.get(copy)?.values() ?? [])].sort((x, y) => x - y);
    return { fromMs: times[0] ?? Number.POSITIVE_INFINITY, toMs: times.at(-1) ?? 0 };
  }
}
