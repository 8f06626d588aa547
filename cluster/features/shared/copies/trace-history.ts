/**
 * Sorts runs and snapshots into histories. A zxid does not identify a transaction: an ensemble that restarts without
 * some of its data uses the same zxids again. A history is therefore traced backwards from its last transaction, and
 * takes only what the files connect to it.
 */
import type { IndexRange } from '#api/history/log.ts';
import { epochOf, epochZxids, mergeRanges } from '#api/history/log-ranges.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';
import type { Stamp } from '#zookeeper-files/tree/snapshot-summary.ts';
import { type EpochEnd, findEpochEnd } from './epoch-end.ts';
import type { Run } from './merge-logs.ts';
import type { Scan, Snapshot } from './scan-copies.ts';

export type Part = Run | Snapshot;

interface TraceOptions {
  readonly head: Part;
  /** Parts of other histories that the trees showed to belong to this one. */
  readonly adopted?: ReadonlySet<Part>;
  /** If true, a log that ends with a damaged record is assumed to contain the end of its epoch. */
  readonly usesDamagedEnds?: boolean;
}

export interface History extends Required<TraceOptions> {
  readonly parts: ReadonlySet<Part>;
  /** `runs` and `snapshots` are oldest first. */
  readonly runs: readonly Run[];
  readonly snapshots: readonly Snapshot[];
  /** The transactions that are known to exist: one range for each epoch. */
  readonly known: readonly IndexRange[];
  /** What preceded each epoch, if the files show that. */
  readonly epochEnds: ReadonlyMap<number, EpochEnd>;
  /** The copies that have entered a later epoch at its end. It is then the beginning of another history. */
  readonly enteredBy?: readonly Copy[];
}

/** Each history is named by a letter, which limits their number. */
const historiesMax = 26;

export const copiesOf = (part: Part): readonly Copy[] => (part.kind === 'run' ? part.copies : [part.copy]);

export const rangesOfRuns = (runs: readonly Run[]): IndexRange[] =>
  mergeRanges(runs.map(({ first, last }) => ({ from: first, to: last })));

/** The same request with another content: a tool has corrected the checksum of a corrupt record. */
export function isAltered(a: Run, b: Run): boolean {
  return a !== b && a.first === b.first && a.firstTimeMs === b.firstTimeMs && a.session === b.session;
}

/**
 * The snapshot of a later epoch that a server loads instead of replaying `part`. One beyond its `currentEpoch` does
 * not count, because it remains from an earlier history.
 */
export function supersedingSnapshot(
  copy: Copy,
  part: Part,
  snapshots: readonly Snapshot[],
): Snapshot | undefined {
  const current = typeof copy.currentEpoch === 'number' ? copy.currentEpoch : Number.POSITIVE_INFINITY;
  return snapshots
    .filter(
      ({ copy: owner, zxid }) =>
        owner === copy && epochOf(zxid) > epochOf(part.last) && epochOf(zxid) <= current,
    )
    .sort((a, b) => b.zxid - a.zxid)[0];
}

/** Adds histories to `traced` until every part is in one. A history with a higher zxid comes first. */
export function traceRemaining(scan: Scan, traced: readonly History[]): readonly History[] {
  const histories = [...traced];
  for (const part of newestFirst(scan))
    if (
      !histories.some(({ parts }) => parts.has(part)) &&
      histories.push(traceHistory(scan, { head: part })) > historiesMax
    )
      throw new Refusal(copiesErrors.tooDifferent());
  return histories;
}

export function traceHistory(
  scan: Scan,
  { head, adopted = new Set(), usesDamagedEnds = false }: TraceOptions,
): History {
  const trace = new Trace(scan, new Set([head, ...adopted]), usesDamagedEnds);
  trace.add(head);
  for (const part of newestFirst(scan)) if (part !== head && part.last <= head.last) trace.consider(part);
  const parts = [...trace.parts].reverse();
  const ends = [...parts.map(({ last }) => last), ...trace.stamps.map(({ zxid }) => zxid)];
  return {
    head,
    adopted,
    usesDamagedEnds,
    parts: trace.parts,
    runs: parts.filter((part) => part.kind === 'run'),
    snapshots: parts
      .filter((part) => part.kind === 'snapshot')
      .sort((a, b) => a.start - b.start || a.zxid - b.zxid),
    known: mergeRanges(ends.filter((to) => to > 0).map((to) => ({ from: epochOf(to) * epochZxids + 1, to }))),
    epochEnds: trace.epochEnds,
  };
}

function newestFirst({ runs, snapshots }: Scan): readonly Part[] {
  return [...runs, ...snapshots].sort((a, b) => b.last - a.last);
}

class Trace {
  readonly parts = new Set<Part>();
  /** The transactions that the snapshots of this history refer to. */
  readonly stamps: Stamp[] = [];
  readonly epochEnds = new Map<number, EpochEnd>();
  readonly #scan: Scan;
  readonly #required: ReadonlySet<Part>;
  readonly #usesDamagedEnds: boolean;
  /** The runs that end at each zxid. */
  readonly #variants = new Map<number, Run[]>();
  readonly #times = new Map<number, number>();
  /** The copies that hold a later part of this history, and so also the history before that part. */
  readonly #followers = new Set<Copy>();
  /** The copies that hold another transaction at a later zxid. */
  readonly #diverged = new Set<Copy>();
  #oldestRun: Run | null = null;
  #epoch = Number.POSITIVE_INFINITY;
  /** The highest zxid that can precede `#epoch`, once it is known. */
  #previousEnd: number | null = null;
  #snapshotStart = -1;

  constructor(scan: Scan, required: ReadonlySet<Part>, usesDamagedEnds: boolean) {
    this.#scan = scan;
    this.#required = required;
    this.#usesDamagedEnds = usesDamagedEnds;
    for (const run of scan.runs) this.#variants.set(run.last, [...(this.#variants.get(run.last) ?? []), run]);
  }

  /** Takes the parts in descending order. */
  consider(part: Part): void {
    if (epochOf(part.last) < this.#epoch) {
      this.#previousEnd ??= this.#findPreviousEnd();
      if (part.last > this.#previousEnd) return;
    }
    if (part.kind === 'snapshot') {
      if (part.last === 0 || this.#required.has(part) || (this.#agreesWithLogs(part) && this.#belongs(part)))
        this.add(part);
    } else if (this.#oldestRun?.last !== part.last) {
      const run = this.#rank(part.last).find(
        (variant) => this.#required.has(variant) || this.#belongs(variant),
      );
      if (run !== undefined) this.add(run);
    }
  }

  add(part: Part): void {
    this.parts.add(part);
    for (const copy of copiesOf(part)) this.#followers.add(copy);
    if (epochOf(part.last) < this.#epoch) [this.#epoch, this.#previousEnd] = [epochOf(part.last), null];
    if (part.kind === 'run') {
      this.#oldestRun = part;
      for (const other of this.#variants.get(part.last) ?? [])
        if (other !== part && !isAltered(other, part))
          for (const copy of other.copies) this.#diverged.add(copy);
      return;
    }
    this.#snapshotStart = Math.max(this.#snapshotStart, part.start);
    this.stamps.push(...part.stamps);
    for (const { zxid, timeMs } of part.stamps) if (timeMs !== null) this.#times.set(zxid, timeMs);
  }

  #findPreviousEnd(): number {
    const start = this.#epoch * epochZxids;
    const zxids = [...this.stamps.map(({ zxid }) => zxid), ...[...this.#required].map(({ last }) => last)];
    const applied = zxids.reduce((highest, zxid) => (zxid < start ? Math.max(highest, zxid) : highest), 0);
    const run = this.#oldestRun;
    const end =
      run !== null && epochOf(run.first) === this.#epoch
        ? findEpochEnd(this.#scan, run, this.#usesDamagedEnds)
        : null;
    if (end !== null && end.zxid >= applied) {
      this.epochEnds.set(this.#epoch, end);
      return end.zxid;
    }
    // With a later snapshot, comparing the trees decides about the rest. Without one, everything is needed.
    return this.#snapshotStart >= start || end !== null ? applied : start;
  }

  /** The variants of a run, with the likeliest predecessor first. */
  #rank(last: number): readonly Run[] {
    const next = this.#oldestRun;
    const scores = (run: Run) => [
      Number(this.#required.has(run)),
      run.copies.filter((copy) => this.#followers.has(copy)).length,
      run.places.filter(({ log }) => next?.places.some((place) => place.log === log)).length,
      run.lastTimeMs <= (next?.firstTimeMs ?? run.lastTimeMs) ? run.lastTimeMs : 0,
    ];
    const compare = (a: number[], b: number[]) =>
      b.map((score, at) => score - (a[at] ?? 0)).find(Boolean) ?? 0;
    return (this.#variants.get(last) ?? []).toSorted((a, b) => compare(scores(a), scores(b)));
  }

  #agreesWithLogs({ stamps }: Snapshot): boolean {
    return stamps.every(({ zxid, timeMs }) => {
      const [likeliest] = this.#rank(zxid);
      const run = this.#oldestRun?.last === zxid ? this.#oldestRun : likeliest;
      return timeMs === null || run === undefined || !this.#isFollowed(run) || run.lastTimeMs === timeMs;
    });
  }

  #isFollowed(part: Part): boolean {
    return copiesOf(part).some((copy) => this.#followers.has(copy));
  }

  #belongs(part: Part): boolean {
    const stamps = part.kind === 'run' ? [{ zxid: part.last, timeMs: part.lastTimeMs }] : part.stamps;
    if (stamps.some(({ zxid, timeMs }) => timeMs !== null && (this.#times.get(zxid) ?? timeMs) !== timeMs))
      return false;
    const next = this.#oldestRun;
    const timeOfLast = next?.last === part.last ? next.lastTimeMs : this.#times.get(part.last);
    if (timeOfLast === part.lastTimeMs) return true;
    const isAdjacent = part.last === this.#previousEnd || (next !== null && part.last >= next.first - 1);
    if (this.#isFollowed(part)) return (isAdjacent && part.kind === 'run') || this.#isInOrder(stamps);
    const isNeeded = isAdjacent || part.last >= this.#snapshotStart;
    return (
      isNeeded &&
      this.#isInOrder(stamps) &&
      !copiesOf(part).some((copy) => this.#hasDiverged(copy, part.last))
    );
  }

  /** One leader assigns all zxids and times of an epoch, so they have the same order. */
  #isInOrder(stamps: readonly Stamp[]): boolean {
    const next = this.#oldestRun;
    const known =
      next === null ? [...this.#times] : [...this.#times, [next.first, next.firstTimeMs] as const];
    return stamps.every(({ zxid, timeMs }) =>
      known.every(
        ([other, otherMs]) =>
          timeMs === null || epochOf(zxid) !== epochOf(other) || (zxid - other) * (timeMs - otherMs) >= 0,
      ),
    );
  }

  /** Compares a copy with the followers at the nearest zxids at which both have a record. */
  #hasDiverged(copy: Copy, zxid: number): boolean {
    if (this.#diverged.has(copy)) return true;
    const followedAt = ({ last }: Run) =>
      this.#variants.get(last)?.filter((run) => this.#isFollowed(run)) ?? [];
    const own = this.#scan.runs.findLast(
      (run) => run.last <= zxid && run.copies.includes(copy) && followedAt(run).length > 0,
    );
    return own !== undefined && !followedAt(own).some((run) => run === own || isAltered(run, own));
  }
}
