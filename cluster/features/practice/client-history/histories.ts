/**
 * The successive histories of an ensemble, each with the acknowledged writes that it lacks. A recovery or a restore
 * continues an earlier state, so it can also bring back writes that were lost.
 */

import { epochOf, epochZxids } from '#api/history/log-ranges.ts';
import type { LostWrites } from '#api/recovery/lost-writes.ts';
import { isWithin } from '#base/path.ts';
import type { AcknowledgedWrites, HistoryGap } from './acknowledged-writes.ts';

const unbounded = Number.POSITIVE_INFINITY;
const historiesMax = 200;
const gapsMax = 200;
const noGaps: readonly HistoryGap[] = [];

/** The id of a file's ensemble if it states one, and the present id of the local ensemble. */
interface Origin {
  readonly cluster: string | null;
  readonly present: string;
}

/** The state that a recovery or a restore installs. */
export interface KeptState {
  /** Its last transaction. */
  readonly zxid: number;
  /** The last zxid of each term in a log, oldest first. A diverged log also lacks transactions below `zxid`. */
  readonly termEnds?: readonly number[] | undefined;
  /** The inclusive ranges of zxids that cannot be read. */
  readonly missing?: readonly { readonly from: number; readonly to: number }[];
  /** Only for a file. */
  readonly origin?: Origin;
}

/** A restore of a subtree changes only these znodes. */
export interface ChangedZnodes {
  readonly paths: ReadonlySet<string>;
  readonly isComplete: boolean;
}

/** A restore has given the `paths` within `root` their state in `kept`. */
export interface Merge {
  readonly kept: KeptState;
  readonly root: string;
  /** Null if they are not all known, such as after a restore that has stopped half-way. */
  readonly paths: ReadonlySet<string> | null;
  /** The last transaction in the backup that preceded it, or 0. */
  readonly beforeZxid: number;
}

/** What the services that replace data need from the record of the clients. */
export interface LossRecord {
  isOwn(origin: Origin): boolean;
  /** The acknowledged writes that clients would miss if `kept` were installed now. */
  preview(kept: KeptState, changed?: ChangedZnodes): LostWrites;
  /**
   * `kept` has been installed. `resumesAt` is the first zxid of the new history, if that is above all earlier ones.
   * The result reads the lost writes, to which a late report of a member can still add.
   */
  installed(kept: KeptState, resumesAt: number | null): () => LostWrites;
  /** Call this before a subtree is restored. Call the returned function when the restore has written anything. */
  beginMerge(): (merge: Merge) => void;
}

export class Histories {
  readonly #writes: AcknowledgedWrites;
  /** `from` is the first zxid of a history. The last one is the present. */
  #all: readonly { readonly from: number; readonly lacks: readonly HistoryGap[] }[] = [];
  /** A rebuild gives the ensemble a new id, and its earlier backups still belong to it. */
  readonly #earlierIds = new Set<string>();
  /** The writes that a restore of a subtree may or may not have undone. No list has them. */
  uncertainGaps: readonly HistoryGap[] = [];

  constructor(writes: AcknowledgedWrites) {
    this.#writes = writes;
  }

  get presentGaps(): readonly HistoryGap[] {
    return this.#all.at(-1)?.lacks ?? noGaps;
  }

  /** A new leader's history skips these ranges, the latest first. */
  elected(gaps: readonly HistoryGap[]): void {
    const [latest, earliest] = [gaps[0], gaps.at(-1)];
    if (latest === undefined || earliest === undefined) return;
    const inherited = latest.isFork ? this.presentGaps : this.#gapsAt(earliest.after);
    // The gap of an ordinary election has no write, and is not kept.
    const own = gaps.filter((gap) => gap.isFork || !this.#writes.within([gap]).next().done);
    if (own.length === 0 && inherited === this.presentGaps) return;
    this.#add(latest.isFork ? latest.after + 1 : latest.below, [...own, ...inherited]);
  }

  /** The gaps of a history that continues `kept`. The first is the one after its last transaction. */
  gapsAfter(kept: KeptState, { below, toMs }: Pick<HistoryGap, 'below' | 'toMs'>): readonly HistoryGap[] {
    const between = (after: number, limit: number) => ({ after, below: limit, fromMs: 0, toMs });
    const { zxid, origin, termEnds = [], missing = [] } = kept;
    if (origin !== undefined && origin.cluster !== null && !this.isOwn(origin)) return [between(0, below)];
    // ZooKeeper servers without data may have started another history, with zxids that were already used. A
    // recovery from the intact server discards that one instead.
    const isDiscardedFork = (gap: HistoryGap) =>
      gap.isFork === true && zxid > this.#writes.highestZxid({ fromMs: gap.toMs, toMs });
    // The log of a rebuilt ensemble has the earlier writes without their terms.
    const start = this.#all.findLast(({ from }) => from <= zxid)?.from ?? 0;
    return [
      between(zxid, below),
      ...termEnds
        .slice(1)
        .map((end, index) => between(Math.max(termEnds[index] ?? 0, start - 1), epochOf(end) * epochZxids)),
      ...missing.map(({ from, to }) => between(from - 1, to + 1)),
      ...this.#gapsAt(zxid).map((gap) =>
        isDiscardedFork(gap) ? { after: gap.after, below, fromMs: gap.toMs, toMs } : gap,
      ),
    ];
  }

  installed(kept: KeptState, end: Pick<HistoryGap, 'below' | 'toMs'>): void {
    this.#add(end.below === unbounded ? kept.zxid + 1 : end.below, this.gapsAfter(kept, end));
    if (kept.origin !== undefined) this.#earlierIds.add(kept.origin.present);
  }

  /** The restore has written with zxids from `end.below` up to `lastZxid`. */
  merged(
    { kept, root, paths, beforeZxid }: Merge,
    end: Pick<HistoryGap, 'below' | 'toMs'>,
    lastZxid: number,
  ): void {
    if (paths === null) {
      const undone = this.gapsAfter(kept, end).map((gap) => ({
        ...gap,
        covers: (path: string) => isWithin(path, root),
      }));
      this.uncertainGaps = [...this.uncertainGaps, ...undone].slice(-gapsMax);
      return;
    }
    const restricted = (gaps: readonly HistoryGap[], isChanged: boolean) =>
      gaps.map((gap) => ({
        ...gap,
        covers: (path: string) => paths.has(path) === isChanged && (gap.covers?.(path) ?? true),
      }));
    this.#add(Math.max(lastZxid, end.below, beforeZxid + 1), [
      ...restricted(this.gapsAfter(kept, end), true),
      ...restricted(this.presentGaps, false),
    ]);
  }

  isOwn({ cluster, present }: Origin): boolean {
    return cluster === present || (cluster !== null && this.#earlierIds.has(cluster));
  }

  #gapsAt(zxid: number): readonly HistoryGap[] {
    return this.#all.findLast(({ from }) => from <= zxid)?.lacks ?? noGaps;
  }

  #add(from: number, lacks: readonly HistoryGap[]): void {
    this.#all = [...this.#all, { from, lacks: lacks.slice(0, gapsMax) }].slice(-historiesMax);
  }
}
