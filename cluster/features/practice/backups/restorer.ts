/**
 * Restores the full tree atomically, or a subtree using client writes. A destructive restore must be
 * confirmed with its plan ID and is preceded by a backup.
 */

import type { ApiError, Outcome } from '#api/errors.ts';
import type {
  BackupView,
  ImportRequest,
  ImportRule,
  RestoreOutcome,
  RestorePlan,
  RestoreRequest,
  TreeDifference,
} from '#api/recovery/backups.ts';
import type { CopyPreviewRequest, WrittenOutcome } from '#api/tree/tree-operations.ts';
import type { PermittedRollback } from '#api/workload/workload.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { JobOptions } from '#control/jobs/job-runner.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { ownerCredential } from '#engine/member/protocol/owner-key.ts';
import { notConfirmed } from '#features/shared/tree-files/not-confirmed.ts';
import type { JobSource } from '#features/shared/tree-files/source.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import type { ChangedZnodes, KeptState, LossRecord } from '../client-history/histories.ts';
import { formatClusterId } from './backup-store.ts';
import { servingMembers } from './committed-log.ts';
import { withPartialRestore, withSafetyBackup } from './errors.ts';
import { ImportRecords } from './import-records.ts';
import { backupJobs, treeJobPart } from './jobs.ts';
import { stateOfFile } from './kept-state.ts';
import { confirmsFullRestore } from './plan-id.ts';
import type { TreeSources } from './sources.ts';

/** A merge is planned again if a znode changes concurrently. */
const attemptsMax = 5;

export interface RestorerOptions extends ChangeEnvironment {
  readonly sources: TreeSources;
  /** Takes a safety backup of the current tree, or of the tree as of `upTo`. */
  readonly takeSafetyBackup: (upTo: string | null) => Outcome<BackupView>;
  readonly event: (event: NewEvent) => void;
  /** Runs the replacement of the whole tree, so that the account does not take its stops for a failure. */
  readonly duringRestore: <Value>(restore: () => Promise<Value>) => Promise<Value>;
  readonly losses: LossRecord;
  /** Reports that a restore rolled the ensemble back. */
  readonly onRollback: (cut: PermittedRollback) => void;
}

/** Full restores include the source's last zxid. */
type Plan = RestorePlan & { readonly zxid?: string };

type SafetyBackup = BackupView | null;

/** `part` is null for a full restore, and `source` for a copy within the live tree. */
type RestoreSpec =
  | { readonly source: JobSource; readonly part: null }
  | { readonly source: JobSource | null; readonly part: MergeScope };

/** A merge also reports what it read back, and what became of the source of a move. */
export type MergeOutcome = RestoreOutcome & Partial<Pick<WrittenOutcome, 'differing' | 'source'>>;

export type JobControl = Pick<JobOptions, 'progress' | 'signal'>;

interface MergeScope extends Pick<ImportRequest, 'subtree' | 'newAcl' | 'keepVersions' | 'recreate'> {
  readonly from: string | null;
  readonly to: string | null;
  readonly existing: ImportRule;
  readonly move?: boolean | undefined;
  readonly compare?: boolean | undefined;
}

export class Restorer {
  readonly #options: RestorerOptions;

  constructor(options: RestorerOptions) {
    this.#options = options;
  }

  async plan(request: RestoreRequest): Outcome<RestorePlan> {
    const spec = await this.#resolve(request);
    return spec.ok ? this.#planRestore(spec.value) : spec;
  }

  async restore(request: RestoreRequest): Outcome<RestoreOutcome> {
    const spec = await this.#resolve(request);
    if (!spec.ok) return spec;
    const { source, part } = spec.value;
    if (source === null || part === null) return this.#execute({ ...spec.value, isRestore: true }, request);
    const merged = this.#options.losses.beginMerge();
    const done = await this.#execute({ ...spec.value, isRestore: true }, request);
    if (!done.ok && !done.error.facts['written']) return done;
    const changed = done.ok ? changedZnodes(done.value.difference) : null;
    merged({
      kept: await this.#stateOf(source, undefined),
      root: request.path,
      paths: changed?.isComplete ? changed.paths : null,
      beforeZxid: done.ok ? Number(done.value.beforeZxid) : 0,
    });
    return done;
  }

  planImport(request: ImportRequest): Outcome<RestorePlan> {
    return this.#plan(this.#importSpec(request));
  }

  import(request: ImportRequest, control: JobControl = {}): Outcome<MergeOutcome> {
    return this.#execute(this.#importSpec({ ...request, compare: false }), request, control);
  }

  /** Imports another cluster's tree. What was protected there needs `credential`, unless that is null. */
  importCopy(
    { file, path, credential }: Pick<ImportRequest, 'file' | 'path'> & { readonly credential: string | null },
    control: JobControl = {},
  ): Outcome<MergeOutcome> {
    const source = { kind: 'file', file, credential: credential ?? undefined } as const;
    // No client knows the versions of a new copy, so those that are too high need no confirmation.
    const part = { from: null, to: path, existing: 'keep', keepVersions: true, recreate: true } as const;
    return this.#execute({ source, part }, { confirm: null }, control);
  }

  planCopy(request: CopyPreviewRequest): Outcome<RestorePlan> {
    return this.#plan({ source: null, part: request });
  }

  copy(
    request: CopyPreviewRequest & Pick<RestoreRequest, 'confirm'>,
    control: JobControl,
  ): Outcome<MergeOutcome> {
    const { from, to, existing, newAcl, keepVersions, move } = request;
    const part = { from, to, existing, newAcl, keepVersions, move };
    return this.#execute({ source: null, part }, request, control);
  }

  /** Call this when Muster deletes znodes in these subtrees, so that a repeated import creates them again. */
  noteDeletion(roots: readonly string[]): Result<null, ApiError> {
    return new ImportRecords(this.#imports).noteDeletion(roots);
  }

  #importSpec(request: ImportRequest): RestoreSpec {
    const { file, path, subtree, existing, newAcl, keepVersions, recreate, compare } = request;
    const source = this.#options.sources.fileSource(file);
    return {
      source,
      part: { from: null, to: path, subtree, existing, newAcl, keepVersions, recreate, compare },
    };
  }

  async #resolve({ path, existing, recreate, ...source }: RestoreRequest): Outcome<RestoreSpec> {
    const resolved = await this.#options.sources.resolve(source);
    if (!resolved.ok) return resolved;
    const isFullRestore = path === '/' && existing === 'replace';
    if (isFullRestore) return ok({ source: resolved.value, part: null });
    return ok({ source: resolved.value, part: { from: path, to: path, existing, recreate } });
  }

  async #plan({ source, part }: RestoreSpec): Outcome<Plan> {
    const { sources } = this.#options;
    const isLive = source?.kind === 'own' && source.upTo === null;
    const live = isLive ? source : await sources.current();
    if (part === null) return sources.run(backupJobs.planReplacement, { source, live });
    const input = { source, live, ...part, imports: this.#imports, write: null };
    const planned = await sources.run(backupJobs.mergeTree, input);
    if (!planned.ok) return planned;
    const { id, difference, destroys, placement, impact } = planned.value;
    return ok({ id, difference, destroys, ...(placement && { placement }), ...(impact && { impact }) });
  }

  async #planRestore(spec: RestoreSpec): Outcome<Plan> {
    const planned = await this.#plan(spec);
    if (!planned.ok || !planned.value.destroys || spec.source === null) return planned;
    const { difference, zxid } = planned.value;
    const kept = await this.#stateOf(spec.source, zxid);
    const changed = spec.part === null ? undefined : changedZnodes(difference);
    return ok({ ...planned.value, lostWrites: this.#options.losses.preview(kept, changed) });
  }

  async #stateOf(source: JobSource, zxid: string | undefined): Promise<KeptState> {
    if (source.kind === 'file') return stateOfFile(source.file, zxid, this.#options.ensembleStore);
    return { zxid: Number(zxid ?? source.upTo ?? Number.POSITIVE_INFINITY) };
  }

  async #execute(
    spec: RestoreSpec & { readonly isRestore?: true },
    { confirm }: Pick<RestoreRequest, 'confirm'>,
    control: JobControl = {},
  ): Outcome<MergeOutcome> {
    const { part } = spec;
    // Most subtree restores overwrite nothing, so one job can both plan and write.
    if (part !== null && confirm === null)
      return this.#merge({ ...spec, part }, { confirm, before: null, control });
    const planned = await (spec.isRestore ? this.#planRestore(spec) : this.#plan(spec));
    if (!planned.ok) return planned;
    const plan = planned.value;
    const isConfirmed = part === null ? confirmsFullRestore(confirm ?? '', plan.id) : plan.id === confirm;
    if (plan.destroys && !isConfirmed) return fail(notConfirmed(plan, confirm));
    const needsBackup = plan.destroys && plan.unreadable === undefined;
    const backup = needsBackup ? await this.#options.takeSafetyBackup(null) : null;
    if (backup?.ok === false) return backup;
    const before = backup?.value ?? null;
    const done = await (spec.part === null
      ? this.#replace(spec, { plan, before })
      : this.#merge(spec, { confirm, before, control }));
    return done.ok
      ? ok({ lostWrites: plan.lostWrites, ...done.value })
      : fail(withSafetyBackup(done.error, before));
  }

  async #replace(
    { source }: { readonly source: JobSource },
    { plan, before }: { readonly plan: Plan; readonly before: SafetyBackup },
  ): Outcome<RestoreOutcome> {
    const { sources, takeSafetyBackup, duringRestore, onRollback, losses } = this.#options;
    const noted = this.noteDeletion(['/']);
    if (!noted.ok) return noted;
    const kept = await this.#stateOf(source, plan.zxid);
    let readLoss = () => plan.lostWrites;
    const replaced = await duringRestore(() =>
      sources.replace({
        source,
        zxid: plan.zxid ?? '0',
        takeSafetyBackup,
        onRollback: (cut, resumesAt) => {
          onRollback(cut);
          readLoss = losses.installed(kept, resumesAt);
        },
      }),
    );
    if (!replaced.ok) return replaced;
    const { before: last, ...outcome } = replaced.value;
    return ok(
      this.#reportSuccess('/', {
        ...plan,
        ...outcome,
        lostWrites: readLoss(),
        ...safetyBackupFields(last ?? before),
      }),
    );
  }

  async #merge(
    { source, part }: { readonly source: JobSource | null; readonly part: MergeScope },
    {
      confirm,
      before,
      control,
    }: { readonly confirm: string | null; readonly before: SafetyBackup; readonly control: JobControl },
  ): Outcome<MergeOutcome> {
    const { sources, view } = this.#options;
    let written = 0;
    for (let attempt = 1; ; attempt += 1) {
      const servers = servingMembers(view())
        .map(({ clientPort }) => `127.0.0.1:${clientPort}`)
        .join(',');
      if (servers === '') return this.#reportFailure(backupErrors.noServingMember(), written);
      const write = { credential: this.#credential, servers, confirm };
      const input = { source, live: await sources.current(), ...part, imports: this.#imports, write };
      const earlier = written;
      const merged = await sources.run(backupJobs.mergeTree, input, {
        progress: (progress) => {
          if (treeJobPart.safeParse(progress.part).data?.step === 'writing')
            written = earlier + progress.done;
          control.progress?.(progress);
        },
        signal: control.signal,
      });
      if (merged.ok) {
        const { path, ...plan } = merged.value;
        return ok(this.#reportSuccess(path, { ...plan, zxid: null, ...safetyBackupFields(before) }));
      }
      // The progress is needed only if the job did not report a count itself.
      const { written: reported } = merged.error.facts;
      if (typeof reported === 'number') written = earlier + reported;
      else if (!('job' in merged.error.facts)) written = earlier;
      const isConflict = merged.error.facts['reason'] === 'changedMeanwhile';
      if (!isConflict || attempt === attemptsMax) return this.#reportFailure(merged.error, written);
    }
  }

  /** Partial writes are not rolled back, so an event must record them. */
  #reportFailure(error: ApiError, written: number): Result<never, ApiError> {
    if (written === 0) return fail(error);
    const facts = { written, reason: error.what };
    this.#options.event({ kind: 'restoreStopped', level: 'error', member: null, facts });
    return fail(error.facts['written'] === written ? error : withPartialRestore(error, written));
  }

  #reportSuccess(path: string, outcome: MergeOutcome): MergeOutcome {
    const { added, changed, removed } = outcome.difference;
    const facts = { path, added, changed, removed, before: outcome.before };
    this.#options.event({ kind: 'treeRestored', level: 'warn', member: null, facts });
    return outcome;
  }

  get #imports() {
    const { path, record } = this.#options.ensembleStore;
    return { dataFolder: path, cluster: formatClusterId(record) };
  }

  get #credential(): string {
    return ownerCredential(this.#options.ensembleStore.record.secret);
  }
}

function changedZnodes({ added, changed, removed, listed }: TreeDifference): ChangedZnodes {
  const paths = new Set(
    listed.flatMap(({ path, what }) => (what === 'kept' || what === 'skipped' ? [] : path)),
  );
  return { paths, isComplete: paths.size >= added + changed + removed };
}

function safetyBackupFields(before: SafetyBackup): Pick<RestoreOutcome, 'before' | 'beforeZxid'> {
  return { before: before?.name ?? null, beforeZxid: before?.zxid ?? null };
}
