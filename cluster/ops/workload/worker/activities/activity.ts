/** An access pattern that workload clients execute. */
import type { SeededRandom } from '../../../../base/seeded-random.ts';
import type { Worker } from '../worker.ts';

export interface Activity {
  /** Performs the client's next operation. */
  turn(worker: Worker, random: SeededRandom): Promise<unknown>;
}
