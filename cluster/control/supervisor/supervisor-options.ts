/** Startup options for the supervisor. */
import type { Safeguards } from '#api/faults/safeguards.ts';
import type { RequestedEnsemble } from './plan.ts';
import type { SpawnPort } from './spawn-port.ts';

export interface SupervisorOptions extends RequestedEnsemble {
  /** If the folder does not exist, a new ensemble is bootstrapped in it. */
  readonly dataFolder: string;
  readonly spawn: SpawnPort;
  /** The path of `dist/node/member.js`. */
  readonly memberModule: string;
  readonly drill: DrillOptions | null;
  readonly zookeeper?: ZooKeeperSource | undefined;
}

/** Where the ZooKeeper engine gets its software. By default it searches for an installation. */
export interface ZooKeeperSource {
  readonly home?: string | undefined;
  /** Downloads the pinned release with Maven, unless it is cached. */
  readonly fetch?: boolean | undefined;
  /** Cancels the download. */
  readonly signal?: AbortSignal;
  readonly onDownload?: (file: string) => void;
}

/**
 * Set only for a drill's ensemble, which can disable safeguards, allows unsafe file operations and hides
 * injected faults.
 */
export interface DrillOptions {
  readonly safeguards: Safeguards;
  readonly withholdsCauses?: boolean;
}
