import { expect, it } from 'vitest';
import { differingCounts, noCounts, recordCounts } from './znode-counts.ts';

type Reading = readonly [zxid: number, znodes: number];

function differs(polls: readonly (readonly Reading[])[]): boolean {
  const history = polls.reduce(
    (before, readings, atMs) =>
      recordCounts(
        before,
        readings.map(([zxid, znodes], index) => ({ member: index + 1, zxid, znodes, atMs })),
      ),
    noCounts,
  );
  return differingCounts(history) !== null;
}

const polls = (count: number, first: (poll: number) => Reading, second: (poll: number) => Reading) =>
  Array.from({ length: count }, (_, poll) => [first(poll), second(poll)]);

it('needs two polls of idle servers to report a difference of one znode', () => {
  const idle = (count: number) =>
    polls(
      count,
      () => [9, 15],
      () => [9, 14],
    );
  expect([differs(idle(1)), differs(idle(2))]).toEqual([false, true]);
});

it('finds a difference between busy servers that never report the same zxid', () => {
  expect(
    differs(
      polls(
        4,
        (poll) => [10 * poll, 213],
        (poll) => [10 * poll + 3, 15],
      ),
    ),
  ).toBe(true);
});

it('does not mistake lag for a difference, even if each transaction creates many znodes', () => {
  const at = (zxid: number): Reading => [zxid, 1_000 * zxid];
  expect(
    differs(
      polls(
        9,
        (poll) => at(10 * poll + 15),
        (poll) => at(10 * poll),
      ),
    ),
  ).toBe(false);
});

it('allows for znodes that are created and deleted between two polls', () => {
  expect(
    differs(
      polls(
        9,
        (poll) => [10 * poll, 20],
        (poll) => [10 * poll + 5, 25],
      ),
    ),
  ).toBe(false);
});

it('ignores a count that includes the transaction after the reported zxid', () => {
  expect(
    differs(
      polls(
        4,
        () => [9, 14],
        (poll) => [9, poll === 3 ? 15 : 14],
      ),
    ),
  ).toBe(false);
});

it('keeps a difference under load, until the counts are equal', () => {
  const found = polls(
    2,
    () => [9, 15],
    () => [9, 14],
  );
  const busy = polls(
    9,
    (poll) => [1_000 * (poll + 1), 15],
    (poll) => [1_000 * (poll + 1) + 7, 14],
  );
  const repaired = polls(
    1,
    () => [10_000, 15],
    () => [10_000, 15],
  );
  expect([differs([...found, ...busy]), differs([...found, ...busy, ...repaired])]).toEqual([true, false]);
});
