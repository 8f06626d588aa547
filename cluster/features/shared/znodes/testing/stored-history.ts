/** A log whose backups form a history, and the commands that read it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createInitialState } from '#engine/store/store-state.ts';
import { TestLog } from '#engine/store/testing/log.ts';
import { type LogPoint, logOrigin } from '#engine/wal/point.ts';
import { EnsembleHistory } from '#features/shared/tree-files/worker/ensemble-history.ts';
import { saveState } from '#features/shared/tree-files/worker/stored-tree.ts';
import { historyHandlers } from '#features/shared/znodes/worker/history-handlers.ts';

export class StoredHistory {
  readonly state = createInitialState();
  readonly log = new TestLog(this.state);
  readonly #folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
  readonly #backups: string[] = [];
  readonly #ensemble = new EnsembleHistory();
  readonly #handlers = historyHandlers(this.#ensemble.history);
  #follows: LogPoint = logOrigin;

  constructor() {
    onTestFinished(() => rmSync(this.#folder, { recursive: true, force: true }));
  }

  /** Saves the state with the entries since the last call, unless those are lost. */
  async save({ isLogLost = false } = {}) {
    const { state, log } = this;
    const file = join(this.#folder, `${this.#backups.length}.backup`);
    const journal = { follows: this.#follows, entries: log.entries.slice(this.#follows.index) };
    const occasion = { takenAtMs: log.nowMs, ensemble: 'test', cluster: 'a', why: 'asked' } as const;
    await saveState(file, { state, journal: isLogLost ? null : journal, occasion });
    this.#follows = { index: state.appliedIndex, term: state.term };
    this.#backups.push(file);
    await this.#ensemble.update({
      engine: 'raft',
      cluster: 'a',
      directories: [],
      committed: [state.zxid],
      replacements: [],
      backups: [...this.#backups],
    });
    return { ...this.#handlers, history: this.#ensemble.history };
  }
}
