/**
 * Runs the measures on each engine in turn, so that both see the same machine in the same minutes. The
 * members of the engine that is not measured stand still meanwhile. Owns every process: `close` ends them.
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
  /** Of the usual amount of work. */
  readonly share: number;
  /** The contest stops it on close. */
  readonly generator: LoadGenerator;
  /** Whether one more run of each load, which does not count, tells where Muster's leader spends its time. */
  readonly profile: boolean;
  /** Called before each run of each measure. */
  readonly progress: (text: string) => void;
}

/** What one engine gave in one run of one measure. */
export interface ContestRun extends RunReadings {
  readonly engine: Engine['name'];
  readonly measure: string;
  /** From 1. */
  readonly run: number;
  /** Of all processors of this machine, by whatever program. */
  readonly busyShare: number;
}

/** What Muster's leader did under one load. */
export interface LoadProfile {
  readonly text: string;
  readonly lines: readonly ProfileLine[];
}

export interface ContestResult {
  /** Runs that failed and were done again with a fresh ensemble, in words. */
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
  /** What all its measures share, once one has asked for it. */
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

  /** Fails when a measure fails, or once `close` was called. */
  async run(): Promise<ContestResult> {
    const { generator } = this.#options;
    this.#scope.add(() => generator.stop());
    const runs: ContestRun[] = [];
    const profiles: LoadProfile[] = [];
    for (const measure of this.#options.measures) {
      for (let run = measure.warmUp ? 0 : 1; run <= this.#options.runs; run += 1) {
        // Who comes second finds the machine as the first has left it: they take turns in that too.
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

  /** Ends every process and removes every folder. */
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

  /** Gives up the ensemble that has failed. The same failure of a fresh one ends the bench. */
  async #again(given: Turn, failure: unknown): Promise<RunReadings> {
    this.#goOn();
    const { engine, shared } = given.lane;
    const what = failure instanceof Error ? failure.message : String(failure);
    this.#repeated.push(`Done again with fresh servers: ${given.measure.text}, ${engine.name}: ${what}.`);
    given.lane.shared = null;
    await shared?.prepared.close();
    return this.#once(given);
  }

  /** One more run, in which Muster's leader is watched while the generator works. */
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

  /** The engine, all of whose ensembles end with this contest. */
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
    if (this.#closing) throw new Error('the bench was ended');
  }
}

async function pause(ensemble: Ensemble): Promise<void> {
  await Promise.all(ensemble.members.map((member) => ensemble.inject('pause', member)));
}
