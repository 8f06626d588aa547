/** The two steps of backup and restore that depend on the engine: locating the tree, and replacing it. */

import type { ApiError, Outcome } from '#api/errors.ts';
import type { BackupView, RestoreOutcome } from '#api/recovery/backups.ts';
import type { PermittedRollback } from '#api/workload/workload.ts';
import type { Result } from '#base/result.ts';
import type { JobRunner } from '#control/jobs/job-runner.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { EnsembleSource, HistorySource, JobSource } from '#features/shared/tree-files/source.ts';
import type { BackupStore } from './backup-store.ts';

export interface TreeEnvironment extends ChangeEnvironment {
  readonly offline: JobRunner;
  readonly backupStore: BackupStore;
  readonly history: () => Outcome<HistorySource>;
}

export interface Replacement {
  readonly source: JobSource;
  /** The source's last transaction. */
  readonly zxid: string;
  /** Takes a safety backup of the current tree, or of the tree as of `upTo`. */
  readonly takeSafetyBackup: (upTo: string | null) => Promise<Result<BackupView, ApiError>>;
  /** Reports that the restore rolled the ensemble back, or may have. `resumesAt` is its own zxid, if that is known. */
  readonly onRollback: (cut: PermittedRollback, resumesAt: number | null) => void;
}

export interface Replaced extends Pick<RestoreOutcome, 'archived'> {
  readonly zxid: string;
  /** The tree just before the restore, or null if that backup failed. */
  readonly before: BackupView | null;
}

export interface TreeEngine {
  /** The current state, including every write acknowledged before the call. */
  current(environment: TreeEnvironment): Promise<EnsembleSource>;
  /** Replaces the entire tree and closes all sessions. New zxids exceed all that clients have seen. */
  replace(environment: TreeEnvironment, replacement: Replacement): Promise<Result<Replaced, ApiError>>;
}
