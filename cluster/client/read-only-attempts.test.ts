import { expect, it } from 'vitest';
import { ReadOnlyAttempts } from './read-only-attempts.ts';

const server = { host: 'zk1', port: 2181 };

it('repeats a request for a read-only session only after a pause or a connection', () => {
  const attempts = new ReadOnlyAttempts({ acceptsReadOnly: () => true });
  expect([0, 1_000, 30_000].map((nowMs) => attempts.begin(server, nowMs))).toEqual([true, false, true]);
  attempts.reset();
  expect(attempts.begin(server, 30_001)).toBe(true);
});

it('requests none unless the options accept the server', () => {
  expect(new ReadOnlyAttempts(null).begin(server)).toBe(false);
  expect(new ReadOnlyAttempts({ acceptsReadOnly: () => false }).begin(server)).toBe(false);
});
