/** Runs the control, or one round, of a command on a fresh ensemble with fresh folders, ports and processes. */

import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { isDoubt, type TestFinding } from '#api/faults/application-tests.ts';
import type { Lanes } from '#api/history/timeline.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { StopAsync } from '#base/scope.ts';
import type { DisplayText } from '#i18n/message.ts';
import {
  applicationTestErrors,
  applicationTestMessages as messages,
} from '#i18n/messages/application-test.en.ts';
import { compareCallbacks } from './callback-trial.ts';
import { CommandRun, type RunContext, type RunOptions } from './command-run.ts';
import { nothingToCompare, observeControl } from './control-round.ts';
import { type Judged, notTested, runFaultRound } from './fault-round.ts';
import { OutputLog } from './processes/output.ts';
import { createResources } from './processes/placeholders.ts';
import { ProcessSet } from './processes/process-set.ts';
import { type CheckResult, notChecked, runCommand } from './processes/shell-commands.ts';
import { allowedTimeMs, type RoundOptions } from './round-options.ts';
import {
  type ControlEnd,
  type Expectation,
  expectationOf,
  hasEvidence,
  noTrial,
  startupMs,
} from './rules/expectation.ts';
import { type Interval, observationMs } from './rules/loops.ts';
import { restartOf } from './rules/restarts.ts';
import type { RunRecord } from './rules/run-record.ts';
import type { Use } from './rules/uses.ts';
import { awaitStart } from './start-phase.ts';
import type { TestEnsemble } from './test-ensemble.ts';
import { watchDemand } from './watch-demand.ts';
import { tryWatches } from './watch-trial.ts';

const connectTimeoutMs = 30_000;
/** The default limit for the set-up, and for a start whose end has a signal. */
const startTimeoutMs = 120_000;
/** On a busy machine, a start may take this many times as long as in the control. */
const startAllowance = 8;
/** The first control outlasts a short round, so that it shows what the application does by itself in that time. */
const controlMinMs = 20_000;
/** The invariant runs for at least this long after the time in which it is excused. */
const invariantMinMs = 1_000;

export interface OpenedEnsemble {
  readonly ensemble: TestEnsemble;
  /** An empty folder with a unique name, which `close` removes. */
  readonly folder: string;
  readonly close: StopAsync;
}

export interface RunnerOptions<Failure> extends RunOptions {
  readonly instances: number;
  readonly restart: boolean;
  /** The time to start and to recover. Null selects the defaults. */
  readonly timeoutMs: number | null;
  readonly outputFolder: string | null;
  openEnsemble(): Promise<Result<OpenedEnsemble, Failure>>;
}

export interface Task {
  readonly name: string;
  readonly signal: AbortSignal;
  /** The runner replaces this function as the task proceeds. */
  waitingFor(): DisplayText | null;
}

export interface Traces {
  /** The last lines of the application and of the user's commands. */
  readonly output: readonly string[];
  readonly outputFile: string | null;
  readonly lanes: Lanes | null;
  readonly warnings: readonly DisplayText[];
}

export interface Control {
  readonly expectation: Expectation;
  readonly end: ControlEnd;
  /** What the user's commands have shown. */
  readonly evidence: readonly DisplayText[];
}

export interface ControlRun {
  readonly control: Result<Control, readonly TestFinding[]>;
  /** Null if the application has opened no session. */
  readonly timeouts: { readonly grantedMs: number; readonly requestedMs: number } | null;
}

export interface RoundRun {
  readonly judged: Judged;
  readonly checks: Omit<CheckResult, 'lines'>;
  /** Null if the set-up has failed. */
  readonly record: RunRecord | null;
}

export interface SampleRun {
  /** If the start has failed, it has too few paths. A new name then leads to a longer control, which has them. */
  readonly sample: readonly Use[];
}

export type RoundPlan = Pick<
  RoundOptions,
  'expectation' | 'fault' | 'sample' | 'delayMs' | 'acceptsPath' | 'accepts'
>;
export type Ran<Value, Failure> = Promise<Result<Value & { readonly traces: Traces }, Failure | ApiError>>;

interface Script<Value> extends Pick<RunContext, 'restartOf' | 'isLauncher'> {
  run(run: CommandRun): Promise<Value & Pick<CheckResult, 'lines'>>;
  setupFailed(text: DisplayText): Value;
}

const isLauncher = ({ ended, isFinished }: Expectation): boolean => ended > 0 && !isFinished;

export class RoundRunner<Failure> {
  readonly #options: RunnerOptions<Failure>;
  /** How often each round has run, which numbers its files. */
  readonly #counts = new Map<string, number>();

  constructor(options: RunnerOptions<Failure>) {
    this.#options = options;
  }

  /** With `horizonMs`, it is a longer control, which lasts until that age of the first session. */
  control(task: Task, horizonMs: number | null): Ran<ControlRun, Failure> {
    return this.#run<ControlRun>(task, {
      restartOf: () => null,
      isLauncher: false,
      run: (run) => this.#control(run, horizonMs),
      setupFailed: (text) => ({
        control: fail([{ kind: 'start', text, advice: null, paths: [] }]),
        timeouts: null,
      }),
    });
  }

  /** Starts the application once more without a fault, to see which of its names differ from the control's. */
  sample(task: Task, expectation: Expectation): Ran<SampleRun, Failure> {
    return this.#run<SampleRun>(task, {
      restartOf: () => null,
      isLauncher: isLauncher(expectation),
      run: async (run) => ({ sample: await this.#sample(run, expectation), lines: [] }),
      setupFailed: () => ({ sample: [] }),
    });
  }

  round(task: Task, plan: RoundPlan): Ran<RoundRun, Failure> {
    return this.#run<RoundRun>(task, {
      restartOf: (end, record) => restartOf(end, record, { ...plan, isAlways: this.#options.restart }),
      isLauncher: isLauncher(plan.expectation),
      run: (run) => this.#round(run, plan),
      setupFailed: (text) => ({ judged: fail(notTested(text)), checks: notChecked, record: null }),
    });
  }

  async #control(
    run: CommandRun,
    horizonMs: number | null,
  ): Promise<ControlRun & Pick<CheckResult, 'lines'>> {
    const { timeoutMs, probe, invariant, readyLine, readyCommand } = this.#options;
    const { observation } = run;
    const hasSignal = readyLine !== null || readyCommand !== null;
    // An application that has become idle is a valid result of a longer control.
    const hasCheck = probe !== null || invariant !== null || horizonMs !== null;
    const observed = await observeControl(observation, {
      application: run,
      startTimeoutMs: timeoutMs ?? (hasSignal ? startTimeoutMs : connectTimeoutMs),
      // Without a signal, the start may last as long as the longest fault and its recovery.
      durationMinMs: (sessionTimeoutMs) =>
        horizonMs ??
        Math.max(controlMinMs, ...(hasSignal ? [] : [2 * sessionTimeoutMs + observationMs, timeoutMs ?? 0])),
      hasCheck,
      onConnected: run.startInvariant,
    });
    const {
      sessionTimeoutMs: grantedMs,
      requestedTimeoutMs: requestedMs,
      connectedAtMs,
    } = observation.record.state;
    const timeouts = connectedAtMs === null ? null : { grantedMs, requestedMs };
    const failed = (findings: readonly TestFinding[], lines: readonly string[] = []) => ({
      control: fail(findings),
      timeouts,
      lines,
    });
    if (!observed.ok) return failed(observed.error);
    // The probe and the trial of the watches must not become a part of the control.
    const record = observation.record.copy();
    const first = expectationOf(record, { ...observed.value, ...noTrial });
    const held = await run.finishInvariant((connectedAtMs ?? 0) + first.start.durationMs);
    if (held.findings.length > 0) return failed(held.findings, held.lines);
    const probed = await run.probe(allowedTimeMs({ expectation: first, timeoutMs }, record));
    if (probed.findings.length > 0) return failed(probed.findings, probed.lines);
    const end = { ...observed.value, ...(await tryWatches(observation, first, run.application.output)) };
    const expectation = expectationOf(record, end);
    const evidence = [...held.evidence, ...probed.evidence];
    if (!hasEvidence(expectation) && evidence.length === 0 && horizonMs === null)
      return failed([nothingToCompare]);
    return { control: ok({ expectation, end, evidence }), timeouts, lines: [] };
  }

  #startTimeoutMs(expectation: Expectation): number {
    return (this.#options.timeoutMs ?? connectTimeoutMs) + startAllowance * startupMs(expectation);
  }

  async #sample(run: CommandRun, expectation: Expectation): Promise<SampleRun['sample']> {
    const { observation } = run;
    const startTimeoutMs = this.#startTimeoutMs(expectation);
    if (expectation.isFinished) {
      await run.start();
      await observation.until(() => run.hasEnded(), startTimeoutMs);
    } else {
      const targets = () => observation.connected;
      const options = {
        expectation,
        application: run,
        startTimeoutMs,
        delayMs: 0,
        targets,
        onStarted: () => undefined,
      };
      await awaitStart(observation, options);
    }
    return [...observation.record.uses.values()];
  }

  async #round(run: CommandRun, plan: RoundPlan): Promise<RoundRun & Pick<CheckResult, 'lines'>> {
    const { timeoutMs, invariant } = this.#options;
    const { observation } = run;
    const excused: Interval[] = [];
    const options: RoundOptions = {
      ...plan,
      application: run,
      timeoutMs,
      startTimeoutMs: this.#startTimeoutMs(plan.expectation),
      // The other instances stay, so that one of them can take over.
      targets: () => (plan.fault.kind === 'cut' ? run.firstInstance : observation.connected),
      isRestricted: false,
      onStarted: run.startInvariant,
      // ZooKeeper never ends a session before its timeout, and a correct client may rely on that. Only Muster does.
      async afterExpiry(fromMs) {
        const toMs = fromMs + observation.record.state.sessionTimeoutMs;
        excused.push({ fromMs, toMs });
        if (invariant !== null)
          await observation.until(() => run.hasEnded(), toMs + invariantMinMs - Date.now());
      },
    };
    const ran = await runFaultRound(observation, options);
    observation.close();
    const record = observation.record.copy();
    const hasRecovered =
      ran.ok &&
      ran.value.findings.every(
        (it) => isDoubt(it) || (it.paths.length > 0 && it.paths.every(plan.acceptsPath)),
      );
    // After a lost reply of the start, an accepted finding can have kept the start from ending.
    if (hasRecovered) run.startInvariant();
    const withDemand = watchDemand(observation);
    const probed = ran.ok ? await run.probe(hasRecovered ? allowedTimeMs(options, record) : 0) : notChecked;
    const judged = ran.ok && probed.evidence.length > 0 ? ok(await withDemand(ran.value)) : ran;
    const held = await run.finishInvariant(0, excused);
    // The events come last, so that they cannot affect the user's commands.
    const fired = hasRecovered ? await compareCallbacks(observation, plan.expectation, record) : notChecked;
    const checks = {
      findings: [...held.findings, ...probed.findings],
      evidence: [...held.evidence, ...probed.evidence, ...fired.evidence],
    };
    return {
      judged: judged.ok
        ? ok({ ...judged.value, findings: [...judged.value.findings, ...fired.findings] })
        : judged,
      checks,
      record,
      lines: [...held.lines, ...probed.lines],
    };
  }

  async #run<Value>(task: Task, script: Script<Value>): Ran<Value, Failure> {
    task.waitingFor = () => messages.waitsForEnsemble;
    const opened = await this.#options.openEnsemble();
    if (!opened.ok) return opened;
    const { ensemble, folder, close } = opened.value;
    const log = this.#openLog(task.name);
    try {
      task.signal.throwIfAborted();
      const resources = await createResources(
        { connect: ensemble.view().connect, folder },
        this.#options.instances,
      );
      if (resources === null) return fail(applicationTestErrors.noPorts());
      const processes = new ProcessSet(resources, log);
      const context = { ...script, ensemble, processes, signal: task.signal };
      const ran = await this.#play(task, script, context).catch(async (failure) => {
        await processes.stop();
        throw failure;
      });
      if (log === null || log.problem === null) return ran;
      return fail(applicationTestErrors.cannotWrite({ file: log.file, problem: log.problem }));
    } finally {
      log?.close();
      await close();
    }
  }

  async #play<Value>(task: Task, script: Script<Value>, context: RunContext): Ran<Value, Failure> {
    const { setup, timeoutMs } = this.#options;
    const { processes, signal } = context;
    const outputFile = processes.log?.file ?? null;
    if (setup !== null) task.waitingFor = () => messages.waitsForSetup;
    const limitMs = Math.max(timeoutMs ?? 0, startTimeoutMs);
    const prepared =
      setup === null
        ? null
        : await runCommand(processes, { name: 'setup', command: setup, timeoutMs: limitMs, signal });
    if (prepared !== null && prepared.problem !== null) {
      await processes.stop();
      const traces = { output: prepared.lines, outputFile, lanes: null, warnings: [] };
      return ok({ ...script.setupFailed(messages.setupFailed({ problem: prepared.problem })), traces });
    }
    const run = await CommandRun.open(this.#options, context);
    const { application, observation } = run;
    task.waitingFor = () => observation.waitingFor;
    const value = await script.run(run).catch(async (failure) => {
      await run.close();
      throw failure;
    });
    const output = [...application.output.lines, ...application.readyOutput, ...value.lines];
    const traces = { output, outputFile, lanes: run.readLanes(), warnings: await run.close() };
    return application.error === null ? ok({ ...value, traces }) : fail(application.error);
  }

  #openLog(name: string): OutputLog | null {
    const { outputFolder } = this.#options;
    const count = (this.#counts.get(name) ?? 0) + 1;
    this.#counts.set(name, count);
    return outputFolder === null
      ? null
      : new OutputLog(join(outputFolder, count === 1 ? `${name}.log` : `${name}-${count}.log`));
  }
}
