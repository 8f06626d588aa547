/** Converts Zod issues into drill problems with suggested values. */
import type { z } from 'zod';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Path } from '../list-checks.ts';
import type { FieldLookup } from './fields.ts';
import { nearestFirst, type PathProblem, problemsMax } from './problem.ts';

type Issue = z.core.$ZodIssue;

interface Context {
  readonly value: unknown;
  readonly fields: FieldLookup;
}

export function schemaProblems(error: z.ZodError, context: Context): readonly PathProblem[] {
  const problems = error.issues.flatMap((issue) => problemsOf(issue, [], context));
  // Do not also report a misspelled field as missing.
  const suggested = new Set(
    problems.flatMap(({ path, possible = [] }) =>
      path.length === 0 ? [] : [pathKey([...path.slice(0, -1), possible[0] ?? ''])],
    ),
  );
  return problems.filter(
    ({ path, reason }) => !(reason === drillMessages.fieldRequired && suggested.has(pathKey(path))),
  );
}

function problemsOf(issue: Issue, base: Path, context: Context): readonly PathProblem[] {
  const path = [...base, ...issue.path.map((part) => (typeof part === 'number' ? part : String(part)))];
  const actual = valueAt(context.value, path);
  switch (issue.code) {
    case 'invalid_union': {
      const branch = closestBranch(issue.errors, path, context.value);
      if (branch !== null) return branch.flatMap((inner) => problemsOf(inner, path, context));
      const options = 'options' in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
      return [disallowedValue(path, actual, options)];
    }
    case 'invalid_value':
      return [disallowedValue(path, actual, issue.values.map(String))];
    case 'unrecognized_keys':
      return issue.keys.slice(0, problemsMax).map((name) => unknownField([...path, name], context.fields));
    case 'invalid_type':
      if (actual === undefined) return [{ path, reason: drillMessages.fieldRequired }];
      return [
        {
          path,
          reason: drillMessages.wrongType({
            expected: typeNames[issue.expected] ?? issue.expected,
            actual: describeValue(actual),
          }),
        },
      ];
    case 'invalid_key':
      return [
        {
          path,
          reason: drillMessages.invalidName({
            name: describeValue(path.at(-1)),
            reason: issue.issues[0]?.message ?? issue.message,
          }),
        },
      ];
    default:
      return [
        { path, reason: drillMessages.invalidValue({ value: describeValue(actual), reason: issue.message }) },
      ];
  }
}

export function unknownField(path: Path, fields: FieldLookup): PathProblem {
  const name = String(path.at(-1));
  return {
    path,
    reason: drillMessages.unknownField({ name }),
    possible: nearestFirst(name, fields(path.slice(0, -1))),
  };
}

function disallowedValue(path: Path, actual: unknown, choices: readonly string[]): PathProblem {
  if (actual === undefined) return { path, reason: drillMessages.fieldRequired, possible: choices };
  return {
    path,
    reason: drillMessages.valueNotAllowed({ value: describeValue(actual) }),
    possible: nearestFirst(String(actual), choices),
  };
}

/** Selects the union branch with the lowest weighted issue count, as the one probably intended. */
function closestBranch(
  branches: readonly (readonly Issue[])[],
  base: Path,
  value: unknown,
): readonly Issue[] | null {
  const weigh = (issue: Issue): number => {
    if (issue.code === 'unrecognized_keys') return 2 * issue.keys.length;
    if (issue.code === 'invalid_union' && issue.errors.length > 0)
      return Math.min(...issue.errors.map((inner) => inner.reduce((sum, nested) => sum + weigh(nested), 0)));
    if (issue.code !== 'invalid_type') return 1;
    // A wrong type for the entire value weighs most, then a missing field.
    return issue.path.length === 0
      ? 20
      : valueAt(value, [...base, ...issue.path.map(String)]) === undefined
        ? 2
        : 1;
  };
  const weighted = branches.map((issues) => ({
    issues,
    weight: issues.reduce((sum, issue) => sum + weigh(issue), 0),
  }));
  return weighted.sort((a, b) => a.weight - b.weight)[0]?.issues ?? null;
}

const typeNames: Readonly<Record<string, DisplayText>> = {
  string: drillMessages.typeString,
  number: drillMessages.typeNumber,
  int: drillMessages.typeInteger,
  boolean: drillMessages.typeBoolean,
  array: drillMessages.typeList,
  tuple: drillMessages.typeList,
  object: drillMessages.typeMapping,
  record: drillMessages.typeMapping,
};

function describeValue(value: unknown): DisplayText {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (Array.isArray(value)) return drillMessages.typeList;
  return typeof value === 'object' && value !== null ? drillMessages.typeMapping : String(value);
}

export function valueAt(value: unknown, path: Path): unknown {
  let current = value;
  for (const part of path) {
    if (typeof current !== 'object' || current === null || !Object.hasOwn(current, part)) return undefined;
    current = (current as Readonly<Record<string | number, unknown>>)[part];
  }
  return current;
}

function pathKey(path: Path): string {
  return JSON.stringify(path.map(String));
}
