import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Path } from './list-checks.ts';
import { formatDrillProblem, formatPath, type PathProblem } from './validation/problem.ts';
import { readDrill } from './validation/read-drill.ts';
import { valueAt } from './validation/schema-problems.ts';
import { respellProblem } from './validation/spelling.ts';

const folder = join(import.meta.dirname, 'catalogue');
const files = readdirSync(folder).filter((name) => name.endsWith('.yaml'));

it.each(files)('%s is valid and has English and Chinese text', (name) => {
  const text = readFileSync(join(folder, name), 'utf8');
  const result = readDrill(text, name);
  expect(result.ok ? [] : result.error.map(formatDrillProblem)).toEqual([]);
  if (!result.ok) return;
  const { id, title, briefing, symptoms, diagnosis, hints, accepted } = result.value;
  expect(`${id}.yaml`).toBe(name);
  const { sources, operators, alert, evidence, zookeeper } = result.value;
  expect([sources, accepted, evidence, operators.reference, operators.wrong]).not.toContainEqual([]);
  expect(hints).toHaveLength(3);
  for (const field of [
    title,
    result.value.lesson,
    briefing,
    symptoms,
    diagnosis.question,
    alert,
    zookeeper,
    ...hints,
    ...accepted,
    ...evidence.map(({ text }) => text),
  ])
    expect(field).toMatchObject({ en: expect.any(String), zh: expect.stringMatching(/\p{Script=Han}/u) });
});

it.each(files)('%s uses only standard names', (name) => {
  const text = readFileSync(join(folder, name), 'utf8');
  expect(originalNamesIn(parse(text))).toEqual([]);
});

/** The paths of the fields and values that are not spelled as a validation message would suggest them. */
function originalNamesIn(file: unknown, path: Path = []): readonly string[] {
  const value = valueAt(file, path);
  const isOriginal = (name: unknown, problem: Partial<PathProblem>) =>
    typeof name === 'string' &&
    respellProblem({ path, reason: '', possible: [name], ...problem }, file).possible?.[0] !== name;
  const own =
    isOriginal(path.at(-1), { isUnknownField: true }) || isOriginal(value, {}) ? [formatPath(path)] : [];
  if (typeof value !== 'object' || value === null) return own;
  const parts = Array.isArray(value) ? [...value.keys()] : Object.keys(value);
  return [...own, ...parts.flatMap((part) => originalNamesIn(file, [...path, part]))];
}
