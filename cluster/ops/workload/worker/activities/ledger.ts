/**
 * Write-once znodes with unique names, which reveal lost and duplicated writes. They are sequential because a
 * duplicated create of a fixed name would leave no trace.
 */
import type { SeededRandom } from '../../../../base/seeded-random.ts';
import type { Fields } from '../lasting-znodes.ts';
import type { Worker } from '../worker.ts';
import type { Activity } from './activity.ts';

/** Total across all clients. The oldest entries are deleted above this limit. */
const entriesKept = 5_000;

export interface LedgerOptions {
  /** Path of an existing parent znode. */
  readonly folder: string;
  /** Name prefix of an entry, such as `order`. */
  readonly noun: string;
  readonly clients: number;
  readonly fields: (random: SeededRandom) => Fields;
}

interface Entry {
  readonly label: string;
  readonly path: string;
}

export class Ledger implements Activity {
  readonly #options: LedgerOptions;
  readonly #entries = new Map<Worker, Entry[]>();
  #count = 0;

  constructor(options: LedgerOptions) {
    this.#options = options;
  }

  turn(worker: Worker, random: SeededRandom): Promise<unknown> {
    const own = this.#entries.get(worker) ?? [];
    this.#entries.set(worker, own);
    const newest = own.at(-1);
    if (newest !== undefined && random.chance(0.15))
      return worker.lasting.readHere(newest.path, newest.label);
    const oldest = own.length > entriesKept / this.#options.clients ? own.shift() : undefined;
    if (oldest !== undefined) return worker.lasting.remove(oldest.path, { label: oldest.label });
    return this.#add(worker, own, random);
  }

  async #add(worker: Worker, own: Entry[], random: SeededRandom): Promise<void> {
    const { folder, noun, fields } = this.#options;
    this.#count += 1;
    const label = `${folder}/${noun}-${worker.name}-${this.#count}-`;
    const created = await worker.lasting.create(label, fields(random));
    if (created.ok) own.push({ label, path: created.value.path });
  }
}
