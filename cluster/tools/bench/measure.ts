/** What can be measured of an engine, one run at a time. */
import type { Engine, Ensemble } from './engine.ts';
import type { LoadGenerator } from './load/generator.ts';
import type { Reading } from './rows.ts';
import type { Usage } from './usage.ts';

export interface Subject {
  readonly engine: Engine;
  /** The engine's ensemble, healthy, which all measures share; it is started when it is first asked for. */
  running(): Promise<Ensemble>;
  readonly generator: LoadGenerator;
  readonly run: number;
  /** Of the usual amount of work. */
  readonly share: number;
}

export interface RunReadings {
  readonly readings: readonly Reading[];
  /** Who used the processors, where that may limit the result. */
  readonly usage?: Usage;
}

export interface Measure {
  readonly name: string;
  readonly text: string;
  /** Whether a run that does not count comes first: neither engine is judged by code not compiled yet. */
  readonly warmUp: boolean;
  /** Runs at most, for what takes long or tells nothing new; 0: this engine cannot have it. */
  readonly runsMax: (engine: Engine['name']) => number;
  readonly once: (subject: Subject) => Promise<RunReadings>;
}
