/**
 * The supervisor: starts an ensemble from a data folder, one process per member, and lets the
 * operator stop, kill, pause, partition and bring back its members, and change who they are. Plain
 * Node; the process adapter comes in, so that the same code runs under Electron and from the command line.
 */
import { resolve } from 'node:path';
import type { ActionOutcome, ActionPlan, ActionRequest } from '../api/changes.ts';
import type { EnsembleView } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import type { LogPage } from '../api/log.ts';
import { showSettings } from '../api/settings.ts';
import type { TimelineEvent } from '../api/timeline.ts';
import type { PermittedCut } from '../api/workload.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';
import { Autopilot } from '../ops/autopilot/autopilot.ts';
import { BackupDesk } from '../ops/backup/backup-service.ts';
import { FaultDesk } from '../ops/faults/fault-service.ts';
import { CheckScheduler } from '../ops/health/check-scheduler.ts';
import { EnsembleWatch } from '../ops/health/ensemble-watch.ts';
import { currentLeader } from '../ops/health/scene.ts';
import { Lookout } from '../ops/health/state-collector.ts';
import { LookDesk } from '../ops/inspect/inspection-service.ts';
import { OfflineWork } from '../ops/jobs/offline-work.ts';
import { act, planAction } from '../ops/membership/actions.ts';
import { agreedOf } from '../ops/membership/agreed.ts';
import { Changes } from '../ops/membership/changes.ts';
import { type ChangeEnvironment, nextLook } from '../ops/membership/environment.ts';
import { reconfigure } from '../ops/membership/reconfigure.ts';
import { standingsAfter } from '../ops/membership/standings.ts';
import { RecoveryDesk } from '../ops/recovery/recovery-service.ts';
import { finishRefounding } from '../ops/recovery/refounding.ts';
import { SettingsDesk } from '../ops/settings/settings-service.ts';
import { WorkloadDesk } from '../ops/workload/workload-service.ts';
import { Unattended } from '../supervisor/background-tasks.ts';
import { openDataFolder } from '../supervisor/data-folder.ts';
import { Roster } from '../supervisor/ensemble-store.ts';
import { closing, memberRemoved, type StartError, unknownMember } from '../supervisor/failures.ts';
import type { FolderLock } from '../supervisor/folder-lock.ts';
import { Founding } from '../supervisor/founding.ts';
import { readLog } from '../supervisor/member-asks.ts';
import { connectString } from '../supervisor/member-facts.ts';
import { Crew, type CrewOptions } from '../supervisor/member-processes.ts';
import { planAndSave } from '../supervisor/plan.ts';
import type { DrillOptions, SupervisorOptions } from '../supervisor/supervisor-options.ts';
import { type NewEvent, Timeline } from '../supervisor/timeline.ts';
import { endOrphans } from './orphans.ts';
import { Onlookers } from './view-listeners.ts';

export type MemberOperation = 'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'restart';

/**
 * Opens the folder and starts every member at once. Settles when their processes run (and, for a new
 * ensemble, when every data directory is made); `untilHealthy` tells when they work together.
 */
export async function createSupervisor(options: SupervisorOptions): Promise<Result<Supervisor, StartError>> {
  const folder = openDataFolder(resolve(options.dataFolder));
  if (!folder.ok) return folder;
  const { path, lock, record } = folder.value;
  // Before ports are planned: a member that outlived its supervisor still holds its own.
  const ended = await endOrphans(path, record?.members ?? []);
  if (!ended.ok) {
    lock.release();
    return ended;
  }
  const refounded = finishRefounding(path);
  const found = { ...folder.value, record: (refounded.ok ? refounded.value : null) ?? record };
  const planned = refounded.ok ? await planAndSave(found, options) : refounded;
  if (!planned.ok) {
    lock.release();
    return planned;
  }
  const supervisor = new Supervisor(options, { lock, roster: new Roster(path, planned.value) });
  if (refounded.ok && refounded.value !== null) supervisor.recovery.announce();
  const started = await supervisor.begin();
  if (started.ok) return ok(supervisor);
  await supervisor.close();
  return started;
}

export class Supervisor {
  /** Members that come, go, and come back anew. */
  readonly changes: Changes;
  readonly settings: SettingsDesk;
  readonly autopilot: Autopilot;
  readonly recovery: RecoveryDesk;
  readonly workload: WorkloadDesk;
  /** Everything that is broken on purpose. */
  readonly faults: FaultDesk;
  readonly backups: BackupDesk;
  readonly looks: LookDesk;
  readonly drill: DrillOptions | null;
  readonly #lock: FolderLock;
  readonly #roster: Roster;
  readonly #crew: Crew;
  readonly #founding: Founding;
  /** Heavy work on files, in processes of its own. */
  readonly work: OfflineWork;
  readonly #surroundings: ChangeEnvironment;
  readonly #timeline = new Timeline({ nowMs: Date.now });
  readonly unattended = new Unattended((event) => this.#timeline.add(event));
  readonly #watch = new EnsembleWatch();
  readonly #lookout: Lookout;
  readonly #onlookers = new Onlookers();
  readonly #checks = new CheckScheduler(() => void this.unattended.run(() => this.#look()));
  #closing: Promise<void> | null = null;

  constructor(
    options: Pick<SupervisorOptions, 'spawn' | 'memberModule' | 'drill'>,
    folder: { readonly lock: FolderLock; readonly roster: Roster },
  ) {
    this.drill = options.drill;
    this.#lock = folder.lock;
    this.#roster = folder.roster;
    const { spawn, memberModule, drill } = options;
    const { roster } = folder;
    const tell = {
      changed: (isIdleReport = false) => this.#checks.changed(isIdleReport),
      event: (event: NewEvent) => this.#timeline.add(event),
    };
    const created = (id: number): void => this.#founding.created(id);
    const asked: CrewOptions['reconfigure'] = (plan) => reconfigure(this.changes, plan);
    this.#crew = new Crew({ spawn, memberModule, drill, roster, created, reconfigure: asked, ...tell });
    this.#founding = new Founding(this.#crew, roster);
    this.#surroundings = {
      roster,
      crew: this.#crew,
      view: () => this.view(),
      onChange: (listener) => this.onChange(listener),
      isClosing: () => this.#closing !== null,
    };
    this.looks = new LookDesk(this.#surroundings);
    const offline = new OfflineWork({ spawn, memberModule, dataFolder: roster.path });
    this.work = offline;
    const forgot = (cut: PermittedCut): void => this.workload.forgot(cut);
    this.backups = new BackupDesk({ ...this.#surroundings, ...tell, offline, forgot });
    this.changes = new Changes({ ...this.#surroundings, ...tell });
    const lasting = { changes: this.changes, offline, drill };
    this.recovery = new RecoveryDesk({ ...this.#surroundings, ...tell, ...lasting, forgot });
    this.settings = new SettingsDesk({ ...this.#surroundings, ...tell });
    const clients = { spawn, memberModule, dataFolder: roster.path };
    this.workload = new WorkloadDesk({ ...this.#surroundings, ...tell, ...clients });
    this.faults = new FaultDesk({
      ...this.#surroundings,
      ...tell,
      ...{ spawn, memberModule, drill, changes: this.changes, offline: this.work },
    });
    const { changes, settings, backups } = this;
    this.autopilot = new Autopilot({ ...this.#surroundings, ...tell, changes, settings, backups });
    this.#lookout = new Lookout({
      ...this.#surroundings,
      changes,
      workload: this.workload,
      checks: this.#checks,
    });
  }

  get dataFolder(): string {
    return this.#roster.path;
  }

  /** Starts every member; `createSupervisor` calls it, once. */
  async begin(): Promise<Result<null, StartError>> {
    const { record } = this.#roster;
    this.#timeline.add({
      kind: 'ensembleStarted',
      level: this.#lock.takenOverFrom === null ? 'info' : 'warn',
      member: null,
      facts: {
        members: record.members.length,
        connect: connectString(record),
        founded: record.state === 'creating',
        // A supervisor that was killed and left its lock behind.
        takenOverFrom: this.#lock.takenOverFrom,
      },
    });
    this.changes.announce();
    await this.faults.begin();
    if (record.state === 'creating') return this.#founding.run();
    for (const { id, standing } of record.members) {
      if (standing !== 'making' && standing !== 'lost') void this.#crew.get(id)?.start();
    }
    return ok(null);
  }

  view(): EnsembleView {
    return this.#onlookers.view ?? this.#viewNow();
  }

  #viewNow(): EnsembleView {
    const members = this.#crew.views();
    const nowMs = Date.now();
    const seen = this.#lookout.seen(members);
    const terms = members.map(({ report }) => report?.term ?? 0);
    const { name, settings } = this.#roster.record;
    return {
      name,
      engine: 'raft',
      connect: connectString(this.#roster.record),
      leader: currentLeader(seen, nowMs)?.id ?? null,
      term: Math.max(0, ...terms),
      health: this.#watch.health(seen, nowMs),
      settings: showSettings(settings),
      members,
      change: this.changes.current,
      autopilot: this.autopilot.view,
    };
  }

  /** Calls back after each change of `view()`; changes of one moment come together. */
  onChange(listener: () => void): Stop {
    return this.#onlookers.add(listener);
  }

  /** The timeline events still kept, oldest first, with sequence numbers above `after`. */
  events(after: number): readonly TimelineEvent[] {
    return this.#timeline.after(after);
  }

  onEvent(listener: (event: TimelineEvent) => void): Stop {
    return this.#timeline.subscribe(listener);
  }

  /** Settles with the view once all members work, or after `timeoutMs` with whatever it is then. */
  async untilHealthy(timeoutMs: number): Promise<EnsembleView> {
    const untilMs = performance.now() + timeoutMs;
    while (this.view().health.level !== 'healthy' && performance.now() < untilMs) await nextLook(this);
    return this.view();
  }

  /** Carries out one operation on one member; settles when it has happened or failed. */
  async operate(id: number, operation: MemberOperation): Promise<Result<null, ApiError>> {
    const member = this.#crew.get(id);
    if (this.#closing !== null) return fail(closing());
    if (member === null) return fail(this.#notThere(id));
    return member[operation]();
  }

  planAction(request: ActionRequest): ActionPlan {
    return planAction(request, this.view());
  }

  /** Hands leadership over, lets a member campaign, or has snapshots taken; settles when that has happened or failed. */
  async act(request: ActionRequest): Promise<Result<ActionOutcome, ApiError>> {
    if (this.#closing !== null) return fail(closing());
    return act(this.#surroundings, request);
  }

  async readLog(input: {
    readonly member: number;
    readonly from: number | null;
    readonly count: number;
  }): Promise<Result<LogPage, ApiError>> {
    const member = this.#crew.get(input.member);
    if (member === null) return fail(this.#notThere(input.member));
    return readLog(member, { from: input.from, count: input.count });
  }

  /** Stops every member and gives the folder free. Nothing of the ensemble runs afterwards. */
  close(): Promise<void> {
    // Set before anything is closed: from here on nothing is waited for.
    this.#closing ??= Promise.resolve().then(() => this.#close());
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.autopilot.close();
    // Clients go first: members that still serve forget what they wrote.
    await Promise.all([this.faults.endLoads(), this.workload.close()]);
    const desks = [this.changes, this.backups, this.work, this.#crew];
    await Promise.all(desks.map((desk) => desk.close()));
    await this.faults.close();
    this.#checks.close();
    await this.unattended.run(() => this.#look());
    this.#timeline.add({ kind: 'ensembleStopped', level: 'info', member: null, facts: {} });
    this.#onlookers.clear();
    this.#lock.release();
  }

  #notThere(id: number): ApiError {
    const wasRemoved = this.#roster.record.removed.some(({ member }) => member === id);
    return wasRemoved ? memberRemoved(id) : unknownMember(id);
  }

  #look(): void {
    const nowMs = Date.now();
    const members = this.#crew.views();
    const seen = this.#lookout.seen(members);
    for (const event of this.#watch.look(seen, nowMs)) this.#timeline.add(event);
    const agreed = agreedOf({ leader: currentLeader(seen, nowMs)?.id ?? null, members });
    const standings = agreed === null ? null : standingsAfter(this.#roster.record, agreed, nowMs);
    if (standings !== null) this.#roster.update(standings);
    this.#onlookers.tell(this.#viewNow());
  }
}
