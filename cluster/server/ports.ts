/** What the console server needs of the parts behind it: narrow, so that a test can stand in for them. */

import type { AutopilotView } from '../api/autopilot.ts';
import type {
  ActionOutcome,
  ActionPlan,
  ActionRequest,
  ChangePlan,
  ChangeRequest,
  EnsembleChange,
} from '../api/changes.ts';
import type { CommandInput, CommandName, CommandOutput } from '../api/commands.ts';
import type { DrillRunView } from '../api/drills.ts';
import type { EnsembleView } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import type { FaultPlan, FaultSchedule, LinkWay, ScheduleView } from '../api/fault-plans.ts';
import type { DirectoryAct, FaultRecord, FaultRequest, HealReport, SiteRepair } from '../api/faults.ts';
import type { LogPage } from '../api/log.ts';
import type {
  GivenWord,
  RecoveryOutcome,
  RecoveryPreview,
  RecoverySurvey,
  Refounding,
  RefoundRequest,
  RefoundWish,
} from '../api/recovery.ts';
import type { SettingsWish } from '../api/settings.ts';
import type { TimelineEvent } from '../api/timeline.ts';
import type { ListingRequest, ZnodeNature } from '../api/tree-listing.ts';
import type { PermittedCut, WorkloadRequest, WorkloadVerdict, WorkloadView } from '../api/workload.ts';
import type { ChildrenWatch, ZnodeWatch } from '../api/znode.ts';
import type { ChangesScope, ChangesWatch } from '../api/znode-changes.ts';
import type { Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';
import type { PlainListing } from '../ops/znodes/client/children-pages.ts';

/** What every operation behind the console answers; it settles within a deadline of its own. */
export type Outcome<Value> = Promise<Result<Value, ApiError>>;

export type MemberOperation = 'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'restart';

/** The supervisor, as the console drives it. */
export interface ConsoleSupervisor {
  view(): EnsembleView;
  /** Calls back after each change of `view()`. */
  onChange(listener: () => void): Stop;
  /** The timeline events still kept, oldest first, with sequence numbers above `after`. */
  events(after: number): readonly TimelineEvent[];
  onEvent(listener: (event: TimelineEvent) => void): Stop;
  operate(member: number, operation: MemberOperation): Outcome<null>;
  readonly faults: ConsoleFaults;
  readonly changes: ConsoleChanges;
  readonly recovery: ConsoleRecovery;
  readonly workload: ConsoleWorkload;
  readonly backups: ConsoleBackups;
  readonly work: ConsoleWork;
  readonly settings: { change(wish: SettingsWish): Outcome<null> };
  readonly autopilot: { set(input: CommandInput<'autopilot.set'>): Result<AutopilotView, ApiError> };
  /** Who it would be asked of, and what speaks against it. */
  planAction(request: ActionRequest): ActionPlan;
  act(request: ActionRequest): Outcome<ActionOutcome>;
  readLog(input: CommandInput<'log.read'>): Outcome<LogPage>;
  readonly looks: ConsoleLooks;
}

/** Looks at what members hold, each bounded. */
export interface ConsoleLooks {
  searchLog(input: CommandInput<'log.search'>): Answer<'log.search'>;
  findInLog(input: CommandInput<'log.find'>): Answer<'log.find'>;
  /** `own`: the console's own session, or null. */
  listSessions(input: CommandInput<'session.list'>, own: string | null): Answer<'session.list'>;
  showSession(input: CommandInput<'session.show'>, own: string | null): Answer<'session.show'>;
  expireSession(input: CommandInput<'session.expire'>): Answer<'session.expire'>;
  listWatches(input: CommandInput<'watch.list'>): Answer<'watch.list'>;
  /** Null for those that are not there. */
  describeZnodes(paths: readonly string[]): Outcome<readonly (ZnodeNature | null)[]>;
  readAcls(input: CommandInput<'znode.acls'>): Answer<'znode.acls'>;
}

/** What is broken on purpose. */
export interface ConsoleFaults {
  list(): readonly FaultRecord[];
  plan(request: FaultRequest): FaultPlan;
  inject(request: FaultRequest): Outcome<FaultRecord>;
  /** Exactly these; all others carry again. */
  cutLinks(links: readonly LinkWay[]): Outcome<null>;
  heal(id: string | null): Outcome<HealReport>;
  healAll(): Outcome<null>;
  partition(groups: readonly (readonly number[])[]): Outcome<null>;
  repair(request: SiteRepair): Outcome<CommandOutput<'site.repair'>>;
  readonly schedule: ConsoleFaultSchedule;
}

/** Faults that come one after the other. */
export interface ConsoleFaultSchedule {
  /** Null: there was none. */
  view(): ScheduleView | null;
  start(schedule: FaultSchedule): Result<ScheduleView, ApiError>;
  /** Settles when its fault is healed. */
  stop(): Promise<ScheduleView | null>;
}

/** Backups, and trees that travel. Work on large ones takes its time. */
export interface ConsoleBackups {
  list(): Answer<'backup.list'>;
  take(input: { readonly why: 'asked'; readonly to: string | null }): Answer<'backup.take'>;
  verify(backup: string): Answer<'backup.verify'>;
  copy(input: CommandInput<'backup.copy'>): Answer<'backup.copy'>;
  remove(backup: string): Answer<'backup.delete'>;
  compare(input: CommandInput<'backup.compare'>): Answer<'backup.compare'>;
  actsIn(input: CommandInput<'moment.list'>): Answer<'moment.list'>;
  znodeThen(input: CommandInput<'moment.get'>): Answer<'moment.get'>;
  /** Null: it stays as it is. */
  schedule(wish: CommandInput<'backup.schedule'>['schedule']): Answer<'backup.schedule'>;
  import(input: CommandInput<'backup.import'>): Answer<'backup.import'>;
  export(input: CommandInput<'tree.export'>): Answer<'tree.export'>;
  pack(input: CommandInput<'tree.pack'>): Answer<'tree.pack'>;
  readonly tree: ConsoleTree;
  history(input: CommandInput<'znode.history'>): Answer<'znode.history'>;
  past(input: CommandInput<'znode.past'>): Answer<'znode.past'>;
  readonly restorer: {
    plan(input: CommandInput<'backup.plan'>): Answer<'backup.plan'>;
    restore(input: CommandInput<'backup.restore'>): Answer<'backup.restore'>;
    planImport(input: CommandInput<'tree.plan'>): Answer<'tree.plan'>;
    import(input: CommandInput<'tree.import'>): Answer<'tree.import'>;
  };
}

/** The whole tree, for who looks through it. */
export interface ConsoleTree {
  search(input: CommandInput<'tree.search'>): Answer<'tree.search'>;
  survey(paths: readonly string[]): Answer<'tree.survey'>;
  planCopy(input: CommandInput<'tree.planCopy'>): Answer<'tree.planCopy'>;
  begin(input: CommandInput<'tree.begin'>): Result<CommandOutput<'tree.begin'>, ApiError>;
  readonly works: {
    read(input: CommandInput<'tree.progress'>): Result<CommandOutput<'tree.progress'>, ApiError>;
    stop(id: number): Result<null, ApiError>;
  };
  /** Trees on their way to and from a browser. */
  readonly files: {
    open(name: string): Answer<'tree.openFile'>;
    write(file: string, part: { readonly at: number; readonly data: Uint8Array }): Outcome<null>;
    read(file: string, at: number): Outcome<{ readonly data: Uint8Array; readonly sizeBytes: number }>;
  };
}

/** Heavy work on files. */
export interface ConsoleWork {
  list(): CommandOutput<'work.list'>;
  callOff(id: string): Result<null, ApiError>;
}

type Answer<Name extends CommandName> = Outcome<CommandOutput<Name>>;

/** Clients that measure the service, and what came of their promises. */
export interface ConsoleWorkload {
  view(): WorkloadView;
  /** Calls back after each change of `view()`. */
  onChange(listener: () => void): Stop;
  start(request: WorkloadRequest): Outcome<null>;
  refresh(): Result<null, ApiError>;
  stop(cuts: readonly PermittedCut[]): Outcome<WorkloadVerdict>;
}

/** Changes of members: what they would do, and their beginning; how they go on shows in the view. */
export interface ConsoleChanges {
  /** Null: of the unfinished change, the rest. */
  plan(request: ChangeRequest | null): Result<ChangePlan, ApiError>;
  beginSoon(request: ChangeRequest): Outcome<EnsembleChange>;
  resume(): Result<EnsembleChange, ApiError>;
  abandon(): Result<EnsembleChange, ApiError>;
}

/** Bringing an ensemble back that lost its majority for good. */
export interface ConsoleRecovery {
  survey(): Outcome<RecoverySurvey>;
  plan(survivor: number | null): Outcome<RecoveryPreview>;
  run(plan: string): Outcome<RecoveryOutcome>;
  planRefounding(wish: RefoundWish): Outcome<Refounding>;
  refound(request: RefoundRequest): Outcome<Refounding>;
  readonly words: readonly GivenWord[];
  vouch(word: CommandInput<'recovery.vouch'>): null;
  readonly archive: {
    list(): Answer<'archive.list'>;
    prune(names: readonly string[]): Answer<'archive.prune'>;
  };
  actOnDirectory(act: DirectoryAct): Outcome<{ readonly what: string }>;
}

/** Receives the current value, then each later one, or why there is none now. */
export type WatchListener<Value> = (value: Result<Value, ApiError>) => void;

/** The znodes of the ensemble, through an ordinary ZooKeeper session. */
export interface Znodes {
  /** The session by which all this is done, decimal; null: none is open now. */
  readonly session: string | null;
  get(input: CommandInput<'znode.get'>): Outcome<CommandOutput<'znode.get'>>;
  stat(input: CommandInput<'znode.stat'>): Outcome<CommandOutput<'znode.stat'>>;
  acl(input: CommandInput<'znode.acl'>): Outcome<CommandOutput<'znode.acl'>>;
  children(input: CommandInput<'znode.children'>): Outcome<CommandOutput<'znode.children'>>;
  /** In the order asked for. */
  listing(input: ListingRequest): Outcome<PlainListing>;
  sync(input: CommandInput<'znode.sync'>): Outcome<null>;
  create(input: CommandInput<'znode.create'>): Outcome<CommandOutput<'znode.create'>>;
  set(input: CommandInput<'znode.set'>): Outcome<CommandOutput<'znode.set'>>;
  setAcl(input: CommandInput<'znode.setAcl'>): Outcome<CommandOutput<'znode.setAcl'>>;
  remove(input: CommandInput<'znode.delete'>): Outcome<null>;
  /** Of the session that all of this goes through. */
  readonly identity: {
    read(): Answer<'identity.read'>;
    add(wish: CommandInput<'identity.add'>['identity']): Answer<'identity.add'>;
    forget(): Answer<'identity.forget'>;
  };
  watchZnode(path: string, listener: WatchListener<ZnodeWatch>): Stop;
  watchChildren(path: string, listener: WatchListener<ChildrenWatch>): Stop;
  /** Tells at first everything that is kept, then what is new. */
  watchChanges(scope: ChangesScope, listener: WatchListener<ChangesWatch>): Stop;
}

/** What else runs on this machine. */
export interface ConsoleNeighbours {
  list(): Answer<'instance.list'>;
}

/** Ensembles that Muster does not run. */
export interface ConsoleConnections {
  list(): Answer<'connection.list'>;
  save(input: CommandInput<'connection.save'>): Answer<'connection.save'>;
  forget(input: CommandInput<'connection.forget'>): Answer<'connection.forget'>;
  attempt(input: CommandInput<'connection.try'>): Answer<'connection.try'>;
  open(input: CommandInput<'connection.open'>): Answer<'connection.open'>;
  close(input: CommandInput<'connection.close'>): Answer<'connection.close'>;
}

/** Those of one process, for each of its consoles. */
export interface ConnectionSource {
  /** `own`: the connection whose console asks; null: it is that of an ensemble that runs here. */
  seenFrom(own: string | null): ConsoleConnections;
  close(): Promise<void>;
}

/** Drills, as the console knows them. */
export interface ConsoleDrills {
  list(): Outcome<CommandOutput<'drill.list'>>;
  show(input: CommandInput<'drill.show'>): Outcome<CommandOutput<'drill.show'>>;
  start(input: CommandInput<'drill.start'>): Outcome<CommandOutput<'drill.start'>>;
  /** The run under way, or the last one; null: there was none. */
  read(): DrillRunView | null;
  /** Calls back after each change of `read()`. */
  onChange(listener: () => void): Stop;
  declare(): Outcome<null>;
  diagnose(input: CommandInput<'drill.diagnose'>): Outcome<CommandOutput<'drill.diagnose'>>;
  hint(): Outcome<CommandOutput<'drill.hint'>>;
  abort(): Outcome<null>;
  history(input: CommandInput<'drill.history'>): Outcome<CommandOutput<'drill.history'>>;
  report(input: CommandInput<'drill.report'>): Outcome<CommandOutput<'drill.report'>>;
  document(input: CommandInput<'drill.document'>): Outcome<CommandOutput<'drill.document'>>;
  /** Of runs that are over. */
  readonly recordings: DrillRecordings;
  readonly files: DrillFiles;
  readonly campaigns: DrillCampaigns;
  /** Calls off what is under way, and waits until nothing of it runs. */
  close(): Promise<void>;
}

interface DrillRecordings {
  show(run: string): Answer<'recording.show'>;
  read(input: { readonly run: string; readonly part: number }): Answer<'recording.read'>;
}

/** Drills that users write themselves. */
interface DrillFiles {
  list(): Answer<'drill.files'>;
  source(input: CommandInput<'drill.source'>): Answer<'drill.source'>;
  check(input: CommandInput<'drill.check'>): Answer<'drill.check'>;
  save(input: CommandInput<'drill.save'>): Answer<'drill.save'>;
  remove(input: CommandInput<'drill.delete'>): Answer<'drill.delete'>;
}

interface DrillCampaigns {
  list(): Answer<'drill.campaigns'>;
  begin(input: CommandInput<'drill.beginCampaign'>): Answer<'drill.beginCampaign'>;
  remove(input: CommandInput<'drill.deleteCampaign'>): Answer<'drill.deleteCampaign'>;
}

/** A command as it was given. */
export interface GivenCommand {
  readonly name: CommandName;
  /** Checked. */
  readonly input: unknown;
}

/** Sees every command that clients give to the ensemble of a drill. */
export interface Overseer {
  /** Runs it, or refuses it. */
  oversee<Value>(command: GivenCommand, run: () => Outcome<Value>): Outcome<Value>;
}
