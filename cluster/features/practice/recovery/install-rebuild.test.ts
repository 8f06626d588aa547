import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { memberFolders, readRecord, saveRecord } from '#control/supervisor/data-folder.ts';
import { readEnsembleFile } from '#control/supervisor/ensemble-file.ts';
import { newRecord } from '#control/supervisor/plan.ts';
import { formerRebuildFolders } from '#migrations/data-folder.ts';
import { commitRebuild, finishRebuild, rebuildFolders } from './install-rebuild.ts';

let path: string;
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'muster-rebuild-'));
  for (const id of [1, 2, 3]) {
    for (const [folder, content] of [
      [memberFolders(path, id).data, 'old'],
      [join(rebuildFolders(path).draft, String(id)), 'new'],
    ] as const) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, 'identity'), content);
    }
  }
});
afterEach(() => rmSync(path, { recursive: true, force: true }));

const identities = () =>
  [1, 2, 3].map((id) => readFileSync(join(memberFolders(path, id).data, 'identity'), 'utf8'));

it('discards an uncommitted rebuild', () => {
  expect(finishRebuild(path)).toEqual({ ok: true, value: null });
  expect([identities(), existsSync(rebuildFolders(path).draft)]).toEqual([['old', 'old', 'old'], false]);
});

it('resumes an interrupted rebuild and archives the old data', () => {
  const old = newRecord({ name: null, members: 3 });
  expect(saveRecord(path, old).ok).toBe(true);
  const record = newRecord({ name: null, members: 3 });
  commitRebuild(path, record);
  // Simulate a crash after installing member 1's directory and archiving member 2's.
  const { ready } = rebuildFolders(path);
  mkdirSync(join(path, 'archive'));
  renameSync(memberFolders(path, 1).data, join(path, 'archive/one'));
  renameSync(join(ready, '1'), memberFolders(path, 1).data);
  renameSync(memberFolders(path, 2).data, join(path, 'archive/two'));

  expect(finishRebuild(path)).toEqual({ ok: true, value: record });
  expect(identities()).toEqual(['new', 'new', 'new']);
  expect(readRecord(path)).toEqual({ ok: true, value: record });
  const archived = readdirSync(join(path, 'archive'));
  expect([archived.length, existsSync(ready)]).toEqual([4, false]);
  const recordFile = archived.find((name) => name.endsWith('-ensemble.json')) ?? '';
  expect(readEnsembleFile(join(path, 'archive', recordFile))).toEqual({ ok: true, value: old });
  expect(finishRebuild(path)).toEqual({ ok: true, value: null });
});

it('installs a rebuild that is pending in the folder of an earlier version', () => {
  const record = newRecord({ name: null, members: 3 });
  commitRebuild(path, record);
  renameSync(rebuildFolders(path).ready, join(path, formerRebuildFolders.ready));
  mkdirSync(join(path, formerRebuildFolders.draft));

  expect(finishRebuild(path)).toEqual({ ok: true, value: record });
  expect(identities()).toEqual(['new', 'new', 'new']);
  expect(Object.values(formerRebuildFolders).filter((name) => existsSync(join(path, name)))).toEqual([]);
});
