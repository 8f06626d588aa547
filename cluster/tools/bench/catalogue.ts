/** Everything `npm run bench` can measure, in the order in which it does, and the names for `--only`. */
import type { Measure } from './measure.ts';
import { coldStartMeasure, faultMeasures, idleFaultMeasures } from './measures/failover.ts';
import { idleCpuMeasure } from './measures/idle-cpu.ts';
import { loadMeasures, sessionMeasure, singleMeasure, watchMeasure } from './measures/load.ts';
import { idleMemoryMeasure, loadedMemoryMeasure } from './measures/memory.ts';
import { restartMeasure, scaleMeasures } from './measures/scale.ts';
import { storeMeasure } from './measures/store.ts';

/** What is measured when nothing is chosen. */
const usual: readonly Measure[] = [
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

/** Each leaves its znodes behind: the restart at the end has all of them. */
const scale: readonly Measure[] = [storeMeasure, ...scaleMeasures, restartMeasure];

const all: readonly Measure[] = [...usual, ...idleFaultMeasures, ...scale];

const groups: ReadonlyMap<string, readonly Measure[]> = new Map([
  ['load', loadMeasures],
  ['failover', [coldStartMeasure, ...faultMeasures]],
  ['idle-failover', idleFaultMeasures],
  ['scale', scale],
  ...all.map((measure) => [measure.name, [measure]] as const),
]);

export const measureNames: readonly string[] = [...groups.keys()];

/** Null when a name is not known. */
export function measuresNamed(names: readonly string[]): readonly Measure[] | null {
  if (!names.every((name) => groups.has(name))) return null;
  const chosen = new Set(names.flatMap((name) => groups.get(name) ?? []));
  return all.filter((measure) => chosen.has(measure));
}

export const usualMeasures = usual;
