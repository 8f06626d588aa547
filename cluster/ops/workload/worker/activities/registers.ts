/**
 * Shared registers whose history is checked for linearizability. Checking is expensive when many operations
 * overlap or have unknown outcomes, so both are limited and the znodes are replaced every few seconds.
 */
import type { SeededRandom } from '../../../../base/seeded-random.ts';
import type { Answer } from '../../../../client/client.ts';
import type { Fields } from '../lasting-znodes.ts';
import type { Worker } from '../worker.ts';
import type { Activity } from './activity.ts';

const lastMs = 8_000;
/** Old generations are deleted after four minutes. */
const generationsKept = 30;
/** Limits per znode. */
const atOnceMax = 3;
const unansweredMax = 3;
const operationsMax = 300;

export interface RegisterOptions {
  /** Path of an existing parent znode. */
  readonly folder: string;
  readonly names: readonly string[];
  readonly fields: (name: string, random: SeededRandom) => Fields;
  /** Runs while every register is at a limit. */
  readonly otherwise: Activity;
}

interface Register {
  readonly name: string;
  readonly path: string;
  /** The version that each client last saw, for conditional writes. */
  readonly versions: Map<string, number>;
  underWay: number;
  unanswered: number;
  operations: number;
}

export class Registers implements Activity {
  readonly #options: RegisterOptions;
  readonly #startedMs = performance.now();
  #generation = 0;
  #registers: readonly Register[] = [];

  constructor(options: RegisterOptions) {
    this.#options = options;
  }

  async turn(worker: Worker, random: SeededRandom): Promise<unknown> {
    const generation = 1 + Math.floor((performance.now() - this.#startedMs) / lastMs);
    if (generation > this.#generation) return this.#begin(generation, worker, random);
    const free = this.#registers.filter(
      ({ underWay, unanswered, operations }) =>
        underWay < atOnceMax && unanswered < unansweredMax && operations < operationsMax,
    );
    if (free.length === 0) return this.#options.otherwise.turn(worker, random);
    const register = random.pick(free);
    return counted(register, () => this.#operate(register, worker, random));
  }

  async #operate(
    { name, path, versions }: Register,
    worker: Worker,
    random: SeededRandom,
  ): Promise<Answer<unknown>> {
    const version = random.chance(0.5) ? (versions.get(worker.name) ?? -1) : -1;
    const fields = this.#options.fields(name, random);
    const kind = random.below(20);
    if (kind < 1) return worker.lasting.remove(path, { version });
    if (kind < 3) return worker.lasting.create(path, fields);
    if (kind < 10) {
      const set = await worker.lasting.set({ path, fields, version });
      if (set.ok) versions.set(worker.name, set.value.version);
      return set;
    }
    if (kind < 12) return worker.lasting.readHere(path);
    const read = await worker.lasting.readLatest(path);
    if (read.ok) versions.set(worker.name, read.value.stat.version);
    return read;
  }

  #begin(generation: number, worker: Worker, random: SeededRandom): Promise<unknown> {
    const { names, fields } = this.#options;
    const pathOf = (name: string, of: number): string => `${this.#options.folder}/${name}-v${of}`;
    this.#generation = generation;
    this.#registers = names.map((name) => {
      const path = pathOf(name, generation);
      return { name, path, versions: new Map(), underWay: 0, unanswered: 0, operations: 0 };
    });
    const gone = generation - generationsKept;
    return Promise.all([
      ...this.#registers.map((register) =>
        counted(register, () => worker.lasting.create(register.path, fields(register.name, random))),
      ),
      ...(gone > 0 ? names.map((name) => worker.lasting.remove(pathOf(name, gone))) : []),
    ]);
  }
}

async function counted(register: Register, operate: () => Promise<Answer<unknown>>): Promise<void> {
  register.underWay += 1;
  register.operations += 1;
  const answer = await operate();
  register.underWay -= 1;
  if (!answer.ok && answer.error.outcome === 'unknown') register.unanswered += 1;
}
