/** Runs a drill's own application, and judges its recovery by the rules of `muster test`. */
import { mkdirSync } from 'node:fs';
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { TestFinding } from '#api/faults/application-tests.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Drill } from '#drills/drill-file.ts';
import { apiErrorText, localTextOn } from '#drills/localize.ts';
import { systemClock } from '#features/practice/application-test/clock.ts';
import { nothingToCompare, observeControl } from '#features/practice/application-test/control-round.ts';
import { verdictOf } from '#features/practice/application-test/fault-round.ts';
import { Observation } from '#features/practice/application-test/observation.ts';
import { Application } from '#features/practice/application-test/processes/application.ts';
import {
  createResources,
  findUnknownInstance,
} from '#features/practice/application-test/processes/placeholders.ts';
import { ProcessSet } from '#features/practice/application-test/processes/process-set.ts';
import { awaitRecovery } from '#features/practice/application-test/recovery-phase.ts';
import { onlyTracing } from '#features/practice/application-test/round-faults.ts';
import {
  type Expectation,
  expectationOf,
  hasEvidence,
  noTrial,
} from '#features/practice/application-test/rules/expectation.ts';
import { KnownNames } from '#features/practice/application-test/rules/names.ts';
import type { TestedApplication } from '#features/practice/application-test/tested-application.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { applicationTestErrors } from '#i18n/messages/application-test.en.ts';
import { savedDrillMessages as messages } from '#i18n/messages/saved-drill.en.ts';
import type { DrillClients } from './drill-clients.ts';

type Verdict = NonNullable<DrillReport['application']>;

const startTimeoutMs = 120_000;
const connectTimeoutMs = 60_000;
const linesShown = 5;

interface Context {
  readonly supervisor: Supervisor;
  readonly clients: DrillClients;
  readonly folder: string;
  readonly signal: AbortSignal;
}

export class DrillApplication {
  readonly #options: NonNullable<Drill['application']>;
  readonly #context: Context;
  readonly #stopping = new AbortController();
  #processes: ProcessSet | null = null;
  #application: Application | null = null;
  #observation: Observation | null = null;
  #expectation: Expectation | null = null;

  constructor(options: NonNullable<Drill['application']>, context: Context) {
    this.#options = options;
    this.#context = context;
  }

  /** Starts it, and observes it without a fault. Returns why the drill cannot go on. */
  async start(): Promise<DisplayText | null> {
    const observed = await this.#unlessStopped(() => this.#start());
    if (observed === null || observed.ok) return null;
    const output = this.#application?.output.lines.slice(-linesShown).join(' | ') ?? '';
    return joinText(
      [messages.applicationNotStarted, observed.error, ...(output ? [messages.lastOutput({ output })] : [])],
      ' ',
    );
  }

  /** Call it at the injection. */
  markFault(): void {
    this.#observation?.record.markFault(Date.now());
  }

  /** Ends the application afterwards. */
  async judge({ hasRecovered }: { readonly hasRecovered: boolean }): Promise<Verdict> {
    const judged = hasRecovered ? await this.#unlessStopped(() => this.#judge()) : null;
    await this.close();
    const { answer = 'unknown', texts = [messages.applicationNotJudged] } = judged ?? {};
    return {
      answer,
      reasons: texts.map((text) => localTextOn(this.#context.supervisor.view().engine, text)),
    };
  }

  async close(): Promise<void> {
    this.#stopping.abort();
    this.#observation?.close();
    const processes = this.#processes;
    this.#processes = null;
    await processes?.stop();
  }

  async #start(): Promise<Result<null, DisplayText>> {
    const { supervisor, folder } = this.#context;
    const { command, instances, readyLine = null, restart } = this.#options;
    const placeholder = findUnknownInstance(command, instances);
    if (placeholder !== undefined) return fail(messages.unknownInstance({ placeholder }));
    mkdirSync(folder, { recursive: true });
    const resources = await createResources({ connect: supervisor.view().connect, folder }, instances);
    if (resources === null) return fail(apiErrorText(applicationTestErrors.noPorts()));
    await supervisor.faults.setApplicationFaults(onlyTracing);
    const observation = this.#observe();
    observation.signal.throwIfAborted();
    this.#processes = new ProcessSet(resources, null);
    const { record } = observation;
    const restartOf = () => (restart && record.state.faultAtMs !== null ? 'always' : null);
    const application = new Application(this.#processes, {
      command,
      readyLine,
      readyCommand: null,
      record,
      restartOf,
    });
    this.#application = application;
    for (let instance = 1; instance <= instances; instance += 1) application.start(instance);
    const end = await observeControl(observation, {
      application: this.#tested,
      startTimeoutMs: readyLine === null ? connectTimeoutMs : startTimeoutMs,
      durationMinMs: () => 0,
      hasCheck: false,
      onConnected: () => undefined,
    });
    if (application.error !== null) return fail(apiErrorText(application.error));
    if (!end.ok) return fail(joinText(end.error.flatMap(textsOf), ' '));
    if (end.value.isFinished) return fail(messages.applicationEnded);
    this.#expectation = expectationOf(record, { ...end.value, ...noTrial });
    return ok(null);
  }

  /** The sessions of the player and of other clients are left out as soon as their processes are known. */
  #observe(): Observation {
    const { supervisor, clients, signal } = this.#context;
    this.#observation = new Observation({
      ensemble: supervisor,
      signal: AbortSignal.any([signal, this.#stopping.signal]),
      clock: systemClock,
      exempt: [],
      isTested: () => true,
      isForeign: (session) => (clients.ownerOf(session) ?? 'application') !== 'application',
    });
    return this.#observation;
  }

  get #tested(): TestedApplication {
    return {
      start: async () => undefined,
      hasEnded: () => this.#application?.hasEnded === true && this.#observation?.connected.length === 0,
      starting: () => this.#application?.starting ?? [],
    };
  }

  async #judge(): Promise<{
    readonly answer: Verdict['answer'];
    readonly texts: readonly DisplayText[];
  } | null> {
    const [observation, expectation] = [this.#observation, this.#expectation];
    if (observation === null || expectation === null) return null;
    if (!hasEvidence(expectation)) return { answer: 'unknown', texts: [nothingToCompare.text] };
    observation.record.markDisturbed(Date.now());
    const judged = await awaitRecovery(
      observation,
      {
        expectation,
        fault: { kind: 'disconnect' },
        application: this.#tested,
        timeoutMs: null,
        startTimeoutMs,
        acceptsPath: () => false,
        onStarted: () => undefined,
      },
      new KnownNames(expectation),
    );
    if (!judged.ok) return { answer: 'unknown', texts: [judged.error] };
    const { status, summary, findings } = verdictOf(judged.value, observation.record);
    const answer = ({ passed: 'yes', failed: 'no', notTested: 'unknown' } as const)[status];
    return { answer, texts: findings.length === 0 ? [summary] : findings.flatMap(textsOf) };
  }

  async #unlessStopped<Value>(task: () => Promise<Value>): Promise<Value | null> {
    try {
      return await task();
    } catch (failure) {
      if (this.#context.signal.aborted || this.#stopping.signal.aborted) return null;
      throw failure;
    }
  }
}

const textsOf = ({ text, advice }: TestFinding) => (advice === null ? [text] : [text, advice]);
