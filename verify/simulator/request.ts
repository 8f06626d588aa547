/** The parameters of a simulation run. Equal requests produce identical traces. */
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import type { FaultKind } from './fault-kinds.ts';

export interface RunRequest {
  readonly engine: EmbeddedEngineName;
  readonly seed: string;
  /** Length of the fault phase, in virtual ticks of 10 ms. */
  readonly ticks: number;
  /** Fault kinds to disable, used for shrinking. */
  readonly without: readonly FaultKind[];
  /** Null lets the seed decide. */
  readonly clientsMax: number | null;
}

export function fullRunRequest(seed: string, ticks: number, engine: EmbeddedEngineName = 'raft'): RunRequest {
  return { engine, seed, ticks, without: [], clientsMax: null };
}
