import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseInput } from '#api/commands.ts';
import { drillTemplate } from '#api/drills/drill-template.ts';
import { minimalDrillFile } from '#drills/testing/sample.ts';
import { Catalogue } from './catalogue.ts';
import { CustomDrills } from './custom-drills.ts';

let folder: string;
let files: CustomDrills;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-own-'));
  mkdirSync(join(folder, 'built-in'));
  writeFileSync(join(folder, 'built-in/T01.yaml'), JSON.stringify(minimalDrillFile));
  files = new CustomDrills(new Catalogue({ builtIn: join(folder, 'built-in'), own: join(folder, 'own') }));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const mine = JSON.stringify({ ...minimalDrillFile, id: 'mine' });
const save = (file: string, text: string, replace = false) => files.save({ file, text, replace });

it('saves, lists, reads and deletes a drill file', async () => {
  expect(await save('mine.yaml', mine)).toMatchObject({ ok: true, value: { problems: [], id: 'mine' } });
  expect(await files.list()).toMatchObject({
    value: {
      folder: join(folder, 'own'),
      files: [{ file: 'mine.yaml', drill: { id: 'mine' }, problems: 0 }],
    },
  });
  expect(await files.source({ file: 'mine.yaml' })).toMatchObject({ ok: true, value: { text: mine } });
  expect(readdirSync(join(folder, 'own'))).toEqual(['mine.yaml']);
  await files.remove({ file: 'mine.yaml' });
  expect(await files.list()).toMatchObject({ value: { files: [] } });
});

it('saves an invalid drill and reports its problems', async () => {
  const problems = [{ line: 1, path: 'level' }];
  const text = JSON.stringify({ ...minimalDrillFile, id: 'mine', level: 9 });
  expect(await save('copy.yaml', text)).toMatchObject({ value: { problems, id: null } });
  expect(await files.check({ file: 'mine.yaml', text: mine })).toEqual({ ok: true, value: [] });
});

it.each(['a.yaml', 'z.yaml'])('refuses to give %s the id of another drill', async (file) => {
  await save('mine.yaml', mine);
  for (const text of [mine, JSON.stringify(minimalDrillFile)])
    expect(await save(file, text)).toMatchObject({ ok: false, error: { code: 'refused' } });
  expect(readdirSync(join(folder, 'own'))).toEqual(['mine.yaml']);
});

it('does not replace a change that was made outside', async () => {
  const saved = await save('mine.yaml', mine);
  const edit = {
    file: 'mine.yaml',
    text: `${mine} # edited`,
    replace: true,
    version: saved.ok ? saved.value.version : '',
  };
  writeFileSync(join(folder, 'own/mine.yaml'), `${mine} # outside`);
  expect(await files.save(edit)).toMatchObject({ ok: false });
  expect(await files.source(edit)).toMatchObject({ value: { text: `${mine} # outside` } });
  writeFileSync(join(folder, 'own/mine.yaml'), mine);
  expect(await files.save(edit)).toMatchObject({ ok: true });
});

it.each(['123', 'history', 'true'])('has a valid template under the id %s', async (id) => {
  expect(await save('new.yaml', drillTemplate(id, 'Down: one member'))).toMatchObject({
    value: { problems: [], id },
  });
});

it('overwrites a file only if replace is set', async () => {
  await save('mine.yaml', mine);
  expect(await save('MINE.yaml', 'x')).toMatchObject({ ok: false, error: { code: 'refused' } });
  expect(await files.source({ file: 'mine.yaml' })).toMatchObject({ value: { text: mine } });
  expect(await save('mine.yaml', 'id: x', true)).toMatchObject({ ok: true });
});

it('returns the source of a built-in drill', async () => {
  expect(await files.source({ drill: 'T01' })).toMatchObject({
    value: { text: JSON.stringify(minimalDrillFile) },
  });
  expect(await files.source({ drill: 'T99' })).toMatchObject({ ok: false });
});

it('rejects invalid file names', () => {
  for (const file of ['../T01.yaml', 'a/b.yaml', '.hidden.yaml', 'x.sh', 'a\\b.yaml', '..yaml', ''])
    expect(parseInput('drill.save', { file, text: '', replace: true })).toMatchObject({ ok: false });
});

it('rejects symbolic links', { tags: ['posix'] }, async () => {
  mkdirSync(join(folder, 'own'));
  writeFileSync(join(folder, 'secret'), 'secret');
  symlinkSync(join(folder, 'secret'), join(folder, 'own/link.yaml'));
  expect(await files.source({ file: 'link.yaml' })).toMatchObject({ ok: false });
  expect(await files.save({ file: 'link.yaml', text: '', replace: false })).toMatchObject({ ok: false });
  expect(await files.remove({ file: 'link.yaml' })).toMatchObject({ ok: false });
  expect(existsSync(join(folder, 'secret'))).toBe(true);
});
