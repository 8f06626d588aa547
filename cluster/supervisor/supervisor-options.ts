/** Startup options for the supervisor. */
import type { Safeguards } from '../api/faults.ts';
import type { RequestedEnsemble } from './plan.ts';
import type { SpawnPort } from './spawn-port.ts';

export interface SupervisorOptions extends RequestedEnsemble {
  /** If the folder does not exist, a new ensemble is bootstrapped in it. */
  readonly dataFolder: string;
  readonly spawn: SpawnPort;
  /** The path of `dist/node/member.js`. */
  readonly memberModule: string;
  readonly drill: DrillOptions | null;
}

/**
 * Set only for a drill's ensemble, which can disable safeguards, allows unsafe file operations and hides
 * injected faults.
 */
export interface DrillOptions {
  readonly safeguards: Safeguards;
}
