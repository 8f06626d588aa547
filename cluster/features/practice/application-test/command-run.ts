/** One run of the user's command on a fresh ensemble: its set-up, its processes, its checks and its end. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Lanes } from '#api/history/timeline.ts';
import { assert } from '#base/assert.ts';
import { parseServers } from '#base/connect-string.ts';
import { hexId } from '#base/ids.ts';
import type { Stop } from '#base/scope.ts';
import { startRoleRelay } from '#client/role-relay.ts';
import type { ConnectionReport } from '#engine/observation/traffic-report.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { shortList } from '../client-history/session-text.ts';
import { systemClock } from './clock.ts';
import { Observation } from './observation.ts';
import { Application, type ApplicationOptions } from './processes/application.ts';
import type { ProcessSet } from './processes/process-set.ts';
import { type CheckResult, InvariantMonitor, notChecked, runProbe } from './processes/shell-commands.ts';
import { SocketOwners } from './processes/socket-owner.ts';
import { findProcessesOf } from './processes/watchdog.ts';
import { onlyTracing } from './round-faults.ts';
import { shortPath } from './rules/evidence.ts';
import type { Interval } from './rules/loops.ts';
import type { RunRecord } from './rules/run-record.ts';
import type { TestEnsemble } from './test-ensemble.ts';
import type { TestedApplication } from './tested-application.ts';

/** The other instances start when the first has settled, or after these times. */
const headStartMs = { connect: 10_000, settle: 1_500, quiet: 300 };
/** The members report the last requests of a process, and its closed connections, within this time after its end. */
const lastReportMs = 500;
const disconnectionMs = 3_000;
const clientLanes = 8;
/** An application that opens many sessions must not keep Muster searching for their instances. */
const searchBudget = { minMs: 1_000, share: 0.1 };

export interface RunOptions {
  readonly command: readonly string[];
  readonly setup: string | null;
  readonly readyLine: string | null;
  readonly readyCommand: string | null;
  readonly invariant: string | null;
  readonly probe: string | null;
}

export interface RunContext {
  readonly ensemble: TestEnsemble;
  readonly processes: ProcessSet;
  readonly signal: AbortSignal;
  /** In the control, the application has kept running after the end of its command. */
  readonly isLauncher: boolean;
  restartOf(
    end: Parameters<ApplicationOptions['restartOf']>[0],
    record: RunRecord,
  ): ReturnType<ApplicationOptions['restartOf']>;
}

export class CommandRun implements TestedApplication {
  readonly observation: Observation;
  readonly application: Application;
  readonly #options: RunOptions;
  readonly #processes: ProcessSet;
  /** The sessions on this connection string are not the application's, so the checks can use the ensemble. */
  readonly #relay: { readonly connect: string; readonly close: Stop };
  readonly #isLauncher: boolean;
  readonly #stopAttributing: Stop;
  /** The addresses of the connections whose instance has been looked for. */
  readonly #searched = new Set<string>();
  readonly #owners: SocketOwners;
  /** The time that those searches have taken. */
  #searchMs = 0;
  /** When the second instance was started. */
  #othersStartedAtMs = Number.POSITIVE_INFINITY;
  #invariant: InvariantMonitor | null = null;
  /** The sessions that were opened before the second instance started. */
  #firstSessions: readonly ObservedSession[] = [];
  /** Whether the launchers have left a process running. Null until that is known. */
  #hasDaemon: boolean | null = null;
  #daemonSearch: Promise<unknown> | null = null;

  /** Call after the set-up, whose sessions are then exempt from the faults. */
  static async open(options: RunOptions, context: RunContext): Promise<CommandRun> {
    const { ensemble, signal } = context;
    if (options.setup !== null) await sleep(lastReportMs, null, { signal });
    await ensemble.faults.setApplicationFaults(onlyTracing);
    const servers = parseServers(ensemble.view().connect);
    assert(servers.ok, 'the ensemble has no connection string');
    return new CommandRun(options, context, await startRoleRelay(servers.value, 'console'));
  }

  private constructor(options: RunOptions, context: RunContext, relay: { connect: string; close: Stop }) {
    const { ensemble, processes, signal, restartOf } = context;
    const exempt = ensemble.accounts.clients.sessions.live.map(({ id }) => id);
    this.observation = new Observation({
      ensemble,
      signal,
      clock: systemClock,
      exempt,
      isTested: () => true,
    });
    const { record } = this.observation;
    const { command, readyLine, readyCommand } = options;
    this.application = new Application(processes, {
      command,
      readyLine,
      readyCommand: readyCommand === null ? null : { command: readyCommand, connect: relay.connect },
      record,
      restartOf: (end) => restartOf(end, record),
    });
    this.#options = options;
    this.#processes = processes;
    this.#relay = relay;
    this.#owners = new SocketOwners(processes.resources.folder);
    this.#isLauncher = context.isLauncher;
    this.#stopAttributing = ensemble.onTraffic(({ connections }) => {
      for (const connection of connections) this.#attribute(connection);
    });
  }

  #attribute({ session, address, role, openedAtMs }: ConnectionReport): void {
    const { record, exempt } = this.observation;
    if (role !== 'application' || exempt.includes(session) || record.instances.has(session)) return;
    const instance = openedAtMs < this.#othersStartedAtMs ? 1 : this.#search(address);
    if (instance !== null) record.instances.set(session, instance);
  }

  #search(address: string): number | null {
    const isOverBudget =
      this.#searchMs >
      searchBudget.share * (Date.now() - this.observation.record.startedAtMs) + searchBudget.minMs;
    if (this.#searched.has(address) || isOverBudget) return null;
    this.#searched.add(address);
    const startedMs = performance.now();
    const instance = this.#owners.instanceOf(address);
    this.#searchMs += performance.now() - startedMs;
    return instance;
  }

  /** The first instance gets a head start, so that it is the one that leads or holds a lock in every round. */
  async start(): Promise<void> {
    const { observation, application } = this;
    const { record } = observation;
    const instances = this.#processes.resources.ports.length;
    application.start(1);
    if (instances === 1) return;
    const hasFailed = () => record.state.ends.some(({ code }) => code !== 0) || application.error !== null;
    const hasEnded = () =>
      hasFailed() || (record.state.ends.length > 0 && observation.connected.length === 0);
    await observation.until(() => record.state.connectedAtMs !== null || hasFailed(), headStartMs.connect);
    const isSettled = () =>
      record.firstRequests.size > 0 && Date.now() - record.state.changedAtMs >= headStartMs.quiet;
    await observation.until(() => isSettled() || hasEnded(), headStartMs.settle);
    this.#firstSessions = observation.connected;
    this.#othersStartedAtMs = Date.now();
    for (let instance = 2; instance <= instances; instance += 1) application.start(instance);
  }

  starting(): readonly number[] {
    return this.application.starting;
  }

  /** A launcher can end before its daemon opens a session, and a fault can leave that daemon without a connection. */
  hasEnded(): boolean {
    const { application, observation } = this;
    const { ends, connectedAtMs } = observation.record.state;
    if (application.error !== null) return true;
    if (!application.hasEnded || observation.connected.length > 0) return false;
    if (Date.now() - (ends.at(-1)?.atMs ?? 0) < lastReportMs) return false;
    if (ends.some(({ code, restart }) => code !== 0 && restart === null)) return true;
    if (connectedAtMs !== null) return !this.#isLauncher;
    this.#daemonSearch ??= findProcessesOf(this.#processes.resources.folder).then((names) => {
      this.#hasDaemon = names.length > 0;
    });
    return this.#hasDaemon === false;
  }

  /** The connected sessions of the first instance, or else the oldest one. */
  get firstInstance(): readonly ObservedSession[] {
    const { connected } = this.observation;
    const isSingle = this.#processes.resources.ports.length === 1;
    const own = connected.filter((session) => isSingle || this.#firstSessions.includes(session));
    return own.length > 0 ? own : connected.slice(0, 1);
  }

  readonly startInvariant = (): void => {
    const { invariant: command } = this.#options;
    const { connect } = this.#relay;
    if (command !== null)
      this.#invariant ??= new InvariantMonitor(this.#processes, {
        command,
        connect,
        signal: this.observation.signal,
        readOutput: () => this.application.output.lines,
      });
  };

  /** The runs before `fromMs` belong to the start. After the end of the application, there is nothing to check. */
  async finishInvariant(fromMs: number, excused: readonly Interval[] = []): Promise<CheckResult> {
    const { ends, faultAtMs } = this.observation.record.state;
    const toMs = (this.hasEnded() ? ends.at(-1)?.atMs : undefined) ?? Number.POSITIVE_INFINITY;
    return (await this.#invariant?.finish({ fromMs, toMs }, { faultAtMs, excused })) ?? notChecked;
  }

  async probe(timeoutMs: number): Promise<CheckResult> {
    const { probe: command } = this.#options;
    if (command === null) return notChecked;
    this.observation.waitingFor = messages.waitsForProbe;
    return runProbe(this.#processes, { command, timeoutMs, signal: this.observation.signal });
  }

  /** The timeline from the start of the application until now. */
  readLanes(): Lanes | null {
    const { ensemble, record } = this.observation;
    // The lanes join the sessions that have the same name.
    for (const [id, instance] of record.instances) {
      const session = ensemble.accounts.clients.sessions.get(id);
      if (session !== undefined) session.client.rename(messages.instance({ instance }));
    }
    const range = { failure: null, fromMs: record.startedAtMs, toMs: Date.now(), clients: clientLanes };
    const read = ensemble.accounts.lanes.read(range);
    if (!read.ok) return null;
    // The account takes the end of a fault for an operator's repair, and does not know the cause of a lost reply.
    const marks = read.value.marks.map((mark) =>
      mark.kind === 'repair' ? { ...mark, label: messages.undoneLabel, text: messages.undone } : mark,
    );
    if (record.state.lostReply === null) return { ...read.value, marks };
    const { request, atMs } = record.state.lostReply;
    const text = messages.replyWasLost({ request: request.kind, path: shortPath(request.path) });
    const loss = { kind: 'fault', atMs, members: [], label: text, text, by: null } as const;
    return { ...read.value, marks: [loss, ...marks.filter(({ kind }) => kind !== 'fault')] };
  }

  /** Ends the processes, and returns a warning for each kind of process that has outlived them. */
  async close(): Promise<readonly DisplayText[]> {
    const { observation } = this;
    observation.close();
    this.#stopAttributing();
    observation.waitingFor = messages.waitsForEnd;
    await this.#daemonSearch;
    const daemons = await this.#processes.stop();
    this.#relay.close();
    for (
      const untilMs = performance.now() + disconnectionMs;
      observation.connected.length > 0 && performance.now() < untilMs;
    )
      await sleep(50);
    const sessions = observation.connected.map(
      ({ id, connection }) => `${hexId(id)} (${connection.address})`,
    );
    return [
      ...(daemons.length === 0
        ? []
        : [messages.endedDaemons({ programs: shortList([...new Set(daemons)]) })]),
      ...(sessions.length === 0 ? [] : [messages.survivors({ sessions: shortList(sessions) })]),
    ];
  }
}
