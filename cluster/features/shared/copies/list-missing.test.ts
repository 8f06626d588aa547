import { expect, it } from 'vitest';
import { compareServers } from './testing/compare-servers.ts';
import { create, first, log } from './testing/small-files.ts';

const earlier = log(create(first + 1, 1), create(first + 2, 2));
const later = log(create(first + 5, 5), create(first + 6, 6));

it('warns of a gap that no copy spans, and recovers the state before it', async () => {
  const { plan } = (await compareServers([earlier, later])).view;
  expect(plan?.warningDetails).toMatchObject([
    { kind: 'unconnectedLog', from: String(first + 5), to: String(first + 6) },
  ]);
  const zxid = String(Number(/stops before (0x\w+)/.exec(String(plan?.warnings))?.[1]));
  const limit = { at: { kind: 'zxid', zxid }, isInclusive: false } as const;
  const { target, tree } = await compareServers([earlier, later], { limit });
  expect([target, tree.gaps]).toEqual([first + 2, []]);
});

it.each([
  ['one copy has both sides of the gap', [earlier, { ...earlier, ...later }]],
  ['nothing precedes the gap', [later]],
])('lists only the gap if %s', async (_, servers) => {
  const { plan } = (await compareServers(servers)).view;
  expect(plan).toMatchObject({ missing: [{ to: String(first + 4) }], warningDetails: [] });
});
