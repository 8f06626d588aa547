// @module-tag slow-file
import { mkdtempSync, rmSync, writeSync } from 'node:fs';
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

it('keeps the records that a full volume refuses, also the rest of a line', async () => {
  let isFull = false;
  const history = new HistoryFile(join(folder, 'full.jsonl'), 1_000, (descriptor, bytes) => {
    if (isFull) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
    isFull = true;
    return writeSync(descriptor, bytes, 0, 30);
  });
  for (const type of ['invoke', 'ok'] as const)
    history.event({ process: 'web-1/1', f: 'getData', key: '/a', value: null, type });
  expect((await history.finish()).events.map(({ type }) => type)).toEqual(['invoke', 'ok']);
});
