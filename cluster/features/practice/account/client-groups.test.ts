import { expect, it } from 'vitest';
import { outstandingLines } from '#api/history/outstanding-lines.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { missingItemsMax } from '../client-history/item-table.ts';
import { Scene } from './testing/scene.ts';

const idsUpTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
const linesOf = (scene: Scene) => scene.account?.clientGroups.map(({ name, text }) => `${name}: ${text}`);

it('gives one line to the clients that have made the same move', () => {
  const scene = new Scene();
  for (const id of idsUpTo(300)) scene.client(id, 1, { label: `w${id}` });
  scene.killLeader();
  for (const id of idsUpTo(300)) scene.client(id, id === 7 ? 2 : 3, { openedAtMs: scene.nowMs });
  expect(linesOf(scene)).toEqual([
    '299 clients (w1, w2, w3 and 296 more): They moved from member 1 to member 3. They kept their sessions. Their longest time without service was 93 ms.',
    'w7: It moved from member 1 to member 2. Its longest time without service was 93 ms. It kept its session.',
  ]);
});

it('adds up what many expired clients have lost, and bounds the list of lost locks', async () => {
  const scene = new Scene();
  const ids = idsUpTo(40);
  for (const id of ids) scene.client(id, 1, { label: `w${id}` });
  scene.write(
    ids.map((id) => ({ session: id, counter: id, path: `/l${id}/lock-0000000001`, kind: 'createEphemeral' })),
  );
  await scene.killLeader().expire(ids);
  expect(linesOf(scene)).toEqual([
    expect.stringMatching(
      /^40 clients .*: Their sessions expired. They lost the locks \/l1, \/l2, \/l3 and 37 more\./,
    ),
  ]);
  const { otherLosses = [] } = scene.account?.summary.opening ?? {};
  expect(otherLosses).toHaveLength(10);
  expect(String(otherLosses.at(-1))).toBe('w11, w12, w13 and 27 more also lost their sessions and locks.');
});

it.each([
  [2_500, '2497 more', '2495 more items are missing.'],
  [missingItemsMax + 1, 'at least 99997 more', 'At least 99995 more items are missing.'],
])('counts %i lost watches, or says "at least"', async (count, more, lastLine) => {
  const scene = new Scene();
  const watchChanges = idsUpTo(count).map((id) => [`/w/p${id}x`, watchBits.creation] as const);
  scene.client(1, 1, { watchChanges }).killLeader().client(1, 2, { openedAtMs: scene.nowMs });
  await scene.run(10).settle();
  const { account } = scene;
  expect(account?.summary.losses.map(String)).toEqual([`Not recovered: /w/p1x, /w/p2x, /w/p3x and ${more}.`]);
  expect(account && String(outstandingLines(account).at(-1)?.text)).toBe(lastLine);
});
