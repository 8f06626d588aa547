/** Converts Zod issues into drill problems with suggested values. */
import type { z } from 'zod';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Path } from '../every-check.ts';
import type { Fields } from './fields.ts';
import { nearestFirst, type PathProblem, problemsMax } from './problem.ts';

type Issue = z.core.$ZodIssue;

interface Context {
  readonly value: unknown;
  readonly fields: Fields;
}

export function schemaProblems(error: z.ZodError, context: Context): readonly PathProblem[] {
  const problems = error.issues.flatMap((issue) => problemsOf(issue, [], context));
  // Do not also report a misspelled field as missing.
  const meant = new Set(
    problems.flatMap(({ path, possible = [] }) =>
      path.length === 0 ? [] : [key([...path.slice(0, -1), possible[0] ?? ''])],
    ),
  );
  return problems.filter(
    ({ path, reason }) => !(reason === drillMessages.fieldRequired && meant.has(key(path))),
  );
}

function problemsOf(issue: Issue, base: Path, context: Context): readonly PathProblem[] {
  const path = [...base, ...issue.path.map((part) => (typeof part === 'number' ? part : String(part)))];
  const found = valueAt(context.value, path);
  switch (issue.code) {
    case 'invalid_union': {
      const branch = likeliest(issue.errors, path, context.value);
      if (branch !== null) return branch.flatMap((inner) => problemsOf(inner, path, context));
      const options = 'options' in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
      return [notPossible(path, found, options)];
    }
    case 'invalid_value':
      return [notPossible(path, found, issue.values.map(String))];
    case 'unrecognized_keys':
      return issue.keys.slice(0, problemsMax).map((name) => unknownField([...path, name], context.fields));
    case 'invalid_type':
      if (found === undefined) return [{ path, reason: drillMessages.fieldRequired }];
      return [
        {
          path,
          reason: drillMessages.wrongType({
            expected: kindNames[issue.expected] ?? issue.expected,
            actual: describe(found),
          }),
        },
      ];
    case 'invalid_key':
      return [
        {
          path,
          reason: drillMessages.invalidName({
            name: describe(path.at(-1)),
            reason: issue.issues[0]?.message ?? issue.message,
          }),
        },
      ];
    default:
      return [
        { path, reason: drillMessages.invalidValue({ value: describe(found), reason: issue.message }) },
      ];
  }
}

export function unknownField(path: Path, fields: Fields): PathProblem {
  const name = String(path.at(-1));
  return {
    path,
    reason: drillMessages.unknownField({ name }),
    possible: nearestFirst(name, fields(path.slice(0, -1))),
  };
}

function notPossible(path: Path, found: unknown, choices: readonly string[]): PathProblem {
  if (found === undefined) return { path, reason: drillMessages.fieldRequired, possible: choices };
  return {
    path,
    reason: drillMessages.valueNotAllowed({ value: describe(found) }),
    possible: nearestFirst(String(found), choices),
  };
}

/** Selects the union branch with the lowest weighted issue count, as the one probably intended. */
function likeliest(
  branches: readonly (readonly Issue[])[],
  base: Path,
  value: unknown,
): readonly Issue[] | null {
  const weigh = (issue: Issue): number => {
    if (issue.code === 'unrecognized_keys') return 2 * issue.keys.length;
    if (issue.code === 'invalid_union' && issue.errors.length > 0)
      return Math.min(...issue.errors.map((inner) => inner.reduce((sum, one) => sum + weigh(one), 0)));
    if (issue.code !== 'invalid_type') return 1;
    // A wrong type for the entire value weighs most, then a missing field.
    return issue.path.length === 0
      ? 20
      : valueAt(value, [...base, ...issue.path.map(String)]) === undefined
        ? 2
        : 1;
  };
  const weighed = branches.map((issues) => ({
    issues,
    weight: issues.reduce((sum, issue) => sum + weigh(issue), 0),
  }));
  return weighed.sort((a, b) => a.weight - b.weight)[0]?.issues ?? null;
}

const kindNames: Readonly<Record<string, DisplayText>> = {
  string: drillMessages.typeString,
  number: drillMessages.typeNumber,
  int: drillMessages.typeInteger,
  boolean: drillMessages.typeBoolean,
  array: drillMessages.typeList,
  tuple: drillMessages.typeList,
  object: drillMessages.typeMapping,
  record: drillMessages.typeMapping,
};

function describe(value: unknown): DisplayText {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (Array.isArray(value)) return drillMessages.typeList;
  return typeof value === 'object' && value !== null ? drillMessages.typeMapping : String(value);
}

export function valueAt(value: unknown, path: Path): unknown {
  let at = value;
  for (const part of path) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, part)) return undefined;
    at = (at as Readonly<Record<string | number, unknown>>)[part];
  }
  return at;
}

function key(path: Path): string {
  return JSON.stringify(path.map(String));
}
