/** Tests a command: the control, and then each round with a fresh ensemble and fresh processes. */

import type { ApiError } from '../../../api/errors.ts';
import type { RoundResult, TestFinding } from '../../../api/faults/application-tests.ts';
import type { Lanes } from '../../../api/history/lanes.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { StopAsync } from '../../../base/scope.ts';
import { type DisplayText, joinText } from '../../../i18n/message.ts';
import { applicationTestMessages as messages } from '../../../i18n/messages/application-test.en.ts';
import { shortList } from '../client-history/session-text.ts';
import { CommandRun, type RunOptions } from './command-run.ts';
import { nothingToCompare, observeControl } from './control-round.ts';
import { allowedTimeMs, type Judgement, notTested, runFaultRound, verdictOf } from './fault-round.ts';
import { onlyTracing } from './round-faults.ts';
import { describeExpectation } from './rules/comparison.ts';
import { type ControlEnd, type Expectation, expectationOf, hasEvidence } from './rules/expectation.ts';
import { confirmFindings, horizonOf, mayBeVoluntary } from './rules/longer-control.ts';
import { chooseRounds, controlName, type Round } from './rules/rounds.ts';
import type { RunRecord } from './rules/run-record.ts';
import type { TestEnsemble } from './test-ensemble.ts';
import { findUnusedWatches } from './unused-watches.ts';

const connectTimeoutMs = 30_000;

export interface CommandRound extends RoundResult {
  /** The last lines of the application and the probe. A round that has passed has none. */
  readonly output: readonly string[];
  /** The timeline of a round that has failed. */
  readonly lanes: Lanes | null;
}

export interface CommandTestOptions<Failure> extends Omit<RunOptions, 'restarts'> {
  readonly restart: boolean;
  readonly probe: string | null;
  /** The time to connect and to recover. Null selects the defaults. */
  readonly timeoutMs: number | null;
  /** The only round to run after the control. */
  readonly only: string | null;
  openEnsemble(): Promise<Result<{ readonly ensemble: TestEnsemble; readonly close: StopAsync }, Failure>>;
  /** `total` is null until the control has determined the rounds. */
  onStart(round: Pick<Round, 'name' | 'title'>, total: number | null): void;
  onResult(round: CommandRound): void;
}

type Verdict = Omit<CommandRound, 'name' | 'fault' | 'durationMs'>;
type Control = { readonly record: RunRecord; readonly end: ControlEnd };

export class CommandTest<Failure> {
  readonly rounds: CommandRound[] = [];
  /** Null until the application has opened a session. */
  sessionTimeoutMs: number | null = null;
  readonly #options: CommandTestOptions<Failure>;
  #pending: readonly Pick<Round, 'name' | 'title'>[] = [{ name: controlName, title: messages.control }];
  #startedAtMs = 0;
  #longestControl: Control | null = null;

  constructor(options: CommandTestOptions<Failure>) {
    this.#options = options;
  }

  /** After an interruption or an error, the remaining rounds are recorded as not tested. */
  async run(): Promise<Result<null, Failure | ApiError>> {
    try {
      return await this.#runRounds();
    } catch (failure) {
      if (!this.#options.signal.aborted) throw failure;
      return ok(null);
    } finally {
      const stopped = { ...notTested(messages.interrupted), durationMs: 0, output: [], lanes: null };
      this.rounds.push(...this.#pending.map(({ name, title }) => ({ name, fault: title, ...stopped })));
    }
  }

  async #runRounds(): Promise<Result<null, Failure | ApiError>> {
    const { only } = this.#options;
    this.#begin(null);
    const control = await this.#withRun(
      () => false,
      (run) => this.#control(run),
    );
    if (!control.ok) return control;
    const { verdict, expectation } = control.value;
    this.#finish(verdict);
    const all = expectation === null ? [] : chooseRounds(expectation, 'observed');
    const rounds = all.filter(({ name }) => name === (only ?? name));
    this.#pending = rounds;
    if (only !== null && only !== controlName && rounds.length === 0) {
      this.#pending = [{ name: only, title: '' }];
      this.#begin(2);
      const reason = expectation === null ? messages.controlFailed : messages.requestNotInControl;
      this.#finish({ ...notTested(reason), output: [], lanes: null });
    }
    if (expectation === null) return ok(null);
    for (const round of rounds) {
      this.#begin(rounds.length + 1);
      const judged = await this.#round(expectation, round);
      if (!judged.ok) return judged;
      this.#finish(judged.value);
    }
    return ok(null);
  }

  #begin(total: number | null): void {
    this.#startedAtMs = Date.now();
    for (const round of this.#pending.slice(0, 1)) this.#options.onStart(round, total);
  }

  #finish({ output, ...verdict }: Verdict): void {
    const [round, ...pending] = this.#pending;
    if (round === undefined) return;
    const durationMs = Date.now() - this.#startedAtMs;
    const result = { name: round.name, fault: round.title, ...verdict, durationMs };
    this.#pending = pending;
    this.#startedAtMs = Date.now();
    const complete = { ...result, output: verdict.status === 'passed' ? [] : output };
    this.rounds.push(complete);
    this.#options.onResult(complete);
  }

  async #withRun<Value>(
    restarts: RunOptions['restarts'],
    action: (run: CommandRun) => Promise<Value>,
  ): Promise<Result<Value, Failure | ApiError>> {
    const opened = await this.#options.openEnsemble();
    if (!opened.ok) return opened;
    const { ensemble, close } = opened.value;
    const run = new CommandRun(ensemble, { ...this.#options, restarts });
    try {
      this.#options.signal.throwIfAborted();
      await ensemble.faults.setApplicationFaults(onlyTracing);
      const value = await action(run);
      return run.application.error === null ? ok(value) : fail(run.application.error);
    } finally {
      run.observation.close();
      await run.application.stop();
      await close();
    }
  }

  async #observeControl(run: CommandRun, durationMinMs: number) {
    const { timeoutMs, probe } = this.#options;
    await run.start();
    return observeControl(run.observation, {
      connectTimeoutMs: timeoutMs ?? connectTimeoutMs,
      durationMinMs,
      hasProbe: probe !== null,
      hasEnded: () => run.application.hasEnded,
    });
  }

  async #control(
    run: CommandRun,
  ): Promise<{ readonly verdict: Verdict; readonly expectation: Expectation | null }> {
    const { observation, application } = run;
    const { record } = observation;
    const failed = (findings: readonly TestFinding[]) => ({
      verdict: { status: 'failed', summary: '', findings, ...this.#traces(run) } as const,
      expectation: null,
    });
    const observed = await this.#observeControl(run, 0);
    this.sessionTimeoutMs = record.sessionTimeoutMs || null;
    if (!observed.ok) return failed(observed.error);
    // The probe and the trial of the watches must not become a part of the control.
    const control = record.copy();
    const first = expectationOf(control, { ...observed.value, unusedWatches: [] });
    const probed = await this.#probe(run, allowedTimeMs(first, this.#options.timeoutMs));
    if (probed.findings.length > 0) return failed(probed.findings);
    const unusedWatches = await findUnusedWatches(observation, first, application.output);
    this.#longestControl = { record: control, end: { ...observed.value, unusedWatches } };
    const expectation = expectationOf(control, this.#longestControl.end);
    if (!hasEvidence(expectation) && this.#options.probe === null) return failed([nothingToCompare]);
    const items = joinText([...describeExpectation(expectation), ...probed.evidence], ', ');
    const paths = shortList([...new Set(unusedWatches)]);
    const notes = unusedWatches.length === 0 ? [] : [messages.unusedWatches({ paths })];
    const summary = joinText([messages.observed({ items }), ...notes], ' ');
    return { verdict: { status: 'passed', summary, findings: [], output: [], lanes: null }, expectation };
  }

  async #round(expectation: Expectation, { fault }: Round): Promise<Result<Verdict, Failure | ApiError>> {
    const { restart, timeoutMs } = this.#options;
    const restarts = (code: number | null) => restart && (code !== 0 || expectation.ended === 0);
    const ran = await this.#withRun(restarts, async (run) => {
      const { observation } = run;
      const judged = await runFaultRound(observation, {
        expectation,
        fault,
        timeoutMs,
        confirmed: new Set(this.rounds.flatMap(({ findings }) => findings.map(({ text }) => String(text)))),
        start: run.start,
        startTimeoutMs: (timeoutMs ?? connectTimeoutMs) + 2 * expectation.startMs,
        hasEnded: run.hasEnded,
        // The other instances stay, so that one of them can take over.
        targets: () => (fault.kind === 'cut' ? run.firstInstance : observation.connected),
        isRestricted: false,
      });
      observation.close();
      const record = observation.record.copy();
      const probeMs = judged.ok && judged.value.findings.length === 0 ? judged.value.allowedMs : 0;
      const probed = await (judged.ok ? this.#probe(run, probeMs) : null);
      return { judged, probed, record, traces: this.#traces(run) };
    });
    if (!ran.ok) return ran;
    const { judged, probed, record, traces } = ran.value;
    if (!judged.ok) return ok({ ...notTested(judged.error), output: traces.output, lanes: null });
    const confirmed = await this.#confirm(judged.value, record);
    if (!confirmed.ok) return confirmed;
    const verdict = verdictOf({
      findings: [...confirmed.value.findings, ...(probed?.findings ?? [])],
      evidence: [...confirmed.value.evidence, ...(probed?.evidence ?? [])],
    });
    const count = record.ends.filter(({ isRestarted }) => isRestarted).length;
    const summary =
      count === 0 ? verdict.summary : joinText([verdict.summary, messages.restarted({ count })], ' ');
    return ok({ ...verdict, summary, ...traces, ...(verdict.status === 'passed' && { lanes: null }) });
  }

  /** An application can also stop by itself. Only a control that lasts as long as the round can show that. */
  async #confirm(judgement: Judgement, record: RunRecord): Promise<Result<Judgement, Failure | ApiError>> {
    let control = this.#longestControl;
    if (control === null || !mayBeVoluntary(judgement.findings, record)) return ok(judgement);
    const horizonMs = horizonOf(record, judgement.period);
    const observedMs = control.end.atMs - (control.record.connectedAtMs ?? 0);
    if (!control.end.isFinished && observedMs < horizonMs) {
      const { unusedWatches } = control.end;
      const longer = await this.#withRun(
        () => false,
        async (run) => ({
          end: await this.#observeControl(run, horizonMs),
          record: run.observation.record.copy(),
        }),
      );
      if (!longer.ok) return longer;
      // A control that fails excuses nothing.
      if (!longer.value.end.ok) return ok(judgement);
      control = { record: longer.value.record, end: { ...longer.value.end.value, unusedWatches } };
      this.#longestControl = control;
    }
    return ok({ ...judgement, ...confirmFindings({ ...judgement, record }, control) });
  }

  async #probe({ application }: CommandRun, timeoutMs: number) {
    const { probe, signal } = this.#options;
    const findings = probe === null ? [] : await application.probe(probe, { timeoutMs, signal });
    const evidence: readonly DisplayText[] =
      probe === null || findings.length > 0 ? [] : [messages.probePassed];
    return { findings, evidence };
  }

  #traces(run: CommandRun): Pick<Verdict, 'output' | 'lanes'> {
    return {
      output: [...run.application.output.lines, ...run.application.probeOutput.lines],
      lanes: run.readLanes(),
    };
  }
}
