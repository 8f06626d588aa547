/** Configuration of a simulated client. */

import type { SeededRandom } from '#base/seeded-random.ts';
import type { ClientNetworkPath, SimClientListener, SimConnection } from './client-connection.ts';
import type { Scheduler } from './scheduler.ts';
import type { StoreCheckers } from './store-checkers.ts';
import type { SimTrace } from './trace.ts';
import type { RequestMix } from './workload.ts';

export interface ClientHost {
  /** Returns null if the member is not running. */
  connect(client: SimClientListener, wire: ClientNetworkPath, label: string): SimConnection | null;
  readonly name: string;
}

export interface ClientOptions {
  readonly name: string;
  readonly scheduler: Scheduler;
  readonly random: SeededRandom;
  readonly hosts: () => readonly ClientHost[];
  readonly checkers: StoreCheckers;
  readonly trace: SimTrace;
  readonly inFlightMax: number;
  readonly thinkMs: number;
  readonly sessionTimeoutMs: number;
  /** Probability that the client closes or abandons its session after a response. */
  readonly leaves: number;
  readonly mix: RequestMix;
  readonly registers: number;
  readonly dataBytesMax: number;
}
