/** One OS process of a member, from spawn to exit, with its IPC channel and timeouts. */
import { mkdirSync } from 'node:fs';
import type { MemberReport } from '../api/ensemble.ts';
import type { ApiError } from '../api/errors.ts';
import { unreachable } from '../base/assert.ts';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';
import { ok, type Result } from '../base/result.ts';
import {
  type FatalReason,
  type MemberEvent,
  type MemberMessage,
  parseMemberMessage,
  type SupervisorMessage,
} from '../member/protocol/member-messages.ts';
import type { ReconfigOutcome, ReconfigPlan } from '../member/protocol/member-operations.ts';
import type { MemberFolders } from './data-folder.ts';
import { deferred } from './deferred.ts';
import { noAnswer } from './failures.ts';
import type { MemberHost } from './member-host.ts';
import { type MemberAnswer, MemberRequests } from './member-requests.ts';
import { notReady, notStopped, readyTimeoutMs, stopTimeoutMs } from './member-words.ts';
import type { ProcessExit, ProcessSignal, SpawnedProcess } from './spawn-port.ts';

const requestTimeoutMs = 2_000;

export interface LifeListener {
  /** The data directory was initialised; the process waits for `proceed`. */
  created(incarnation: number): void;
  ready(life: MemberLife): void;
  report(report: MemberReport, isIdle: boolean): void;
  event(event: MemberEvent): void;
  /** A client sent a `reconfig` request. */
  reconfigure(plan: ReconfigPlan): Promise<ReconfigOutcome>;
  /** Always the last callback. */
  ended(life: MemberLife, exit: ProcessExit): void;
}

export async function launchLife(
  { spawn, memberModule }: MemberHost,
  { id, folders }: { readonly id: number; readonly folders: MemberFolders },
  listener: LifeListener,
): Promise<Result<MemberLife, string>> {
  // Messages and the exit can arrive before the caller has the process object, so they are queued.
  let life: MemberLife | null = null;
  const early: ((life: MemberLife) => void)[] = [];
  const deliver = (input: (life: MemberLife) => void) => {
    if (life === null) early.push(input);
    else input(life);
  };
  mkdirSync(folders.log, { recursive: true, mode: 0o700 });
  const request = { modulePath: memberModule, args: [`--member=${id}`], outputFile: folders.outputFile };
  const spawned = await spawn.spawn(request, {
    message: (message) => deliver((current) => current.received(message)),
    exited: (exit) => deliver((current) => current.exited(exit)),
  });
  if (!spawned.ok) return spawned;
  const started = new MemberLife(id, spawned.value, listener);
  setImmediate(() => {
    life = started;
    for (const input of early) input(started);
  });
  return ok(started);
}

export class MemberLife {
  asked: 'nothing' | 'stop' | 'kill' = 'nothing';
  /** Set for every deliberate kill, including one that a drill presents as a crash. */
  isKilled = false;
  /** The fatal error reported by the process or set by the supervisor. */
  fatal: FatalReason | null = null;
  readonly #ready = deferred();
  readonly #ended = deferred();
  readonly #process: SpawnedProcess;
  readonly #listener: LifeListener;
  readonly #requests = new MemberRequests();
  readonly #memberId: number;
  #startupTimer: NodeJS.Timeout | null = null;

  constructor(memberId: number, process: SpawnedProcess, listener: LifeListener) {
    this.#memberId = memberId;
    this.#process = process;
    this.#listener = listener;
  }

  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  get pid(): number {
    return this.#process.pid;
  }

  send(message: SupervisorMessage): void {
    this.#process.send(message);
  }

  signal(signal: ProcessSignal): boolean {
    return this.#process.signal(signal);
  }

  /** Kills the process. A fatal error that it already reported takes precedence over `reason`. */
  condemn(reason: FatalReason): void {
    this.fatal ??= reason;
    this.signal('SIGKILL');
  }

  /** Waits until the process is ready or has exited. It is killed if it stops reporting progress. */
  async waitForStartup(): Promise<void> {
    this.#startupTimer = setTimeout(() => this.condemn(notReady), readyTimeoutMs);
    await Promise.race([this.#ready.promise, this.ended]);
    clearTimeout(this.#startupTimer);
  }

  /** Waits for a requested exit, and kills the process after the grace period. */
  async waitForStop(): Promise<void> {
    const timer = setTimeout(() => this.condemn(notStopped), stopTimeoutMs);
    await this.ended;
    clearTimeout(timer);
  }

  ask(createMessage: (request: number) => SupervisorMessage): Promise<Result<MemberAnswer, ApiError>> {
    const deadline = { timeoutMs: requestTimeoutMs, error: noAnswer(this.#memberId, requestTimeoutMs) };
    return this.#requests.ask((request) => this.send(createMessage(request)), deadline);
  }

  received(value: unknown): void {
    const parsed = parseMemberMessage(value);
    if (parsed.ok) this.#handle(parsed.value);
    else this.condemn(notUnderstood(parsed.error));
  }

  exited(exit: ProcessExit): void {
    this.#requests.failAll(endedMeanwhile(this.pid));
    this.#listener.ended(this, exit);
    this.#ended.settle();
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
        this.#ready.settle();
        break;
      case 'report':
        this.#listener.report(message.report, message.isIdle);
        break;
      case 'event':
        this.#listener.event(message.event);
        break;
      case 'logPage':
      case 'looked':
      case 'operated':
      case 'done':
      case 'probed':
        this.#requests.answered(message);
        break;
      case 'reconfigure':
        void this.#reconfigure(message);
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

function notUnderstood(problem: string): FatalReason {
  return {
    code: 'protocol',
    what: supervisorMessages.invalidMessage({ problem }),
    meaning: supervisorMessages.invalidMessageDetail,
    todo: supervisorMessages.invalidMessageAdvice,
  };
}

function endedMeanwhile(pid: number): ApiError {
  return {
    code: 'operationFailed',
    what: supervisorMessages.exitedDuringRequest({ pid }),
    meaning: supervisorMessages.exitedDuringRequestDetail,
    todo: supervisorMessages.checkMemberAdvice,
    facts: { pid },
  };
}
