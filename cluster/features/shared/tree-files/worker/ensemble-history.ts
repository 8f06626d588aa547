/** The history of a local ensemble, which follows the changes of its files. */
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { TreeHistory } from '#features/shared/tree-history/worker/tree-history.ts';
import { RaftHistory } from './raft-history.ts';
import { ZooKeeperHistory } from './zookeeper-history.ts';

export class EnsembleHistory {
  readonly history = new TreeHistory();
  readonly #engines = { raft: new RaftHistory(), zookeeper: new ZooKeeperHistory() };
  #listed = { key: '', done: Promise.resolve() };

  /** The files are listed again only if the source has changed, which each committed transaction does. */
  update(source: HistorySource): Promise<void> {
    const key = JSON.stringify(source);
    const list = async () => this.history.update(await this.#engines[source.engine].list(source));
    // An earlier failure has been reported to its own caller.
    if (key !== this.#listed.key) this.#listed = { key, done: this.#listed.done.then(list, list) };
    return this.#listed.done;
  }
}
