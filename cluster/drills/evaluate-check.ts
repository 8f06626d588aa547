/** Evaluates one check of a drill against one observation. */

import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Check, Tolerance } from './drill-steps.ts';
import type { Observation } from './observation.ts';
import type { ProbeValue } from './probes/probe.ts';
import { probes } from './probes/registry.ts';
import { resolveVariables, type Variables } from './variables.ts';

export interface CheckResult {
  readonly holds: boolean;
  /** The probe's value or error, formatted for display. */
  readonly found: DisplayText;
}

export function evaluateCheck(check: Check, observation: Observation, variables: Variables): CheckResult {
  const probe = probes.get(check.probe);
  if (probe === undefined) return { holds: false, found: drillMessages.unknownProbe({ probe: check.probe }) };
  const result = probe.read(observation, resolveVariables(check.with, variables, observation));
  if (!result.ok) return { holds: false, found: result.error };
  const tolerance = resolveVariables(check.tolerance, variables, observation) as Tolerance;
  const found = formatValue(result.value, probe.unit);
  return { holds: meetsTolerance(result.value, tolerance), found };
}

/** Uses drill-file terms, which need no translation: `healthyVoters ≥ 3`, `process (2) = up`. */
export function formatCheck({ probe, with: args, tolerance }: Check): string {
  const argumentList = Object.values(args).map(String).join(', ');
  const expected = formatTolerance(tolerance);
  return `${probe}${argumentList === '' ? '' : ` (${argumentList})`} ${expected}`;
}

function meetsTolerance(value: ProbeValue, tolerance: Tolerance): boolean {
  if (typeof tolerance !== 'object' || tolerance === null) return value === tolerance;
  if ('oneOf' in tolerance) return tolerance.oneOf.some((allowed) => allowed === value);
  if ('noneOf' in tolerance) return !tolerance.noneOf.some((forbidden) => forbidden === value);
  if ('includes' in tolerance) return includesItem(value, tolerance.includes);
  if ('excludes' in tolerance) return isList(value) && !includesItem(value, tolerance.excludes);
  const number = isList(value) ? value.length : value;
  if (typeof number !== 'number') return false;
  return number >= (tolerance.min ?? -Infinity) && number <= (tolerance.max ?? Infinity);
}

function isList(value: ProbeValue): value is readonly (string | number)[] {
  return Array.isArray(value);
}

function includesItem(value: ProbeValue, item: unknown): boolean {
  return isList(value) && value.some((element) => element === item);
}

function formatValue(value: ProbeValue, unit: string | null): string {
  if (typeof value === 'number') return `${Math.round(value * 100) / 100}${unit === null ? '' : ` ${unit}`}`;
  if (!isList(value)) return String(value);
  return value.length === 0 ? '[]' : value.join(', ');
}

function formatTolerance(tolerance: Tolerance): string {
  if (typeof tolerance !== 'object' || tolerance === null) return `= ${tolerance}`;
  if ('oneOf' in tolerance) return `= ${tolerance.oneOf.map(String).join(' | ')}`;
  if ('noneOf' in tolerance) return `≠ ${tolerance.noneOf.map(String).join(', ')}`;
  if ('includes' in tolerance) return `includes ${tolerance.includes}`;
  if ('excludes' in tolerance) return `excludes ${tolerance.excludes}`;
  const { min, max } = tolerance;
  return [min === undefined ? '' : `≥ ${min}`, max === undefined ? '' : `≤ ${max}`].join(' ').trim();
}
