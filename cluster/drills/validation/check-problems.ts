/** Detects checks that can never pass: unknown probes, invalid arguments and impossible values. */

import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Tolerance } from '../drill-steps.ts';
import type { CheckAtPath } from '../list-checks.ts';
import type { ValueKind } from '../probes/probe.ts';
import { probes } from '../probes/registry.ts';
import { argumentProblems } from './argument-problems.ts';
import { nearestFirst, type PathProblem } from './problem.ts';

export function checkProblems(
  { path, check }: CheckAtPath,
  names: readonly string[],
): readonly PathProblem[] {
  const probe = probes.get(check.probe);
  if (probe === undefined)
    return [
      {
        path: [...path, 'probe'],
        reason: drillMessages.unknownProbe({ probe: check.probe }),
        possible: nearestFirst(check.probe, [...probes.keys()]),
      },
    ];
  const mismatch = toleranceMismatch(check.tolerance, probe.value);
  return [
    ...argumentProblems(probe.arguments, check.with, { path: [...path, 'with'], names }),
    ...(mismatch === null ? [] : [{ ...mismatch, path: [...path, 'tolerance'] }]),
  ];
}

/** Null if the probe can return a value that meets the tolerance. */
function toleranceMismatch(tolerance: Tolerance, kind: ValueKind): Omit<PathProblem, 'path'> | null {
  if (typeof tolerance === 'object' && tolerance !== null) {
    if ('oneOf' in tolerance || 'noneOf' in tolerance) {
      const values = 'oneOf' in tolerance ? tolerance.oneOf : tolerance.noneOf;
      return (
        values.map((value) => toleranceMismatch(value, kind)).find((problem) => problem !== null) ?? null
      );
    }
    const isRange = !('includes' in tolerance || 'excludes' in tolerance);
    if (isList(kind)) {
      const item =
        'includes' in tolerance ? tolerance.includes : 'excludes' in tolerance ? tolerance.excludes : null;
      return item === null || kind === 'list' ? null : toleranceMismatch(item, kind.listOf);
    }
    if (isRange && kind === 'number') return null;
    return {
      reason: drillMessages.probeTypeMismatch({
        type: describeKind(kind),
        actual: isRange ? drillMessages.typeNumber : drillMessages.typeList,
      }),
    };
  }
  if (tolerance === null || (typeof tolerance === 'string' && tolerance.startsWith('$')) || kind === 'text')
    return null;
  if (isList(kind)) return { reason: drillMessages.probeReturnsList };
  if (typeof kind === 'object')
    return kind.includes(String(tolerance))
      ? null
      : {
          reason: drillMessages.probeNeverReturns({ value: JSON.stringify(tolerance) }),
          possible: nearestFirst(String(tolerance), kind),
        };
  const hasMatchingType = typeof tolerance === (kind === 'boolean' ? 'boolean' : 'number');
  return hasMatchingType
    ? null
    : {
        reason: drillMessages.probeTypeMismatch({
          type: describeKind(kind),
          actual: JSON.stringify(tolerance),
        }),
      };
}

function isList(kind: ValueKind): kind is 'list' | Extract<ValueKind, { readonly listOf: unknown }> {
  return kind === 'list' || (typeof kind === 'object' && 'listOf' in kind);
}

function describeKind(kind: Exclude<ValueKind, { readonly listOf: unknown }>): DisplayText {
  if (typeof kind === 'object') return drillMessages.typeEnum({ values: kind.join(', ') });
  return {
    boolean: drillMessages.typeBoolean,
    number: drillMessages.typeNumber,
    member: drillMessages.typeMember,
    text: drillMessages.typeString,
    list: drillMessages.typeList,
  }[kind];
}
