/** The benchmarks of `npm run bench` in execution order, and the names accepted by `--only`. */
import type { Measure } from './measure.ts';
import { coldStartMeasure, faultMeasures, idleFaultMeasures } from './measures/failover.ts';
import { idleCpuMeasure } from './measures/idle-cpu.ts';
import { loadMeasures, sessionMeasure, singleMeasure, watchMeasure } from './measures/load.ts';
import { idleMemoryMeasure, loadedMemoryMeasure } from './measures/memory.ts';
import { restartMeasure, scaleMeasures } from './measures/scale.ts';
import { storeMeasure } from './measures/store.ts';

export const usualMeasures: readonly Measure[] = [
  coldStartMeasure,
  idleMemoryMeasure,
  idleCpuMeasure,
  singleMeasure,
  ...loadMeasures,
  sessionMeasure,
  watchMeasure,
  loadedMemoryMeasure,
  ...faultMeasures,
];

/** These leave their znodes in place, so the final restart has to load all of them. */
const scale: readonly Measure[] = [storeMeasure, ...scaleMeasures, restartMeasure];

const all: readonly Measure[] = [...usualMeasures, ...idleFaultMeasures, ...scale];

const groups: ReadonlyMap<string, readonly Measure[]> = new Map([
  ['load', loadMeasures],
  ['failover', [coldStartMeasure, ...faultMeasures]],
  ['idle-failover', idleFaultMeasures],
  ['scale', scale],
  ...all.map((measure) => [measure.name, [measure]] as const),
]);

export const measureNames: readonly string[] = [...groups.keys()];

/** Returns null if any name is unknown. */
export function measuresNamed(names: readonly string[]): readonly Measure[] | null {
  if (!names.every((name) => groups.has(name))) return null;
  const chosen = new Set(names.flatMap((name) => groups.get(name) ?? []));
  return all.filter((measure) => chosen.has(measure));
}
