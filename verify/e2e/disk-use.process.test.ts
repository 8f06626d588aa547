/** Pruning the archive, and backups ahead of log compaction. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { backupList } from '#api/recovery/backups.ts';
import { repositoryRoot } from '#build/make.js';
import { createZnode, sendCommand } from './testing/instance-console.ts';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

it('prunes exactly the previewed archive entries', async () => {
  await home.up();
  await home.json('member', 'replace', '2');
  await home.json('member', 'replace', '3');
  const archive = join(home.folder, 'data/archive');
  writeFileSync(join(archive, 'notes.txt'), '');
  expect((await home.json('archive', 'list'))['sizeBytes']).toBeGreaterThan(0);
  expect(await home.json('archive', 'prune', '--older-than', '1d')).toMatchObject({ entries: [] });
  const { id } = await home.json('archive', 'prune', '--keep', '1');
  await expect(home.json('archive', 'prune', '--confirm', String(id))).rejects.toThrow('Nothing was deleted');
  expect(readdirSync(archive)).toHaveLength(3);
  await home.json('archive', 'prune', '--keep', '1', '--confirm', String(id));
  expect(readdirSync(archive).sort()).toEqual([expect.stringMatching(/member-3$/), 'notes.txt']);
});

it('takes a backup after each snapshot, without evicting the regular one', {
  tags: ['exhaustive'],
}, async () => {
  const up = await home.up('--members', '1');
  await home.json('backup', 'schedule', '--every', '1h', '--keep', '2');
  const list = async () => (await sendCommand(up, 'backup.list', {})).backups;
  await expect.poll(list, { timeout: 30_000 }).toHaveLength(1);
  for (const name of ['a', 'b', 'c']) {
    const previous = (await list()).at(-1);
    await createZnode(up, `/${name}`);
    await home.json('snapshot');
    await expect
      .poll(async () => (await list()).at(-1), { timeout: 30_000 })
      .toMatchObject({ early: true, follows: { index: previous?.index } });
  }
  await expect
    .poll(async () => (await list()).map(({ early }) => early), { timeout: 30_000 })
    .toEqual([undefined, true, true]);
  expect(backupList.parse(await home.json('backup', 'list')).backups).toHaveLength(3);
});
