/**
 * The supervisor runs one process per member and connects the services that operate on the ensemble. The
 * spawn adapter is injected, so that the same code runs under Electron and the CLI.
 */

import type { ActionOutcome, ActionPlan, ActionRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogPage } from '#api/history/log.ts';
import type { ProcessLogPage, ProcessLogQuery } from '#api/history/process-logs.ts';
import type { PermittedRollback } from '#api/workload/workload.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import type { MemberOperation } from '#control/console-server/ports.ts';
import { JobRunner } from '#control/jobs/job-runner.ts';
import { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import { Bootstrap } from '#control/supervisor/bootstrap.ts';
import type { ChangeKind } from '#control/supervisor/change-kind.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { EventHistory, type NewEvent } from '#control/supervisor/event-history.ts';
import { recordSaveFailed, type StartError } from '#control/supervisor/failures.ts';
import type { FolderLock } from '#control/supervisor/folder-lock.ts';
import { connectString } from '#control/supervisor/member-configuration.ts';
import type { MemberDriver } from '#control/supervisor/member-driver.ts';
import { MemberProcesses } from '#control/supervisor/member-processes.ts';
import { isStoppedBySignal } from '#control/supervisor/process-identity.ts';
import { queryMember } from '#control/supervisor/query-member.ts';
import type { DrillOptions, SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import { machineMonotonicMs } from '#engine/member/protocol/member-messages.ts';
import { AccountService } from '#features/practice/account/account-service.ts';
import type { AccountSource } from '#features/practice/account/account-source.ts';
import { ClientTestService } from '#features/practice/application-test/client-test-service.ts';
import { Autopilot } from '#features/practice/autopilot/autopilot.ts';
import { BackupService, type BackupServiceOptions } from '#features/practice/backups/backup-service.ts';
import { ProcessLookup } from '#features/practice/client-processes/process-lookup.ts';
import { DiskExperiment } from '#features/practice/experiments/disk-experiment.ts';
import { LockExperiment } from '#features/practice/experiments/lock-experiment.ts';
import { FaultService } from '#features/practice/faults/fault-service.ts';
import { CheckScheduler } from '#features/practice/health/check-scheduler.ts';
import { isVolumeFull } from '#features/practice/health/free-space.ts';
import { StateCollector } from '#features/practice/health/state-collector.ts';
import { InspectionService } from '#features/practice/inspect/inspection-service.ts';
import { ServerLogTerms } from '#features/practice/inspect/server-log-terms.ts';
import { planAction, runMemberAction } from '#features/practice/membership/actions.ts';
import { MembershipService } from '#features/practice/membership/membership-service.ts';
import { reconfigure } from '#features/practice/membership/reconfigure.ts';
import { NextStepService } from '#features/practice/next-step/next-step-service.ts';
import { needsInspection, startInspected } from '#features/practice/next-step/reopen.ts';
import { RecoveryService } from '#features/practice/recovery/recovery-service.ts';
import { OutageRehearsal, type RehearsalSource } from '#features/practice/recovery/rehearsal.ts';
import { resetFolder } from '#features/practice/recovery/reset.ts';
import { ServerFileService } from '#features/practice/server-files/server-file-service.ts';
import { SettingsService } from '#features/practice/settings/settings-service.ts';
import { TreeService } from '#features/practice/tree/tree-service.ts';
import { type HistoryOptions, HistoryService } from '#features/practice/tree-history/history-service.ts';
import { logProcessExit } from '#features/shared/process-logs/exit-log.ts';
import { readProcessLogs } from '#features/shared/process-logs/read-logs.ts';
import { supervisedTarget } from '#features/shared/workload/target.ts';
import { WorkloadService, type WorkloadServiceOptions } from '#features/shared/workload/workload-service.ts';
import { nextStepErrors } from '#i18n/messages/next-step.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { EnsembleMonitor } from './ensemble-monitor.ts';

type Traffic = Parameters<FaultService['addTraffic']>[0];

/** How long a new ensemble may take to become healthy. */
const resetTimeoutMs = 60_000;

/**
 * Listeners for ensemble changes. They share one view per notification, because evaluating health is
 * expensive.
 */
class ViewListeners {
  readonly #listeners = new Set<() => void>();
  #view: EnsembleView | null = null;

  /** The shared view during a notification; otherwise null. */
  get view(): EnsembleView | null {
    return this.#view;
  }

  add(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  notify(view: EnsembleView): void {
    this.#view = view;
    try {
      for (const listener of this.#listeners) listener();
    } finally {
      this.#view = null;
    }
  }

  clear(): void {
    this.#listeners.clear();
  }
}

export interface RehearsalOption {
  /** Makes a new ZooKeeper ensemble reproduce an outage. Its servers stay stopped until the first reset. */
  readonly rehearsal?: RehearsalSource;
}

export class Supervisor {
  /** Membership changes. */
  readonly changes: MembershipService;
  readonly settings: SettingsService;
  readonly autopilot: Autopilot;
  readonly recovery: RecoveryService;
  readonly rehearsal: OutageRehearsal | null;
  readonly workload: WorkloadService;
  readonly faults: FaultService;
  readonly backups: BackupService;
  readonly tree: TreeService;
  readonly history: HistoryService;
  readonly inspection: InspectionService;
  readonly serverFiles: ServerFileService;
  readonly nextStep: NextStepService;
  readonly accounts: AccountService;
  readonly lockExperiment: LockExperiment = new LockExperiment(this);
  readonly diskExperiment: DiskExperiment = new DiskExperiment(this);
  readonly clientTest: ClientTestService = new ClientTestService(this);
  readonly drill: DrillOptions | null;
  readonly #lock: FolderLock;
  readonly #ensembleStore: EnsembleStore;
  readonly #memberProcesses: MemberProcesses;
  #bootstrap: Bootstrap;
  /** Background jobs, which run in separate processes. */
  readonly jobs: JobRunner;
  readonly #context: ChangeEnvironment;
  readonly #eventHistory = new EventHistory({ nowMs: Date.now });
  readonly backgroundTasks = new BackgroundTasks((event) => this.#eventHistory.add(event));
  readonly #monitor: EnsembleMonitor;
  readonly #viewListeners = new ViewListeners();
  readonly #trafficListeners = new Set<(report: Traffic) => void>();
  readonly #checks = new CheckScheduler(() => void this.backgroundTasks.run(() => this.#check()));
  #closing: Promise<void> | null = null;
  #resetting: Outcome<{ readonly archive: string }> | null = null;
  /** While the old ensemble stops during a reset, all waits end as they do at a shutdown. */
  #isDiscarding = false;
  /** The data directories were created by an earlier process. */
  #wasReopened = false;
  /** Ends the other processes that work in the members' folders, before a reset moves those. */
  releaseMemberFolders: () => Promise<void> = async () => undefined;

  constructor(
    options: Pick<SupervisorOptions, 'spawn' | 'memberModule' | 'drill'> & RehearsalOption,
    folder: {
      readonly lock: FolderLock;
      readonly ensembleStore: EnsembleStore;
      readonly driver: MemberDriver;
    },
  ) {
    this.drill = options.drill;
    this.#lock = folder.lock;
    this.#ensembleStore = folder.ensembleStore;
    const { spawn, memberModule, drill } = options;
    const { ensembleStore } = folder;
    this.#eventHistory.subscribe((event) => logProcessExit(ensembleStore.path, event));
    const notifications = {
      changed: (kind: ChangeKind = 'state') => this.#checks.changed(kind),
      event: (event: NewEvent) => this.#eventHistory.add(event),
    };
    this.#memberProcesses = new MemberProcesses({
      driver: folder.driver,
      drill,
      ensembleStore,
      created: (id) => this.#bootstrap.created(id),
      reconfigure: (plan) => reconfigure(this.changes, plan),
      steps: (steps) => this.accounts.addSteps(steps),
      traffic: (report) => this.#addTraffic(report),
      ...notifications,
    });
    this.#bootstrap = new Bootstrap(this.#memberProcesses, ensembleStore);
    this.#context = {
      ensembleStore,
      memberProcesses: this.#memberProcesses,
      view: () => this.view(),
      onChange: (listener) => this.onChange(listener),
      isClosing: () => this.#closing !== null || this.#isDiscarding,
    };
    this.inspection = new InspectionService(this.#context);
    this.accounts = new AccountService(this.#accountSource());
    this.serverFiles = new ServerFileService(ensembleStore.path, this.#memberProcesses);
    const context = { ...this.#context, ...notifications, losses: this.accounts.lossRecord };
    const workers = { spawn, memberModule, dataFolder: ensembleStore.path };
    this.jobs = new JobRunner(workers);
    const offline = this.jobs;
    const onRollback = (rollback: PermittedRollback): void => this.workload.recordRollback(rollback);
    this.backups = new BackupService({ ...context, offline, ...this.#restoreListeners() });
    this.history = this.#createHistory({ ...context, ...workers }, options);
    this.tree = new TreeService({ ...context, backups: this.backups });
    const changes = new MembershipService(context);
    this.changes = changes;
    this.recovery = new RecoveryService({ ...context, changes, offline, drill, onRollback });
    this.rehearsal = options.rehearsal
      ? new OutageRehearsal(options.rehearsal, { ...context, offline })
      : null;
    this.settings = new SettingsService({ ...context, isDrill: drill !== null });
    this.workload = this.#createWorkload({ ...context, ...workers });
    this.faults = new FaultService({
      ...context,
      ...workers,
      drill,
      changes,
      offline,
      faultChanged: (record, ending) => this.accounts.faultChanged(record, ending),
      sessions: () => this.accounts.clients.sessions,
    });
    const { settings, backups, workload, faults, recovery, backgroundTasks } = this;
    const hidesFaults = drill !== null || this.rehearsal !== null;
    this.nextStep = new NextStepService({
      ...context,
      changes,
      faults,
      recovery,
      backgroundTasks,
      hidesFaults,
    });
    this.autopilot = new Autopilot({ ...context, changes, settings, backups, nextStep: this.nextStep });
    this.#monitor = new EnsembleMonitor({
      ...context,
      changes,
      autopilot: this.autopilot,
      eventHistory: this.#eventHistory,
      logTerms: this.#serverLogTerms(),
      stateCollector: new StateCollector({ ...this.#context, changes, workload, checks: this.#checks }),
    });
  }

  #addTraffic(report: Traffic): void {
    this.accounts.addTraffic(report);
    this.faults.addTraffic(report);
    for (const listener of this.#trafficListeners) listener(report);
  }

  /** The record of the clients already includes the report that a listener receives. */
  onTraffic(listener: (report: Traffic) => void): Stop {
    this.#trafficListeners.add(listener);
    return () => this.#trafficListeners.delete(listener);
  }

  readonly query: AccountSource['query'] = (member, query) => queryMember(this.#context, member, query);

  #serverLogTerms(): ServerLogTerms | null {
    const run = (task: () => Promise<void>) => void this.backgroundTasks.run(task);
    const { storage } = this.inspection;
    return this.#ensembleStore.engine === 'zookeeper' ? new ServerLogTerms({ storage, run }) : null;
  }

  #accountSource(): AccountSource {
    return {
      nowMs: Date.now,
      monotonicMs: machineMonotonicMs,
      processes: new ProcessLookup((task) => void this.backgroundTasks.run(task)),
      view: () => this.view(),
      isSuspended: (pid) => isStoppedBySignal(pid) === true,
      injecting: () => this.faults.injecting,
      isTimingOut: (member) => this.faults.isTimingOut(member),
      isVolumeFull: () => isVolumeFull(this.dataFolder),
      workload: () => this.workload.view(),
      activeFaults: () => this.faults.open.map(({ record }) => record),
      isDrill: this.drill !== null,
      exist: async (paths) => {
        const acls = await this.inspection.readAcls({ paths: [...paths] });
        return acls.ok ? ok(acls.value.map((acl) => acl !== null)) : acls;
      },
      readLogs: (query) => this.readProcessLogs(query),
      query: this.query,
      storage: this.inspection.storage,
      event: (event) => this.#eventHistory.add(event),
      run: (task) => void this.backgroundTasks.run(task),
      hasEarlierData: () => this.#wasReopened,
      backups: async () => {
        const list = await this.backups.list();
        return list.ok ? list.value.backups.filter(({ cluster }) => cluster === list.value.cluster) : [];
      },
      hasPastZnode: (path, zxid) => this.backups.hasPastZnode(path, String(zxid)),
    };
  }

  #createHistory(
    context: Omit<HistoryOptions, 'backups' | 'run' | 'isExercise'>,
    { rehearsal }: RehearsalOption,
  ): HistoryService {
    return new HistoryService({
      ...context,
      isExercise: this.drill !== null || rehearsal !== undefined,
      backups: () => this.backups.backupFiles,
      run: (task) => void this.backgroundTasks.run(task),
    });
  }

  #createWorkload(context: Omit<WorkloadServiceOptions, 'target'>): WorkloadService {
    const lostInAccounts = () => this.accounts.lostWorkloadWrites;
    return new WorkloadService({ ...context, target: supervisedTarget(() => this.view()), lostInAccounts });
  }

  #restoreListeners(): Pick<BackupServiceOptions, 'duringRestore' | 'onRollback' | 'history'> {
    return {
      history: () => this.history.source(),
      duringRestore: (restore) => this.accounts.duringRestore(restore),
      onRollback: (rollback) => {
        this.workload.recordRollback(rollback);
        this.accounts.addRestore(rollback);
      },
    };
  }

  get dataFolder(): string {
    return this.#ensembleStore.path;
  }

  /** Starts every member; `createSupervisor` calls it, once. */
  async start({ wasReopened }: { readonly wasReopened: boolean }): Promise<Result<null, StartError>> {
    this.#wasReopened = wasReopened;
    const { record } = this.#ensembleStore;
    for (const follower of [this.accounts, this.nextStep]) {
      this.onEvent((event) => follower.addEvent(event));
      this.onChange(() => follower.update());
    }
    this.#eventHistory.add({
      kind: 'ensembleStarted',
      level: this.#lock.takenOverFrom === null ? 'info' : 'warn',
      member: null,
      facts: {
        members: record.members.length,
        connect: connectString(record),
        founded: record.state === 'creating',
        // The pid of a killed supervisor that left its lock file behind.
        takenOverFrom: this.#lock.takenOverFrom,
      },
    });
    this.changes.reportInterrupted();
    await this.faults.recoverLeftovers();
    return this.#startMembers();
  }

  async #startMembers(): Promise<Result<null, StartError>> {
    const { record } = this.#ensembleStore;
    if (record.state === 'creating') return this.#bootstrap.run();
    if (this.rehearsal !== null) return ok(null);
    if (this.#wasReopened && needsInspection(this.#context)) {
      const source = { ...this.#context, recovery: this.recovery };
      const { afterElection } = await startInspected(source);
      void this.backgroundTasks.run(afterElection);
      return ok(null);
    }
    for (const { id, membership } of record.members) {
      if (membership !== 'creating' && membership !== 'lost') void this.#memberProcesses.get(id)?.start();
    }
    return ok(null);
  }

  view(): EnsembleView {
    return this.#viewListeners.view ?? this.#monitor.view();
  }

  /** Notifies after `view()` changes. Simultaneous changes are coalesced. */
  onChange(listener: () => void): Stop {
    return this.#viewListeners.add(listener);
  }

  /** Drills only: marks the end of the preparation with an event, and drops its outages from the statistics. */
  endPreparation(): void {
    this.workload.discardOutages();
    this.accounts.clear();
    this.#eventHistory.add({ kind: 'drillStarted', level: 'info', member: null, facts: {} });
  }

  /** Returns the retained events with a sequence number above `after`, oldest first. */
  events(after: number): readonly EnsembleEvent[] {
    return this.#eventHistory.after(after);
  }

  addEvent(event: NewEvent): void {
    this.#eventHistory.add(event);
  }

  onEvent(listener: (event: EnsembleEvent) => void): Stop {
    return this.#eventHistory.subscribe(listener);
  }

  /** Resolves with the current view once the ensemble is healthy or `timeoutMs` has elapsed. */
  untilHealthy(timeoutMs: number): Promise<EnsembleView> {
    return this.#until(({ health }) => health.level === 'healthy', timeoutMs);
  }

  async #until(holds: (view: EnsembleView) => boolean, timeoutMs: number): Promise<EnsembleView> {
    const untilMs = performance.now() + timeoutMs;
    while (!holds(this.view()) && this.#closing === null && performance.now() < untilMs)
      await nextChangeOrPoll(this);
    return this.view();
  }

  async operate(id: number, operation: MemberOperation): Promise<Result<null, ApiError>> {
    const member = this.#memberProcesses.get(id);
    if (this.#context.isClosing()) return fail(supervisorErrors.shuttingDown());
    if (member === null) return fail(this.#missingMemberError(id));
    return member[operation]();
  }

  planAction(request: ActionRequest): ActionPlan {
    return planAction(request, this.view());
  }

  /** Transfers leadership, starts an election or takes snapshots, and waits for the result. */
  async runAction(request: ActionRequest): Promise<Result<ActionOutcome, ApiError>> {
    if (this.#context.isClosing()) return fail(supervisorErrors.shuttingDown());
    return runMemberAction(this.#context, request);
  }

  async readLog(input: {
    readonly member: number;
    readonly from: number | null;
    readonly count: number;
  }): Promise<Result<LogPage, ApiError>> {
    if (this.#memberProcesses.get(input.member) === null) return fail(this.#missingMemberError(input.member));
    const page = await this.inspection.storage.readLog(input);
    return page.ok && this.drill === null ? ok(this.accounts.clients.withClients(page.value)) : page;
  }

  readProcessLogs(query: ProcessLogQuery): Promise<Result<ProcessLogPage, ApiError>> {
    return readProcessLogs({ dataFolder: this.dataFolder, members: this.view().members }, query);
  }

  /** Replaces the ensemble with a new one, in any state. Resolves when that one is healthy. */
  async reset(): Outcome<{ readonly archive: string }> {
    if (this.drill !== null || this.rehearsal !== null) return fail(nextStepErrors.notPractice());
    if (this.#closing !== null) return fail(supervisorErrors.shuttingDown());
    this.#resetting ??= this.#reset().finally(() => {
      this.#resetting = null;
      this.#isDiscarding = false;
    });
    return this.#resetting;
  }

  async #reset(): Outcome<{ readonly archive: string }> {
    const [store, processes] = [this.#ensembleStore, this.#memberProcesses];
    await this.clientTest.stop();
    this.#isDiscarding = true;
    await Promise.all([
      this.workload.discard(),
      this.lockExperiment.close(),
      this.diskExperiment.close(),
      this.changes.idle(),
    ]);
    await Promise.all(processes.members.map((member) => member.stop()));
    await Promise.all([this.faults.discard(), this.releaseMemberFolders(), this.history.reset()]);
    // A recovery or a restore that is writing files cannot be interrupted.
    while (this.recovery.isRunning || processes.areFilesInUse) await nextChangeOrPoll(this);
    const replaced = await processes.whileAllDown(async () => {
      const done = await resetFolder(store.path, store.record, (record) => store.update(record));
      if (!done.ok) return fail(recordSaveFailed(done.error));
      processes.registerAgain();
      return done;
    });
    if (!replaced.ok) return replaced;
    const { archive } = replaced.value;
    this.#wasReopened = false;
    this.changes.forget();
    this.accounts.reset();
    this.#monitor.clear();
    this.#eventHistory.add({ kind: 'ensembleReset', level: 'warn', member: null, facts: { archive } });
    this.#bootstrap = new Bootstrap(processes, store);
    const prepared = processes.driver.createDirectories?.() ?? ok(null);
    const started = prepared.ok ? await this.#startMembers() : prepared;
    this.#isDiscarding = false;
    if (!started.ok) return fail({ ...started.error, code: 'operationFailed' });
    if (store.record.settings.elections === 'manual') {
      await this.#until(({ members }) => members.every(({ report }) => report !== null), resetTimeoutMs);
      const elected = await this.runAction({ kind: 'campaign', member: 1 });
      if (!elected.ok) return elected;
    }
    const { health } = await this.untilHealthy(resetTimeoutMs);
    const isHealthy = health.level === 'healthy';
    return isHealthy ? ok({ archive }) : fail(nextStepErrors.notHealthy({ archive }));
  }

  /** Stops all processes and unlocks the data folder. */
  close(): Promise<void> {
    // Deferred so that `#closing` is set before any service closes and their waits end early.
    this.#closing ??= Promise.resolve().then(() => this.#close());
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.autopilot.close();
    await Promise.all([this.#resetting, this.clientTest.stop()]);
    // Stop the clients first, while the members can still delete their data.
    await Promise.all([
      this.faults.stopLoads(),
      this.lockExperiment.close(),
      this.diskExperiment.close(),
      this.workload.close(),
    ]);
    const services = [this.changes, this.tree, this.history, this.backups, this.jobs, this.#memberProcesses];
    await Promise.all(services.map((service) => service.close()));
    await this.faults.close();
    this.#checks.close();
    await this.backgroundTasks.run(() => this.#check());
    this.#eventHistory.add({ kind: 'ensembleStopped', level: 'info', member: null, facts: {} });
    this.#viewListeners.clear();
    this.#lock.release();
  }

  #missingMemberError(id: number): ApiError {
    const wasRemoved = this.#ensembleStore.record.removed.some(({ member }) => member === id);
    return wasRemoved
      ? supervisorErrors.memberRemoved({ member: id })
      : supervisorErrors.unknownMember({ member: id });
  }

  #check(): void {
    this.#viewListeners.notify(this.#monitor.check());
  }
}
