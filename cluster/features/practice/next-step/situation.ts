/** The facts from which the next step is chosen. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import type { ComponentRepair } from '#api/faults/faults.ts';
import type { Finding } from '#api/findings/health.ts';
import type { Decision, NextStep } from '#api/recovery/next-step.ts';
import type { DisplayText } from '#i18n/message.ts';

export interface EnsembleSituation {
  readonly ensemble: EnsembleView;
  /** Followers come before the leader, which is therefore changed last. */
  readonly members: readonly MemberFacts[];
  /** A fault is being injected, or a recovery or a reset is running. */
  readonly isBusy: boolean;
  /** The faulty networks, disks and clocks, and the clients and processes that must be stopped. */
  readonly components: readonly Component[];
  /** The data folder, if the ensemble is not healthy and the volume of that folder is full. */
  readonly fullVolume: string | null;
  /** Null until the data directories have been read in their present state, and a step if they cannot be read. */
  readonly inspect: () => Inspection | NextStep | null;
  /** The time since a process, a fault or the membership last changed, or since the outage began. */
  readonly quietMs: number;
}

export interface Component {
  readonly component: Exclude<ComponentRepair['component'], 'configuration'>;
  /** The name of the client, if the fault affects only one. */
  readonly client?: DisplayText | undefined;
  readonly members: readonly number[];
}

export interface MemberFacts {
  readonly id: number;
  readonly view: MemberView;
  readonly findings: readonly Finding[];
  /** `changing`: it is starting or stopping, or is the subject of an incomplete membership change. */
  readonly state: 'running' | 'suspended' | 'down' | 'changing';
  /** It follows the leader, or is the leader, and keeps up. */
  readonly isWorking: boolean;
  /** The time since it last worked or applied an entry. */
  readonly stalledMs: number;
  /** How often it was started since the ensemble was last healthy. */
  readonly starts: number;
  /** It is down after a signal or a clean stop, and nothing suggests that its files have changed since. */
  readonly isUntouched: boolean;
  /** The process has a fault, or an outdated configuration, that ends when it exits. */
  readonly needsRestart: boolean;
  readonly correction: Correction | null;
  /** Whether the leader would accept a replacement or a removal now. */
  readonly mayLeave: boolean;
}

export interface Correction {
  /** The names of the wrong settings. */
  readonly settings: DisplayText;
  readonly calls: NextStep['calls'];
  /** A ZooKeeper server has led an ensemble of its own, so its data must not rejoin. */
  readonly hasOwnHistory: boolean;
}

export interface Inspection {
  readonly directories: ReadonlyMap<number, Directory>;
  /** The members that can start form a quorum that has every acknowledged write, and one of them can lead. */
  readonly hasQuorum: boolean;
  /** A forced recovery, a rebuild, a new ensemble or an obstacle. Null while the ensemble serves or `hasQuorum` holds. */
  readonly lastResort: NextStep | null;
  /** Compares all ways to continue. Present with `lastResort`. */
  readonly decide?: () => Outcome<Decision>;
}

export interface Directory {
  /**
   * `outdated` and `empty` occur only on ZooKeeper, which starts on such a directory. That is safe only while the
   * other servers have a leader.
   */
  readonly state: 'usable' | 'outdated' | 'empty' | 'unusable';
  /** Why it is unusable, as a full sentence. */
  readonly problem: DisplayText | null;
  /** Orders the logs: the term and index of the last entry, or the last zxid. */
  readonly position: readonly [number, number];
  /** The existing `version-2` folders of a ZooKeeper server, relative to its directory. */
  readonly folders: readonly string[];
}
