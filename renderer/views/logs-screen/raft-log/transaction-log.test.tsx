// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { LogEntryView, LogFiles, LogPage } from '#api/history/log.ts';
import { epochOf, mergeRanges } from '#api/history/log-ranges.ts';
import { sampleEntry } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

const first = 2 ** 32;
const third = 3 * 2 ** 32;
const location = { file: 'log.100000001', offset: 1234 };
let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

function transaction(zxid: number, overrides: Partial<LogEntryView> = {}): LogEntryView {
  return sampleEntry(2, { index: zxid, term: epochOf(zxid), zxid: String(zxid), location, ...overrides });
}

function page(member: number, entries: LogEntryView[], files: Partial<LogFiles> = {}): LogPage {
  const ranges = mergeRanges(entries.map(({ index }) => ({ from: index, to: index })));
  const position = { first: entries[0]?.index ?? 0, last: entries.at(-1)?.index ?? 0, commit: 0, applied: 0 };
  return { member, ...position, entries, files: { ranges, snapshots: [0], corrupt: [], ...files } };
}

/** Member 2 leads. */
async function open(logs: LogPage[]): Promise<void> {
  scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'zookeeper' };
  scripted.server.logs = logs;
  render(scripted.open('#/log'));
  await scripted.advance(0);
}

const cellsOf = (zxid: string) =>
  within(screen.getByRole('row', { name: new RegExp(zxid) }))
    .getAllByRole('gridcell')
    .map((cell) => cell.textContent);

it('aligns the logs by zxid across epochs and marks a tail that the leader lacks', async () => {
  const a = transaction(first + 1);
  const lost = transaction(first + 2);
  const b = transaction(third + 1);
  await open([page(1, [a, lost]), page(2, [a, b]), page(3, [b], { snapshots: [third] })]);
  expect(screen.getAllByRole('rowheader').map((header) => header.textContent)).toEqual([
    '0x100000001',
    '0x100000002',
    '0x300000001',
  ]);
  expect(cellsOf('^0x100000002')).toEqual([
    expect.stringContaining('E1'),
    'not in this log',
    'before snapshot',
  ]);
  screen.getByText(/Server 1 has 1 transaction of epoch 1 at 0x100000002 that leader 2 lacks/);
  fireEvent.keyDown(screen.getByRole('grid'), { key: 'End' });
  await scripted.advance(0);
  fireEvent.keyDown(screen.getByRole('grid'), { key: 'ArrowUp' });
  await scripted.advance(0);
  screen.getByRole('complementary', { name: 'Transaction 0x100000002' });
});

it('shows an entry on which all members agree once, with its time and its client', async () => {
  const shared = transaction(first + 1, { path: '/shop/settings/banner', client: 'worker-a' });
  const [one, other] = [1, 2].map((timeMs) => transaction(first + 2, { timeMs }));
  await open([one, one, other].map((last, at) => page(at + 1, last ? [shared, last] : [])));
  expect(cellsOf('^0x100000001')).toEqual([
    expect.stringMatching(/\d\d:\d\d\.\d{3}.*\/shop\/settings\/banner.*worker-a$/),
  ]);
  expect(cellsOf('^(?!.*Server 1).*0x100000002')).toHaveLength(3);
});

it('shows a corrupt record with its file and offset', async () => {
  const intact = transaction(first + 1);
  const corrupt = transaction(first + 1, {
    operation: 'corrupt',
    timeMs: null,
    problem: 'checksum mismatch',
  });
  const files = { corrupt: [{ index: first + 1, ...location }] };
  await open([page(1, [corrupt], files), page(2, [intact]), page(3, [intact])]);
  screen.getByText('Server 1 has a corrupt record in log.100000001 at byte 1234.');
  fireEvent.click(screen.getByRole('button', { name: 'Show' }));
  await scripted.advance(0);
  const panel = within(screen.getByRole('complementary', { name: 'Transaction 0x100000001' }));
  panel.getByText('checksum mismatch');
  panel.getByText(/In the log files of 2 of 3 voters/);
});
