// @module-tag slow-file
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { unavailableReason } from '#drills/platform.ts';
import { minimalDrillFile } from '#drills/testing/sample.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { Catalogue } from './catalogue.ts';

let folder: string;
let catalogue: Catalogue;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-catalogue-'));
  for (const name of ['built-in', 'own']) mkdirSync(join(folder, name));
  catalogue = new Catalogue({ builtIn: join(folder, 'built-in'), own: join(folder, 'own') });
  write('built-in/T01.yaml', minimalDrillFile);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** JSON is valid YAML. */
function write(name: string, drill: object | string): string {
  const file = join(folder, name);
  writeFileSync(file, typeof drill === 'string' ? drill : JSON.stringify(drill, null, 1));
  return file;
}

it('rejects a duplicate id inside or outside the custom drill folder', () => {
  const changed = { ...minimalDrillFile, id: 't01', title: 'Mine' };
  const copies = [write('own/copy.yaml', changed), write('elsewhere.yaml', changed)];
  const problem = /:2:2: id: "A leader dies" already uses this id\. Choose a unique id, such as my-t01\.$/;
  expect(catalogue.read().broken.map(formatDrillProblem)).toEqual([expect.stringMatching(problem)]);
  expect(catalogue.find('T01')).toMatchObject({ origin: 'built-in', drill: { title: 'A leader dies' } });
  for (const copy of copies) {
    const opened = catalogue.open(copy);
    expect(opened.ok ? [] : opened.error.map(formatDrillProblem)).toEqual([expect.stringMatching(problem)]);
  }
});

it('lets other work run while it loads, and gives a concurrent reader every drill', async () => {
  for (const id of ['a', 'b']) write(`own/${id}.yaml`, { ...minimalDrillFile, id });
  const counts: number[] = [];
  setImmediate(() => counts.push(catalogue.read().drills.length));
  const { drills } = await catalogue.load();
  expect([...counts, drills.length]).toEqual([3, 3]);
});

it('opens a listed drill by its file path', () => {
  expect(catalogue.open(join(folder, 'built-in/T01.yaml'))).toMatchObject({ ok: true });
  const own = write('own/mine.yaml', { ...minimalDrillFile, id: 'mine' });
  expect(catalogue.open(own)).toMatchObject({ ok: true, value: { origin: own, drill: { id: 'mine' } } });
});

it('lists valid drills even if other files are invalid', () => {
  write('own/endless.yaml', 'id: &a { x: *a }');
  write('own/deep.yaml', `id: ${'['.repeat(100_000)}`);
  writeFileSync(
    join(folder, 'own/wide.yaml'),
    Buffer.from(`\ufeff${JSON.stringify(minimalDrillFile)}`, 'utf16le'),
  );
  const { drills, broken } = catalogue.read();
  expect([drills.length, broken.length]).toEqual([1, 3]);
  expect(broken.map(formatDrillProblem)).toContainEqual(
    expect.stringMatching(/wide\.yaml:1:2: id: .* already uses this id/),
  );
});

it('marks D10, Z16 and Z21, and no other built-in drill, as unavailable on Windows', () => {
  const { drills } = new Catalogue({
    builtIn: join(import.meta.dirname, '../catalogue'),
    own: folder,
  }).read();
  const unavailableOn = (platform: string) =>
    drills.filter(({ drill }) => unavailableReason(drill, platform) !== null).map(({ drill }) => drill.id);
  expect(['linux', 'darwin', 'win32'].map(unavailableOn)).toEqual([[], [], ['D10', 'Z16', 'Z21']]);
});
