/** Resolves the tree sources that jobs read, and runs those jobs. */
import type { TreeSource } from '../../api/backups.ts';
import type { ApiError } from '../../api/errors.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { EnsembleRecord } from '../../supervisor/ensemble-file.ts';
import type { JobOptions, JobRunner } from '../jobs/job-runner.ts';
import type { JobInput, JobName, JobOutcome } from '../jobs/jobs.ts';
import type { ChangeEnvironment } from '../membership/environment.ts';
import type { BackupStore } from './backup-store.ts';
import { findCommittedLog } from './committed-log.ts';
import { noSuchBackup } from './errors.ts';
import { type EnsembleSource, type JobSource, jobTimeoutMs } from './jobs.ts';

/** The cluster ID as stored in backup headers. */
export function formatClusterId({ clusterId }: Pick<EnsembleRecord, 'clusterId'>): string {
  return clusterId.toString(16);
}

export interface TreeSourcesOptions
  extends Pick<ChangeEnvironment, 'memberProcesses' | 'ensembleStore' | 'view'> {
  readonly offline: JobRunner;
  readonly backupStore: BackupStore;
}

export class TreeSources {
  readonly #options: TreeSourcesOptions;

  constructor(options: TreeSourcesOptions) {
    this.#options = options;
  }

  /** The current state, including every write acknowledged before the call. */
  async current(): Promise<EnsembleSource> {
    const { ensembleStore, backupStore } = this.#options;
    const committedLog = await findCommittedLog(this.#options);
    const cluster = formatClusterId(ensembleStore.record);
    return { kind: 'own', cluster, ...committedLog, upTo: null, backups: [...backupStore.files], from: null };
  }

  async resolve({ backup, upTo }: TreeSource): Promise<Result<JobSource, ApiError>> {
    const file = backup === null ? null : this.#options.backupStore.find(backup);
    if (backup !== null && file === null) return fail(noSuchBackup(backup));
    if (file !== null && upTo === null) return ok({ kind: 'file', file });
    return ok({ ...(await this.current()), upTo, from: file });
  }

  run<Name extends JobName>(
    name: Name,
    input: JobInput<Name>,
    options: Omit<JobOptions, 'timeoutMs'> = {},
  ): JobOutcome<Name> {
    return this.#options.offline.run(name, input, { ...options, timeoutMs: jobTimeoutMs });
  }
}
