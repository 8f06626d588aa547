import { describe, expect, it } from 'vitest';
import { epochZxids } from '#api/history/log-ranges.ts';
import { divergenceOf, type StripLog, stripColumns } from './strip-layout.ts';

const log = (commit: number, ...runs: readonly (readonly [number, number, number])[]): StripLog => ({
  commit,
  runs: runs.map(([term, from, to]) => ({ term, from, to })),
});
const leader = log(900, [4, 1, 100], [5, 101, 900]);
const zxid = (epoch: number, counter: number) => epoch * epochZxids + counter;

describe('the columns', () => {
  const textOf = (logs: readonly StripLog[], columnsMax: number) =>
    stripColumns(logs, columnsMax)
      .map(({ from, to }) => (from < to ? '…' : from))
      .join(' ');

  it('show a short log whole', () => {
    expect(textOf([log(3, [1, 1, 4])], 10)).toBe('1 2 3 4');
  });

  it('surround the change of the term and the end of every log', () => {
    expect(textOf([leader, log(100, [4, 1, 103])], 12)).toBe('98 99 100 101 102 103 104 105 … 898 899 900');
  });

  it('skip the unused zxids between two epochs', () => {
    const columns = stripColumns(
      [log(zxid(2, 1), [1, zxid(1, 1), zxid(1, 2)], [2, zxid(2, 1), zxid(2, 1)])],
      9,
    );
    expect(columns.map(({ from }) => from)).toEqual([zxid(1, 1), zxid(1, 2), zxid(2, 1)]);
  });
});

it.each([
  [
    'an uncommitted tail that the leader has overwritten',
    log(99, [4, 1, 103]),
    leader,
    { from: 101, to: 103 },
  ],
  [
    'a term that the leader never had',
    log(100, [4, 1, 100], [5, 101, 102]),
    log(200, [4, 1, 100], [6, 101, 200]),
    { from: 101, to: 102 },
  ],
  ['a log that only lags', log(90, [4, 1, 100]), leader, null],
  ['a follower that reported after its leader', log(900, [4, 1, 100], [5, 101, 905]), leader, null],
  ['entries before the known part of the leader’s log', log(10, [1, 1, 20]), log(900, [5, 500, 900]), null],
  ['any log without a leader', log(99, [4, 1, 103]), undefined, null],
  [
    'transactions after the end of their epoch',
    log(0, [1, zxid(1, 1), zxid(1, 9)]),
    log(zxid(2, 5), [1, zxid(1, 1), zxid(1, 7)], [2, zxid(2, 1), zxid(2, 5)]),
    { from: zxid(1, 8), to: zxid(1, 9) },
  ],
])('finds the divergence of %s', (_title, member, leaderLog, expected) => {
  expect(divergenceOf(member, leaderLog)).toEqual(expected);
});
