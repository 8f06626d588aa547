/** Runs a drill on a dedicated ensemble: polls it, executes the effects of `DrillRun`, reports and cleans up. */
import type { DrillReport } from '../../api/drill-report.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { Diagnosis, DrillProgress, GivenDiagnosis, LocalText } from '../../api/drills.ts';
import type { WorkloadSecond } from '../../api/workload.ts';
import { asking } from '../../app/execute.ts';
import type { Sources } from '../../app/feeds.ts';
import type { InstanceFailure, RunningInstance } from '../../app/instance.ts';
import { assert, unreachable } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import type { Result } from '../../base/result.ts';
import type { Stop } from '../../base/scope.ts';
import type { Ending, RunRecord } from '../../drill/judge/run-record.ts';
import { apiErrorText } from '../../drill/localize.ts';
import type { RunEffect, RunInput } from '../../drill/run/messages.ts';
import { type Debriefed, factsOf, type Noted, recordOf } from '../../drill/run/record.ts';
import { DrillRun } from '../../drill/run/run.ts';
import { runView } from '../../drill/run/view.ts';
import { recordingBytes } from '../recording/recording-file.ts';
import { debrief } from './debrief.ts';
import type { RunningDrillOptions } from './drill-options.ts';
import { executeInDrill } from './execute-in-drill.ts';
import { Observer } from './observer.ts';
import { startOwnInstance } from './own-instance.ts';
import { Once, Pause, within } from './pause.ts';
import { RunClock, runClockPeriodMs } from './run-clock.ts';
import { lackOfRoom, makeRunFolder, type RunFolder } from './run-folder.ts';
import { savableZxid } from './survivors.ts';
import { Witness } from './witness.ts';

/** A completed command also triggers an immediate poll. */
const lookEveryMs = 250;
/** Covers ensemble and workload startup on a machine that may be running other drills. */
const beginTimeoutMs = 120_000;
/** How long in-flight commands may take after the run ends. */
const lastCommandsMs = { recovered: 15_000, notRecovered: 15_000, aborted: 2_000 };

export class RunningDrill {
  readonly #options: RunningDrillOptions;
  readonly #run: DrillRun;
  readonly #folder: RunFolder;
  readonly #witness: Witness;
  readonly #listeners = new Set<() => void>();
  readonly #underWay = new Set<Promise<void>>();
  readonly #startedWallMs = Date.now();
  readonly #clock = new RunClock();
  #instance: RunningInstance | null = null;
  #observer: Observer | null = null;
  #ending: Ending | null = null;
  #overAtMs: number | null = null;
  #savableZxid: string | null = null;
  readonly #pause = new Pause();
  readonly #end = new Once();
  readonly #ready = new Once();
  /** Resolves when the ensemble can take the operator's commands, or when the run has ended. */
  readonly ready = Promise.race([this.#ready.happened, this.#end.happened]);

  constructor(options: RunningDrillOptions) {
    this.#options = options;
    this.#run = new DrillRun(options.plan);
    this.#folder = makeRunFolder(options.runsFolder, options.plan.request.run);
    this.#witness = new Witness({
      situation: () => {
        const observation = this.#observer?.glance() ?? null;
        const { drill } = options.plan.request;
        return observation === null ? null : { drill, cast: this.#run.names, observation };
      },
      isOver: () => this.#ending !== null,
    });
  }

  get name(): string {
    return this.#options.plan.request.run;
  }

  get isOver(): boolean {
    return this.#ending !== null;
  }

  get lastSecond(): WorkloadSecond | null {
    return this.#observer?.seconds.at(-1) ?? null;
  }

  async found(): Promise<Result<RunningInstance, InstanceFailure>> {
    const started = await startOwnInstance(this.#options, {
      dataFolder: this.#folder.dataFolder,
      interceptor: this.#witness,
    });
    if (started.ok) this.#instance = started.value;
    else this.#folder.remove();
    return started;
  }

  /** Call after `bootstrap`. Settles when the report is stored and all processes have stopped. */
  async conduct(): Promise<DrillReport> {
    const instance = this.#founded();
    const observer = new Observer({
      drill: this.#options.plan.request.drill,
      supervisor: instance.supervisor,
      ask: asking(this.#ownSources()),
      clock: this.#clock,
      actions: () => this.#witness.actions,
    });
    this.#observer = observer;
    const clockTimer = setInterval(() => this.#clock.nowMs(), runClockPeriodMs);
    try {
      // A poll can block on a failing ensemble, which must not delay an abort.
      await Promise.race([this.#follow(instance, observer), this.#end.happened]);
      assert(this.#ending !== null, 'polling stopped before the run ended');
      const recording = recordingBytes(await instance.sources.recorder.finish());
      const record = await this.#debrief(instance, this.#ending);
      const report = this.#options.judge(record, recording, this.#clock.sleeps());
      this.#feed({ kind: 'debriefed' });
      await this.#options.farewell();
      return report;
    } finally {
      clearInterval(clockTimer);
      await observer.close();
      await instance.close();
      if (this.#options.keep) this.#folder.keep();
      else this.#folder.remove();
    }
  }

  view(): DrillProgress {
    return runView(this.#run, { facts: factsOf(this.#run, this.#noted()), nowMs: this.#clock.nowMs() });
  }

  /** Fires on every change of `view()`, and on every poll. */
  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  declare(): void {
    this.#feed({ kind: 'declared', nowMs: this.#clock.nowMs() });
  }

  diagnose(diagnosis: Diagnosis): Pick<GivenDiagnosis, 'right' | 'partly'> {
    this.#feed({ kind: 'diagnosed', nowMs: this.#clock.nowMs(), diagnosis });
    const { right = false, partly = false } = this.#run.diagnoses.at(-1) ?? {};
    return { right, partly };
  }

  /** Null if no hints are left. */
  hint(): { readonly hint: LocalText; readonly left: number } | null {
    if (this.#run.hints.left === 0) return null;
    this.#feed({ kind: 'hintTaken' });
    const { taken, left } = this.view().hints;
    const hint = taken.at(-1);
    return hint === undefined ? null : { hint, left };
  }

  abort(reason: DisplayText): void {
    this.#feed({ kind: 'stopped', why: typeof reason === 'string' ? reason : bilingual(reason) });
    this.#pause.cut();
  }

  /** Kills all processes without waiting. The next start removes the files. */
  kill(): void {
    this.#instance?.kill();
  }

  async #follow(instance: RunningInstance, observer: Observer): Promise<void> {
    await this.#begin(instance);
    while (this.#ending === null) {
      const observation = await observer.look();
      if (!this.#clock.isWaking()) this.#feed({ kind: 'observed', observation });
      const full = lackOfRoom(this.#options.runsFolder);
      if (full !== null) this.abort(full);
      await this.#pause.last(lookEveryMs);
    }
  }

  async #begin(instance: RunningInstance): Promise<void> {
    const { drill } = this.#options.plan.request;
    const waits = () => this.#ending === null && this.#clock.nowMs() < beginTimeoutMs;
    // With manual elections, there is no leader until the preparation elects one.
    const isReady = () => instance.supervisor.view().health.level === 'healthy';
    if (drill.ensemble.settings.elections !== 'manual')
      while (waits() && !isReady()) await this.#pause.last(lookEveryMs);
    this.#ready.happen();
    while (this.#ending === null) {
      const begun = await asking(this.#ownSources())('workload.start', drill.workload);
      if (begun.ok) return;
      if (this.#clock.nowMs() > beginTimeoutMs) this.abort(apiErrorText(begun.error));
      else await this.#pause.last(lookEveryMs);
    }
  }

  #feed(input: RunInput): void {
    for (const effect of this.#run.step(input)) this.#carryOut(effect);
    for (const listener of this.#listeners) listener();
  }

  #carryOut(effect: RunEffect): void {
    switch (effect.kind) {
      case 'injectionStarted':
        this.#observer?.injectionBegins(this.#run.injection.injectedAtMs ?? this.#clock.nowMs());
        return;
      case 'command':
        this.#watch(this.#command(effect));
        return;
      case 'injectionCompleted':
        this.#watch(this.#survey());
        return;
      case 'debrief':
        this.#ending = effect.ending;
        this.#overAtMs = this.#clock.nowMs();
        this.#end.happen();
        return;
      default:
        unreachable(effect);
    }
  }

  /** An unexpected exception aborts the run. */
  #watch(work: Promise<void>): void {
    const watched = work
      .catch((defect: unknown) => {
        this.#options.instanceContext.onDefect(defect);
        this.abort(drillsMessages.internalError({ reason: String(defect) }));
      })
      .finally(() => this.#underWay.delete(watched));
    this.#underWay.add(watched);
  }

  async #command({ sender, command, input }: Extract<RunEffect, { kind: 'command' }>): Promise<void> {
    const sources = sender === 'operator' ? this.#founded().sources : this.#ownSources();
    const outcome = await executeInDrill({ command, input }, sources);
    this.#feed({ kind: 'response', sender, nowMs: this.#clock.nowMs(), outcome });
    this.#pause.cut();
  }

  async #survey(): Promise<void> {
    const seen = this.#observer?.glance() ?? null;
    assert(seen !== null, 'the injection completed without an observation');
    const { drill } = this.#options.plan.request;
    const ask = asking(this.#ownSources());
    this.#savableZxid = await savableZxid(drill, { names: this.#run.names, seen, ask });
    this.#feed({ kind: 'surveyed', nowMs: this.#clock.nowMs() });
    this.#pause.cut();
  }

  async #debrief(instance: RunningInstance, ending: Ending): Promise<RunRecord> {
    const { instanceContext, plan } = this.#options;
    await within(lastCommandsMs[ending.kind], Promise.all(this.#underWay));
    const seen = this.#observer?.glance() ?? null;
    const sources = this.#ownSources();
    const debriefed: Debriefed =
      seen === null
        ? { verdict: null, after: null, digests: 'unknown', faults: [] }
        : await debrief({
            drill: plan.request.drill,
            names: this.#run.names,
            ending,
            seen,
            supervisor: instance.supervisor,
            ask: asking(sources),
            sources,
            savableZxid: this.#savableZxid,
            sleeps: this.#clock.sleeps(),
            brokenAtMs: this.#run.injection.overAtMs,
            onDefect: instanceContext.onDefect,
          });
    return recordOf(this.#run, {
      ...this.#noted(),
      ...debriefed,
      ending,
      seen,
      savableZxid: this.#savableZxid,
      endedWallMs: Date.now(),
      measured: this.#options.measured,
      autopilotTold: this.#observer?.autopilotTold ?? [],
    });
  }

  #noted(): Noted {
    return {
      startedWallMs: this.#startedWallMs,
      overAtMs: this.#overAtMs ?? this.#clock.nowMs(),
      actions: this.#witness.actions,
      seconds: this.#observer?.seconds ?? [],
    };
  }

  /** The drill's own commands are neither restricted nor recorded as operator actions. */
  #ownSources(): Sources {
    return { ...this.#founded().sources, interceptor: null };
  }

  #founded(): RunningInstance {
    assert(this.#instance !== null, 'the ensemble has not been bootstrapped');
    return this.#instance;
  }
}
