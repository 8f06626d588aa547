/** Coordinates the creation of data directories, at bootstrap and when a member joins. */
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { clearUnfinishedMember } from './data-folder.ts';
import { deferred } from './deferred.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import { creationFailed, type StartError } from './failures.ts';
import type { MemberProcesses } from './member-processes.ts';

export class Bootstrap {
  readonly #memberProcesses: MemberProcesses;
  readonly #ensembleStore: EnsembleStore;
  readonly #created = new Set<number>();
  readonly #complete = deferred();

  constructor(memberProcesses: MemberProcesses, ensembleStore: EnsembleStore) {
    this.#memberProcesses = memberProcesses;
    this.#ensembleStore = ensembleStore;
  }

  /** Bootstraps the ensemble. No member proceeds until all directories exist and are recorded. */
  async run(): Promise<Result<null, StartError>> {
    const { path, record } = this.#ensembleStore;
    for (const id of this.#memberProcesses.ids) clearUnfinishedMember(path, record, id);
    const started = await this.#startAll();
    if (!started.ok) return fail(creationFailed(path, started.error));
    const members = record.members.map((member) => ({ ...member, membership: 'voter' as const }));
    const saved = this.#ensembleStore.updateWithDirectories({ state: 'created', members });
    if (!saved.ok) return saved;
    for (const id of this.#memberProcesses.ids) this.#memberProcesses.confirmDirectory(id);
    return ok(null);
  }

  /** Called when a member has created its data directory and is waiting for `proceed`. */
  created(id: number): void {
    if (this.#ensembleStore.record.state === 'creating') {
      this.#created.add(id);
      if (this.#created.size === this.#memberProcesses.ids.length) this.#complete.resolve();
      return;
    }
    // In a drill, a voter can recreate a lost directory and keep its status.
    if (this.#ensembleStore.member(id)?.membership !== 'creating') {
      this.#memberProcesses.confirmDirectory(id);
      return;
    }
    const members = this.#ensembleStore.withMember(id, { membership: 'joining' });
    // If saving fails, the startup timeout kills the waiting process.
    if (this.#ensembleStore.updateWithDirectories({ members }).ok) this.#memberProcesses.confirmDirectory(id);
  }

  /** Resolves when all directories are created, or with the first failure. */
  #startAll(): Promise<Result<null, ApiError>> {
    return new Promise((resolve) => {
      void this.#complete.promise.then(() => resolve(ok(null)));
      for (const member of this.#memberProcesses.members) {
        this.#memberProcesses.allowDirectoryCreation(member.id);
        void member.start().then((started) => {
          if (!started.ok) resolve(fail(started.error));
        });
      }
    });
  }
}
