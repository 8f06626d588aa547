import { expect, it } from 'vitest';
import type { LogFilter } from '#api/history/log.ts';
import type { InvokeCommand } from '#app/execute.ts';
import { isWithin } from '#base/path.ts';
import { ok } from '#base/result.ts';
import { findClientChange } from './client-changes.ts';

const order = (number: number) => `/shop/orders/order-${number}-${String(number).padStart(10, '0')}`;
const orders = (from: number, count: number) => Array.from({ length: count }, (_, at) => order(from + at));

/** A `multi` of deletions, of which the log lists the first 20. */
const deletion = (seconds: number, paths: readonly string[], changes = {}) => ({
  index: seconds,
  zxid: String(seconds),
  timeMs: seconds * 1_000,
  session: '7',
  operation: 'multi',
  path: paths[0],
  parts: { total: paths.length, first: paths.slice(0, 20).map((path) => ({ operation: 'delete', path })) },
  result: { kind: 'done' },
  paths,
  ...changes,
});

function find(path: string, log: readonly ReturnType<typeof deletion>[]) {
  const send = async (_name: string, { filter }: { filter: LogFilter }) => {
    const matches = (it: string) => (filter.below ? isWithin(it, filter.path ?? '/') : it === filter.path);
    const entries = log.filter(
      ({ session, paths }) => (filter.session ?? session) === session && paths.some(matches),
    );
    return ok({ entries: entries.toReversed(), next: null });
  };
  return findClientChange(send as InvokeCommand, {
    path,
    sinceMs: 0,
    untilMs: 99_000,
    toOwnTime: (ms) => ms,
  });
}

it('finds the first request of the command that deleted a sequential znode', async () => {
  const log = [
    deletion(2, ['/shop/jobs/a']),
    deletion(20, orders(0, 10)),
    deletion(21, ['/shop/servers/a'], { session: '8' }),
    deletion(22, orders(10, 10)),
    deletion(23, ['/shop/orders'], { result: { kind: 'refused' } }),
  ];
  expect(await find('/shop/orders/order-15-', log)).toEqual({
    path: '/shop/orders',
    operation: 'delete',
    isBelow: true,
    count: 20,
    atMs: 20_000,
    zxid: '20',
  });
});

it('finds a deletion that the log does not list among the parts of a large request', async () => {
  const change = await find('/shop/orders/order-150-', [deletion(20, orders(0, 300))]);
  expect(change).toMatchObject({ path: '/shop/orders', count: 300, zxid: '20' });
});

it('names the root of a deleted subtree, and nothing for a znode that no request deleted', async () => {
  const log = [deletion(20, ['/mail/a/b', '/mail/a', '/mail']), deletion(30, orders(0, 3))];
  expect(await find('/mail/a', log)).toEqual({
    path: '/mail',
    operation: 'delete',
    count: 3,
    atMs: 20_000,
    zxid: '20',
  });
  expect(await find('/shop/orders/order-9-', log)).toBeNull();
});
