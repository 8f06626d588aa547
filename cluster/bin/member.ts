/**
 * The member process. It is controlled over IPC and exits when the supervisor disconnects. It ignores
 * terminal signals: Ctrl-C reaches the whole process group, and the supervisor coordinates the shutdown.
 */

import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { unreachable } from '#base/assert.ts';
import { memberId } from '#base/ids.ts';
import { openDirectory } from '#engine/member/directory.ts';
import { watchTrace } from '#engine/member/event-trace.ts';
import { memberExitCodes } from '#engine/member/exit-codes.ts';
import { internalFailure, type MemberFailure, protocolFailure } from '#engine/member/failures.ts';
import { FaultContext } from '#engine/member/fault-context.ts';
import { configureHeapGrowth } from '#engine/member/garbage-collection.ts';
import { type ProbeResult, probePorts } from '#engine/member/probe-ports.ts';
import { openProcessLog, stackText } from '#engine/member/process-log.ts';
import {
  type MemberConfiguration,
  type MemberMessage,
  machineMonotonicMs,
  parseSupervisorMessage,
  type SupervisorMessage,
} from '#engine/member/protocol/member-messages.ts';
import { connectParent, type Parent } from '#engine/member/protocol/parent.ts';
import { ReconfigRequests } from '#engine/member/reconfig-requests.ts';
import { type RunningMember, runMember } from '#engine/member/running-member.ts';
import { batchSteps } from '#engine/member/step-batches.ts';
import { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { LoadProgress } from '#engine/replica/snapshots/loading.ts';
import { createClock } from '#engine/runtime/clock.ts';

/** A role change is also reported immediately. */
const reportPeriodMs = 200;
/** The leader reports just after its followers, so that the supervisor can publish a consistent sample. */
const leaderReportDelayMs = 15;
/** Below one second, so that every sample of the metrics has a new report. */
const idleReportPeriodMs = 840;
/** Limit for transferring leadership and closing. Acknowledged writes are already on disk. */
const stopTimeoutMs = 1_500;
/** Limit for sending a fatal error to the supervisor. */
const fatalMessageTimeoutMs = 200;
/** Minimum interval between progress messages while a snapshot loads. */
const loadingPeriodMs = 200;

type MessageOf<Kind extends SupervisorMessage['kind']> = Extract<SupervisorMessage, { readonly kind: Kind }>;
type ConfigurationUpdate = MessageOf<'setPeers' | 'setFaults' | 'setSettings'>;

class MemberProgram {
  readonly #parent: Parent<MemberMessage>;
  readonly #supervisorRequests: ReconfigRequests;
  #trace: Trace | null = null;
  #configuration: MemberConfiguration | null = null;
  #context: FaultContext | null = null;
  #traffic: TrafficObserver | null = null;
  #running: RunningMember | null = null;
  #proceed: (() => void) | null = null;
  #reportSlot = 0;
  #isLeader = false;
  #isReportScheduled = false;
  #probing: Promise<ProbeResult> | null = null;
  #lastProgressMs = 0;
  #isExiting = false;

  constructor() {
    const parent = connectParent<SupervisorMessage, MemberMessage>({
      parse: parseSupervisorMessage,
      message: (message) => this.#handle(message),
      invalidMessage: (problem) => void this.exitWithError(protocolFailure(problem)),
      disconnected: () => void this.#stop('the supervisor disconnected'),
    });
    if (parent === null) {
      process.stderr.write('A member is started by its supervisor: run `muster up`.\n');
      process.exit(memberExitCodes.misused);
    }
    this.#parent = parent;
    this.#supervisorRequests = new ReconfigRequests(parent);
  }

  /** Reports a fatal error and exits. */
  async exitWithError({ exitCode, reason }: MemberFailure): Promise<void> {
    if (this.#isExiting) return;
    this.#isExiting = true;
    this.#trace?.emit('error', 'refused', { ...reason, exitCode });
    setTimeout(() => process.exit(exitCode), fatalMessageTimeoutMs);
    await this.#parent.sendLast({ kind: 'fatal', reason });
    process.exit(exitCode);
  }

  /** Handles an uncaught exception, usually a failed assertion. */
  crash(failure: unknown): void {
    const stack = stackText(failure);
    if (this.#trace === null) process.stderr.write(`${stack}\n`);
    else this.#trace.emit('error', 'defect', { stack });
    void this.exitWithError(internalFailure(failure));
  }

  #handle(message: SupervisorMessage): void {
    this.#running?.wake();
    switch (message.kind) {
      case 'configure':
        void this.#start(message.configuration);
        break;
      case 'proceed':
        this.#proceed?.();
        break;
      case 'readLog':
        this.#readLog(message);
        break;
      case 'query':
        void this.#inspect(message);
        break;
      case 'setPeers':
      case 'setFaults':
      case 'setSettings':
        this.#applyUpdate(message);
        void this.#parent.send({ kind: 'done', request: message.request });
        break;
      case 'probe':
        void this.#probe(message.request);
        break;
      case 'operate':
        this.#operate(message);
        break;
      case 'reconfigured':
        this.#supervisorRequests.resolve(message.question, message.outcome);
        break;
      case 'stop':
        if (message.removed) this.#running?.notifyRemoved();
        void this.#stop(message.removed ? 'removed from the ensemble' : 'requested by the supervisor');
        break;
      default:
        unreachable(message);
    }
  }

  async #start(configuration: MemberConfiguration): Promise<void> {
    this.#configuration = configuration;
    mkdirSync(dirname(configuration.logFile), { recursive: true });
    this.#trace = watchTrace(openProcessLog(configuration, createClock()), {
      event: (event) => void this.#parent.send({ kind: 'event', event }),
      stateChanged: (afterReport) => this.#scheduleReport(afterReport),
    });
    const { clientPort, dataFolder } = configuration;
    this.#trace.emit('info', 'started', { pid: process.pid, clientPort, dataFolder });
    const directory = openDirectory(configuration);
    if (!directory.ok) return this.exitWithError(directory.error);
    if (configuration.directory.kind !== 'open') await this.#registerIncarnation(directory.value.incarnation);
    if (this.#isExiting) return;
    const { disk, incarnation } = directory.value;
    const self = memberId(configuration.member);
    this.#context = new FaultContext(this.#configuration.faults, { self, disk });
    const traffic = new TrafficObserver({
      member: self,
      nowMs: Date.now,
      monotonicMs: machineMonotonicMs,
      // The sockets are written at the end of this turn or of the next.
      afterReplies: (task) => void setImmediate(() => setImmediate(task)),
      send: (report) => void this.#parent.send({ kind: 'traffic', report }),
    });
    this.#traffic = traffic;
    const running = await runMember(this.#configuration, {
      incarnation,
      context: this.#context,
      trace: this.#trace,
      onFatal: (refusal) => void this.exitWithError(refusal),
      onLoading: (progress) => this.#reportLoadProgress(progress),
      traffic,
      onTick: (isIdle) => {
        traffic.tick(isIdle ? idleReportPeriodMs : reportPeriodMs);
        this.#reportIfDue(isIdle);
      },
      onStep: batchSteps((steps) => void this.#parent.send({ kind: 'steps', steps })),
      reconfigure: this.#supervisorRequests.send,
    });
    if (!running.ok) return this.exitWithError(running.error);
    this.#running = running.value;
    const { peers, removed, settings } = this.#configuration;
    running.value.setPeers(peers, removed);
    running.value.setSettings(settings);
    this.#report();
    await this.#parent.send({ kind: 'ready' });
  }

  /** Reports a new data directory and waits until the supervisor has persisted its incarnation. */
  async #registerIncarnation(incarnation: number): Promise<void> {
    this.#trace?.emit('info', 'directoryCreated');
    const proceed = new Promise<void>((resolve) => {
      this.#proceed = resolve;
    });
    await this.#parent.send({ kind: 'created', incarnation });
    await proceed;
  }

  #readLog(range: { readonly request: number; readonly from: number | null; readonly count: number }): void {
    if (this.#running === null) return;
    const page = this.#running.readLog(range);
    void this.#parent.send({ kind: 'logPage', request: range.request, page });
  }

  async #inspect({ request, query }: MessageOf<'query'>): Promise<void> {
    const result = await this.#running?.query(query);
    if (result !== undefined) await this.#parent.send({ kind: 'queryResult', request, result });
  }

  /** Updates that arrive during startup are stored and applied once the member runs. */
  #applyUpdate(message: ConfigurationUpdate): void {
    const running = this.#running;
    switch (message.kind) {
      case 'setPeers':
        this.#configure({ peers: message.peers, removed: message.removed });
        running?.setPeers(message.peers, message.removed);
        break;
      case 'setSettings':
        this.#configure({ settings: message.settings });
        running?.setSettings(message.settings);
        break;
      case 'setFaults':
        this.#configure({ faults: message.faults });
        this.#context?.setFaults(message.faults);
        break;
      default:
        unreachable(message);
    }
  }

  #configure(changed: Partial<MemberConfiguration>): void {
    if (this.#configuration !== null) this.#configuration = { ...this.#configuration, ...changed };
  }

  /** Concurrent requests share one probe, because two probes would interfere. */
  async #probe(request: number): Promise<void> {
    if (this.#context === null) return;
    this.#probing ??= probePorts(this.#context.ports);
    const results = await this.#probing;
    this.#probing = null;
    await this.#parent.send({ kind: 'probed', request, ...results });
  }

  #operate({ request, operation }: MessageOf<'operate'>): void {
    if (this.#running === null) return;
    void this.#parent.send({ kind: 'operated', request, outcome: this.#running.operate(operation) });
  }

  /** Each progress message resets the supervisor's startup timeout. */
  #reportLoadProgress({ doneBytes, totalBytes }: LoadProgress): void {
    const nowMs = performance.now();
    if (nowMs - this.#lastProgressMs < loadingPeriodMs) return;
    this.#lastProgressMs = nowMs;
    void this.#parent.send({ kind: 'starting', done: doneBytes, total: totalBytes });
  }

  /** Called in the middle of a state change, so the report waits for the end of this event loop turn. */
  #scheduleReport(afterReport: () => void): void {
    if (!this.#isReportScheduled) {
      this.#isReportScheduled = true;
      setImmediate(() => {
        this.#isReportScheduled = false;
        this.#report();
      });
    }
    setImmediate(afterReport);
  }

  /** Periods are aligned to the wall clock, so that the supervisor receives all members' reports together. */
  #reportIfDue(isIdle: boolean): void {
    const delayMs = this.#isLeader && !isIdle ? leaderReportDelayMs : 0;
    const slot = Math.floor((Date.now() - delayMs) / (isIdle ? idleReportPeriodMs : reportPeriodMs));
    if (slot === this.#reportSlot) return;
    this.#reportSlot = slot;
    this.#report(isIdle);
  }

  #report(isIdle = false): void {
    if (this.#running === null || this.#isExiting) return;
    this.#traffic?.flushLogChanges();
    const report = this.#running.report();
    this.#isLeader = report.role === 'leader';
    void this.#parent.send({ kind: 'report', report, isIdle });
  }

  async #stop(reason: string): Promise<void> {
    if (this.#isExiting) return;
    this.#isExiting = true;
    this.#trace?.emit('info', 'stopping', { why: reason });
    setTimeout(() => process.exit(memberExitCodes.stopped), stopTimeoutMs);
    await this.#running?.stop();
    const report = this.#traffic?.finish();
    if (report !== undefined) await this.#parent.sendLast({ kind: 'traffic', report });
    this.#trace?.emit('info', 'stopped');
    process.exit(memberExitCodes.stopped);
  }
}

configureHeapGrowth();
process.on('SIGINT', () => undefined);
process.on('SIGHUP', () => undefined);
const program = new MemberProgram();
process.on('uncaughtException', (failure) => program.crash(failure));
