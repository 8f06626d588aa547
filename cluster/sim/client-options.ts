/** Configuration of a simulated client. */

import type { SeededRandom } from '../base/seeded-random.ts';
import type { ClientWire, SimClientEnd, SimConnection } from './client-connection.ts';
import type { Judges } from './judges.ts';
import type { Scheduler } from './scheduler.ts';
import type { SimTrace } from './trace.ts';
import type { Mix } from './workload.ts';

export interface ClientHost {
  /** Returns null if the member is not running. */
  connect(client: SimClientEnd, wire: ClientWire, label: string): SimConnection | null;
  readonly name: string;
}

export interface ClientOptions {
  readonly name: string;
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  readonly hosts: () => readonly ClientHost[];
  readonly judges: Judges;
  readonly trace: SimTrace;
  readonly inFlightMax: number;
  readonly thinkMs: number;
  readonly sessionTimeoutMs: number;
  /** Probability that the client closes or abandons its session after a response. */
  readonly leaves: number;
  readonly mix: Mix;
  readonly registers: number;
  readonly dataBytesMax: number;
}
