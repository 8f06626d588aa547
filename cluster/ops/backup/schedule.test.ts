/** Backups that are taken by themselves, on a real disk. */
import { existsSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { BackupTitle } from '../../api/backups.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { ok } from '../../base/result.ts';
import { BackupStore, backupFileName } from './backup-store.ts';
import { writeBackup } from './file-format.ts';
import { Schedule } from './schedule.ts';

let backupStore: BackupStore;
let schedule: Schedule;
let taken = 0;
const failures: string[] = [];
const failed = (reason: DisplayText): void => void failures.push(String(reason));

async function take(why: BackupTitle['why'] = 'scheduled', takenAtMs = taken + 1) {
  taken += 1;
  const place = { zxid: String(taken), index: taken, term: 1, follows: null };
  const counts = { znodes: 4, ephemerals: 0, digest: '0' };
  const title = { ...place, ...counts, takenAtMs, ensemble: 'test', cluster: null, why };
  const name = backupFileName(title);
  const extras = { state: null, journal: null };
  await writeBackup(join(backupStore.open(), name), { title, extras, snapshot: [Buffer.from('a tree')] });
  return ok(backupStore.view(name, title, backupStore.noteVerified(name, null)));
}

beforeEach(() => {
  taken = 0;
  backupStore = new BackupStore(mkdtempSync(join(tmpdir(), 'muster-schedule-')));
  failures.length = 0;
  schedule = new Schedule({ backupStore, hasLeader: () => true, take: () => take(), failed });
});
afterEach(() => {
  schedule.close();
  rmSync(join(backupStore.folder, '..'), { recursive: true, force: true });
});

/** As if the newest were older than any period. */
const age = (): void => {
  for (const file of backupStore.files) utimesSync(file, 1, 1);
};
const zxids = async () => (await backupStore.list()).backups.map(({ zxid }) => zxid);

it('keeps the newest of those it took, and all that somebody asked for', async () => {
  await take('asked');
  for (const _ of [2, 3, 4]) await take();
  // The newest is older than the period: the next one is due at once.
  age();
  schedule.change({ everyMs: 3_600_000, kept: 2 });
  await expect.poll(zxids, { timeout: 30_000 }).toEqual(['1', '4', '5']);
  expect((await backupStore.list()).backups.every(({ verified }) => verified?.problem === null)).toBe(true);
});

it('is remembered by the next supervisor', () => {
  expect(schedule.current.everyMs).toBeNull();
  schedule.change({ everyMs: 3_600_000, kept: 7 });
  const next = new Schedule({
    backupStore: new BackupStore(join(backupStore.folder, '..')),
    hasLeader: () => false,
    take: () => take(),
    failed,
  });
  expect(next.current).toEqual({ everyMs: 3_600_000, kept: 7 });
  next.close();
});

it('goes by transactions, whatever the clock said, and lets no damaged one push out a good one', async () => {
  const nextYear = 40_000_000_000;
  for (const _ of [1, 2, 3]) await take('scheduled', nextYear + taken);
  const damaged = (await backupStore.list()).backups.find(({ zxid }) => zxid === '3');
  backupStore.noteVerified(damaged?.name ?? '', 'a byte differs');
  age();
  schedule.change({ everyMs: 3_600_000, kept: 2 });
  await expect.poll(async () => (await zxids()).toSorted(), { timeout: 30_000 }).toEqual(['2', '3', '4']);
});

it('goes on after an error, and tells it', async () => {
  let attempts = 0;
  const options = { backupStore, hasLeader: () => true, failed };
  const failing = new Schedule({
    ...options,
    take: async () => {
      attempts += 1;
      throw new Error('no space left');
    },
  });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  try {
    failing.change({ everyMs: 3_600_000, kept: 2 });
    // At once, then after 10 s and 20 s more: not only when the next one is due.
    await vi.advanceTimersByTimeAsync(31_000);
    expect([attempts, failures]).toEqual([3, Array(3).fill('no space left')]);
  } finally {
    failing.close();
    vi.useRealTimers();
  }
});

it('does not forget the schedule when its notes cannot be read, nor write over them', async () => {
  schedule.change({ everyMs: 3_600_000, kept: 7 });
  const notes = join(backupStore.folder, 'notes.json');
  writeFileSync(notes, 'unreadable');
  await take('asked');
  expect(schedule.current).toEqual({ everyMs: 3_600_000, kept: 7 });
  expect(readFileSync(notes, 'utf8')).toBe('unreadable');
  expect((await backupStore.list()).unreadable).toMatchObject([{ name: 'notes.json' }]);
  expect([backupStore.remove('notes.json'), existsSync(notes)]).toEqual([false, true]);
  const next = new Schedule({
    backupStore: new BackupStore(join(backupStore.folder, '..')),
    hasLeader: () => false,
    take: () => take(),
    failed,
  });
  next.close();
  expect(failures).toEqual([expect.stringContaining('the schedule cannot be read')]);
  schedule.change({ everyMs: 60_000, kept: 3 });
  expect(new BackupStore(join(backupStore.folder, '..')).schedule).toEqual({ everyMs: 60_000, kept: 3 });
});

it('knows its own files from those in a folder of a similar name', async () => {
  const { value } = await take();
  expect(backupStore.nameOf(join(backupStore.folder, value.name))).toBe(value.name);
  expect(backupStore.nameOf(join(`${backupStore.folder}-usb`, value.name))).toBeNull();
});
