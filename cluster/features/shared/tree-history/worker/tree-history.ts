/**
 * The past of a tree, as pieces that each lead from one snapshot to the next. A piece is replayed when it is needed.
 * The changes of many pieces stay in memory, and the trees of a few.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { HistoryMark } from '#api/tree/tree-history.ts';
import { MalformedInput } from '#base/bytes.ts';
import { hex } from '#base/ids.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { Refusal, UnusableFile } from '#control/jobs/unusable-file.ts';
import { treeHistoryErrors } from '#i18n/messages/tree-history.en.ts';
import type { ChangeIndex } from './change-index.ts';
import { OpenPiece, type PastTree } from './open-piece.ts';
import type { Base, Goal, HistoryFiles } from './replay.ts';

export interface Piece extends Base {
  /** Its moments according to the names of the files. The summary has those that the files really give. */
  readonly from: number;
  readonly to: number;
}

export type Summary = Pick<
  ChangeIndex,
  'first' | 'last' | 'firstTimeMs' | 'lastTimeMs' | 'marks' | 'density'
> & { readonly to: number };

/** Two moments are compared, and the newest piece follows the ensemble. */
const treesMax = 3;
const indexBytesMax = 256 * 1024 * 1024;

export class TreeHistory {
  #files: HistoryFiles = { bases: [], last: 0, replacements: [] };
  /** By the key of a base: its first consistent state, or null if it is unusable. */
  readonly #starts = new Map<string, number | null>();
  readonly #summaries = new Map<string, Summary>();
  /** These two are ordered by their last use. */
  readonly #indexes = new Map<string, ChangeIndex>();
  #trees: readonly OpenPiece[] = [];
  readonly #reading = new Map<string, Promise<unknown>>();
  /** Settles when no task uses the trees. */
  #turn: Promise<unknown> = Promise.resolve();
  #isReadingAll = false;

  update(files: HistoryFiles): void {
    this.#files = files;
    const keys = new Set(files.bases.map(({ key }) => key));
    for (const cache of [this.#starts, this.#summaries, this.#indexes])
      for (const key of cache.keys()) if (!keys.has(key)) cache.delete(key);
    this.#trees = this.#trees.filter(({ key }) => keys.has(key));
  }

  /** Oldest first. Reading a piece can remove it or change its start. */
  get pieces(): readonly Piece[] {
    const pieces: Piece[] = [];
    let next: number | null = null;
    for (const base of this.#files.bases.toReversed()) {
      const from = this.#starts.has(base.key) ? this.#starts.get(base.key) : base.zxid;
      if (from === null || from === undefined || (next !== null && from >= next)) continue;
      pieces.push({ ...base, from, to: next ?? Math.max(from, this.#files.last) });
      next = from;
    }
    return pieces.reverse();
  }

  /** Null until the piece has been read up to its end. */
  summaryOf({ key, to }: Piece): Summary | null {
    const summary = this.#summaries.get(key);
    return summary !== undefined && (summary.to === to || summary.last === to) ? summary : null;
  }

  /** The changes of the piece that has the moment, or else of the last one before it. Null if there is none. */
  async changesAt(moment: number): Promise<ChangeIndex | null> {
    for (;;) {
      const piece = this.#pieceAt(moment);
      if (piece === undefined) return null;
      const index = this.summaryOf(piece) && this.#indexes.get(piece.key);
      if (index) return this.#keep(piece.key, index);
      await this.#read(piece);
    }
  }

  /** The changes of the piece before the one that begins at `first`. */
  changesBefore({ first }: ChangeIndex): Promise<ChangeIndex | null> {
    return this.changesAt(first - 1);
  }

  /** The changes of the piece after the given one. */
  async changesAfter({ first }: ChangeIndex): Promise<ChangeIndex | null> {
    for (;;) {
      const next = this.pieces.find(({ from }) => from > first);
      if (next === undefined) return null;
      const index = await this.changesAt(next.from);
      if (index !== null && index.first > first) return index;
    }
  }

  /** Throws `Refusal` if no piece can be read. */
  async newest(): Promise<ChangeIndex> {
    const index = await this.changesAt(Number.POSITIVE_INFINITY);
    if (index === null) throw new Refusal(treeHistoryErrors.empty());
    return index;
  }

  /** Reads all pieces in the background, newest first. Any other task takes precedence. */
  async readAll(): Promise<void> {
    if (this.#isReadingAll) return;
    this.#isReadingAll = true;
    try {
      for (;;) {
        const piece = this.pieces.slice(0, -1).findLast((it) => this.summaryOf(it) === null);
        if (piece === undefined) return;
        await this.#read(piece);
      }
    } finally {
      this.#isReadingAll = false;
    }
  }

  /** The only time that is known of a piece without transactions. */
  writtenAtMs({ first }: Pick<Summary, 'first'>): number {
    return this.#pieceAt(first)?.writtenAtMs ?? 0;
  }

  /** Null if the later piece continues the earlier one. */
  markBetween(earlier: Omit<Summary, 'to'>, later: Omit<Summary, 'to'>): HistoryMark | null {
    if (earlier.last >= later.first) return null;
    const replacement = this.#files.replacements.findLast(
      ({ afterZxid }) => afterZxid >= earlier.first && afterZxid < later.first,
    );
    const isKnown = replacement !== undefined && replacement.afterZxid <= earlier.last;
    const fromMs = Math.max(isKnown ? replacement.atMs : 0, earlier.lastTimeMs ?? this.writtenAtMs(earlier));
    return {
      kind: replacement?.kind ?? 'gap',
      after: String(earlier.last),
      zxid: String(later.first),
      fromMs,
      toMs: Math.max(fromMs, later.firstTimeMs ?? this.writtenAtMs(later)),
    };
  }

  /** Runs `read` on the trees of one or two moments. Null is the newest. Throws `Refusal` for an unknown moment. */
  withTrees<Value>(
    moments: readonly [number | null] | readonly [number | null, number | null],
    read: (first: PastTree, second: PastTree) => Value | Promise<Value>,
  ): Promise<Value> {
    return this.#exclusively(async () => {
      const used: OpenPiece[] = [];
      const treeAt = async (moment: number | null) => {
        const open = await this.#openAt(moment ?? Number.POSITIVE_INFINITY, used);
        used.push(open);
        if (moment !== null) this.#requireMoment(open.index, moment);
        return open.moveTo(moment ?? open.index.last);
      };
      const first = await treeAt(moments[0]);
      return read(first, moments.length === 1 ? first : await treeAt(moments[1]));
    });
  }

  /** Loads the tree of a piece up to a time, and returns the changes that it has so far. Null if it is unusable. */
  async openUntil(piece: Piece, timeMs: number): Promise<ChangeIndex | null> {
    const open = await this.#exclusively(() => this.#open(piece, { goal: { timeMs }, used: [] }));
    return open?.index ?? null;
  }

  /** The moment just before a recovery stands for the state of its survivor. */
  #requireMoment({ first, last, marks }: ChangeIndex, moment: number): void {
    const next = this.pieces.find(({ from }) => from > moment)?.from;
    const recovery = marks.find(
      ({ kind, after, zxid }) => kind === 'recovery' && moment > Number(after) && moment < Number(zxid) - 1,
    );
    const gap = (after: number, zxid: number) =>
      treeHistoryErrors.inGap({ after: hex(after), zxid: hex(zxid) });
    if (moment < first) throw new Refusal(treeHistoryErrors.beforeStart({ zxid: hex(first) }));
    if (recovery !== undefined) throw new Refusal(gap(Number(recovery.after), Number(recovery.zxid)));
    if (moment > last)
      throw new Refusal(
        next === undefined ? treeHistoryErrors.afterEnd({ zxid: hex(last) }) : gap(last, next),
      );
  }

  #pieceAt(moment: number): Piece | undefined {
    return this.pieces.findLast(({ from }) => from <= moment);
  }

  #exclusively<Value>(task: () => Promise<Value>): Promise<Value> {
    const result = this.#turn.then(task);
    this.#turn = Promise.allSettled([result]);
    return result;
  }

  /** The tree of an older piece is not kept, and its replay waits for the tasks that use the trees. */
  #read(piece: Piece): Promise<unknown> {
    const { key } = piece;
    const isNewest = key === this.pieces.at(-1)?.key;
    if (isNewest || this.#trees.some((it) => it.key === key && !it.isPartial))
      return this.#exclusively(() => this.#open(piece, { goal: {}, used: [] }));
    const pause = () => nextTurn().then(() => this.#turn);
    const reading =
      this.#reading.get(key) ??
      pause()
        .then(() => this.#replay(piece, { goal: {}, pause, isReversible: false }))
        .finally(() => this.#reading.delete(key));
    this.#reading.set(key, reading);
    return reading;
  }

  async #openAt(moment: number, used: readonly OpenPiece[]): Promise<OpenPiece> {
    for (;;) {
      const piece = this.#pieceAt(moment);
      const oldest = this.pieces[0];
      if (oldest === undefined) throw new Refusal(treeHistoryErrors.empty());
      if (piece === undefined) throw new Refusal(treeHistoryErrors.beforeStart({ zxid: hex(oldest.from) }));
      const open = await this.#open(piece, { goal: { moment }, used });
      if (open !== null && this.#pieceAt(moment)?.key === piece.key) return open;
    }
  }

  /** Prefers the tree that is nearest to the moment. Null if the piece is unusable. */
  async #open(
    piece: Piece,
    { goal, used }: { readonly goal: Goal; readonly used: readonly OpenPiece[] },
  ): Promise<OpenPiece | null> {
    const { moment = Number.POSITIVE_INFINITY } = goal;
    const candidates = this.#trees.filter((it) => it.key === piece.key && !used.includes(it));
    const [nearest] = candidates
      .filter((it) => it.includes(goal) && it.index.last <= piece.to)
      .sort(
        (a, b) =>
          Number(b.reaches(goal)) - Number(a.reaches(goal)) || a.distanceTo(moment) - b.distanceTo(moment),
      );
    this.#trees = this.#trees.filter((it) => it !== nearest).slice(1 - treesMax);
    const options = { goal, pause: nextTurn, isReversible: true };
    // A forced recovery can discard transactions that the tree already has, so that it cannot be continued.
    const isUsable =
      nearest !== undefined &&
      (nearest.to === piece.to ||
        nearest.reaches(goal) ||
        ((await unlessUnusable(() => nearest.extend(piece.to, options))) &&
          (nearest.reaches(goal) || nearest.index.last === piece.to)));
    const open = isUsable
      ? nearest
      : await this.#replay(piece, { ...options, maySkip: candidates.length === 0 });
    if (open === null) return null;
    if (open.to === piece.to) this.#store(open);
    this.#trees = [...this.#trees, open];
    return open;
  }

  /**
   * If no reader gives a confirmed result, the piece consists of its first state alone. A first visit skips to its goal.
   * A second one records the whole piece, because more are then likely.
   */
  async #replay(
    piece: Piece,
    options: Parameters<OpenPiece['extend']>[1] & {
      readonly isReversible: boolean;
      readonly maySkip?: boolean;
    },
  ): Promise<OpenPiece | null> {
    const { goal, pause, maySkip = false } = options;
    for (const to of [piece.to, -1])
      for (const reader of piece.readers) {
        const open = await unlessUnusable(async () => {
          const whole = await reader(pause);
          if (whole === null) return null;
          const isNeededWhole = !maySkip || to === -1 || (goal.moment ?? goal.timeMs) === undefined;
          const replay = isNeededWhole ? whole : ((await whole.skipTowards?.(goal, { to, pause })) ?? whole);
          const opened = new OpenPiece(piece.key, replay, {
            ...options,
            isPartial: replay.first > whole.first,
          });
          return (await opened.extend(to, options)) ? opened : null;
        });
        if (open === null) continue;
        if (to === -1) open.to = piece.to;
        if (!open.isPartial) this.#starts.set(piece.key, open.index.first);
        if (open.to === piece.to) this.#store(open);
        return open;
      }
    this.#starts.set(piece.key, null);
    return null;
  }

  #store({ key, index, to, isPartial }: OpenPiece): void {
    if (isPartial) return;
    const { first, last, firstTimeMs, lastTimeMs, marks, density } = index;
    this.#summaries.set(key, { first, last, firstTimeMs, lastTimeMs, marks, density, to });
    this.#keep(key, index);
    let bytes = [...this.#indexes.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    for (const [oldest, { sizeBytes }] of this.#indexes) {
      if (bytes <= indexBytesMax || oldest === key) break;
      this.#indexes.delete(oldest);
      bytes -= sizeBytes;
    }
  }

  #keep(key: string, index: ChangeIndex): ChangeIndex {
    this.#indexes.delete(key);
    this.#indexes.set(key, index);
    return index;
  }
}

/** A file can be damaged, or be deleted by its server at any time. What it leaves unknown becomes a gap. */
export async function unlessUnusable<Value>(read: () => Value | Promise<Value>): Promise<Value | null> {
  try {
    return await read();
  } catch (failure) {
    if (failure instanceof UnusableFile || failure instanceof MalformedInput || isSystemError(failure))
      return null;
    throw failure;
  }
}
