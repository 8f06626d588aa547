// @module-tag slow-file
import { appendFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ProcessLogPage, ProcessLogQuery } from '#api/history/process-logs.ts';
import { readProcessLogs } from './read-logs.ts';

let dataFolder: string;
beforeEach(() => {
  dataFolder = mkdtempSync(join(tmpdir(), 'muster-logs-'));
});
afterEach(() => rmSync(dataFolder, { recursive: true }));

const line = (at: number, message: string, level = 'info') =>
  `${JSON.stringify({ at: new Date(at), level, message })}\n`;
const texts = ({ entries }: ProcessLogPage) => entries.map(({ text }) => text);

function append(name: string, text: string): string {
  const path = join(dataFolder, 'members', name);
  mkdirSync(dirname(path), { recursive: true });
  appendFileSync(path, text);
  return path;
}

async function read(query: ProcessLogQuery = {}): Promise<ProcessLogPage> {
  const members = [{ id: 3, logFile: join(dataFolder, 'members/3/apache/zookeeper.log') }];
  const page = await readProcessLogs({ dataFolder, members }, query);
  if (!page.ok) throw new Error(page.error.code);
  return page.value;
}

async function readAll(direction: 'older' | 'newer', filter: ProcessLogQuery = {}): Promise<string[]> {
  const query = { ...filter, direction, limit: 777 };
  let page = await read(query);
  const pages = [texts(page)];
  while (page.hasMore) {
    page = await read({ ...query, cursor: page[direction] });
    pages.push(texts(page));
  }
  return (direction === 'older' ? pages.reverse() : pages).flat();
}

it.each(['older', 'newer'] as const)(
  'pages through %s entries of all files exactly once',
  async (direction) => {
    const expected = Array.from({ length: 9_000 }, (_, at) => `条目 ${at}`);
    const lines = expected.map((text, at) => line(at, text));
    append('1/log/member.log.1', lines.filter((_, at) => at % 2 === 0 && at < 4_000).join(''));
    append('1/log/member.log', lines.filter((_, at) => at % 2 === 0 && at >= 4_000).join(''));
    append('2/log/member.log', lines.filter((_, at) => at % 2 === 1).join(''));
    expect(await readAll(direction)).toEqual(expected);
    expect(await readAll(direction, { since: 7_001 })).toEqual(expected.slice(7_001));
  },
);

it.each(['older', 'newer'] as const)(
  'keeps Apache stack traces whole when reading %s entries',
  async (direction) => {
    const text = '[main:Learner@12] - Failed\njava.io.EOFException\n\tat a.B.c(B.java:1)\nCaused by: x';
    append('3/apache/zookeeper.log', `2026-12-25 16:00:00,123 [myid:3] - WARN  ${text}\n`.repeat(3_000));
    expect(await readAll(direction)).toEqual(Array(3_000).fill(text));
    const at = new Date(2026, 11, 25, 16, 0, 0, 123).getTime();
    expect((await read({ limit: 1 })).entries).toMatchObject([{ member: 3, level: 'warn', at }]);
  },
);

it('follows across a rotation', async () => {
  const path = append('1/log/member.log', line(1, 'a'));
  const { newer: cursor } = await read();
  append('1/log/member.log', line(2, 'b'));
  renameSync(path, `${path}.1`);
  append('1/log/member.log', line(2, 'c'));
  expect(texts(await read({ direction: 'newer', cursor }))).toEqual(['b', 'c']);
});

it('filters by member, level and text, and rejects an unknown member', async () => {
  append('1/log/member.log', line(1, 'Disk a') + line(2, 'Disk b', 'error') + line(3, 'Peer', 'warn'));
  append('2/log/member.log', line(4, 'Disk c', 'error'));
  expect(texts(await read({ members: [1], level: 'warn', search: 'DISK' }))).toEqual(['Disk b']);
  await expect(read({ members: [9] })).rejects.toThrow('unknownMember');
});

it('shows crash output, damaged lines and lines without a sentence', async () => {
  append(
    '1/log/member.log',
    '{"at":"1970-01-01T00:00:01Z","level":"warn","event":"logTruncated","bytes":3}\n{"at":"19\n',
  );
  utimesSync(append('1/log/output.log', 'Error: \u001b[2J\n    at main'), 5, 5);
  expect((await read()).entries).toMatchObject([
    { at: 1_000, text: 'log truncated bytes=3' },
    { at: 1_000, text: '{"at":"19' },
    { at: 5_000, level: 'error', text: 'Error: \\u001b[2J\n    at main' },
  ]);
});

it('limits the work of one call, even within a single line', async () => {
  append('1/log/member.log', `${line(1, 'needle')}${'x'.repeat(5_000_000)}\n`);
  expect(await read({ search: 'needle' })).toMatchObject({ entries: [], hasMore: true });
  expect(await readAll('older', { search: 'needle' })).toEqual(['needle']);
});

it.each(['older', 'newer'] as const)('searches %s entries of a large ZooKeeper log', async (direction) => {
  const entries = Array.from(
    { length: 9_000 },
    (_, index) => `entry ${index}\n\tat ${index % 3_001 ? 'hay' : 'Needle'}`,
  );
  append(
    '3/apache/zookeeper.log',
    entries.map((text) => `[2025-03-04 09:15:02,118] WARN ${text}\n`).join(''),
  );
  expect(await readAll(direction, { search: 'needle' })).toEqual(
    entries.filter((text) => text.includes('Needle')),
  );
});
