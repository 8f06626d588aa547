import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { DirectoryAction } from '#api/faults/faults.ts';
import { clusterId, incarnation, memberId } from '#base/ids.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { readIdentity } from '#engine/wal/identity.ts';
import { initialise } from '#engine/wal/initialise.ts';
import { editDirectoryJob } from './directory-job.ts';

let dataFolder: string;
beforeEach(() => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-directory-'));
  for (const id of [1, 2]) {
    const identity = { cluster: clusterId(7), member: memberId(id), incarnation: incarnation(id) };
    initialise(createDisk(memberFolders(dataFolder, id).data), identity, null);
  }
});
afterEach(() => rmSync(dataFolder, { recursive: true, force: true }));

const edit = async (action: DirectoryAction['operation'], from: number | null = null) =>
  inEnglish(await editDirectoryJob({ dataFolder, act: { member: 2, operation: action, from } }));
const data = () => memberFolders(dataFolder, 2).data;

it('copies a directory including its identity', async () => {
  expect(await edit('copyFrom', 1)).toMatchObject({ ok: true });
  expect(readIdentity(createDisk(data()))).toMatchObject({ ok: true, value: { member: 1 } });
  expect(await edit('copyFrom', 2)).toMatchObject({
    ok: false,
    error: { what: expect.stringContaining('nothing to copy') },
  });
});

it('truncates and deletes log files and names the affected file', async () => {
  const [segment = ''] = readdirSync(join(data(), 'log'));
  const before = statSync(join(data(), 'log', segment)).size;
  expect(await edit('truncateLog')).toMatchObject({
    ok: true,
    value: { what: expect.stringContaining(segment) },
  });
  expect(statSync(join(data(), 'log', segment)).size).toBe(Math.floor(before / 2));
  expect(await edit('deleteNewestLog')).toMatchObject({ ok: true });
  expect(await edit('deleteNewestLog')).toMatchObject({ ok: false });
  expect(await edit('deleteSnapshots')).toMatchObject({ ok: false });
});

it('moves a directory to the archive', async () => {
  expect(await edit('archive')).toMatchObject({
    ok: true,
    value: { what: expect.stringContaining('archive/') },
  });
  expect([existsSync(data()), readdirSync(join(dataFolder, 'archive')).length]).toEqual([false, 1]);
  expect(await edit('delete')).toMatchObject({ ok: false });
});
