/** Resolves the tree sources that jobs read, and runs those jobs. */

import { byImplementation } from '#api/engine/engines.ts';
import type { ApiError } from '#api/errors.ts';
import type { TreeSource } from '#api/recovery/backups.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { JobOptions } from '#control/jobs/job-runner.ts';
import type { Job, JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import type { EnsembleSource, JobSource } from '#features/shared/tree-files/source.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { jobTimeoutMs } from './jobs.ts';
import { raftEngine } from './raft-engine.ts';
import type { Replaced, Replacement, TreeEngine, TreeEnvironment } from './tree-engine.ts';
import { zooKeeperEngine } from './zookeeper-engine.ts';

const engines = byImplementation<TreeEngine>({ embedded: raftEngine, zookeeper: zooKeeperEngine });

export class TreeSources {
  readonly #options: TreeEnvironment;

  constructor(options: TreeEnvironment) {
    this.#options = options;
  }

  /** The current state, including every write acknowledged before the call. */
  current(): Promise<EnsembleSource> {
    return this.#engine.current(this.#options);
  }

  replace(replacement: Replacement): Promise<Result<Replaced, ApiError>> {
    return this.#engine.replace(this.#options, replacement);
  }

  get #engine(): TreeEngine {
    return engines[this.#options.ensembleStore.engine];
  }

  /** `location` is a file or the name of a backup. The job that reads it reports a missing one. */
  fileSource(location: string): JobSource {
    return { kind: 'file', file: this.#options.backupStore.find(location) ?? location };
  }

  async resolve({ backup, upTo }: TreeSource): Promise<Result<JobSource, ApiError>> {
    const file = backup === null ? null : this.#options.backupStore.find(backup);
    if (backup !== null && file === null) return fail(backupErrors.notFound({ backup }));
    if (file !== null && upTo === null) return ok({ kind: 'file', file });
    const history = upTo !== null && file === null ? await this.#options.history() : null;
    if (history?.ok === false) return history;
    return ok({ ...(await this.current()), upTo, from: file, ...(history && { history: history.value }) });
  }

  run<Definition extends Job>(
    job: Definition,
    input: JobInput<Definition>,
    options: Omit<JobOptions, 'timeoutMs'> = {},
  ): JobOutcome<Definition> {
    return this.#options.offline.run(job, input, { ...options, timeoutMs: jobTimeoutMs });
  }
}
