/** The service interfaces that the console server depends on. They are narrow so that tests can fake them. */

import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ActionOutcome, ActionPlan, ActionRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { RecordedFailure } from '#api/history/accounts.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LogPage } from '#api/history/log.ts';
import type { OperatorJournal } from '#api/history/operator-journal.ts';
import type { UploadedFile, UploadTarget } from '#api/outage/diagnosis-upload.ts';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { ExportOutcome } from '#api/recovery/backups.ts';
import type { ListingRequest, PlainListing } from '#api/tree/tree-listing.ts';
import type { TreeOperationOutcome } from '#api/tree/tree-operations.ts';
import type { ChildrenWatch, ZnodeWatch } from '#api/tree/znode.ts';
import type { ChangesScope, ChangesWatch } from '#api/tree/znode-changes.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import type { Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';

export type MemberOperation = 'start' | 'stop' | 'kill' | 'pause' | 'resume' | 'restart';

export interface ConsoleSupervisor {
  view(): EnsembleView;
  /** Calls back after each change of `view()`. */
  onChange(listener: () => void): Stop;
  /** Returns the retained events with a sequence number above `after`, oldest first. */
  events(after: number): readonly EnsembleEvent[];
  onEvent(listener: (event: EnsembleEvent) => void): Stop;
  operate(member: number, operation: MemberOperation): Outcome<null>;
  readonly workload: ConsoleWorkload;
  planAction(request: ActionRequest): ActionPlan;
  runAction(request: ActionRequest): Outcome<ActionOutcome>;
  readLog(input: CommandInput<'log.read'>): Outcome<LogPage>;
}

type CommandResult<Name extends CommandName> = Outcome<CommandOutput<Name>>;

export interface ConsoleWorkload {
  view(): WorkloadView;
  /** Calls back after each change of `view()`. */
  onChange(listener: () => void): Stop;
}

/** Receives the current value and each update, or an error while the value is unavailable. */
export type WatchListener<Value> = (value: Result<Value, ApiError>) => void;

/** The znodes of the ensemble, through an ordinary ZooKeeper session. */
export interface Znodes {
  /** The decimal session id; null if no session is open. */
  readonly session: string | null;
  get(input: CommandInput<'znode.get'>): Outcome<CommandOutput<'znode.get'>>;
  stat(input: CommandInput<'znode.stat'>): Outcome<CommandOutput<'znode.stat'>>;
  acl(input: CommandInput<'znode.acl'>): Outcome<CommandOutput<'znode.acl'>>;
  children(input: CommandInput<'znode.children'>): Outcome<CommandOutput<'znode.children'>>;
  listing(input: ListingRequest): Outcome<PlainListing>;
  table(input: CommandInput<'tree.table'>): Outcome<CommandOutput<'tree.table'>>;
  sync(input: CommandInput<'znode.sync'>): Outcome<null>;
  create(input: CommandInput<'znode.create'>): Outcome<CommandOutput<'znode.create'>>;
  set(input: CommandInput<'znode.set'>): Outcome<CommandOutput<'znode.set'>>;
  setAcl(input: CommandInput<'znode.setAcl'>): Outcome<CommandOutput<'znode.setAcl'>>;
  remove(input: CommandInput<'znode.delete'>): Outcome<null>;
  /** The session's authentication. */
  readonly identity: {
    read(): CommandResult<'identity.read'>;
    add(identity: CommandInput<'identity.add'>['identity']): CommandResult<'identity.add'>;
    forget(): CommandResult<'identity.forget'>;
  };
  watchZnode(path: string, listener: WatchListener<ZnodeWatch>): Stop;
  watchChildren(path: string, listener: WatchListener<ChildrenWatch>): Stop;
  /** Emits all retained changes first, then new ones. */
  watchChanges(scope: ChangesScope, listener: WatchListener<ChangesWatch>): Stop;
}

/** The instances on this machine. */
export interface LocalInstances {
  list(): CommandResult<'instance.list'>;
}

/** Connections to remote ensembles. */
export interface ConsoleConnections {
  list(): CommandResult<'connection.list'>;
  health(input: CommandInput<'connection.health'>): CommandResult<'connection.health'>;
  lastBackup(input: CommandInput<'connection.lastBackup'>): CommandResult<'connection.lastBackup'>;
  testHosts(input: CommandInput<'connection.tryHosts'>): CommandResult<'connection.tryHosts'>;
  save(input: CommandInput<'connection.save'>): CommandResult<'connection.save'>;
  remove(input: CommandInput<'connection.forget'>): CommandResult<'connection.forget'>;
  passphrases(input: CommandInput<'connection.passphrases'>): CommandResult<'connection.passphrases'>;
  test(input: CommandInput<'connection.try'>): CommandResult<'connection.try'>;
  open(input: CommandInput<'connection.open'>): CommandResult<'connection.open'>;
  close(input: CommandInput<'connection.close'>): CommandResult<'connection.close'>;
}

export interface RehearsalRequest {
  /** The name of the source connection. */
  readonly connection: string;
  readonly engine: EngineName;
  /** The import leaves the ACLs as the file has them. */
  readonly keepAcls: boolean;
  /** Writes the source tree to a file. */
  readonly exportTo: (file: string) => Outcome<ExportOutcome>;
}

export interface RehearsalControl {
  readonly signal: AbortSignal;
  step(step: 'starting' | 'writing'): void;
  progress(progress: { readonly done: number; readonly total: number }): void;
}

/** Local ensembles that hold a copy of a remote tree. They run until the process stops. */
export interface Rehearsals {
  start(request: RehearsalRequest, control: RehearsalControl): Outcome<TreeOperationOutcome>;
  close(): Promise<void>;
}

/** Shares one process's connections among its consoles. */
export interface ConnectionSource {
  /** `currentId` is the connection of the calling console; null for a managed ensemble. */
  forConsole(currentId: string | null): ConsoleConnections;
  close(): Promise<void>;
}

export interface ConsoleDrills {
  list(input: CommandInput<'drill.list'>): Outcome<CommandOutput<'drill.list'>>;
  show(input: CommandInput<'drill.show'>): Outcome<CommandOutput<'drill.show'>>;
  test(input: CommandInput<'drill.test'>): CommandResult<'drill.test'>;
  start(input: CommandInput<'drill.start'>): Outcome<CommandOutput<'drill.start'>>;
  /** Returns the current or last run, if any. */
  read(): DrillRunView | null;
  /** Calls back after each change of `read()`. */
  onChange(listener: () => void): Stop;
  readonly operator: OperatorHandlers;
  installZooKeeper(): CommandResult<'drill.installZooKeeper'>;
  history(input: CommandInput<'drill.history'>): Outcome<CommandOutput<'drill.history'>>;
  report(input: CommandInput<'drill.report'>): Outcome<CommandOutput<'drill.report'>>;
  document(input: CommandInput<'drill.document'>): Outcome<CommandOutput<'drill.document'>>;
  /** Recordings of finished runs. */
  readonly recordings: DrillRecordings;
  readonly files: DrillFiles;
  readonly campaigns: DrillCampaigns;
  readonly sharing: DrillSharing;
  readonly authoring: DrillAuthoring;
  /** Aborts the current run and waits until it has stopped. */
  close(): Promise<void>;
}

/** The commands that act on the current run. */
export type OperatorHandlers = {
  readonly [Name in `drill.${'begin' | 'declare' | 'diagnose' | 'decide' | 'locateCopy' | 'hint' | 'doctor' | 'assist' | 'finish' | 'abort'}`]: (
    input: CommandInput<Name>,
  ) => CommandResult<Name>;
};

interface DrillRecordings {
  show(run: string): CommandResult<'recording.show'>;
  read(input: { readonly run: string; readonly part: number }): CommandResult<'recording.read'>;
  failures(run: string): Promise<readonly RecordedFailure[]>;
  /** The folder with the snapshots and logs of a run, or null if they are not kept. */
  treeOf(run: string): string | null;
}

interface DrillFiles {
  list(): CommandResult<'drill.files'>;
  source(input: CommandInput<'drill.source'>): CommandResult<'drill.source'>;
  check(input: CommandInput<'drill.check'>): CommandResult<'drill.check'>;
  save(input: CommandInput<'drill.save'>): CommandResult<'drill.save'>;
  remove(input: CommandInput<'drill.delete'>): CommandResult<'drill.delete'>;
}

interface DrillCampaigns {
  list(): CommandResult<'drill.campaigns'>;
  begin(input: CommandInput<'drill.beginCampaign'>): CommandResult<'drill.beginCampaign'>;
  remove(input: CommandInput<'drill.deleteCampaign'>): CommandResult<'drill.deleteCampaign'>;
}

interface DrillSharing {
  import(input: CommandInput<'drill.import'>): CommandResult<'drill.import'>;
  players(): CommandResult<'drill.players'>;
  deletePlayer(input: CommandInput<'drill.deletePlayer'>): CommandResult<'drill.deletePlayer'>;
}

interface DrillAuthoring {
  draft(input: CommandInput<'drill.draft'>, source: FailureSource): CommandResult<'drill.draft'>;
  save(input: CommandInput<'drill.saveFailure'>, source: FailureSource): CommandResult<'drill.saveFailure'>;
}

/** The local ensemble whose failure becomes a drill. */
export interface FailureSource {
  send<Name extends CommandName>(name: Name, input: CommandInput<Name>): CommandResult<Name>;
  readonly journal: Pick<OperatorJournal, 'commands' | 'states'>;
}

export interface ValidatedCommand {
  readonly name: CommandName;
  /** Already validated. */
  readonly input: unknown;
}

/** Intercepts every client command during a drill. */
export interface CommandInterceptor {
  /** Calls `run` or rejects the command. */
  intercept<Value>(command: ValidatedCommand, run: () => Outcome<Value>): Outcome<Value>;
}

export interface DiagnosisUpload {
  readonly files: readonly UploadedFile[];
  /** Returns the next bytes of the files' concatenated contents. */
  read(bytes: number): AsyncIterable<Uint8Array>;
  readonly signal: AbortSignal;
  onProgress(progress: { readonly done: number; readonly total: number }): void;
}

export interface ConsoleIncidents {
  /** The name and input are not yet validated. */
  execute(command: { readonly name: string; readonly input: unknown }): Outcome<unknown>;
  /** Moves the content of a folder into an incident, and starts its diagnosis. */
  addFiles(folder: string, target: UploadTarget): Outcome<{ readonly id: string }>;
  close(): Promise<void>;
}

export interface ConsoleDiagnosis {
  readonly incidents: ConsoleIncidents | undefined;
  store(upload: DiagnosisUpload, target: UploadTarget): Outcome<{ readonly id: string }>;
  /** Resolves after the copies of the files are removed. */
  diagnose(upload: DiagnosisUpload): Outcome<OutageDiagnosis>;
  /** Starts a console for the uploaded data directories and those at `paths`. Resolves to its address. */
  open(upload: DiagnosisUpload, paths: readonly string[]): Outcome<string>;
  /** Starts ZooKeeper servers on the uploaded data directories. Resolves to the address of their console. */
  rehearse(upload: DiagnosisUpload, paths: readonly string[]): Outcome<string>;
  /** Ends those consoles. */
  close(): Promise<void>;
}
