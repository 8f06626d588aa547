/** A piece of the history that has been replayed. Its tree can be moved to each of its moments. */
import type { HistoryMark } from '#api/tree/tree-history.ts';
import { type Zxid, zxid } from '#base/ids.ts';
import { isWithin, systemPath } from '#base/path.ts';
import type { SessionIdMapper } from '#engine/store/snapshot-file/file-format.ts';
import type { Tree } from '#engine/store/tree.ts';
import { ChangeIndex } from './change-index.ts';
import type { Replay, Transaction } from './replay.ts';
import { UndoJournal } from './undo-journal.ts';

/** It is valid until the history is asked for another moment. */
export interface PastTree {
  readonly tree: Tree;
  readonly zxid: Zxid;
  readonly toOriginalId?: SessionIdMapper;
}

const transactionsPerTurn = 1_000;
/** A piece ends early if its journal would take more memory. */
const journalBytesMax = 1024 ** 3;

export class OpenPiece {
  readonly key: string;
  readonly index: ChangeIndex;
  /** The end that was last requested. The files may end earlier. */
  to = -1;
  readonly #replay: Replay;
  readonly #journal: UndoJournal;
  /** No client has written to a new ensemble yet. */
  #isUnused: boolean;

  constructor(key: string, replay: Replay) {
    this.key = key;
    this.#replay = replay;
    this.#journal = new UndoJournal(replay.tree);
    this.index = new ChangeIndex(replay);
    this.#isUnused = replay.first === 0;
  }

  /** Replays the transactions up to `to`. Returns false if the result is wrong; the piece must then be discarded. */
  async extend(to: number, pause: () => Promise<unknown>): Promise<boolean> {
    this.to = to;
    if (to <= this.index.last) return true;
    this.#journal.record();
    let count = 0;
    for (const transaction of await this.#replay.advance(to)) {
      this.#add(transaction);
      if (this.#journal.sizeBytes > journalBytesMax) break;
      if (++count % transactionsPerTurn === 0) await pause();
    }
    return this.#replay.isConfirmed();
  }

  distanceTo(moment: number): number {
    return this.#journal.distanceTo(moment);
  }

  moveTo(moment: number): PastTree {
    this.#journal.moveTo(moment);
    this.#replay.refresh?.();
    const { toOriginalId } = this.#replay;
    return { tree: this.#journal.tree, zxid: zxid(moment), ...(toOriginalId && { toOriginalId }) };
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
