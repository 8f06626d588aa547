// @module-tag slow-file
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatDrillProblem } from './validation/problem.ts';
import { readDrill } from './validation/read-drill.ts';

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
