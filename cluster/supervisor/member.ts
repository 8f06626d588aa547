/**
 * A member's state machine across restarts. It signals only processes that it started and that have
 * not exited.
 *
 *   stopped ─start─► starting ─ready─► up ─pause─► paused
 *      ▲                │               ▲──resume──┘
 *      │                └───── stop ────┴──► stopping ─exit─► stopped
 *   crashed ◄── kill, or any unexpected exit
 *
 * A crashed member stays down until the operator starts it (passive recovery).
 */
import type { MemberReport, ProcessState } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import { errorText } from '../base/i18n/error.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { FatalReason, SupervisorMessage } from '../member/protocol/member-messages.ts';
import type { MemberFolders } from './data-folder.ts';
import { closing, type MemberAction, notSignalled, operationFailed, wrongState } from './failures.ts';
import { recordLife } from './life-record.ts';
import type { MemberHost } from './member-host.ts';
import { type LifeListener, launchLife, type MemberLife } from './member-life.ts';
import type { MemberAnswer } from './member-requests.ts';
import { crashed, describeEnd, endedEarly, systemRefused } from './member-words.ts';
import { forgetProcess, recordProcess } from './process-record.ts';
import type { ProcessExit } from './spawn-port.ts';
import type { NewEvent } from './timeline.ts';

export class Member {
  readonly id: number;
  readonly folders: MemberFolders;
  readonly #host: MemberHost;
  /** Callers compare this count to detect a restart. */
  launches = 0;
  /** The wall-clock time of the last exit; null if that exit was deliberate. */
  fellAtMs: number | null = null;
  #state: ProcessState = { kind: 'stopped' };
  #life: MemberLife | null = null;
  /** Set while the process is being spawned. */
  #launching: Promise<unknown> | null = null;
  #closed = false;
  /** A drill sent SIGSTOP; the state stays `up` to hide the fault. */
  #frozen = false;
  #report: { readonly report: MemberReport; readonly atMs: number } | null = null;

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

  get isStill(): boolean {
    return this.#frozen || this.#state.kind === 'paused';
  }

  get report(): { readonly report: MemberReport; readonly atMs: number } | null {
    return this.#report;
  }

  /** Resolves when the process is ready or has failed to start. */
  async start(): Promise<Result<null, ApiError>> {
    if (this.#closed) return fail(closing());
    if (!this.isDown) return this.#wrongState('start');
    const launching = this.#launch();
    this.#launching = launching;
    const launched = await launching;
    this.#launching = null;
    if (!launched.ok) return launched;
    const life = launched.value;
    await life.waitForStartup();
    if (this.#life === life) return ok(null);
    return fail(operationFailed(this.id, life.fatal ?? endedEarly(this.id, this.folders)));
  }

  /** Requests a clean shutdown, kills the process after a timeout, and waits for the exit. */
  async stop(seat: 'kept' | 'removed' = 'kept'): Promise<Result<null, ApiError>> {
    await this.#launching;
    const life = this.#life;
    if (life === null) return this.#wrongState('stop');
    if (life.asked === 'nothing') {
      life.asked = 'stop';
      // A suspended process cannot handle the request.
      if (this.isStill) life.signal('SIGCONT');
      this.#enter({ kind: 'stopping', pid: life.pid });
      life.send({ kind: 'stop', removed: seat === 'removed' });
    }
    await life.waitForStop();
    return ok(null);
  }

  /** Stops the process and prevents further starts. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.stop();
  }

  /** Sends SIGKILL and waits for the exit. With `unseen`, it is reported as a crash. */
  async kill(how: 'asked' | 'unseen' = 'asked'): Promise<Result<null, ApiError>> {
    await this.#launching;
    const life = this.#life;
    if (life === null) return this.#wrongState('kill');
    life.isKilled = true;
    if (how === 'asked') life.asked = 'kill';
    life.signal('SIGKILL');
    await life.ended;
    return ok(null);
  }

  /** Sends SIGSTOP; the ports stay open. With `unseen`, the state and timeline do not show the pause. */
  pause(how: 'asked' | 'unseen' = 'asked'): Result<null, ApiError> {
    const life = this.#life;
    if (life === null || this.#state.kind !== 'up') return this.#wrongState('pause');
    if (!life.signal('SIGSTOP')) return fail(notSignalled(this.id, 'pause'));
    this.#frozen = how === 'unseen';
    if (this.#frozen) return ok(null);
    this.#enter({ kind: 'paused', pid: life.pid });
    this.#announce({ kind: 'memberPaused', level: 'warn', facts: { pid: life.pid } });
    return ok(null);
  }

  resume(): Result<null, ApiError> {
    const life = this.#life;
    if (life === null || !this.isStill) return this.#wrongState('resume');
    if (!life.signal('SIGCONT')) return fail(notSignalled(this.id, 'resume'));
    this.#frozen = false;
    this.#enter({ kind: 'up', pid: life.pid });
    this.#announce({ kind: 'memberResumed', level: 'info', facts: { pid: life.pid } });
    return ok(null);
  }

  async restart(): Promise<Result<null, ApiError>> {
    await this.#launching;
    if (this.#life !== null) await this.stop();
    return this.start();
  }

  /** Lets the process continue once its new data directory is recorded. */
  proceed(): void {
    this.#life?.send({ kind: 'proceed' });
  }

  /**
   * Sends a state update, and waits for `done` only if the member is running. A paused member reads the
   * update when it resumes; a stopped one receives it with its next configuration.
   */
  async tell(createMessage: (request: number) => SupervisorMessage): Promise<Result<null, ApiError>> {
    const life = this.#life;
    if (life === null) return ok(null);
    const answer = life.ask(createMessage);
    if (this.#state.kind !== 'up' || this.#frozen) return ok(null);
    const answered = await answer;
    return answered.ok || this.#life !== life ? ok(null) : answered;
  }

  async ask(createMessage: (request: number) => SupervisorMessage): Promise<Result<MemberAnswer, ApiError>> {
    if (this.#life === null || this.#state.kind !== 'up') return this.#wrongState('request');
    return this.#life.ask(createMessage);
  }

  async #launch(): Promise<Result<MemberLife, ApiError>> {
    try {
      const refusal = this.#host.refusal();
      if (refusal !== null) return this.#couldNotStart(refusal);
      const launched = await launchLife(this.#host, this, this.#listener());
      if (!launched.ok) return this.#couldNotStart(systemRefused(launched.error));
      const life = launched.value;
      this.#life = life;
      this.launches += 1;
      this.#report = null;
      this.#enter({ kind: 'starting', pid: life.pid });
      this.#introduce(life);
      return ok(life);
    } catch (failure) {
      return this.#couldNotStart(systemRefused(errorText(failure)));
    }
  }

  /** If the pid file cannot be written, the process is killed: a later supervisor could not find it. */
  #introduce(life: MemberLife): void {
    try {
      recordProcess(this.folders.processFile, life.pid);
      life.send({ kind: 'configure', configuration: this.#host.configuration() });
    } catch (failure) {
      life.condemn(systemRefused(errorText(failure)));
    }
  }

  #listener(): LifeListener {
    return {
      created: (incarnation) => this.#host.created(incarnation),
      ready: (life) => {
        if (this.#state.kind !== 'starting') return;
        this.#enter({ kind: 'up', pid: life.pid });
        this.#announce({ kind: 'memberStarted', level: 'info', facts: { pid: life.pid } });
      },
      report: (report, isIdle) => {
        if (this.#report === null) recordLife(this.folders.lifeFile, report);
        const atMs = Date.now();
        this.#host.reportOrder.received(this.id, report, () => {
          this.#report = { report, atMs };
          this.#host.changed(isIdle);
        });
      },
      event: (event) => this.#announce(event),
      reconfigure: (plan) => this.#host.reconfigure(plan),
      ended: (life, exit) => this.#ended(life, exit),
    };
  }

  #ended(life: MemberLife, exit: ProcessExit): void {
    forgetProcess(this.folders.processFile);
    this.#host.reportOrder.flush(this.id);
    if (this.#report !== null) recordLife(this.folders.lifeFile, this.#report.report);
    this.#life = null;
    this.#frozen = false;
    this.fellAtMs = life.isKilled || life.asked === 'stop' ? null : Date.now();
    const end = { asked: life.asked, pid: life.pid, exit, fatal: life.fatal };
    this.#enter(life.asked === 'stop' ? { kind: 'stopped' } : crashed(end));
    this.#announce(describeEnd(end));
  }

  #couldNotStart(reason: FatalReason): Result<never, ApiError> {
    const end = { asked: 'nothing', pid: null, exit: { code: null, signal: null }, fatal: reason } as const;
    this.#enter(crashed(end));
    this.#announce(describeEnd(end));
    return fail(operationFailed(this.id, reason));
  }

  #enter(state: ProcessState): void {
    this.#state = state;
    this.#host.changed();
  }

  #announce(event: Omit<NewEvent, 'member'>): void {
    this.#host.event({ ...event, member: this.id });
  }

  #wrongState(action: MemberAction): Result<never, ApiError> {
    return fail(wrongState(this.id, this.#launching === null ? this.#state.kind : 'starting', action));
  }
}
