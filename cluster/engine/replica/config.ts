/** A replica's dependencies, configuration and callbacks. */

import type { EnsembleSettings } from '#api/ensemble/settings.ts';
import type { Safeguards } from '#api/faults/safeguards.ts';
import type { ClusterId, MemberId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import type { Stop } from '#base/scope.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Consensus, RestoredLog } from '#engine/ports/consensus.ts';
import type { Disk } from '#engine/ports/disk.ts';
import type { Machine } from '#engine/ports/machine.ts';
import type { Network } from '#engine/ports/network.ts';
import type { Random } from '#engine/ports/random.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Fatal } from './fatal.ts';
import type { MemberAddress } from './maintenance/config-publisher.ts';
import type { Reconfigure } from './requests/reconfiguration.ts';
import type { LoadProgress } from './snapshots/loading.ts';

/** The time that has elapsed since the previous delivery, in ticks of `tickMs`. */
export interface Ticks {
  /** The number of ticks that advance all timers, including those of consensus. */
  readonly count: number;
  /** The number of additional ticks that an idle member skipped. They advance only the periodic tasks. */
  readonly skipped: number;
  readonly isIdle: boolean;
}

export const oneTick: Ticks = { count: 1, skipped: 0, isIdle: false };

/** All I/O. These ports are the only difference between the simulator and a real process. */
export interface ReplicaPorts {
  readonly clock: Clock;
  /** Starts calling `tick` as time elapses. By default, `clock` calls it with one tick every `tickMs`. */
  readonly startTicks?: (tick: (ticks: Ticks) => void) => Stop;
  readonly random: Random;
  readonly disk: Disk;
  readonly network: Network;
  readonly trace: Trace;
  readonly machine: Machine;
  readonly createConsensus: (restored: RestoredLog) => Consensus;
}

export type SnapshotSettings = EnsembleSettings['snapshots'];

export interface ReplicaConfig {
  readonly cluster: ClusterId;
  readonly member: MemberId;
  /** Removed members according to the supervisor. The log records removals too. */
  readonly removed: readonly MemberIdentity[];
  /** Published in `/zookeeper/config`. */
  readonly addresses: readonly MemberAddress[];
  readonly settings: Pick<
    EnsembleSettings,
    'linearizableReads' | 'slowDiskMs' | 'snapshots' | 'clients' | 'identities'
  >;
  /** The timeouts of consensus are counted in ticks. */
  readonly tickMs: number;
  /** The `digest` identity of the ensemble's owner, who is a superuser. */
  readonly ownerDigest: string | null;
  /** Shown by `conf` and `srvr`. */
  readonly clientPort: number;
  readonly dataFolder: string;
  /** Only drills disable safeguards. */
  readonly safeguards: Safeguards;
}

/** Callbacks to the process that hosts the replica. */
export interface ReplicaListener {
  /** Called at most once. The replica sends and writes nothing afterwards. */
  fatal(fatal: Fatal): void;
  /** Reports snapshot loading at startup, before the replica exists. */
  loading(progress: LoadProgress): void;
  readonly reconfigure: Reconfigure;
}
