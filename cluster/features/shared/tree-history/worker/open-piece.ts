/** A piece of the history that has been replayed. Its tree can be moved to each of its moments. */
import type { HistoryMark } from '#api/tree/tree-history.ts';
import { type Zxid, zxid } from '#base/ids.ts';
import { isWithin, systemPath } from '#base/path.ts';
import type { SessionIdMapper } from '#engine/store/snapshot-file/file-format.ts';
import type { Tree } from '#engine/store/tree.ts';
import { ChangeIndex } from './change-index.ts';
import type { Goal, Pause, Replay, Transaction } from './replay.ts';
import { UndoJournal } from './undo-journal.ts';

/** It is valid until the history is asked for another moment. */
export interface PastTree {
  readonly tree: Tree;
  readonly zxid: Zxid;
  /** The changes of its piece, at least up to that moment. */
  readonly index: ChangeIndex;
  readonly toOriginalId?: SessionIdMapper;
}

const transactionsPerTurn = 1_000;
/** A piece ends early if its journal would take more memory. */
const journalBytesMax = 1024 ** 3;

export class OpenPiece {
  readonly key: string;
  readonly index: ChangeIndex;
  /** Its first transactions were skipped, so it has neither their moments nor their changes. */
  readonly isPartial: boolean;
  /** The end up to which it has last been replayed. The files may end earlier. */
  to = -1;
  readonly #replay: Replay;
  readonly #journal: UndoJournal;
  #pending: { readonly to: number; readonly transactions: Iterator<Transaction> } | null = null;
  /** No client has written to a new ensemble yet. */
  #isUnused: boolean;

  /** Without `isReversible`, only its index can be used. */
  constructor(
    key: string,
    replay: Replay,
    { isReversible, isPartial }: Readonly<Record<'isReversible' | 'isPartial', boolean>>,
  ) {
    this.key = key;
    this.isPartial = isPartial;
    this.#replay = replay;
    this.#journal = new UndoJournal(replay.tree, { isReversible });
    this.index = new ChangeIndex(replay);
    this.#isUnused = replay.first === 0;
  }

  /** The goal is not among the skipped transactions. */
  includes({ moment = -1, timeMs = -1 }: Goal): boolean {
    const { first, firstTimeMs } = this.index;
    return !this.isPartial || moment >= first || timeMs >= (firstTimeMs ?? Number.POSITIVE_INFINITY);
  }

  /** The piece has been replayed far enough for this goal. */
  reaches({ moment = Number.POSITIVE_INFINITY, timeMs = Number.POSITIVE_INFINITY }: Goal): boolean {
    return !this.#isUnused && (this.index.last >= moment || (this.index.lastTimeMs ?? 0) > timeMs);
  }

  /**
   * Replays the transactions up to `to`, or only until the goal is reached if no later one is needed to confirm that.
   * Returns false if the result is wrong. The piece must then be discarded.
   */
  async extend(
    to: number,
    { goal, pause }: { readonly goal: Goal; readonly pause: Pause },
  ): Promise<boolean> {
    this.#journal.record();
    for (let count = 1; this.index.last < to && this.#journal.sizeBytes <= journalBytesMax; count += 1) {
      if (this.#replay.skipTowards && this.reaches(goal)) return true;
      this.#pending ??= { to, transactions: (await this.#replay.advance(to))[Symbol.iterator]() };
      const next = this.#pending.transactions.next();
      if (!next.done) this.#add(next.value);
      else if (this.#pending.to === to) break;
      else this.#pending = null;
      if (count % transactionsPerTurn === 0) await pause();
    }
    this.#pending = null;
    this.to = to;
    return this.#replay.isConfirmed();
  }

  distanceTo(moment: number): number {
    return this.#journal.distanceTo(moment);
  }

  moveTo(moment: number): PastTree {
    this.#journal.moveTo(moment);
    this.#replay.refresh?.();
    const { toOriginalId } = this.#replay;
    return {
      tree: this.#journal.tree,
      zxid: zxid(moment),
      index: this.index,
      ...(toOriginalId && { toOriginalId }),
    };
  }

  #add(transaction: Transaction): void {
    const { index } = this;
    const isRestore = this.#replay.tree !== this.#journal.tree;
    const changes = this.#journal.commit(transaction.zxid, this.#replay.tree);
    // A rebuilt ensemble loads its tree before it serves, so no client has seen the empty one.
    if (isRestore && this.#isUnused) {
      index.first = transaction.zxid;
      index.firstTimeMs = null;
    } else if (isRestore || transaction.isRecovery) index.marks.push(markOf(transaction, index));
    this.#isUnused &&=
      !isRestore &&
      transaction.operation !== 'createSession' &&
      changes.every(({ path }) => isWithin(path, systemPath));
    index.add(transaction, changes);
  }
}

/** The survivor of a forced recovery may lack the last writes, so the time before it is unknown. */
function markOf({ zxid, timeMs, isRecovery }: Transaction, { last, lastTimeMs }: ChangeIndex): HistoryMark {
  const toMs = timeMs ?? lastTimeMs ?? 0;
  const position = { after: String(last), zxid: String(zxid), toMs };
  return isRecovery
    ? { kind: 'recovery', ...position, fromMs: lastTimeMs ?? toMs }
    : { kind: 'restore', ...position, fromMs: toMs };
}
