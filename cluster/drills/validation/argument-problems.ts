/** Validates probe and command arguments before a run, using placeholder ids for the roles. */
import type { z } from 'zod';
import type { Path } from '../list-checks.ts';
import { resolveVariables, variablesIn } from '../variables.ts';
import { createFieldLookup } from './fields.ts';
import type { PathProblem } from './problem.ts';
import { schemaProblems, unknownField } from './schema-problems.ts';

/** Ignores problems in values that depend on run-time variables. */
export function argumentProblems(
  schema: z.ZodObject,
  args: unknown,
  { path, names }: { readonly path: Path; readonly names: readonly string[] },
): readonly PathProblem[] {
  const members = new Map(names.map((name, index) => [name, index + 1]));
  const unresolved = unresolvedPaths(args, new Set(names), []);
  const value = resolveVariables(args, members, emptyState);
  const fields = createFieldLookup(schema, value);
  const parsed = schema.safeParse(value);
  const staticProblems = (parsed.success ? [] : schemaProblems(parsed.error, { value, fields })).filter(
    (problem) =>
      !unresolved.some(
        (variablePath) => isWithin(problem.path, variablePath) || isWithin(variablePath, problem.path),
      ),
  );
  // An unknown field is an error even if its value is a run-time variable.
  const extra = Object.keys(value as object).filter((name) => !Object.hasOwn(schema.shape, name));
  const problems = [...staticProblems, ...extra.map((name) => unknownField([name], fields))];
  const uniqueByPath = new Map(problems.map((problem) => [JSON.stringify(problem.path), problem]));
  return [...uniqueByPath.values()].map((problem) => ({ ...problem, path: [...path, ...problem.path] }));
}

/** Resolves the built-in variables to null. */
const emptyState = { ensemble: { leader: null }, before: null } as unknown as Parameters<
  typeof resolveVariables
>[2];

/** Paths of the values that can be resolved only at run time. */
function unresolvedPaths(value: unknown, names: ReadonlySet<string>, path: Path): readonly Path[] {
  if (typeof value === 'string') return variablesIn(value).some((name) => !names.has(name)) ? [path] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    unresolvedPaths(item, names, [...path, Array.isArray(value) ? Number(name) : name]),
  );
}

function isWithin(inner: Path, outer: Path): boolean {
  return outer.every((part, index) => String(inner[index]) === String(part));
}
