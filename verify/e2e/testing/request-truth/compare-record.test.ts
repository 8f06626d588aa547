import { expect, it } from 'vitest';
import { sampleRow } from '#api/testing/sample-requests.ts';
import type { RequestGap, RequestRow } from '#api/traffic/requests.ts';
import { compareRecord } from './compare-record.ts';

const read = { operation: 'getData', watch: false, result: 'ok' } as const;
const packet = (xid: number) => ({ ...read, xid, path: `/n${xid}`, parts: [], sentMs: xid, receivedMs: xid });
const connection = { member: 1, address: 'a', session: '7', received: [1, 2, 3].map(packet), unanswered: [] };
const row = (changes: Partial<RequestRow>) =>
  sampleRow({ ...read, member: 1, address: 'a', session: '7', ...changes });
const first = row({ xid: 1, path: '/n1' });
const others = row({ isListed: false, path: '/n*', count: 2 });
const gap: RequestGap = { kind: 'memberExited', member: 1, fromMs: 2, toMs: 9, text: '' };

it('accepts packets that are listed, counted or in a gap', () => {
  expect(compareRecord([connection], { rows: [first, { ...others, count: 1 }], gaps: [gap] })).toEqual({
    received: 3,
    listed: 1,
    counted: 1,
    inGaps: 1,
    problems: [],
  });
});

it.each<[string, readonly RequestRow[], readonly RequestGap[]]>([
  ['a missing row', [others], []],
  ['a row that is listed twice', [first, first, others], []],
  ['a row that is also counted', [first, { ...others, count: 3 }], []],
  ['another result', [{ ...first, result: 'noNode' }, others], [gap]],
  ['another session', [{ ...first, session: '8' }, others], []],
  ['the gap of another member', [first], [{ ...gap, member: 2 }]],
  ['a gap that begins too late', [first], [{ ...gap, fromMs: 3 }]],
])('reports %s', (_, rows, gaps) => {
  expect(compareRecord([connection], { rows, gaps }).problems).not.toEqual([]);
});
