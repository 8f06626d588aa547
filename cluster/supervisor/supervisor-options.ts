/** What a supervisor is started with. */
import type { Safeguards } from '../api/faults.ts';
import type { RequestedEnsemble } from './plan.ts';
import type { SpawnPort } from './spawn-port.ts';

export interface SupervisorOptions extends RequestedEnsemble {
  /** Absent: a new ensemble is founded in it. */
  readonly dataFolder: string;
  readonly spawn: SpawnPort;
  /** The script of a member: `dist/node/member.js`. */
  readonly memberModule: string;
  readonly drill: DrillOptions | null;
}

/**
 * The ensemble exists for a drill alone: guards of the product can be off, files can be maltreated, and
 * what is injected does not show. Null everywhere else.
 */
export interface DrillOptions {
  readonly safeguards: Safeguards;
}
