/** What a rolling restart needs from the hosts and from the operator. */

import type { Outcome } from '#api/errors.ts';
import type { RestartSelection } from '#api/outage/incidents.ts';
import type { RestartCheck } from '#api/outage/restart-check.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Action } from '../../repair-plan/actions.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import type { Member } from '../../repair-plan/situation.ts';
import type { ClientAccess } from '../../runner/client-access.ts';
import type { ClientSocket } from '../../runner/client-sockets.ts';
import type { RunnerEnvironment } from '../../runner/environment.ts';
import type { RunResult } from '../../runner/run-phases.ts';
import type { DeferredInterruption } from '../deferred-interruption.ts';
import type { Incident } from '../incident-folder.ts';
import type { ServerProcesses } from './compare-processes.ts';
import type { LoggedRejection } from './logged-rejections.ts';

export interface CheckedEnsemble {
  readonly check: RestartCheck;
  readonly context: PlanContext;
  /** The processes, by the name of the server. */
  readonly processes: ReadonlyMap<string, ServerProcesses>;
  readonly rejections: readonly LoggedRejection[];
}

/** No step begins after `signal`. */
export type RunControl = Pick<RunnerEnvironment, 'signal' | 'onDone' | 'witnesses'>;

export interface RestartEnvironment {
  readonly incident: Incident;
  readonly signal: AbortSignal;
  readonly isDryRun: boolean;
  readonly interruption: DeferredInterruption;
  readonly selection: RestartSelection;
  /** The check does not contact the hosts with these names, whose servers are then unknown. */
  check(skipped: readonly string[]): Outcome<CheckedEnsemble>;
  /** Whether the first of these peers can reach its client port. Undefined if that cannot be tested. */
  isReachable(member: Member, peers: readonly Member[]): Promise<boolean | undefined>;
  probeAccess(member: Member): Outcome<ClientAccess>;
  /** Observes its client connections for that long. The result is null if they cannot be observed. */
  sampleSockets(member: Member, seconds: number): Promise<readonly ClientSocket[] | null>;
  /** Asks the servers for their present state. */
  refresh(members: readonly Member[]): Promise<readonly Member[]>;
  /** Stops a server that has not loaded its files, and returns the result and the next step. */
  stopUnloaded(member: Member, context: PlanContext): Promise<readonly DisplayText[]>;
  /** Why Muster could not carry out these stops and starts, such as a missing permission. */
  checkStarts(actions: readonly Action[]): Promise<readonly DisplayText[]>;
  show(check: RestartCheck): void;
  report(text: DisplayText): void;
  warn(text: DisplayText): void;
  /** Whether a person accepts the obstacles that this id stands for, and these risks. */
  accept(id: string, risks: readonly DisplayText[]): Promise<boolean>;
  approve(text: DisplayText, actions: readonly Action[], context: PlanContext): Promise<boolean>;
  run(actions: readonly Action[], context: PlanContext, control: RunControl): Promise<RunResult>;
  /** Opens and closes a session on that server. Returns the reason of a failure, or null. */
  testCommit(member: Member): Promise<DisplayText | null>;
}
