/** Runs the engines alternately, pausing the inactive one, so that both see the same machine load. */
import { availableParallelism } from 'node:os';
import { Scope } from '#base/scope.ts';
import type { Benchmark, RunReadings } from './benchmark.ts';
import type { Engine, Ensemble, PreparedEnsemble } from './engine.ts';
import type { LoadGenerator } from './generators/generator.ts';
import { type ProfileLine, profileDuring } from './profile.ts';
import { median } from './samples.ts';
import { machineCpuSeconds } from './usage.ts';

export interface RunnerOptions {
  /** Muster first, then the baseline. */
  readonly engines: readonly Engine[];
  readonly measures: readonly Benchmark[];
  readonly runs: number;
  /** Scale factor for the amount of work; 1 is the default size. */
  readonly share: number;
  /** Stopped by `close`. */
  readonly generator: LoadGenerator;
  /** Adds an unmeasured run of each load that profiles Muster's leader. */
  readonly profile: boolean;
  /** Called before each run. */
  readonly progress: (text: string) => void;
}

/** The result of one run of one benchmark on one engine. */
export interface BenchmarkRun extends RunReadings {
  readonly engine: Engine['name'];
  readonly measure: string;
  /** 1-based. */
  readonly run: number;
  /** CPU utilization of the whole machine, from 0 to 1. */
  readonly busyShare: number;
}

/** CPU profile of Muster's leader under one load. */
export interface LoadProfile {
  readonly text: string;
  readonly lines: readonly ProfileLine[];
}

export interface BenchmarkResults {
  /** One message per run that failed and was retried with a fresh ensemble. */
  readonly repeated: readonly string[];
  readonly runs: readonly BenchmarkRun[];
  readonly profiles: readonly LoadProfile[];
}

interface Trial {
  readonly target: EngineState;
  readonly benchmark: Benchmark;
  readonly generator: LoadGenerator;
  readonly run: number;
}

interface EngineState {
  readonly engine: Engine;
  /** The ensemble shared by all benchmarks, started on first use. */
  shared: { readonly prepared: PreparedEnsemble; readonly ensemble: Ensemble } | null;
}

export class BenchmarkRunner {
  readonly #options: RunnerOptions;
  readonly #targets: readonly EngineState[];
  readonly #scope = new Scope();
  readonly #runs: BenchmarkRun[] = [];
  readonly #retries: string[] = [];
  #closing = false;

  constructor(options: RunnerOptions) {
    this.#options = options;
    this.#targets = options.engines.map((engine) => ({ engine: this.#withCleanup(engine), shared: null }));
  }

  /** Rejects if a benchmark fails or `close` is called. */
  async run(): Promise<BenchmarkResults> {
    const { generator } = this.#options;
    this.#scope.add(() => generator.stop());
    const profiles: LoadProfile[] = [];
    for (const benchmark of this.#options.measures) {
      for (let run = benchmark.warmUp ? 0 : 1; run <= this.#options.runs; run += 1) {
        // Alternate the order, because the first engine's run can affect the second's.
        for (const target of run % 2 === 0 ? this.#targets : [...this.#targets].reverse()) {
          if (run > benchmark.runsMax(target.engine.name)) continue;
          const result = await this.#measure({ target, benchmark, generator, run });
          if (run > 0) this.#runs.push(result);
        }
      }
      if (this.#options.profile) profiles.push(...(await this.#profile(benchmark, generator)));
    }
    return { runs: this.#runs, profiles, repeated: this.#retries };
  }

  /** Stops all processes and removes their folders. */
  close(): Promise<void> {
    this.#closing = true;
    return this.#scope.close();
  }

  async #measure(trial: Trial): Promise<BenchmarkRun> {
    const { name } = trial.target.engine;
    const { benchmark, run } = trial;
    this.#throwIfClosed();
    this.#options.progress(`${benchmark.text}, ${run === 0 ? 'warm-up' : `run ${run}`}, ${name}`);
    const before = { busy: machineCpuSeconds(), atMs: performance.now() };
    const result = await this.#runOnce(trial).catch((error) => this.#retry(trial, error));
    const seconds = (performance.now() - before.atMs) / 1e3;
    const busyShare = (machineCpuSeconds() - before.busy) / seconds / availableParallelism();
    return { engine: name, measure: benchmark.name, run, busyShare, ...result };
  }

  /** Retries once with a fresh ensemble. A second failure aborts the benchmark. */
  async #retry(trial: Trial, error: unknown): Promise<RunReadings> {
    this.#throwIfClosed();
    const { engine, shared } = trial.target;
    const message = error instanceof Error ? error.message : String(error);
    this.#retries.push(`Retried with fresh servers: ${trial.benchmark.text}, ${engine.name}: ${message}.`);
    trial.target.shared = null;
    await shared?.prepared.close();
    return this.#runOnce(trial);
  }

  async #profile(benchmark: Benchmark, generator: LoadGenerator): Promise<readonly LoadProfile[]> {
    const target = this.#targets.find(({ engine }) => engine.name === 'muster');
    if (target === undefined || !benchmark.warmUp) return [];
    this.#throwIfClosed();
    this.#options.progress(`${benchmark.text}, profile`);
    const profiles: LoadProfile[] = [];
    const profiled: LoadGenerator = {
      ...generator,
      run: async (plan) => {
        if (target.shared === null) return generator.run(plan);
        const { ensemble } = target.shared;
        // A paced benchmark also sends its load to the minimal servers, while the ensemble is paused.
        if ('ports' in plan && !ensemble.members.some((id) => plan.ports.includes(ensemble.port(id))))
          return generator.run(plan);
        const pid = ensemble.pid(await ensemble.leader());
        const { value, lines } = await profileDuring(pid, () => generator.run(plan));
        profiles.push({ text: benchmark.text, lines });
        return value;
      },
    };
    await this.#runOnce({ target, benchmark, generator: profiled, run: 0 });
    return profiles;
  }

  async #runOnce(trial: Trial): Promise<RunReadings> {
    const { target, benchmark, generator, run } = trial;
    let resumed: Promise<Ensemble> | null = null;
    const getEnsemble = (): Promise<Ensemble> => {
      resumed ??= this.#resume(target);
      return resumed;
    };
    const { share: scale } = this.#options;
    const result = await benchmark.run({
      engine: target.engine,
      generator,
      run,
      scale,
      getEnsemble,
      scope: this.#scope,
      baselineThroughput: (name) => this.#baselineThroughput(name),
    });
    if (resumed !== null && this.#targets.length > 1) await pause(await resumed);
    return result;
  }

  #baselineThroughput(benchmark: string): number {
    const baseline = this.#options.engines.at(-1)?.name;
    const runs = this.#runs.filter(({ engine, measure }) => engine === baseline && measure === benchmark);
    const readings = runs.flatMap((run) => run.readings).filter(({ metric }) => metric === 'throughput');
    if (readings.length === 0) throw new Error(`the ${benchmark} benchmark has not run`);
    return median(readings.map(({ value }) => value));
  }

  async #resume(target: EngineState): Promise<Ensemble> {
    if (target.shared === null) {
      const prepared = await target.engine.prepare();
      target.shared = { prepared, ensemble: await prepared.launch() };
    } else if (this.#targets.length > 1) {
      const { ensemble } = target.shared;
      await Promise.all(ensemble.members.map((member) => ensemble.heal('pause', member)));
    }
    await target.shared.ensemble.untilHealthy();
    return target.shared.ensemble;
  }

  /** Wraps the engine so that `close` also stops its ensembles. */
  #withCleanup(engine: Engine): Engine {
    const prepare = async (): Promise<PreparedEnsemble> => {
      const prepared = await engine.prepare();
      this.#scope.add(() => prepared.close());
      this.#throwIfClosed();
      return prepared;
    };
    return { ...engine, prepare };
  }

  #throwIfClosed(): void {
    if (this.#closing) throw new Error('the benchmark was aborted');
  }
}

async function pause(ensemble: Ensemble): Promise<void> {
  await Promise.all(ensemble.members.map((member) => ensemble.inject('pause', member)));
}
