/** Evaluates one check of a drill against one observation. */

import type { DisplayText } from '../base/i18n/message.ts';
import { drillMessages } from '../base/i18n/messages/drill.en.ts';
import type { Check, Tolerance } from './drill-steps.ts';
import { type Names, resolve } from './names.ts';
import type { Observation } from './observation.ts';
import type { ProbeValue } from './probes/probe.ts';
import { probes } from './probes/table.ts';

export interface Look {
  readonly holds: boolean;
  /** The probe's value or error, formatted for display. */
  readonly found: DisplayText;
}

export function look(check: Check, observation: Observation, names: Names): Look {
  const asked = probes.get(check.probe);
  if (asked === undefined) return { holds: false, found: drillMessages.unknownProbe({ probe: check.probe }) };
  const read = asked.read(observation, resolve(check.with, names, observation));
  if (!read.ok) return { holds: false, found: read.error };
  const tolerance = resolve(check.tolerance, names, observation) as Tolerance;
  return { holds: meets(read.value, tolerance), found: valueText(read.value, asked.unit) };
}

/** Uses drill-file terms, which need no translation: `working ≥ 3`, `process (2) = up`. */
export function checkText({ probe, with: args, tolerance }: Check): string {
  const about = Object.values(args).map(String).join(', ');
  return `${probe}${about === '' ? '' : ` (${about})`} ${toleranceText(tolerance)}`;
}

function meets(value: ProbeValue, tolerance: Tolerance): boolean {
  if (typeof tolerance !== 'object' || tolerance === null) return value === tolerance;
  if ('oneOf' in tolerance) return tolerance.oneOf.some((wanted) => wanted === value);
  if ('noneOf' in tolerance) return !tolerance.noneOf.some((unwanted) => unwanted === value);
  if ('includes' in tolerance) return holdsItem(value, tolerance.includes);
  if ('excludes' in tolerance) return isList(value) && !holdsItem(value, tolerance.excludes);
  const number = isList(value) ? value.length : value;
  if (typeof number !== 'number') return false;
  return number >= (tolerance.min ?? -Infinity) && number <= (tolerance.max ?? Infinity);
}

function isList(value: ProbeValue): value is readonly (string | number)[] {
  return Array.isArray(value);
}

function holdsItem(value: ProbeValue, item: unknown): boolean {
  return isList(value) && value.some((one) => one === item);
}

function valueText(value: ProbeValue, unit: string | null): string {
  if (typeof value === 'number') return `${Math.round(value * 100) / 100}${unit === null ? '' : ` ${unit}`}`;
  if (!isList(value)) return String(value);
  return value.length === 0 ? '[]' : value.join(', ');
}

function toleranceText(tolerance: Tolerance): string {
  if (typeof tolerance !== 'object' || tolerance === null) return `= ${tolerance}`;
  if ('oneOf' in tolerance) return `= ${tolerance.oneOf.map(String).join(' | ')}`;
  if ('noneOf' in tolerance) return `≠ ${tolerance.noneOf.map(String).join(', ')}`;
  if ('includes' in tolerance) return `includes ${tolerance.includes}`;
  if ('excludes' in tolerance) return `excludes ${tolerance.excludes}`;
  const { min, max } = tolerance;
  return [min === undefined ? '' : `≥ ${min}`, max === undefined ? '' : `≤ ${max}`].join(' ').trim();
}
