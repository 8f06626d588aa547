/** New data directories: all of them when an ensemble is founded, one when a member joins. */
import type { ApiError } from '../api/errors.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { clearUnfinishedMember } from './data-folder.ts';
import { deferred } from './deferred.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import { creationFailed, type StartError } from './failures.ts';
import type { MemberProcesses } from './member-processes.ts';

export class Founding {
  readonly #memberProcesses: MemberProcesses;
  readonly #ensembleStore: EnsembleStore;
  readonly #made = new Set<number>();
  readonly #complete = deferred();

  constructor(memberProcesses: MemberProcesses, ensembleStore: EnsembleStore) {
    this.#memberProcesses = memberProcesses;
    this.#ensembleStore = ensembleStore;
  }

  /** Founds a new ensemble: no member works before every directory exists and that is on record. */
  async run(): Promise<Result<null, StartError>> {
    const { path, record } = this.#ensembleStore;
    for (const id of this.#memberProcesses.ids) clearUnfinishedMember(path, record, id);
    const started = await this.#startAll();
    if (!started.ok) return fail(creationFailed(path, started.error));
    const members = record.members.map((member) => ({ ...member, standing: 'voter' as const }));
    const saved = this.#ensembleStore.directoriesMade({ state: 'created', members });
    if (!saved.ok) return saved;
    for (const id of this.#memberProcesses.ids) this.#memberProcesses.made(id);
    return ok(null);
  }

  /** A process made its data directory and waits until that is on record. */
  created(id: number): void {
    if (this.#ensembleStore.record.state === 'creating') {
      this.#made.add(id);
      if (this.#made.size === this.#memberProcesses.ids.length) this.#complete.settle();
      return;
    }
    // In a drill, a voter that lost its directory makes another one and stays what it was.
    if (this.#ensembleStore.member(id)?.standing !== 'making') {
      this.#memberProcesses.made(id);
      return;
    }
    const members = this.#ensembleStore.withMember(id, { standing: 'joining' });
    // A process that is not told to proceed is ended when its time to be ready is over.
    if (this.#ensembleStore.directoriesMade({ members }).ok) this.#memberProcesses.made(id);
  }

  /** Settles when all directories are made, or with the first failure. */
  #startAll(): Promise<Result<null, ApiError>> {
    return new Promise((settle) => {
      void this.#complete.promise.then(() => settle(ok(null)));
      for (const member of this.#memberProcesses.members) {
        this.#memberProcesses.mayMake(member.id);
        void member.start().then((started) => {
          if (!started.ok) settle(fail(started.error));
        });
      }
    });
  }
}
