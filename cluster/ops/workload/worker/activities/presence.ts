/**
 * Service discovery: each client registers and updates ephemeral znodes, and watches those of others. It
 * registers again after its session expires.
 */
import type { SeededRandom } from '../../../../base/seeded-random.ts';
import type { Fields } from '../lasting-znodes.ts';
import type { Worker } from '../worker.ts';
import type { Activity } from './activity.ts';

/** Registrations per step. Spreads the recovery of thousands of devices over a few seconds. */
const batch = 5;

export interface PresenceOptions {
  /** Paths that a client registers. Their parents must exist. */
  readonly pathsOf: (worker: Worker) => readonly string[];
  /** Parent znodes that clients watch. */
  readonly folders: readonly string[];
  readonly fields: (random: SeededRandom, worker: Worker) => Fields;
}

export class Presence implements Activity {
  readonly #options: PresenceOptions;
  /** Owner session by path. */
  readonly #registered = new Map<string, number>();
  readonly #underWay = new Set<string>();
  /** Client and path of each active child watch. */
  readonly #followed = new Set<string>();

  constructor(options: PresenceOptions) {
    this.#options = options;
  }

  async turn(worker: Worker, random: SeededRandom): Promise<unknown> {
    const { pathsOf, folders, fields } = this.#options;
    const paths = pathsOf(worker);
    const isMissing = (path: string) =>
      this.#registered.get(path) !== worker.session.id && !this.#underWay.has(path);
    const missing = paths.filter(isMissing);
    if (missing.length > 0)
      return Promise.all(missing.slice(0, batch).map((path) => this.#register(worker, path, random)));
    const kind = random.below(10);
    if (kind < 6) return worker.ephemeral.update(random.pick(paths), fields(random, worker));
    if (kind < 8) return worker.ephemeral.look(random.pick([...this.#registered.keys(), ...paths]));
    return this.#follow(worker, random.pick(folders));
  }

  async #register(worker: Worker, path: string, random: SeededRandom): Promise<void> {
    this.#underWay.add(path);
    await this.#make(worker, path, random);
    this.#underWay.delete(path);
  }

  async #make(worker: Worker, path: string, random: SeededRandom): Promise<void> {
    const made = await worker.ephemeral.register(path, this.#options.fields(random, worker));
    if (made.ok) this.#registered.set(path, made.value.stat.ephemeralOwner);
    if (made.ok || made.error.code !== 'nodeExists') return;
    // Either a create response was lost, or the previous session has not expired yet.
    const found = await worker.ephemeral.look(path);
    if (found.ok) this.#registered.set(path, found.value.stat.ephemeralOwner);
  }

  async #follow(worker: Worker, folder: string): Promise<void> {
    const name = `${worker.name} ${folder}`;
    if (this.#followed.has(name)) {
      await worker.ephemeral.list(folder);
      return;
    }
    this.#followed.add(name);
    const changed = () => void this.#followed.delete(name);
    const listed = await worker.ephemeral.follow(folder, changed);
    if (!listed.ok) changed();
  }
}
