/** Controls the workload process and collects its statistics and verdict. */
import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { EnsembleView } from '../../api/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import {
  type PermittedCut,
  type WorkloadRequest,
  type WorkloadVerdict,
  type WorkloadView,
  workloadSecondsKept,
} from '../../api/workload.ts';
import { unreachable } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { workloadMessages } from '../../base/i18n/messages/workload.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Stop } from '../../base/scope.ts';
import { closing } from '../../supervisor/failures.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { type ClientsHost, type ClientsProcess, clientsFolder, launchClients } from './clients-process.ts';
import type { ClientsWord } from './messages.ts';
import { alreadyRuns, noneRuns, notBegun, notJudged } from './refusals.ts';

/** Allows for process startup, an election and the first write on a busy machine. */
const beginTimeoutMs = 30_000;
/** Time to read the members and check the history, in addition to the operation deadline. */
const judgeTimeoutMs = 120_000;

export interface WorkloadServiceOptions extends ClientsHost {
  view(): EnsembleView;
  onChange(listener: () => void): Stop;
  isClosing(): boolean;
  event(event: NewEvent): void;
}

/** Receives the process's response, or an error on exit or timeout. */
type Awaited = (said: Result<ClientsWord, DisplayText>) => void;

const off: WorkloadView = {
  state: 'off',
  problem: null,
  request: null,
  seconds: [],
  totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
  servers: null,
  historyFile: null,
};

export class WorkloadService {
  readonly #options: WorkloadServiceOptions;
  readonly #listeners = new Set<() => void>();
  #view = off;
  #process: ClientsProcess | null = null;
  #awaited: Awaited | null = null;
  #forgotten: PermittedCut[] = [];

  constructor(options: WorkloadServiceOptions) {
    this.#options = options;
  }

  /** Keeps the final statistics after a workload stops. */
  view(): WorkloadView {
    return this.#view;
  }

  /** Calls back after each change of `view()`: once a second while a workload runs. */
  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Resolves once the ensemble accepts the workload's writes. */
  async start(request: WorkloadRequest): Promise<Result<null, ApiError>> {
    if (this.#options.isClosing()) return fail(closing());
    if (this.#view.state !== 'off' && this.#view.state !== 'failed') return fail(alreadyRuns());
    const { level } = this.#options.view().health;
    if (level === 'noQuorum' || level === 'stopped') return fail(notBegun(workloadMessages.noQuorum));
    const historyFile = join(clientsFolder(this.#options.dataFolder), 'history.jsonl');
    this.#enter({ ...off, state: 'starting', request, historyFile });
    this.#forgotten = [];
    const launched = await launchClients(this.#options, 'workload', {
      said: (word) => this.#said(word),
      ended: (how) => this.#ended(how),
    });
    if (!launched.ok) return this.#notBegun(launched.error);
    this.#process = launched.value;
    const begun = this.#next(beginTimeoutMs);
    const seed = request.seed ?? String(randomInt(2 ** 32));
    const { connect } = this.#options.view();
    this.#process.tell({ kind: 'begin', request: { ...request, seed }, servers: connect, historyFile });
    const unfollow = request.serverList === 'members' ? this.#followServers(connect) : () => undefined;
    const said = await begun;
    if (!said.ok || said.value.kind !== 'begun') {
      unfollow();
      return this.#notBegun(problemOf(said));
    }
    this.#enter({ ...this.#view, state: 'running', servers: this.#view.servers ?? connect });
    const { profile, clients, operationsPerSecond } = request;
    this.#tell('workloadStarted', { profile, clients, operationsPerSecond, seed });
    return ok(null);
  }

  /** Sends the current connect string to the clients. */
  refresh(): Result<null, ApiError> {
    if (this.#process === null) return fail(noneRuns());
    this.#tellServers(this.#options.view().connect);
    return ok(null);
  }

  /** Records a rollback caused by a recovery or restore. */
  forgot(cut: PermittedCut): void {
    this.#forgotten.push(cut);
  }

  /** Stops and checks the workload. `permitted` is the acceptable data loss; if empty, all recorded rollbacks. */
  async stop(permitted: readonly PermittedCut[] = []): Promise<Result<WorkloadVerdict, ApiError>> {
    const process = this.#process;
    if (process === null || this.#view.state !== 'running') return fail(noneRuns());
    this.#enter({ ...this.#view, state: 'stopping' });
    const judged = this.#next(judgeTimeoutMs + (this.#view.request?.deadlineMs ?? 0));
    const members = this.#options
      .view()
      .members.filter((member) => member.process.kind === 'up')
      .map(({ id, clientPort }) => ({
        name: `member ${id}`,
        server: `127.0.0.1:${clientPort}`,
      }));
    const known = this.#forgotten;
    process.tell({
      ...{ kind: 'judge', members },
      forgotten: [...known],
      permitted: [...(permitted.length > 0 ? permitted : known)],
    });
    const said = await judged;
    await this.#end();
    if (!said.ok || said.value.kind !== 'verdict') {
      this.#enter({ ...this.#view, state: 'off' });
      return fail(notJudged(problemOf(said)));
    }
    const { verdict } = said.value;
    const { acknowledged, unknown, refused, failed, lostCount } = verdict;
    // The verdict includes responses received after the last periodic report.
    const totals = { ...this.#view.totals, acknowledged, unknown, refused, failed };
    this.#enter({ ...this.#view, state: 'off', totals });
    this.#tell('workloadStopped', { acknowledged, lost: lostCount });
    return ok(verdict);
  }

  async close(): Promise<void> {
    await this.#end();
    this.#listeners.clear();
  }

  #said(word: ClientsWord): void {
    switch (word.kind) {
      case 'second': {
        const seconds = [...this.#view.seconds, word.second].slice(-workloadSecondsKept);
        this.#enter({ ...this.#view, seconds, totals: word.totals });
        break;
      }
      case 'begun':
      case 'verdict':
      case 'failed':
        this.#awaited?.(ok(word));
        if (word.kind === 'failed') this.#enter({ ...this.#view, problem: word.problem });
        break;
      default:
        unreachable(word);
    }
  }

  #ended(how: DisplayText): void {
    this.#process = null;
    this.#awaited?.(fail(workloadMessages.processExited({ reason: how })));
    if (this.#view.state !== 'running') return;
    const problem = this.#view.problem ?? workloadMessages.processExited({ reason: how });
    this.#enter({ ...this.#view, state: 'failed', problem });
    this.#tell('workloadFailed', { problem }, 'warn');
  }

  async #notBegun(problem: DisplayText): Promise<Result<never, ApiError>> {
    await this.#end();
    this.#enter({ ...this.#view, state: 'failed', problem });
    return fail(notBegun(problem));
  }

  async #end(): Promise<void> {
    await this.#process?.end();
    this.#process = null;
  }

  /** Forwards connect string changes until the process exits. */
  #followServers(first: string): Stop {
    let known = first;
    const unlisten = this.#options.onChange(() => {
      if (this.#process === null) unlisten();
      const { connect } = this.#options.view();
      if (connect === known) return;
      known = connect;
      this.#tellServers(connect);
    });
    return unlisten;
  }

  #tellServers(servers: string): void {
    this.#process?.tell({ kind: 'setServers', servers });
    this.#enter({ ...this.#view, servers });
  }

  /** Waits for the next message other than periodic statistics. */
  #next(timeoutMs: number): Promise<Result<ClientsWord, DisplayText>> {
    return new Promise((settle) => {
      const timer = setTimeout(
        () => this.#awaited?.(fail(workloadMessages.responseTimeout({ seconds: timeoutMs / 1_000 }))),
        timeoutMs,
      );
      this.#awaited = (said) => {
        clearTimeout(timer);
        this.#awaited = null;
        settle(said);
      };
    });
  }

  #tell(kind: NewEvent['kind'], facts: NewEvent['facts'], level: NewEvent['level'] = 'info'): void {
    this.#options.event({ kind, level, member: null, facts });
  }

  #enter(view: WorkloadView): void {
    this.#view = view;
    for (const listener of this.#listeners) listener();
  }
}

function problemOf(said: Result<ClientsWord, DisplayText>): DisplayText {
  if (!said.ok) return said.error;
  return said.value.kind === 'failed'
    ? said.value.problem
    : workloadMessages.unexpectedMessage({ kind: said.value.kind });
}
