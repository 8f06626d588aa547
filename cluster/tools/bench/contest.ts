/**
 * Runs each benchmark on the engines alternately, so that both see the same machine conditions. The inactive
 * engine's members are paused.
 */
import { availableParallelism } from 'node:os';
import { Scope } from '../../base/scope.ts';
import type { Engine, Ensemble, PreparedEnsemble } from './engine.ts';
import type { LoadGenerator } from './load/generator.ts';
import type { Measure, RunReadings } from './measure.ts';
import { type ProfileLine, profileDuring } from './profile.ts';
import { machineSeconds } from './usage.ts';

export interface ContestOptions {
  readonly engines: readonly Engine[];
  readonly measures: readonly Measure[];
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
export interface ContestRun extends RunReadings {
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

export interface ContestResult {
  /** One message per run that failed and was retried with a fresh ensemble. */
  readonly repeated: readonly string[];
  readonly runs: readonly ContestRun[];
  readonly profiles: readonly LoadProfile[];
}

interface Turn {
  readonly lane: Lane;
  readonly measure: Measure;
  readonly generator: LoadGenerator;
  readonly run: number;
}

interface Lane {
  readonly engine: Engine;
  /** The ensemble shared by all benchmarks, started on first use. */
  shared: { readonly prepared: PreparedEnsemble; readonly ensemble: Ensemble } | null;
}

export class Contest {
  readonly #options: ContestOptions;
  readonly #lanes: readonly Lane[];
  readonly #scope = new Scope();
  readonly #repeated: string[] = [];
  #closing = false;

  constructor(options: ContestOptions) {
    this.#options = options;
    this.#lanes = options.engines.map((engine) => ({ engine: this.#owned(engine), shared: null }));
  }

  /** Rejects if a benchmark fails or `close` is called. */
  async run(): Promise<ContestResult> {
    const { generator } = this.#options;
    this.#scope.add(() => generator.stop());
    const runs: ContestRun[] = [];
    const profiles: LoadProfile[] = [];
    for (const measure of this.#options.measures) {
      for (let run = measure.warmUp ? 0 : 1; run <= this.#options.runs; run += 1) {
        // Alternate the order, because the first engine's run can affect the second's.
        for (const lane of run % 2 === 0 ? this.#lanes : [...this.#lanes].reverse()) {
          if (run > measure.runsMax(lane.engine.name)) continue;
          const result = await this.#measure({ lane, measure, generator, run });
          if (run > 0) runs.push(result);
        }
      }
      if (this.#options.profile) profiles.push(...(await this.#profile(measure, generator)));
    }
    return { runs, profiles, repeated: this.#repeated };
  }

  /** Stops all processes and removes their folders. */
  close(): Promise<void> {
    this.#closing = true;
    return this.#scope.close();
  }

  async #measure(given: Turn): Promise<ContestRun> {
    const { name } = given.lane.engine;
    const { measure, run } = given;
    this.#goOn();
    this.#options.progress(`${measure.text}, ${run === 0 ? 'warm-up' : `run ${run}`}, ${name}`);
    const before = { busy: machineSeconds(), atMs: performance.now() };
    const result = await this.#once(given).catch((failure) => this.#again(given, failure));
    const seconds = (performance.now() - before.atMs) / 1e3;
    const busyShare = (machineSeconds() - before.busy) / seconds / availableParallelism();
    return { engine: name, measure: measure.name, run, busyShare, ...result };
  }

  /** Retries once with a fresh ensemble. A second failure aborts the benchmark. */
  async #again(given: Turn, failure: unknown): Promise<RunReadings> {
    this.#goOn();
    const { engine, shared } = given.lane;
    const what = failure instanceof Error ? failure.message : String(failure);
    this.#repeated.push(`Retried with fresh servers: ${given.measure.text}, ${engine.name}: ${what}.`);
    given.lane.shared = null;
    await shared?.prepared.close();
    return this.#once(given);
  }

  async #profile(measure: Measure, generator: LoadGenerator): Promise<readonly LoadProfile[]> {
    const lane = this.#lanes.find(({ engine }) => engine.name === 'muster');
    if (lane === undefined || !measure.warmUp) return [];
    this.#goOn();
    this.#options.progress(`${measure.text}, profile`);
    const profiles: LoadProfile[] = [];
    const watched: LoadGenerator = {
      ...generator,
      run: async (plan) => {
        if (lane.shared === null) return generator.run(plan);
        const { ensemble } = lane.shared;
        const pid = ensemble.pid(await ensemble.leader());
        const { value, lines } = await profileDuring(pid, () => generator.run(plan));
        profiles.push({ text: measure.text, lines });
        return value;
      },
    };
    await this.#once({ lane, measure, generator: watched, run: 0 });
    return profiles;
  }

  async #once(given: Turn): Promise<RunReadings> {
    const { lane, measure, generator, run } = given;
    let resumed: Promise<Ensemble> | null = null;
    const running = (): Promise<Ensemble> => {
      resumed ??= this.#resume(lane);
      return resumed;
    };
    const { share } = this.#options;
    const result = await measure.once({ engine: lane.engine, generator, run, share, running });
    if (resumed !== null && this.#lanes.length > 1) await pause(await resumed);
    return result;
  }

  async #resume(lane: Lane): Promise<Ensemble> {
    if (lane.shared === null) {
      const prepared = await lane.engine.prepare();
      lane.shared = { prepared, ensemble: await prepared.launch() };
    } else if (this.#lanes.length > 1) {
      const { ensemble } = lane.shared;
      await Promise.all(ensemble.members.map((member) => ensemble.repair('pause', member)));
    }
    await lane.shared.ensemble.untilHealthy();
    return lane.shared.ensemble;
  }

  /** Wraps the engine so that `close` also stops its ensembles. */
  #owned(engine: Engine): Engine {
    const prepare = async (): Promise<PreparedEnsemble> => {
      const prepared = await engine.prepare();
      this.#scope.add(() => prepared.close());
      this.#goOn();
      return prepared;
    };
    return { ...engine, prepare };
  }

  #goOn(): void {
    if (this.#closing) throw new Error('the benchmark was aborted');
  }
}

async function pause(ensemble: Ensemble): Promise<void> {
  await Promise.all(ensemble.members.map((member) => ensemble.inject('pause', member)));
}
