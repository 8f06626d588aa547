/** What the account of a failure reads from the supervisor. */

import type { FaultRecord } from '#api/faults/faults.ts';
import type { BackupView } from '#api/recovery/backups.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import type { ClientSource } from '../client-history/client-source.ts';
import type { ReadLogs } from './zookeeper-votes.ts';

export interface AccountSource extends ClientSource {
  isSuspended(pid: number): boolean;
  /** The faults that are being injected, which can stop and start their members. */
  injecting(): readonly FaultRecord[];
  /** A fault of the member is ending because its duration has passed. */
  isTimingOut(member: number): boolean;
  isVolumeFull(): boolean;
  workload(): WorkloadView;
  readonly readLogs: ReadLogs;
  /** The ensemble was reopened, so it has writes that this process has not observed. */
  hasEarlierData(): boolean;
  /** The readable backups of this ensemble, oldest first. */
  backups(): Promise<readonly Pick<BackupView, 'name' | 'zxid' | 'takenAtMs'>[]>;
  /** Whether the logs and the backups still hold a znode as it was at a zxid. */
  hasPastZnode(path: string, zxid: number): Promise<boolean>;
}
