/** One OS process of a member, from spawn to exit, and its IPC channel. */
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
import { deferred } from './deferred.ts';
import { type MemberAnswer, MemberRequests } from './member-requests.ts';
import type { ProcessExit, ProcessSignal, SpawnedProcess, SpawnPort, SpawnRequest } from './spawn-port.ts';

export interface LifeListener {
  /** The data directory was initialised; the process waits for `proceed`. */
  created(life: MemberLife, incarnation: number): void;
  /** The process reported snapshot loading progress. */
  starting(): void;
  ready(life: MemberLife): void;
  report(report: MemberReport, isIdle: boolean): void;
  event(event: MemberEvent): void;
  /** A client sent a `reconfig` request. */
  reconfigure(plan: ReconfigPlan): Promise<ReconfigOutcome>;
  /** Always the last callback. */
  ended(life: MemberLife, exit: ProcessExit): void;
}

export async function launchLife(
  spawn: SpawnPort,
  request: SpawnRequest,
  listener: LifeListener,
): Promise<Result<MemberLife, string>> {
  // Messages and the exit can arrive before the caller has the process object, so they are queued.
  let life: MemberLife | null = null;
  const early: ((life: MemberLife) => void)[] = [];
  const deliver = (input: (life: MemberLife) => void) => {
    if (life === null) early.push(input);
    else input(life);
  };
  const spawned = await spawn.spawn(request, {
    message: (message) => deliver((current) => current.received(message)),
    exited: (exit) => deliver((current) => current.exited(exit)),
  });
  if (!spawned.ok) return spawned;
  const started = new MemberLife(spawned.value, listener);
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

  constructor(process: SpawnedProcess, listener: LifeListener) {
    this.#process = process;
    this.#listener = listener;
  }

  get ready(): Promise<void> {
    return this.#ready.promise;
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

  ask(
    messageOf: (request: number) => SupervisorMessage,
    deadline: { readonly timeoutMs: number; readonly late: ApiError },
  ): Promise<Result<MemberAnswer, ApiError>> {
    return this.#requests.ask((request) => this.send(messageOf(request)), deadline);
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
        this.#listener.created(this, message.incarnation);
        break;
      case 'starting':
        this.#listener.starting();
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
    what: supervisorMessages.processSentMessage({ problem }),
    meaning: supervisorMessages.memberAndSupervisor,
    todo: supervisorMessages.buildMusterAgain,
  };
}

function endedMeanwhile(pid: number): ApiError {
  return {
    code: 'operationFailed',
    what: supervisorMessages.processEndedBefore({ pid }),
    meaning: supervisorMessages.memberStoppedOr,
    todo: supervisorMessages.lookAtState,
    facts: { pid },
  };
}
