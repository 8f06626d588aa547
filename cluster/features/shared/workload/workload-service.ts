/** Controls the workload process and collects its statistics and verdict. */

import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { type ApplicationAction, isApplication } from '#api/workload/applications.ts';
import {
  isLossKnown,
  lostTotal,
  type PermittedRollback,
  type WorkloadRequest,
  type WorkloadVerdict,
  type WorkloadView,
  workloadSecondsKept,
} from '#api/workload/workload.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationErrors } from '#i18n/messages/application.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { workloadErrors, workloadMessages } from '#i18n/messages/workload.en.ts';
import { Application } from './applications/application.ts';
import { applicationEvents } from './applications/events.ts';
import { type ApplicationRuntime, findRuntime, JarDownloads } from './applications/runtime.ts';
import { clientEvents } from './client-events.ts';
import { type ClientsHost, type ClientsProcess, clientsFolder, launchClients } from './clients-process.ts';
import type { ClientsMessage, RequestCounts, StopOptions } from './messages.ts';
import type { WorkloadTarget } from './target.ts';

/** Allows for process startup, an election and the first write on a busy machine. */
const startTimeoutMs = 30_000;
/** Time to read the members and check the history, in addition to the operation deadline. */
const checkTimeoutMs = 120_000;
/** A shorter gap between writes is normal at a low rate. */
const outageMinMs = 1_000;

export interface WorkloadServiceOptions extends ClientsHost {
  readonly target: WorkloadTarget;
  onChange(listener: () => void): Stop;
  isClosing(): boolean;
  event(event: NewEvent): void;
  /** The lost writes of the running workload that the accounts list. A remote cluster has no record of them. */
  readonly lostInAccounts?: () => number;
}

/** Receives the process's response, or an error on exit or timeout. */
type ResponseHandler = (response: Result<ClientsMessage, DisplayText>) => void;

export const idleView: WorkloadView = {
  state: 'off',
  problem: null,
  request: null,
  seconds: [],
  totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
  servers: null,
  historyFile: null,
};

export class WorkloadService {
  readonly jars = new JarDownloads();
  readonly #options: WorkloadServiceOptions;
  readonly #listeners = new Set<() => void>();
  #view = idleView;
  #process: ClientsProcess | null = null;
  /** Kept after it has stopped, for its final state and logs. */
  #application: Application | null = null;
  #onResponse: ResponseHandler | null = null;
  #rollbacks: PermittedRollback[] = [];
  /** The counts that the clients reported last. */
  requestCounts: RequestCounts = {};
  /** Unsuccessful writes that the live totals leave out. */
  #discarded = { failed: 0, unknown: 0 };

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
    const runtime = isApplication(request.profile) ? await findRuntime(request.profile) : null;
    if (runtime?.ok === false) return runtime;
    if (this.#options.isClosing()) return fail(supervisorErrors.shuttingDown());
    if (this.#view.state !== 'off' && this.#view.state !== 'failed')
      return fail(workloadErrors.alreadyRunning());
    const { target } = this.#options;
    if (!target.mayHaveQuorum())
      return fail(workloadErrors.startFailed({ problem: workloadMessages.noQuorum }));
    const historyFile = join(clientsFolder(this.#options.dataFolder), 'history.jsonl');
    const previous = this.#application;
    this.#application = runtime && this.#createApplication(runtime.value, request);
    this.#setView({ ...idleView, state: 'starting', request, historyFile });
    this.#rollbacks = [];
    this.#discarded = { failed: 0, unknown: 0 };
    await previous?.close();
    const application = await this.#application?.start();
    if (application?.ok === false) return this.#failStart(application.error);
    const launched = await launchClients(this.#options, 'workload', {
      onMessage: (message) => this.#handleMessage(message),
      onExit: (reason) => this.#handleExit(reason),
    });
    if (!launched.ok) return this.#failStart(launched.error);
    this.#process = launched.value;
    const started = this.#waitForResponse(startTimeoutMs);
    const seed = request.seed ?? String(randomInt(2 ** 32));
    const connect = target.connect();
    const { remote } = target;
    this.#process.send({
      kind: 'begin',
      request: { ...request, seed },
      servers: connect,
      historyFile,
      remote,
      readBarrier: target.readBarrier(),
    });
    const unfollow = request.serverList === 'dynamic' ? this.#followServers(connect) : () => undefined;
    const response = await started;
    if (!response.ok || response.value.kind !== 'begun') {
      unfollow();
      return this.#failStart(problemOf(response));
    }
    this.#setView({ ...this.#view, state: 'running', servers: this.#view.servers ?? connect });
    const { profile, clients, operationsPerSecond } = request;
    this.#emit('workloadStarted', { profile, clients, operationsPerSecond, seed });
    return ok(null);
  }

  /** Sends the current connect string to the clients. */
  refresh(): Result<null, ApiError> {
    if (this.#process === null) return fail(workloadErrors.notRunning());
    this.#sendServers(this.#options.target.connect());
    return ok(null);
  }

  async control(action: ApplicationAction): Promise<Result<null, ApiError>> {
    if (this.#application === null || this.#view.state !== 'running')
      return fail(applicationErrors.noApplication());
    return this.#application.control(action);
  }

  /**
   * Restarts the live statistics after the latest outage. The later seconds, or at least the last one, remain as
   * a baseline. The verdict still covers the whole history.
   */
  discardOutages(): void {
    const { seconds, totals, request } = this.#view;
    const lastOutage = seconds
      .slice(0, -1)
      .findLastIndex(({ probe, gap }) => probe === 'bad' || gap.toMs - gap.fromMs >= outageMinMs);
    this.#discarded.failed += totals.failed;
    this.#discarded.unknown += totals.unknown;
    this.#setView({
      ...this.#view,
      // A new request object makes the feed replace the seconds that it has sent.
      request: request && { ...request },
      seconds: seconds.slice(lastOutage + 1),
      totals: { ...totals, failed: 0, unknown: 0 },
    });
  }

  /** The clients keep their sessions during `work`, but start no operation. */
  async whilePaused<Value>(work: () => Promise<Value>): Promise<Value> {
    this.#process?.send({ kind: 'setPaused', isPaused: true });
    try {
      return await work();
    } finally {
      this.#process?.send({ kind: 'setPaused', isPaused: false });
    }
  }

  /** Records a rollback caused by a recovery or restore. */
  recordRollback(cut: PermittedRollback): void {
    this.#rollbacks.push(cut);
  }

  /** Stops and checks the workload. `permitted` is the acceptable data loss; if empty, all recorded rollbacks. */
  async stop(
    permitted: readonly PermittedRollback[] = [],
    { keepsZnodes = false, readOtherWrites }: StopOptions = {},
  ): Promise<Result<WorkloadVerdict, ApiError>> {
    const process = this.#process;
    if (process === null || this.#view.state !== 'running') return fail(workloadErrors.notRunning());
    this.#setView({ ...this.#view, state: 'stopping' });
    const checked = this.#waitForResponse(checkTimeoutMs + (this.#view.request?.deadlineMs ?? 0)).then(
      async (read) => {
        if (!read.ok || read.value.kind !== 'treesRead') return read;
        const verdict = this.#waitForResponse(checkTimeoutMs);
        process.send({
          kind: 'otherWrites',
          writes: [...((await readOtherWrites?.(read.value.root)) ?? [])],
        });
        return verdict;
      },
    );
    const rollbacks = this.#rollbacks;
    process.send({
      kind: 'judge',
      members: [...this.#options.target.members()],
      keepsZnodes,
      forgotten: [...rollbacks],
      permitted: [...(permitted.length > 0 ? permitted : rollbacks)],
    });
    const [response, application] = await Promise.all([checked, this.#application?.stopAndVerify()]);
    await this.#stopProcess();
    if (!response.ok || response.value.kind !== 'verdict') {
      this.#setView({ ...this.#view, state: 'off' });
      return fail(workloadErrors.checkFailed({ problem: problemOf(response) }));
    }
    const lostInAccounts = this.#options.lostInAccounts?.();
    const verdict = {
      ...response.value.verdict,
      ...(lostInAccounts !== undefined && { lostInAccounts }),
      ...(application && { application }),
    };
    const { acknowledged, unknown, refused, failed } = verdict;
    // The verdict includes responses received after the last periodic report.
    const totals = { ...this.#view.totals, acknowledged, unknown, refused, failed };
    this.#setView({ ...this.#view, state: 'off', totals });
    this.#emit('workloadStopped', {
      acknowledged,
      ...(isLossKnown(verdict) && { lost: lostTotal(verdict) }),
      ...(verdict.unjudged > 0 && { unverified: verdict.unjudged }),
      ...(application && { application: application.summary }),
    });
    return ok(verdict);
  }

  /** Ends the workload without a check, and drops its statistics. */
  async discard(): Promise<void> {
    this.#setView(idleView);
    await this.#stopProcess();
    this.#application = null;
    this.#setView(idleView);
  }

  async close(): Promise<void> {
    this.jars.cancel();
    await this.#stopProcess();
    this.#listeners.clear();
  }

  #createApplication(runtime: ApplicationRuntime, { sessionTimeoutMs }: WorkloadRequest): Application {
    return new Application(runtime, {
      folder: join(clientsFolder(this.#options.dataFolder), runtime.name),
      sessionTimeoutMs,
      servers: () => this.#view.servers ?? this.#options.target.connect(),
      onChange: (before, after) => {
        this.#setView(this.#view);
        if (this.#view.state !== 'running') return;
        for (const event of applicationEvents(before, after)) this.#options.event(event);
      },
    });
  }

  #handleMessage(message: ClientsMessage): void {
    switch (message.kind) {
      case 'second': {
        const seconds = [...this.#view.seconds, message.second].slice(-workloadSecondsKept);
        this.requestCounts = message.requests;
        const failed = (message.totals.failed ?? 0) - this.#discarded.failed;
        const unknown = message.totals.unknown - this.#discarded.unknown;
        this.#setView({ ...this.#view, seconds, totals: { ...message.totals, failed, unknown } });
        for (const event of clientEvents(this.#view)) this.#options.event(event);
        break;
      }
      case 'begun':
      case 'treesRead':
      case 'verdict':
      case 'failed':
        this.#onResponse?.(ok(message));
        if (message.kind === 'failed') this.#setView({ ...this.#view, problem: message.problem });
        break;
      // Only a load reports its sessions.
      case 'sessions':
        break;
      default:
        unreachable(message);
    }
  }

  #handleExit(reason: DisplayText): void {
    this.#process = null;
    this.#onResponse?.(fail(workloadMessages.processExited({ reason })));
    if (this.#view.state !== 'running') return;
    const problem = this.#view.problem ?? workloadMessages.processExited({ reason });
    this.#setView({ ...this.#view, state: 'failed', problem });
    this.#emit('workloadFailed', { problem }, 'warn');
    void this.#application?.close().then(() => this.#setView(this.#view));
  }

  async #failStart(problem: DisplayText): Promise<Result<never, ApiError>> {
    await this.#stopProcess();
    this.#setView({ ...this.#view, state: 'failed', problem });
    return fail(workloadErrors.startFailed({ problem }));
  }

  async #stopProcess(): Promise<void> {
    await Promise.all([this.#process?.stop(), this.#application?.close()]);
    this.#process = null;
  }

  /** Forwards connect string changes until the process exits. */
  #followServers(first: string): Stop {
    let lastSent = first;
    const unsubscribe = this.#options.onChange(() => {
      if (this.#process === null) unsubscribe();
      const connect = this.#options.target.connect();
      if (connect === lastSent) return;
      lastSent = connect;
      this.#sendServers(connect);
    });
    return unsubscribe;
  }

  #sendServers(servers: string): void {
    this.#process?.send({ kind: 'setServers', servers });
    this.#setView({ ...this.#view, servers });
  }

  /** Waits for the next message other than periodic statistics. */
  #waitForResponse(timeoutMs: number): Promise<Result<ClientsMessage, DisplayText>> {
    return new Promise((resolve) => {
      const timer = setTimeout(
        () => this.#onResponse?.(fail(workloadMessages.responseTimeout({ seconds: timeoutMs / 1_000 }))),
        timeoutMs,
      );
      this.#onResponse = (response) => {
        clearTimeout(timer);
        this.#onResponse = null;
        resolve(response);
      };
    });
  }

  #emit(kind: NewEvent['kind'], facts: NewEvent['facts'], level: NewEvent['level'] = 'info'): void {
    this.#options.event({ kind, level, member: null, facts });
  }

  #setView(view: WorkloadView): void {
    this.#view = this.#application === null ? view : { ...view, application: this.#application.view() };
    for (const listener of this.#listeners) listener();
  }
}

function problemOf(response: Result<ClientsMessage, DisplayText>): DisplayText {
  if (!response.ok) return response.error;
  return response.value.kind === 'failed'
    ? response.value.problem
    : workloadMessages.unexpectedMessage({ kind: response.value.kind });
}
