/** Recovery operations for the supervised ensemble. They run one at a time and are reported as events. */

import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import type { ApiError } from '#api/errors.ts';
import type { DirectoryAction } from '#api/faults/faults.ts';
import {
  type ManualConfirmation,
  manualConfirmationsMax,
  type RebuildRequest,
  type RebuildSource,
  type RebuildSummary,
  type RecoveryOutcome,
  type RecoveryPreview,
  type RecoveryScan,
} from '#api/recovery/recovery.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { JobInput } from '#control/jobs/jobs.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { BackupStore } from '../backups/backup-store.ts';
import { changeRunning } from '../membership/refusals.ts';
import { listArchive, pruneArchive } from './archive.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { alreadyRecovering, epochReuse, onlyInDrills } from './errors.ts';
import { forceQuorumRecovery, stateOfMember } from './forced-recovery.ts';
import { recoveryJobs } from './jobs.ts';
import { previewRebuild, type RebuildInput, rebuildEnsemble } from './rebuild.ts';
import { rebuildServers, recoverServers } from './server-recovery.ts';

/** Planning rebuilds every member's store, which takes seconds per million znodes. */
const planTimeoutMs = 120_000;

/** Allows for copying a large data directory. */
const directoryTimeoutMs = 600_000;

export class RecoveryService {
  readonly #environment: RecoveryEnvironment;
  readonly #previews = new WeakMap<RecoveryScan, RecoveryPreview>();
  #isRunning = false;
  /** Manual checks confirmed by the operator, oldest first. */
  #confirmations: readonly ManualConfirmation[] = [];

  constructor(environment: RecoveryEnvironment) {
    this.#environment = environment;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Inspects every data directory, including those of running members. */
  async scan(): Promise<Result<RecoveryScan, ApiError>> {
    const { offline, ensembleStore } = this.#environment;
    if (this.#hasServerFiles)
      return offline.run(
        recoveryJobs.scanServers,
        { dataFolder: ensembleStore.path },
        { timeoutMs: planTimeoutMs },
      );
    const preview = await this.#plan('recommended');
    if (!preview.ok) return preview;
    this.#previews.set(preview.value.scan, preview.value);
    return ok(preview.value.scan);
  }

  /** With the `scan` that has recommended this survivor, the directories are not read again. */
  async plan(survivor: number | null, scan?: RecoveryScan): Promise<Result<RecoveryPreview, ApiError>> {
    const known = scan?.recommended === survivor ? this.#previews.get(scan) : undefined;
    return known === undefined ? this.#plan(survivor) : ok(known);
  }

  /** Executes a forced recovery plan. Waits for the survivor to lead unless elections are manual. */
  run(plan: string): Promise<Result<RecoveryOutcome, ApiError>> {
    const request = { id: plan, preview: () => this.#plan('recommended') };
    return this.#runExclusive(() => forceQuorumRecovery(this.#environment, request));
  }

  /** Combines the files of the ZooKeeper engine's servers. A null `plan` only previews. */
  recoverServers(survivor: number | null, plan: string | null): ReturnType<typeof recoverServers> {
    const run = () => recoverServers(this.#environment, { survivor, plan, backup: null });
    return plan === null ? run() : this.#runExclusive(run);
  }

  get #hasServerFiles(): boolean {
    return unavailableReason(this.#environment.ensembleStore.engine, 'serverFiles') === null;
  }

  /** Previews a rebuild from a backup. */
  async planRebuild(request: RebuildSource): Promise<Result<RebuildSummary, ApiError>> {
    const source = this.#resolveRebuildInput(request);
    const preview = this.#hasServerFiles ? rebuildServers : previewRebuild;
    return source.ok ? preview(this.#environment, { ...source.value, plan: null }) : source;
  }

  /** Executes a rebuild plan. Waits for a leader unless elections are manual. */
  async rebuild({ plan, ...request }: RebuildRequest): Promise<Result<RebuildSummary, ApiError>> {
    const source = this.#resolveRebuildInput(request);
    if (!source.ok) return source;
    const rebuild = this.#hasServerFiles ? rebuildServers : rebuildEnsemble;
    return this.#runExclusive(() => rebuild(this.#environment, { ...source.value, plan }));
  }

  readonly archive = {
    list: () => listArchive(this.#environment.ensembleStore.path),
    // Recoveries and membership changes write to the archive.
    prune: (names: readonly string[]) =>
      this.#runExclusive(() => pruneArchive(this.#environment.ensembleStore.path, names)),
  };

  get confirmations(): readonly ManualConfirmation[] {
    return this.#confirmations;
  }

  /** Records or withdraws the confirmation of a manual check. */
  setConfirmation({ about, given }: { readonly about: string; readonly given: boolean }): null {
    const others = this.#confirmations.filter((confirmation) => confirmation.about !== about);
    this.#confirmations = [...others, ...(given ? [{ about, atMs: Date.now() }] : [])].slice(
      -manualConfirmationsMax,
    );
    return null;
  }

  /** Reports that startup completed a rebuild left unfinished by the previous supervisor. */
  reportResumedRebuild(): void {
    const facts = { interrupted: true };
    this.#environment.event({ kind: 'rebuildFinished', level: 'warn', member: null, facts });
  }

  /** Drills only: simulates a manual, possibly destructive, edit of a member's files. */
  async editDirectory(action: DirectoryAction): Promise<Result<{ readonly what: DisplayText }, ApiError>> {
    const { isClosing, drill, memberProcesses, offline, ensembleStore, event } = this.#environment;
    const { member, operation: kind } = action;
    if (isClosing()) return fail(supervisorErrors.shuttingDown());
    if (drill === null) return fail(onlyInDrills());
    const missing =
      [member, action.from].find((id) => id !== null && memberProcesses.get(id) === null) ?? null;
    if (missing !== null) return fail(supervisorErrors.unknownMember({ member: missing }));
    const job = { dataFolder: ensembleStore.path, act: action };
    const result = await memberProcesses.whileDown(member, () =>
      offline.run(recoveryJobs.actOnDirectory, job, { timeoutMs: directoryTimeoutMs }),
    );
    if (result.ok)
      event({ kind: 'directoryChanged', level: 'warn', member, facts: { act: kind, from: action.from } });
    return result;
  }

  #resolveRebuildInput({ backup, epoch, discardSurvivor }: RebuildSource): Result<RebuildInput, ApiError> {
    const { ensembleStore, drill, view } = this.#environment;
    // Running members can serve from memory after their directories are lost.
    if (discardSurvivor && view().leader !== null) return fail(copiesErrors.stillServing());
    if (epoch === 'kept' && (this.#hasServerFiles || drill?.safeguards.epochBump !== 'off'))
      return fail(epochReuse());
    const file = new BackupStore(ensembleStore.path).find(backup);
    return file === null ? fail(backupErrors.notFound({ backup })) : ok({ file, epoch, discardSurvivor });
  }

  async #plan(
    survivor: JobInput<typeof recoveryJobs.planRecovery>['survivor'],
  ): Promise<Result<RecoveryPreview, ApiError>> {
    const { offline, ensembleStore, losses } = this.#environment;
    const preview = await offline.run(
      recoveryJobs.planRecovery,
      { dataFolder: ensembleStore.path, survivor },
      { timeoutMs: planTimeoutMs },
    );
    if (!preview.ok || preview.value.plan === null) return preview;
    const { scan, plan } = preview.value;
    return ok({
      ...preview.value,
      plan: { ...plan, lostWrites: losses.preview(stateOfMember(scan, plan.survivor)) },
    });
  }

  async #runExclusive<Value>(
    operation: () => Promise<Result<Value, ApiError>>,
  ): Promise<Result<Value, ApiError>> {
    const refusal = this.#checkCanStart();
    if (refusal !== null) return fail(refusal);
    this.#isRunning = true;
    try {
      return await operation();
    } finally {
      this.#isRunning = false;
    }
  }

  #checkCanStart(): ApiError | null {
    const { isClosing, changes } = this.#environment;
    if (isClosing()) return supervisorErrors.shuttingDown();
    if (this.#isRunning) return alreadyRecovering();
    const change = changes.current;
    return change?.state === 'running' ? changeRunning(change.kind, change.member) : null;
  }
}
