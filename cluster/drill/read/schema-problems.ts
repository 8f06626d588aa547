/** What a schema has against a value, in words that say what is possible instead. */
import type { z } from 'zod';
import type { Path } from '../every-check.ts';
import type { Fields } from './fields.ts';
import { nearestFirst, type PathProblem, problemsMax } from './problem.ts';

type Issue = z.core.$ZodIssue;

interface Context {
  readonly value: unknown;
  readonly fields: Fields;
}

/** `fields` says which fields there are at a path. */
export function schemaProblems(error: z.ZodError, context: Context): readonly PathProblem[] {
  const problems = error.issues.flatMap((issue) => problemsOf(issue, [], context));
  // A field that is only misspelt is not missing as well.
  const meant = new Set(
    problems.flatMap(({ path, possible = [] }) =>
      path.length === 0 ? [] : [key([...path.slice(0, -1), possible[0] ?? ''])],
    ),
  );
  return problems.filter(({ path, reason }) => !(reason === missing && meant.has(key(path))));
}

const missing = 'It is missing.';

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
      if (found === undefined) return [{ path, reason: missing }];
      return [
        {
          path,
          reason: `It should be ${kindNames[issue.expected] ?? issue.expected}, not ${describe(found)}.`,
        },
      ];
    case 'invalid_key':
      return [
        {
          path,
          reason: `${describe(path.at(-1))} cannot be a name: ${issue.issues[0]?.message ?? issue.message}.`,
        },
      ];
    default:
      return [{ path, reason: `${describe(found)}: ${issue.message}.` }];
  }
}

export function unknownField(path: Path, fields: Fields): PathProblem {
  const name = String(path.at(-1));
  return {
    path,
    reason: `There is no field "${name}" here.`,
    possible: nearestFirst(name, fields(path.slice(0, -1))),
  };
}

function notPossible(path: Path, found: unknown, choices: readonly string[]): PathProblem {
  if (found === undefined) return { path, reason: missing, possible: choices };
  return {
    path,
    reason: `${describe(found)} is not possible here.`,
    possible: nearestFirst(String(found), choices),
  };
}

/** Of several forms, the one that was probably meant: the one with the least against it. */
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
    // Another kind of value altogether, or a field that is missing.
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
  return weighed.sort((one, other) => one.weight - other.weight)[0]?.issues ?? null;
}

const kindNames: Readonly<Record<string, string>> = {
  string: 'a text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  tuple: 'a list',
  object: 'fields with values',
  record: 'fields with values',
};

function describe(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' && value !== null ? 'fields with values' : String(value);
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
