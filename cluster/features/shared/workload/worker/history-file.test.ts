// @module-tag slow-file
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { HistoryFile } from './history-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'muster-history-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('reads records back in order and reports when it is full', async () => {
  const history = new HistoryFile(join(folder, 'history.jsonl'), 250);
  const call = { process: 'web-1/1', f: 'getData', key: '/a', value: null };
  history.event({ ...call, type: 'invoke' });
  history.note('web-1', { calledAt: 0, observed: { f: 'ended', session: 7 } });
  expect(history.isFull).toBe(false);
  history.event({ ...call, type: 'ok', value: { error: 'noNode' } });
  expect(history.isFull).toBe(true);
  const read = await history.finish();
  expect(read.events.map(({ type }) => type)).toEqual(['invoke', 'ok']);
  expect(read.notes).toMatchObject([{ process: 'web-1', calledAt: 0, at: 1, observed: { session: 7 } }]);
});
