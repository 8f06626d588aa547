import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createInitialState } from '#engine/store/store-state.ts';
import { create, TestLog } from '#engine/store/testing/log.ts';
import { logOrigin } from '#engine/wal/point.ts';
import { saveState } from '#features/shared/tree-files/worker/stored-tree.ts';
import { historyJob } from './history-job.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const text = (value: string) => new TextEncoder().encode(value);

it('lists each change with its session and value, newest first', async () => {
  const state = createInitialState();
  const log = new TestLog(state);
  const session = log.openSession();
  log.write(session, create('/a'));
  log.write(session, { kind: 'setData', path: '/a', data: text('one'), version: 0 });
  // Fails with a version mismatch and must not be listed.
  log.write(session, { kind: 'setData', path: '/a', data: text('two'), version: 0 });
  log.write(session, create('/b'));
  log.write(session, { kind: 'delete', path: '/a', version: -1 });
  const file = join(folder, 'one.backup');
  const occasion = { takenAtMs: 1, ensemble: 'test', cluster: 'a', why: 'asked' } as const;
  await saveState(file, { state, journal: { follows: logOrigin, entries: log.entries }, occasion });

  const settled = { index: state.appliedIndex, term: state.term };
  const moment = {
    kind: 'own',
    cluster: 'a',
    directories: [],
    backups: [file],
    upTo: null,
    from: null,
    engine: 'raft',
  } as const;
  const readHistory = (count: number) =>
    historyJob({ moment: { ...moment, settled, directories: [], backups: [file] }, path: '/a', count });
  const history = await readHistory(10);
  expect(history).toMatchObject({
    ok: true,
    value: {
      more: 0,
      reach: { index: 0 },
      upTo: String(state.zxid),
      changes: [
        { what: 'deleted', operation: 'delete', version: 1, sizeBytes: 3, data: null },
        { what: 'data', operation: 'setData', version: 1, data: { base64: btoa('one'), length: 3 } },
        { what: 'created', operation: 'create', session: String(session), version: 0 },
      ],
    },
  });
  expect(await readHistory(1)).toMatchObject({ value: { more: 2, changes: [{ what: 'deleted' }] } });
});
