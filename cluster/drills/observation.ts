/** The observed state of a drill's ensemble: the plain-data input of all probes, rules and scores. */

import type { OperatorAction } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { BackupView } from '#api/recovery/backups.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import type { DigestComparison } from './digests.ts';

export interface Observation {
  /** The run clock: monotonic time since the run started. */
  readonly nowMs: number;
  readonly wallMs: number;
  readonly ensemble: EnsembleView;
  /** Recent history, oldest first, for probes that measure progress. */
  readonly samples: readonly EnsembleSample[];
  /** The latest digest comparison; null until the voters have reported a common index. */
  readonly comparison: DigestComparison | null;
  readonly workload: WorkloadView;
  /** All events of the run, including those hidden from the operator. */
  readonly events: readonly EnsembleEvent[];
  /** On the run clock; null before the injection. */
  readonly injectedAtMs: number | null;
  /** The ensemble just before the injection. */
  readonly before: EnsembleView | null;
  readonly faults: readonly FaultRecord[];
  /** Timed on the run clock. */
  readonly actions: readonly OperatorAction[];
  /** The ZooKeeper servers without data. Absent or empty on an engine without server files. */
  readonly emptyServers?: readonly number[];
  /** The ZooKeeper servers whose current transaction log was deleted while they ran. */
  readonly serversWithoutLog?: readonly number[];
  /** Whether the operator has a copy of the data of a ZooKeeper server. It searches the disk. */
  readonly hasCopy?: (member: number) => boolean;
  /** The members of whose data Muster has found no copy, until the operator has said where it is. */
  readonly missingCopies?: readonly number[];
  readonly isMachineSlow?: boolean;
  /** The number of transaction logs of each ZooKeeper server. */
  readonly logCounts?: ReadonlyMap<number, number>;
  /** This field and the following two are filled only as `requiredReads` specifies. */
  readonly backups: readonly BackupView[];
  /** Values by path, read after `sync`. Null if the znode does not exist; absent if the read failed. */
  readonly znodes: ReadonlyMap<string, string | null>;
  /** Each subtree compared with its state before the injection; absent if the read failed. */
  readonly subtrees: ReadonlyMap<string, 'same' | 'changed' | 'deleted'>;
}

export interface EnsembleSample {
  /** On the run clock. */
  readonly atMs: number;
  readonly ensemble: EnsembleView;
}

const sampleRetentionMs = 90_000;
const sampleIntervalMs = 1_000;

export function addSample(
  samples: readonly EnsembleSample[],
  sample: EnsembleSample,
): readonly EnsembleSample[] {
  const newest = samples.at(-1);
  if (newest !== undefined && sample.atMs - newest.atMs < sampleIntervalMs) return samples;
  return [...samples.filter(({ atMs }) => sample.atMs - atMs <= sampleRetentionMs), sample];
}

/** Member ids by the names in the drill's `roles`. */
export type Roles = ReadonlyMap<string, number>;
