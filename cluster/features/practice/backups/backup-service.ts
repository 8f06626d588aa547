/** Backup operations for the supervised ensemble. Trees are read and written by job processes. */

import { copyFile } from 'node:fs/promises';
import { basename } from 'node:path';
import type { CommandInput } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import type { ZnodeVersions, ZnodeVersionsRequest } from '#api/history/znode-versions.ts';
import type {
  BackupCheck,
  BackupList,
  BackupSchedule,
  BackupTitle,
  BackupView,
  CompareRequest,
  ExportOutcome,
  ExportRequest,
  ServerFiles,
  ServerImport,
  TreeDifference,
} from '#api/recovery/backups.ts';
import type { PermittedRollback } from '#api/workload/workload.ts';
import { fail, ok } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import type { JobRunner } from '#control/jobs/job-runner.ts';
import { storedPaths } from '#control/supervisor/data-folder.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { replaceFileWith } from '#engine/runtime/durable-file.ts';
import { incompleteText } from '#features/shared/tree-files/incomplete-tree.ts';
import { checkOutputFile, type OutputFile } from '#features/shared/tree-files/output-file.ts';
import { TransferFiles } from '#features/shared/tree-files/transfer-files.ts';
import { backupErrors } from '#i18n/messages/backup.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import type { LossRecord } from '../client-history/histories.ts';
import { BackupStore, formatClusterId } from './backup-store.ts';
import { backupJobs } from './jobs.ts';
import { Restorer } from './restorer.ts';
import { Schedule } from './schedule.ts';
import { TreeSources } from './sources.ts';
import type { TreeEnvironment } from './tree-engine.ts';

export interface BackupServiceOptions extends ChangeEnvironment {
  readonly offline: JobRunner;
  readonly history: TreeEnvironment['history'];
  readonly event: (event: NewEvent) => void;
  /** Runs the replacement of the whole tree, so that the account does not take its stops for a failure. */
  readonly duringRestore: <Value>(restore: () => Promise<Value>) => Promise<Value>;
  readonly losses: LossRecord;
  /** Reports that a restore rolled the ensemble back. */
  readonly onRollback: (cut: PermittedRollback) => void;
}

export class BackupService {
  readonly restorer: Restorer;
  readonly sources: TreeSources;
  /** Uploads and downloads of the console. */
  readonly files: TransferFiles;
  readonly #options: BackupServiceOptions;
  readonly #backupStore: BackupStore;
  readonly #schedule: Schedule;

  constructor(options: BackupServiceOptions) {
    this.#options = options;
    const backupStore = new BackupStore(options.ensembleStore.path);
    this.#backupStore = backupStore;
    const sources = new TreeSources({ ...options, backupStore });
    this.sources = sources;
    this.restorer = new Restorer({
      ...options,
      sources,
      takeSafetyBackup: (upTo) => this.take({ why: 'beforeRestore', upTo }),
    });
    this.files = new TransferFiles(options.ensembleStore.path);
    this.#schedule = new Schedule({
      backupStore,
      hasLeader: () => options.view().leader !== null,
      take: (isEarly) => this.take({ why: 'scheduled', isEarly }),
      failed: (reason) => this.#emit('backupFailed', { reason, why: 'scheduled' }),
    });
    options.onChange(() => this.#backUpBeforeCompaction());
  }

  /** The next snapshot compacts the log up to the current one, except for the entries that are always kept. */
  #backUpBeforeCompaction(): void {
    const { leader, members, settings } = this.#options.view();
    const snapshot = members.find(({ id }) => id === leader)?.report?.snapshots[0]?.index;
    if (snapshot === undefined) return;
    // Half of the kept entries are the margin for the time that a backup takes.
    const { logEntriesKept, everyEntries } = settings.snapshots;
    const index = snapshot - Math.max(0, logEntriesKept / 2 - everyEntries);
    if (index > 0) void this.#schedule.cover(index, formatClusterId(this.#options.ensembleStore.record));
  }

  list(): Outcome<BackupList> {
    const cluster = formatClusterId(this.#options.ensembleStore.record);
    return tryFileOperation(async () => ({
      ...(await this.#backupStore.list()),
      cluster,
      schedule: this.#schedule.current,
    }));
  }

  /**
   * Takes and verifies an online backup with every write acknowledged before the call. If no member is
   * running, it uses what the data directories hold. `to` receives a copy. `upTo` saves only the tree as of
   * that zxid.
   */
  async take({
    why,
    to = null,
    replace,
    upTo = null,
    isEarly = false,
  }: {
    readonly why: BackupTitle['why'];
    readonly to?: string | null;
    readonly replace?: boolean | undefined;
    readonly upTo?: string | null;
    readonly isEarly?: boolean;
  }): Outcome<BackupView> {
    if (this.#options.isClosing()) return fail(supervisorErrors.shuttingDown());
    const folder = await tryFileOperation(() => this.#backupStore.open());
    if (!folder.ok) return folder;
    const source = await this.sources.current();
    const taken = await this.sources.run(backupJobs.takeBackup, {
      moment: { ...source, upTo },
      folder: folder.value,
      occasion: { ...this.#metadata(why), ...(isEarly ? { early: true } : {}) },
    });
    if (!taken.ok) {
      this.#emit('backupFailed', { reason: taken.error.what, why });
      return taken;
    }
    const { name, title } = taken.value;
    const added = await this.#register(name, title);
    if (!added.ok) return added;
    const view = added.value;
    this.#emit('backupTaken', { name, znodes: view.znodes, sizeBytes: view.sizeBytes, why });
    if (title.index !== null && title.follows === null) await this.#warnAboutGap(name);
    if (to === null) return added;
    const copied = await this.copy({ backup: name, to, replace });
    return copied.ok ? added : copied;
  }

  /** The backup is valid even if the disk is too full to record its verification. */
  async #register(name: string, title: BackupTitle): Outcome<BackupView> {
    const problem = incompleteText(title);
    if (problem !== null) this.#emit('backupFailed', { reason: problem, why: 'verified' });
    const recorded = await tryFileOperation(() => this.#backupStore.recordVerification(name, problem));
    if (!recorded.ok) this.#emit('backupFailed', { reason: recorded.error.what, why: title.why });
    return tryFileOperation(() => this.#backupStore.view(name, title, recorded.ok ? recorded.value : null));
  }

  /** Warns that the log was compacted past the previous backup, so the entries between the two are lost. */
  async #warnAboutGap(name: string): Promise<void> {
    const { backups } = await this.#backupStore.list();
    const cluster = formatClusterId(this.#options.ensembleStore.record);
    const before = backups.findLast(
      (backup) => backup.cluster === cluster && backup.index !== null && backup.name !== name,
    );
    if (before !== undefined) this.#emit('backupGap', { name, before: before.name });
  }

  async verify(backup: string): Outcome<BackupCheck> {
    const file = this.#backupStore.find(backup);
    if (file === null) return fail(backupErrors.notFound({ backup }));
    const verified = await this.sources.run(backupJobs.verifyBackup, { file });
    if (!verified.ok && verified.error.code !== 'refused') return verified;
    const problem = verified.ok ? incompleteText(verified.value.title) : verified.error.what;
    const recorded = await tryFileOperation(() => {
      const name = this.#backupStore.nameOf(file);
      if (name !== null) this.#backupStore.recordVerification(name, problem);
    });
    if (!recorded.ok) return recorded;
    if (problem !== null) this.#emit('backupFailed', { reason: problem, why: 'verified' });
    return ok({
      title: verified.ok ? verified.value.title : null,
      problem,
      partsOnly: verified.ok && verified.value.partsOnly,
    });
  }

  async copy({ backup, to, replace }: CommandInput<'backup.copy'>): Outcome<null> {
    const file = this.#backupStore.find(backup);
    if (file === null) return fail(backupErrors.notFound({ backup }));
    const checked = await this.#checkOutput({ file: to, replace }, backup);
    if (!checked.ok) return checked;
    const copied = await tryFileOperation(() => replaceFileWith(to, (draft) => copyFile(file, draft)));
    return copied.ok ? ok(null) : copied;
  }

  async remove(name: string): Outcome<null> {
    const removed = await tryFileOperation(() => this.#backupStore.remove(name));
    if (!removed.ok) return removed;
    return removed.value ? ok(null) : fail(backupErrors.notFound({ backup: name }));
  }

  async compare({ from, to, path }: CompareRequest): Outcome<TreeDifference> {
    const before = await this.sources.resolve(from);
    if (!before.ok) return before;
    const after = await this.sources.resolve(to);
    if (!after.ok) return after;
    return this.sources.run(backupJobs.compareTrees, { from: before.value, to: after.value, path });
  }

  async compareZnode({ from, to, path }: ZnodeVersionsRequest): Outcome<ZnodeVersions> {
    const before = await this.sources.resolve(from);
    if (!before.ok) return before;
    const after = await this.sources.resolve(to);
    return after.ok
      ? this.sources.run(backupJobs.readZnode, { from: before.value, to: after.value, path })
      : after;
  }

  /** Converts an Apache ZooKeeper data directory into a backup. */
  async import(files: ServerFiles): Outcome<ServerImport> {
    const folder = await tryFileOperation(() => this.#backupStore.open());
    if (!folder.ok) return folder;
    const occasion = { ...this.#metadata('imported'), ensemble: basename(files.place), cluster: null };
    const imported = await this.sources.run(backupJobs.importServer, {
      files,
      folder: folder.value,
      occasion,
    });
    if (!imported.ok) return imported;
    const { stored, ...rest } = imported.value;
    const backup = await this.#register(stored.name, stored.title);
    return backup.ok ? ok({ ...rest, backup: backup.value }) : backup;
  }

  async export({ from, path, file, replace }: ExportRequest): Outcome<ExportOutcome> {
    const checked = await this.#checkOutput({ file, replace }, from.backup);
    if (!checked.ok) return checked;
    const source = await this.sources.resolve(from);
    if (!source.ok) return source;
    const { name: ensemble } = this.#options.ensembleStore.record;
    return this.sources.run(backupJobs.exportTree, { source: source.value, path, file, ensemble });
  }

  /** Whether a restore up to that zxid would find the znode. */
  async hasPastZnode(path: string, upTo: string): Promise<boolean> {
    const source = await this.sources.resolve({ backup: null, upTo });
    const past = source.ok
      ? await this.sources.run(backupJobs.readPast, { source: source.value, path })
      : source;
    return past.ok && past.value !== null;
  }

  get backupFiles(): readonly string[] {
    return [...this.#backupStore.files];
  }

  /** Sets and returns the schedule. Pass null to only read it. */
  async schedule(schedule: BackupSchedule | null): Outcome<BackupSchedule> {
    return tryFileOperation(() => {
      if (schedule !== null) this.#schedule.change(schedule);
      return this.#schedule.current;
    });
  }

  close(): void {
    this.files.close();
    this.#schedule.close();
  }

  /** A past tree can be read from any backup and from any member's files. */
  #checkOutput(output: OutputFile, backup: string | null): Outcome<null> {
    const { path, record } = this.#options.ensembleStore;
    const source = backup === null ? null : this.#backupStore.find(backup);
    const inputs = [this.#backupStore.folder, ...storedPaths(path, record.members)];
    return checkOutputFile(output, source === null ? inputs : [source, ...inputs]);
  }

  #metadata(why: BackupTitle['why']): Pick<BackupTitle, 'takenAtMs' | 'ensemble' | 'cluster' | 'why'> {
    const { record } = this.#options.ensembleStore;
    return { takenAtMs: Date.now(), ensemble: record.name, cluster: formatClusterId(record), why };
  }

  #emit(kind: keyof typeof eventLevels, facts: NewEvent['facts']): void {
    this.#options.event({ kind, level: eventLevels[kind], member: null, facts });
  }
}

const eventLevels = { backupTaken: 'info', backupGap: 'warn', backupFailed: 'error' } as const;
