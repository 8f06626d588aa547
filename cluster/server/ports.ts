/** What the console server needs of the parts behind it: narrow, so that a test can stand in for them. */

import type { ActionOutcome, ActionPlan, ActionRequest } from '../api/changes.ts';
import type { CommandInput, CommandName, CommandOutput } from '../api/commands.ts';
import type { DrillRunView } from '../api/drills.ts';
import type { EnsembleView } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import type { LogPage } from '../api/log.ts';
import type { TimelineEvent } from '../api/timeline.ts';
import type { ListingRequest, PlainListing } from '../api/tree-listing.ts';
import type { WorkloadView } from '../api/workload.ts';
import type { ChildrenWatch, ZnodeWatch } from '../api/znode.ts';
import type { ChangesScope, ChangesWatch } from '../api/znode-changes.ts';
import type { Result } from '../base/result.ts';
import type { Stop } from '../base/scope.ts';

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
  readonly workload: ConsoleWorkload;
  /** Who it would be asked of, and what speaks against it. */
  planAction(request: ActionRequest): ActionPlan;
  act(request: ActionRequest): Outcome<ActionOutcome>;
  readLog(input: CommandInput<'log.read'>): Outcome<LogPage>;
}

type Answer<Name extends CommandName> = Outcome<CommandOutput<Name>>;

/** Clients that measure the service, and what came of their promises. */
export interface ConsoleWorkload {
  view(): WorkloadView;
  /** Calls back after each change of `view()`. */
  onChange(listener: () => void): Stop;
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
export interface CommandInterceptor {
  /** Runs it, or refuses it. */
  intercept<Value>(command: GivenCommand, run: () => Outcome<Value>): Outcome<Value>;
}
