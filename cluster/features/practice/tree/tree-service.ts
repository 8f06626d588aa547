/** Runs the subtree operations of a local ensemble as jobs, with their backups and events. */

import type { ApiError, Outcome } from '#api/errors.ts';
import type { RestorePlan, TreeSource } from '#api/recovery/backups.ts';
import type {
  CopyPreviewRequest,
  Deletion,
  SearchRequest,
  SubtreeScan,
  TreeOperationOutcome,
  TreeOperationRequest,
} from '#api/tree/tree-operations.ts';
import type { UsageQuery } from '#api/tree/tree-usage.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { ownerCredential } from '#engine/member/protocol/owner-key.ts';
import type { TransferFiles } from '#features/shared/tree-files/transfer-files.ts';
import { patternError } from '#features/shared/znodes/matcher.ts';
import { type Reporter, TreeTasks } from '#features/shared/znodes/tree-tasks.ts';
import { requestedLimit } from '#features/shared/znodes/usage-limit.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';
import type { BackupService } from '../backups/backup-service.ts';
import { servingMembers } from '../backups/committed-log.ts';
import { treeJobPart } from '../backups/jobs.ts';
import type { JobControl } from '../backups/restorer.ts';
import { ensembleLimit } from './ensemble-limit.ts';
import { treeJobs } from './jobs.ts';

type TaskOf<Kind extends TreeOperationRequest['kind']> = Extract<
  TreeOperationRequest,
  { readonly kind: Kind }
>;

export interface TreeServiceOptions extends ChangeEnvironment {
  readonly backups: BackupService;
  readonly event: (event: NewEvent) => void;
}

export class TreeService {
  readonly files: TransferFiles;
  readonly tasks = new TreeTasks();
  readonly #options: TreeServiceOptions;

  constructor(options: TreeServiceOptions) {
    this.#options = options;
    this.files = options.backups.files;
  }

  async search({ from, ...query }: SearchRequest): Outcome<{ readonly id: number }> {
    const invalid = patternError(query);
    if (invalid !== null) return fail(invalid);
    const source = await this.#options.backups.sources.resolve(from);
    if (!source.ok) return source;
    const task = this.tasks.start(
      async (reporter) => {
        const input = { source: source.value, query };
        const searched = await this.#options.backups.sources.run(
          treeJobs.searchTree,
          input,
          jobControl(reporter),
        );
        return searched.ok ? ok({ kind: 'search', ...searched.value }) : searched;
      },
      { requiresPolling: true },
    );
    return ok(task);
  }

  async measure({
    from,
    limitBytes,
    ...query
  }: UsageQuery & { readonly from: TreeSource }): Outcome<{ readonly id: number }> {
    const { backups, ensembleStore } = this.#options;
    const source = await backups.sources.resolve(from);
    if (!source.ok) return source;
    const limit =
      limitBytes === null
        ? ensembleLimit(ensembleStore.path, ensembleStore.record)
        : requestedLimit(limitBytes);
    const input = { ...query, source: source.value, limit };
    return ok(
      this.tasks.start(
        async (reporter) => {
          const measured = await backups.sources.run(treeJobs.measureTree, input, jobControl(reporter));
          return measured.ok ? ok({ kind: 'usage', ...measured.value }) : measured;
        },
        { requiresPolling: true },
      ),
    );
  }

  async scan(paths: readonly string[]): Outcome<SubtreeScan> {
    const { sources } = this.#options.backups;
    return sources.run(treeJobs.scanTree, { live: await sources.current(), paths: [...paths] });
  }

  planCopy(request: CopyPreviewRequest): Outcome<RestorePlan> {
    return this.#options.backups.restorer.planCopy(request);
  }

  noteDeletion(roots: readonly string[]): Result<null, ApiError> {
    return this.#options.backups.restorer.noteDeletion(roots);
  }

  start(task: TreeOperationRequest): Result<{ readonly id: number }, ApiError> {
    if (task.kind === 'undo') return fail(remoteTreeErrors.remoteOnly());
    return ok(
      this.tasks.start((reporter) =>
        task.kind === 'delete' ? this.#delete(task, reporter) : this.#write(task, reporter),
      ),
    );
  }

  close(): void {
    this.tasks.close();
  }

  async #delete(
    { paths, seen, withBackup }: TaskOf<'delete'>,
    reporter: Reporter,
  ): Outcome<TreeOperationOutcome> {
    const { ensembleStore, view, backups } = this.#options;
    if (withBackup) reporter.step('backup');
    const taken = withBackup ? await backups.take({ why: 'asked' }) : null;
    if (taken?.ok === false) return taken;
    reporter.step('reading');
    const servers = servingMembers(view())
      .map(({ clientPort }) => `127.0.0.1:${clientPort}`)
      .join(',');
    if (servers === '') return fail(backupErrors.noServingMember());
    const credential = ownerCredential(ensembleStore.record.secret);
    const input = { paths, seen, servers, credential, live: await backups.sources.current() };
    const result = await backups.sources.run(treeJobs.deleteTrees, input, jobControl(reporter));
    this.#recordDeletion(paths, result.ok ? result.value : null);
    return result.ok ? ok({ kind: 'delete', ...result.value, backup: taken?.value.name ?? null }) : result;
  }

  async #write(task: TaskOf<'copy' | 'import'>, reporter: Reporter): Outcome<TreeOperationOutcome> {
    const { restorer } = this.#options.backups;
    const control = jobControl(reporter);
    const written = await (task.kind === 'copy'
      ? restorer.copy(task, control)
      : restorer.import(task, control));
    if (!written.ok) return written;
    const {
      id,
      difference,
      destroys,
      placement,
      impact,
      before,
      beforeZxid,
      differing = 0,
      source = null,
    } = written.value;
    if (task.kind === 'copy' && source !== null) this.#recordDeletion([task.from], source);
    const plan = { id, difference, destroys, ...(placement && { placement }), impact };
    return ok({ kind: 'written', plan, before, beforeZxid, differing, source });
  }

  /** `deletion` is null if the job failed, so that its effect is unknown. */
  #recordDeletion([path = '/', ...more]: readonly string[], deletion: Deletion | null): void {
    const facts = {
      path,
      more: more.length,
      deleted: deletion?.deleted ?? null,
      left: deletion?.left ?? null,
    };
    if (facts.deleted !== 0) this.#options.event({ kind: 'treeDeleted', level: 'warn', member: null, facts });
  }
}

/** Passes a job's progress to the task that runs it. */
function jobControl(reporter: Reporter): JobControl {
  return {
    signal: reporter.signal,
    progress({ part, ...progress }) {
      const { step, found, hits = [] } = treeJobPart.parse(part);
      reporter.step(step);
      reporter.progress(progress);
      if (found !== undefined) reporter.found(found, hits);
    },
  };
}
