import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { commandDescription } from '../../api/commands.ts';
import { commandsInDrills } from '../read/command-problems.ts';
import { problemText } from '../read/problem.ts';
import { readDrill } from '../read/read-drill.ts';
import { drillSchema, type JsonSchema, schemaText } from './drill-schema.ts';
import { drillReference } from './reference.ts';

// Both files are written by `vitest run --project unit cluster/drill/guide -u`.
it('has a schema that says what there is now', async () => {
  await expect(`${schemaText()}\n`).toMatchFileSnapshot('../drill.schema.json');
});

it('has a reference that says what there is now', async () => {
  await expect(drillReference()).toMatchFileSnapshot('../REFERENCE.md');
});

it('explains every field and command, by field-words.ts and command-words.ts', () => {
  const silent = new Set<string>();
  const visit = (value: unknown, field: string): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, field);
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return;
    const schema = value as JsonSchema;
    const isFields = field.endsWith('.properties') && !field.endsWith('.if.properties');
    for (const [key, item] of Object.entries(schema)) {
      const isOpen = key === 'kind' || key === 'with' || key === 'utf8';
      if (isFields && !isOpen && (item as JsonSchema)['description'] === undefined)
        silent.add(`${field}.${key}`);
      if (key !== 'if' && key !== 'default') visit(item, `${field}.${key}`);
    }
  };
  visit(drillSchema(), '');
  expect([...silent]).toEqual([]);
  expect(commandsInDrills.filter(([name]) => commandDescription(name) === '')).toEqual([]);
});

it('shows only examples that work', () => {
  const guide = readFileSync(join(import.meta.dirname, '../README.md'), 'utf8');
  const examples = [...guide.matchAll(/```yaml\n(.*?)```/gs)].map(([, text = '']) => text);
  const [smallest = '', ...parts] = examples;
  expect(examples.length).toBeGreaterThan(3);
  for (const example of [smallest, ...parts.map((part) => smallest + part)]) {
    const read = readDrill(example, 'README.md');
    expect(read.ok ? [] : read.error.map(problemText)).toEqual([]);
  }
});
