// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { hex } from '#base/ids.ts';
import { collected, epochs } from '#features/production/outage/diagnosis/testing/collected.ts';
import { diagnoseFiles } from '#features/production/outage/diagnosis/testing/outages.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';

const later = Array.from({ length: 19 }, (_, index) => create(first + index + 2, index + 2));
const files = { ...snapshot(0), ...log(create(first + 1, 1), ...later) };
/** The response of a server that has applied this many of the 20 transactions. */
const after = (count: number) => ({ zxid: first + count, znodes: 4 + count });
const empty = { zxid: 0, znodes: 4 };

async function isFound(
  last: typeof empty,
  { before = last, mode = 'leader', epoch = '1', startedAt = 1, openLogs = 'log.100000001' } = {},
) {
  const manifest = {
    zxidBefore: hex(before.zxid),
    znodesBefore: String(before.znodes),
    startedAt: String(startedAt),
    openLogs,
  };
  const { causes } = await diagnoseFiles({
    ...collected([{ files: { ...files, ...epochs(epoch, epoch) }, mode: 'leader' }], manifest),
    'zk-1/srvr.txt': `Zxid: ${hex(last.zxid)}\nMode: ${mode}\nNode count: ${last.znodes}\n`,
  });
  return causes.some(({ what }) =>
    /has not loaded its files.*hold 23 znodes at zxid 0x100000014/.test(String(what)),
  );
}

it.each<[string, ...Parameters<typeof isFound>]>([
  ['lacks transactions that are older than its process', empty, { mode: 'standalone', startedAt: first }],
  ['does not have its newest log open', after(19), { openLogs: 'none' }],
  ['is taking writes on such a tree', after(5), { before: after(2), startedAt: first }],
  ['lacks the end of an earlier epoch', after(19), { mode: 'follower', epoch: '2' }],
  ['has begun an epoch with an empty tree', { ...empty, zxid: second }, { epoch: '2' }],
])('finds a server that %s', async (_, ...server) => {
  expect(await isFound(...server)).toBe(true);
});

it('accepts a follower that is still applying what it has received', async () => {
  expect(await isFound(after(15), { before: after(9), mode: 'follower', epoch: '2' })).toBe(false);
});

it('accepts a busy server wherever its responses fall, unless it lacks znodes in both', async () => {
  const cases = fc.tuple(fc.integer({ min: 3, max: 20 }), fc.nat(20), fc.constantFrom(0, 2));
  for (const [applied, further, missing] of fc.sample(cases, 12)) {
    const report = (count: number) => ({ ...after(count), znodes: after(count).znodes - missing });
    expect(
      await isFound(report(applied + further), { before: report(applied) }),
      `${applied} ${further}`,
    ).toBe(missing > 0);
  }
});
