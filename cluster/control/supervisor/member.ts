/**
 * A member's state machine across restarts. It signals only processes that it started or adopted and that have
 * not exited.
 *
 *   stopped ─start─► starting ─ready─► up ─pause─► paused
 *      ▲                │               ▲──resume──┘
 *      │                └───── stop ────┴──► stopping ─exit─► stopped
 *   crashed ◄── kill, or any unexpected exit
 *
 * A crashed member stays down until the operator starts it (passive recovery).
 */

import type { MemberReport, ProcessState } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type {
  FatalReason,
  MemberConfiguration,
  MemberSteps,
  SupervisorMessage,
} from '#engine/member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '#engine/member/protocol/member-operations.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { errorText } from '#i18n/error.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { saveBootRecord } from './boot-record.ts';
import { type ChangeKind, changeKindOf } from './change-kind.ts';
import type { MemberFolders } from './data-folder.ts';
import type { NewEvent } from './event-history.ts';
import { type MemberAction, operationFailed, signalFailed, wrongState } from './failures.ts';
import type { MemberLauncher } from './member-driver.ts';
import { crashedState, exitEvent, exitedEarly, spawnFailed } from './member-exit.ts';
import { type MemberProcess, type MemberProcessListener, spawnMemberProcess } from './member-process.ts';
import type { MemberResponse } from './member-requests.ts';
import { isStoppedBySignal } from './process-identity.ts';
import { deleteProcessRecord, recordProcess } from './process-record.ts';
import type { ReportOrder } from './report-order.ts';
import type { ProcessExit } from './spawn-port.ts';

/** Reports that were sent before SIGSTOP took effect can arrive for this long after the signal. */
const pauseDelayMaxMs = 1_000;

export class Member {
  readonly id: number;
  readonly folders: MemberFolders;
  readonly #host: MemberHost;
  /** Callers compare this count to detect a restart. */
  launches = 0;
  /** The wall-clock time of the last exit; null if that exit was deliberate. */
  crashedAtMs: number | null = null;
  #state: ProcessState = { kind: 'stopped' };
  #child: MemberProcess | null = null;
  /** Set while the process is being spawned. */
  #launching: Promise<unknown> | null = null;
  #closed = false;
  /** A drill sent SIGSTOP; the state stays `up` to hide the fault. */
  #isPauseHidden = false;
  #pausedAtMs = 0;
  #report: { readonly report: MemberReport; readonly atMs: number } | null = null;
  /** The last report of an earlier process. It applies again if the current one exits without reporting. */
  #earlierReport: Member['report'] = null;

  constructor(id: number, folders: MemberFolders, host: MemberHost) {
    this.id = id;
    this.folders = folders;
    this.#host = host;
  }

  get state(): ProcessState {
    return this.#state;
  }

  get isDown(): boolean {
    return this.#launching === null && (this.#state.kind === 'stopped' || this.#state.kind === 'crashed');
  }

  get isSuspended(): boolean {
    return this.#isPauseHidden || this.#state.kind === 'paused';
  }

  /** Another process has sent SIGSTOP. The check may start `ps`, so it is made only if the reports have stopped. */
  get isSuspendedExternally(): boolean {
    const state = this.#state;
    const isSilent = Date.now() - (this.#report?.atMs ?? 0) > pauseDelayMaxMs;
    return state.kind === 'up' && !this.#isPauseHidden && isSilent && isStoppedBySignal(state.pid) === true;
  }

  get report(): { readonly report: MemberReport; readonly atMs: number } | null {
    return this.#report;
  }

  /** Resolves when the process is ready or has failed to start. */
  async start(): Promise<Result<null, ApiError>> {
    if (this.#closed) return fail(supervisorErrors.shuttingDown());
    if (!this.isDown) return this.#wrongState('start');
    const launching = this.#launch();
    this.#launching = launching;
    const launched = await launching;
    this.#launching = null;
    if (!launched.ok) return launched;
    const child = launched.value;
    await child.waitForStartup();
    if (this.#child === child) return ok(null);
    return fail(operationFailed(this.id, child.fatal ?? exitedEarly(this.id, this.folders)));
  }

  /** Requests a clean shutdown, kills the process after a timeout, and waits for the exit. */
  async stop(membership: 'kept' | 'removed' = 'kept'): Promise<Result<null, ApiError>> {
    await this.#launching;
    const child = this.#child;
    if (child === null) return this.#wrongState('stop');
    if (child.requestedExit === 'nothing') {
      child.requestedExit = 'stop';
      child.signalledAtMs ??= Date.now();
      // A suspended process cannot handle the request.
      if (this.isSuspended || this.isSuspendedExternally) child.signal('SIGCONT');
      this.#isPauseHidden = false;
      this.#setState({ kind: 'stopping', pid: child.pid });
      child.send({ kind: 'stop', removed: membership === 'removed' });
    }
    await child.waitForStop();
    return ok(null);
  }

  /** Stops the process and prevents further starts. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.stop();
  }

  /** Sends SIGKILL and waits for the exit. With `unseen`, it is reported as a crash. */
  async kill(mode: 'visible' | 'hidden' = 'visible'): Promise<Result<null, ApiError>> {
    await this.#launching;
    const child = this.#child;
    if (child === null) return this.#wrongState('kill');
    child.isKilled = true;
    child.signalledAtMs ??= Date.now();
    if (mode === 'visible') child.requestedExit = 'kill';
    child.signal('SIGKILL');
    await child.ended;
    return ok(null);
  }

  /** Sends SIGSTOP; the ports stay open. With `unseen`, the state and the events do not show the pause. */
  pause(mode: 'visible' | 'hidden' = 'visible'): Result<null, ApiError> {
    const child = this.#child;
    if (child === null || this.#state.kind !== 'up') return this.#wrongState('pause');
    if (!child.signal('SIGSTOP')) return fail(signalFailed(this.id, 'pause'));
    this.#pausedAtMs = performance.now();
    this.#isPauseHidden = mode === 'hidden';
    if (this.#isPauseHidden) return ok(null);
    this.#setState({ kind: 'paused', pid: child.pid });
    this.#emit({ kind: 'memberPaused', level: 'warn', facts: { pid: child.pid } });
    return ok(null);
  }

  /** `isExternal` means that another process has already sent SIGCONT. */
  resume({ isExternal = false } = {}): Result<null, ApiError> {
    const child = this.#child;
    if (child === null || !(this.isSuspended || this.isSuspendedExternally))
      return this.#wrongState('resume');
    if (!child.signal('SIGCONT')) return fail(signalFailed(this.id, 'resume'));
    this.#isPauseHidden = false;
    this.#setState({ kind: 'up', pid: child.pid });
    this.#emit({
      kind: 'memberResumed',
      level: 'info',
      facts: { pid: child.pid, ...(isExternal && { external: true }) },
    });
    return ok(null);
  }

  async restart(): Promise<Result<null, ApiError>> {
    await this.#launching;
    if (this.#child !== null) await this.stop();
    return this.start();
  }

  /** Lets the process continue once its new data directory is recorded. */
  proceed(): void {
    this.#child?.send({ kind: 'proceed' });
  }

  /**
   * Sends a state update, and waits for `done` only if the member is running. A paused member reads the
   * update when it resumes; a stopped one receives it with its next configuration.
   */
  async sendUpdate(createMessage: (request: number) => SupervisorMessage): Promise<Result<null, ApiError>> {
    const child = this.#child;
    if (child === null) return ok(null);
    const response = child.request(createMessage);
    if (this.#state.kind !== 'up' || this.#isPauseHidden) return ok(null);
    const result = await response;
    return result.ok || this.#child !== child ? ok(null) : result;
  }

  async request(
    createMessage: (request: number) => SupervisorMessage,
  ): Promise<Result<MemberResponse, ApiError>> {
    if (this.#child === null || this.#state.kind !== 'up') return this.#wrongState('request');
    return this.#child.request(createMessage);
  }

  async #launch(): Promise<Result<MemberProcess, ApiError>> {
    try {
      const refusal = this.#host.refusal();
      if (refusal !== null) return this.#failStart(refusal);
      const sinceMs = Date.now();
      const launched = await spawnMemberProcess(this.#host.launcher, this, this.#listener());
      if (!launched.ok) return this.#failStart(spawnFailed(launched.error));
      const child = launched.value;
      this.#child = child;
      this.launches += 1;
      this.#earlierReport = this.#report;
      this.#report = null;
      this.#setState({ kind: 'starting', pid: child.pid, sinceMs });
      this.#configure(child);
      return ok(child);
    } catch (failure) {
      return this.#failStart(spawnFailed(errorText(failure)));
    }
  }

  /** If the pid file cannot be written, the process is killed: a later supervisor could not find it. */
  #configure(child: MemberProcess): void {
    try {
      recordProcess(this.folders.processFile, child.pid);
      child.send({ kind: 'configure', configuration: this.#host.configuration() });
    } catch (failure) {
      child.killWithReason(spawnFailed(errorText(failure)));
    }
  }

  #listener(): MemberProcessListener {
    return {
      created: (incarnation) => this.#host.created(incarnation),
      ready: (child) => {
        if (this.#state.kind !== 'starting') return;
        this.#setState({ kind: 'up', pid: child.pid });
        const facts = { pid: child.pid, ...(child.isAdopted && { external: true }) };
        this.#emit({ kind: 'memberStarted', level: 'info', facts });
      },
      report: (report, isIdle) => {
        if (this.#report === null) saveBootRecord(this.folders.bootFile, report);
        this.#detectExternalResume();
        const atMs = Date.now();
        this.#host.reportOrder.received(this.id, report, () => {
          const kind = changeKindOf(this.#report?.report, report, isIdle);
          this.#report = { report, atMs };
          this.#host.changed(kind);
        });
      },
      event: (event) => this.#emit(event),
      steps: (steps) => this.#host.steps(steps),
      traffic: (report) => this.#host.traffic(report),
      reconfigure: (plan) => this.#host.reconfigure(plan),
      ended: (child, exit) => this.#handleExit(child, exit),
    };
  }

  /** A report from a paused member indicates that another process may have sent it SIGCONT. */
  #detectExternalResume(): void {
    const child = this.#child;
    if (child === null || !this.isSuspended || performance.now() - this.#pausedAtMs < pauseDelayMaxMs) return;
    if (isStoppedBySignal(child.pid) === false) this.resume({ isExternal: true });
  }

  #handleExit(child: MemberProcess, exit: ProcessExit): void {
    deleteProcessRecord(this.folders.processFile);
    this.#host.reportOrder.flush(this.id);
    if (this.#report !== null) saveBootRecord(this.folders.bootFile, this.#report.report);
    this.#report ??= this.#earlierReport;
    this.#child = null;
    this.#isPauseHidden = false;
    this.crashedAtMs = child.isKilled || child.requestedExit === 'stop' ? null : Date.now();
    const details = { requestedExit: child.requestedExit, pid: child.pid, exit, fatal: child.fatal };
    this.#setState(child.requestedExit === 'stop' ? { kind: 'stopped' } : crashedState(details));
    const event = exitEvent({ ...details, isExternal: child.isStoppedExternally });
    const { signalledAtMs } = child;
    this.#emit(signalledAtMs === null ? event : { ...event, atMs: signalledAtMs, reportedAtMs: Date.now() });
  }

  #failStart(reason: FatalReason): Result<never, ApiError> {
    const details = {
      requestedExit: 'nothing',
      pid: null,
      exit: { code: null, signal: null },
      fatal: reason,
    } as const;
    this.#setState(crashedState(details));
    this.#emit(exitEvent(details));
    return fail(operationFailed(this.id, reason));
  }

  #setState(state: ProcessState): void {
    this.#state = state;
    this.#host.changed();
  }

  #emit(event: Omit<NewEvent, 'member'>): void {
    this.#host.event({ ...event, member: this.id });
  }

  #wrongState(action: MemberAction): Result<never, ApiError> {
    return fail(wrongState(this.id, this.#launching === null ? this.#state.kind : 'starting', action));
  }
}

/** The supervisor services that a `Member` depends on. */
interface MemberHost {
  readonly launcher: MemberLauncher;
  readonly reportOrder: ReportOrder;
  configuration(): MemberConfiguration;
  /** Why the member must not be started, or null. */
  refusal(): FatalReason | null;
  /** Called when the process has created its data directory and is waiting for `proceed`. */
  created(incarnation: number): void;
  /** Notifies the supervisor of a change. `kind` defaults to `state`. */
  changed(kind?: ChangeKind): void;
  event(event: NewEvent): void;
  steps(steps: MemberSteps): void;
  traffic(report: TrafficReport): void;
  reconfigure(plan: ReconfigPlan): Promise<ReconfigOutcome>;
}
