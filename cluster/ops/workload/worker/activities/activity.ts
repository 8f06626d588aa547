/** One kind of thing that the clients of a workload do. */
import type { SeededRandom } from '../../../../base/seeded-random.ts';
import type { Worker } from '../worker.ts';

export interface Activity {
  /** What this client does next; settles when it is done. */
  turn(worker: Worker, random: SeededRandom): Promise<unknown>;
}
