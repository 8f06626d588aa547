/** The previews of a local restore, which read the log from a backup. The end-to-end tests also write. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createInitialState, type StoreState } from '#engine/store/store-state.ts';
import { create, TestLog } from '#engine/store/testing/log.ts';
import { logOrigin } from '#engine/wal/point.ts';
import { ImportRecords } from '#features/practice/backups/import-records.ts';
import { unwrap } from '#features/production/remote/tree/testing/store-sessions.ts';
import { openSource } from '#features/shared/tree-files/worker/load-tree.ts';
import { saveState } from '#features/shared/tree-files/worker/stored-tree.ts';
import { fingerprintOf } from '#features/shared/znodes/subtree/place-file.ts';
import { mergeJob } from './merge-job.ts';

let dataFolder: string;
let state: StoreState;
let log: TestLog;
let write: (request: Parameters<TestLog['write']>[1]) => void;
let source: { readonly kind: 'file'; readonly file: string };

async function save(name: string): Promise<string> {
  const file = join(dataFolder, name);
  const occasion = { takenAtMs: 1, ensemble: 'test', cluster: 'a', why: 'asked' } as const;
  await saveState(file, { state, journal: { follows: logOrigin, entries: log.entries }, occasion });
  return file;
}

beforeEach(async () => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-merge-'));
  state = createInitialState();
  log = new TestLog(state);
  const session = log.openSession();
  write = (request) => void log.write(session, request);
  for (const path of ['/jobs', '/jobs/a', '/jobs/b']) write(create(path));
  source = { kind: 'file', file: await save('source.backup') };
});
afterEach(() => rmSync(dataFolder, { recursive: true }));

const erase = (path: string) => write({ kind: 'delete', path, version: -1 });

async function preview(cluster = 'a') {
  const settled = { index: state.appliedIndex, term: state.term };
  const files = { cluster: 'a', directories: [], backups: [await save('live.backup')], settled };
  const live = { kind: 'own', engine: 'raft', upTo: String(state.zxid), from: null, ...files } as const;
  const scope = { from: '/jobs', to: '/jobs', existing: 'keep', write: null } as const;
  const input = { source, live: { ...live, directories: [] }, imports: { dataFolder, cluster }, ...scope };
  return mergeJob(input, async () => true);
}

it.each([
  [3, 'versionsAhead', false],
  [1_000, 'versionsTooHigh', true],
])('exceeds the version %i that the log has for a deleted znode, or asks', async (count, kind, destroys) => {
  for (let version = 0; version < count; version += 1)
    write({ kind: 'setData', path: '/jobs/a', data: Buffer.from('later'), version });
  erase('/jobs/a');
  expect(unwrap(await preview())).toMatchObject({
    destroys,
    difference: { warnings: [{ kind, paths: ['/jobs/a'] }] },
  });
});

it.each([true, false])(
  'leaves out what a client has deleted since a run (complete: %s)',
  async (isComplete) => {
    const records = new ImportRecords({ dataFolder, cluster: 'a' });
    const subject = { source: fingerprintOf(unwrap(await openSource(source)), '/jobs'), path: '/jobs' };
    unwrap(records.save({ ...subject, zxid: state.zxid, isComplete, deletedByMuster: [] }));
    unwrap(records.noteDeletion(['/jobs/b']));
    for (const path of ['/jobs/a', '/jobs/b']) erase(path);
    expect(unwrap(await preview()).difference).toMatchObject({
      added: 1,
      warnings: [{ kind: 'deletedSince', paths: ['/jobs/a'] }],
    });
    expect(unwrap(await preview('another')).difference.added).toBe(2);
  },
);

it('is refused with a damaged record of imports, which does not prevent a deletion', async () => {
  writeFileSync(join(dataFolder, 'imports.json'), '{');
  expect(await preview()).toMatchObject({ error: { code: 'refused' } });
  unwrap(new ImportRecords({ dataFolder, cluster: 'a' }).noteDeletion(['/jobs']));
});
