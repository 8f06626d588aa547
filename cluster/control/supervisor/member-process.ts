/** One OS process of a member, from spawn to exit, with its IPC channel and timeouts. */

import { mkdirSync } from 'node:fs';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { ok, type Result } from '#base/result.ts';
import {
  type FatalReason,
  type MemberEvent,
  type MemberMessage,
  type MemberSteps,
  parseMemberMessage,
  type SupervisorMessage,
} from '#engine/member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '#engine/member/protocol/member-operations.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { supervisorErrors, supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import type { MemberFolders } from './data-folder.ts';
import { deferred } from './deferred.ts';
import type { MemberLauncher } from './member-driver.ts';
import { readyTimeoutMs, startTimedOut, stopTimedOut, stopTimeoutMs } from './member-exit.ts';
import { MemberRequests, type MemberResponse } from './member-requests.ts';
import type { ProcessExit, ProcessSignal, SpawnedProcess } from './spawn-port.ts';

export interface MemberProcessListener {
  /** The data directory was initialised; the process waits for `proceed`. */
  created(incarnation: number): void;
  ready(child: MemberProcess): void;
  report(report: MemberReport, isIdle: boolean): void;
  event(event: MemberEvent): void;
  steps(steps: MemberSteps): void;
  traffic(report: TrafficReport): void;
  /** A client sent a `reconfig` request. */
  reconfigure(plan: ReconfigPlan): Promise<ReconfigOutcome>;
  /** Always the last callback. */
  ended(child: MemberProcess, exit: ProcessExit): void;
}

export async function spawnMemberProcess(
  launcher: MemberLauncher,
  { id, folders }: { readonly id: number; readonly folders: MemberFolders },
  listener: MemberProcessListener,
): Promise<Result<MemberProcess, string>> {
  // Messages and the exit can arrive before the caller has the process object, so they are queued.
  let child: MemberProcess | null = null;
  const queued: ((child: MemberProcess) => void)[] = [];
  const deliver = (callback: (child: MemberProcess) => void) => {
    if (child === null) queued.push(callback);
    else callback(child);
  };
  mkdirSync(folders.log, { recursive: true, mode: 0o700 });
  const spawned = await launcher.launch(
    { id, folders },
    {
      message: (message) => deliver((current) => current.received(message)),
      exited: (exit) => deliver((current) => current.exited(exit)),
    },
  );
  if (!spawned.ok) return spawned;
  const started = new MemberProcess(
    { id, requestTimeoutMs: launcher.requestTimeoutMs },
    spawned.value,
    listener,
  );
  setImmediate(() => {
    child = started;
    for (const callback of queued) callback(started);
  });
  return ok(started);
}

interface MemberDetails {
  readonly id: number;
  readonly requestTimeoutMs: number;
}

export class MemberProcess {
  requestedExit: 'nothing' | 'stop' | 'kill' = 'nothing';
  /** When the supervisor asked it to stop or sent SIGKILL. The exit is seen later, often after its effects. */
  signalledAtMs: number | null = null;
  /** Set for every deliberate kill, including one that a drill presents as a crash. */
  isKilled = false;
  /** The operator stopped it without the supervisor. */
  isStoppedExternally = false;
  /** The fatal error reported by the process or set by the supervisor. */
  fatal: FatalReason | null = null;
  readonly #ready = deferred();
  readonly #ended = deferred();
  readonly #process: SpawnedProcess;
  readonly #listener: MemberProcessListener;
  readonly #requests = new MemberRequests();
  readonly #member: MemberDetails;
  #startupTimer: NodeJS.Timeout | null = null;

  constructor(member: MemberDetails, process: SpawnedProcess, listener: MemberProcessListener) {
    this.#member = member;
    this.#process = process;
    this.#listener = listener;
  }

  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  get pid(): number {
    return this.#process.pid;
  }

  get isAdopted(): boolean {
    return this.#process.isAdopted === true;
  }

  send(message: SupervisorMessage): void {
    this.#process.send(message);
  }

  signal(signal: ProcessSignal): boolean {
    return this.#process.signal(signal);
  }

  /** Kills the process. A fatal error that it already reported takes precedence over `reason`. */
  killWithReason(reason: FatalReason): void {
    this.fatal ??= reason;
    this.signal('SIGKILL');
  }

  /** Waits until the process is ready or has exited. It is killed if it stops reporting progress. */
  async waitForStartup(): Promise<void> {
    this.#startupTimer = setTimeout(() => this.killWithReason(startTimedOut), readyTimeoutMs);
    await Promise.race([this.#ready.promise, this.ended]);
    clearTimeout(this.#startupTimer);
  }

  /** Waits for a requested exit, and kills the process after the grace period. */
  async waitForStop(): Promise<void> {
    const timer = setTimeout(() => this.killWithReason(stopTimedOut), stopTimeoutMs);
    await this.ended;
    clearTimeout(timer);
  }

  request(createMessage: (request: number) => SupervisorMessage): Promise<Result<MemberResponse, ApiError>> {
    const { id, requestTimeoutMs } = this.#member;
    const deadline = {
      timeoutMs: requestTimeoutMs,
      error: supervisorErrors.requestTimeout({ member: id, timeoutMs: requestTimeoutMs }),
    };
    return this.#requests.send((request) => this.send(createMessage(request)), deadline);
  }

  received(value: unknown): void {
    const parsed = parseMemberMessage(value);
    if (parsed.ok) this.#handle(parsed.value);
    else this.killWithReason(protocolViolation(parsed.error));
  }

  exited(exit: ProcessExit): void {
    this.#requests.failAll(supervisorErrors.exitedDuringRequest({ pid: this.pid }));
    this.#listener.ended(this, exit);
    this.#ended.resolve();
  }

  #handle(message: MemberMessage): void {
    switch (message.kind) {
      case 'created':
        this.#listener.created(message.incarnation);
        break;
      case 'starting':
        this.#startupTimer?.refresh();
        break;
      case 'ready':
        this.#listener.ready(this);
        this.#ready.resolve();
        break;
      case 'report':
        this.#listener.report(message.report, message.isIdle);
        break;
      case 'event':
        this.#listener.event(message.event);
        break;
      case 'steps':
        this.#listener.steps(message.steps);
        break;
      case 'traffic':
        this.#listener.traffic(message.report);
        break;
      case 'logPage':
      case 'queryResult':
      case 'operated':
      case 'done':
      case 'probed':
        this.#requests.handleResponse(message);
        break;
      case 'reconfigure':
        void this.#reconfigure(message);
        break;
      case 'stoppedExternally':
        if (this.requestedExit !== 'nothing') break;
        this.requestedExit = 'stop';
        this.isStoppedExternally = true;
        break;
      case 'fatal':
        this.fatal = message.reason;
        break;
      default:
        unreachable(message);
    }
  }

  async #reconfigure({
    question,
    plan,
  }: Extract<MemberMessage, { readonly kind: 'reconfigure' }>): Promise<void> {
    const outcome = await this.#listener.reconfigure(plan);
    this.send({ kind: 'reconfigured', question, outcome });
  }
}

function protocolViolation(problem: string): FatalReason {
  return {
    code: 'protocol',
    what: supervisorMessages.invalidMessage({ problem }),
    meaning: supervisorMessages.invalidMessageDetail,
    todo: supervisorMessages.invalidMessageAdvice,
  };
}
