/** Validates probe and command arguments before a run, using placeholder ids for the cast. */
import type { z } from 'zod';
import type { Path } from '../every-check.ts';
import { namesIn, resolve } from '../names.ts';
import { fieldsOf } from './fields.ts';
import type { PathProblem } from './problem.ts';
import { schemaProblems, unknownField } from './schema-problems.ts';

/** Ignores problems in values that depend on run-time variables. */
export function argumentProblems(
  schema: z.ZodObject,
  args: unknown,
  { path, names }: { readonly path: Path; readonly names: readonly string[] },
): readonly PathProblem[] {
  const members = new Map(names.map((name, at) => [name, at + 1]));
  const open = unfilled(args, new Set(names), []);
  const value = resolve(args, members, noNow);
  const fields = fieldsOf(schema, value);
  const parsed = schema.safeParse(value);
  const known = (parsed.success ? [] : schemaProblems(parsed.error, { value, fields })).filter(
    (problem) => !open.some((place) => isWithin(problem.path, place) || isWithin(place, problem.path)),
  );
  // An unknown field is an error even if its value is a run-time variable.
  const extra = Object.keys(value as object).filter((name) => !Object.hasOwn(schema.shape, name));
  const problems = [...known, ...extra.map((name) => unknownField([name], fields))];
  const once = new Map(problems.map((problem) => [JSON.stringify(problem.path), problem]));
  return [...once.values()].map((problem) => ({ ...problem, path: [...path, ...problem.path] }));
}

/** Resolves the built-in variables to null. */
const noNow = { ensemble: { leader: null }, before: null } as unknown as Parameters<typeof resolve>[2];

/** Paths of the values that can be resolved only at run time. */
function unfilled(value: unknown, names: ReadonlySet<string>, path: Path): readonly Path[] {
  if (typeof value === 'string') return namesIn(value).some((name) => !names.has(name)) ? [path] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    unfilled(item, names, [...path, Array.isArray(value) ? Number(name) : name]),
  );
}

function isWithin(inner: Path, outer: Path): boolean {
  return outer.every((part, at) => String(inner[at]) === String(part));
}
