// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { RemoteServerStatus } from '#api/remote/remote-status.ts';
import { writeStops } from '#api/timeline/interruptions.ts';
import { parseServerState } from '../server-stats.ts';
import { PolledTimeline } from './polled-timeline.ts';

const serving = (mode: string, epoch: number) =>
  parseServerState(`Zookeeper version: 3.9.3\nZxid: 0x${epoch}00000000\nMode: ${mode}\n`, 1);
const refused = { kind: 'unreachable', problem: 'refused', words: '' } as const;
const servers = (...states: readonly RemoteServerStatus['state'][]) =>
  states.map((state, index) => ({
    number: index + 1,
    address: '',
    atMs: 0,
    sinceMs: 0,
    isObserver: false,
    lastKnown: null,
    state,
  }));

it('shows the time between two polls as unknown if something has changed, or if they are far apart', () => {
  const lanes = new PolledTimeline();
  const before = servers(serving('leader', 2), serving('follower', 1), serving('follower', 2));
  const after = servers(refused, serving('leader', 3), serving('follower', 2));
  lanes.update(before, { level: 'healthy', total: 3 }, 0);
  lanes.update(before, { level: 'healthy', total: 3 }, 5_000);
  for (const atMs of [10_000, 15_000, 50_000]) lanes.update(after, { level: 'degraded', total: 3 }, atMs);
  const { writes, members } = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 51_000);
  expect(
    [writes, ...members.map(({ spans }) => spans)].map((spans) =>
      spans.map(({ fromMs, state }) => `${fromMs} ${state}`).join(', '),
    ),
  ).toEqual([
    '0 available, 5000 unknown, 10000 available, 15000 unknown, 50000 available',
    '0 leader, 5000 unknown, 10000 unreachable, 15000 unknown, 50000 unreachable',
    '0 follower, 5000 unknown, 10000 leader, 15000 unknown, 50000 leader',
    '0 follower, 5000 unknown, 10000 follower, 15000 unknown, 50000 follower',
  ]);
});

it('does not show writes as available while the leader is unreachable and its followers still serve', () => {
  const lanes = new PolledTimeline();
  const polled = servers(refused, serving('follower', 2), serving('follower', 2)).map((server) =>
    server.number === 1 ? { ...server, standing: 'probableLeader' as const } : server,
  );
  lanes.update(polled, { level: 'degraded', total: 3 }, 0);
  const { writes } = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 1_000);
  expect(writes).toMatchObject([{ state: 'unknown' }]);
});

it('counts a stop from the last response of a leader whose poll times out', () => {
  const lanes = new PolledTimeline();
  const silent = { ...refused, problem: 'silent' } as const;
  const followers = [serving('follower', 2), serving('follower', 2)];
  const answered = servers(serving('leader', 2), ...followers).map((it) => ({ ...it, atMs: 1_000 }));
  lanes.update(servers(serving('leader', 2), ...followers), { level: 'healthy', total: 3 }, 0);
  for (const atMs of [1_000, 3_000]) lanes.update(answered, { level: 'healthy', total: 3 }, atMs);
  for (const atMs of [5_000, 6_000])
    lanes.update(servers(silent, ...followers), { level: 'unverified', total: 3 }, atMs);
  lanes.update(
    servers(silent, serving('leader', 3), serving('follower', 3)),
    { level: 'degraded', total: 3 },
    7_000,
  );
  const read = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 8_000);
  expect(writeStops(read)).toMatchObject([{ fromMs: 1_000, minMs: 4_000, maxMs: 6_000 }]);
  expect(read.members[0]?.spans[0]).toMatchObject({ state: 'leader', toMs: 1_000 });
});

it('names the failure, keeps its cause in the range however long it lasts, and ends it with the return', () => {
  const lanes = new PolledTimeline();
  const read = (nowMs: number) =>
    lanes.read({ failure: null, fromMs: null, toMs: null, clients: 4, isFitted: true }, [], nowMs);
  const others = [serving('leader', 3), serving('follower', 3)];
  for (const atMs of [0, 5_000])
    lanes.update(
      servers(serving('leader', 2), serving('follower', 2), serving('follower', 2)),
      { level: 'healthy', total: 3 },
      atMs,
    );
  expect(read(6_000).observed).toBeUndefined();
  for (let atMs = 10_000; atMs <= 900_000; atMs += 5_000)
    lanes.update(servers(refused, ...others), { level: 'degraded', total: 3 }, atMs);
  const during = read(900_001);
  expect([during.fromMs, during.observed?.toMs, String(during.observed?.headline)]).toEqual([
    0,
    null,
    'The leader (member 1) became unreachable.',
  ]);
  expect(writeStops(during)).toMatchObject([{ minMs: 0, maxMs: 5_000 }]);
  lanes.update(servers(serving('follower', 3), ...others), { level: 'healthy', total: 3 }, 905_000);
  expect(read(906_000).observed).toMatchObject({ fromMs: 5_000, toMs: 905_000 });
  expect(read(906_000).marks.map(({ label }) => String(label))).toEqual([
    'Member 1 unreachable',
    'Member 2 elected',
    'Member 1 back',
  ]);
});

it('bounds a stop from the last response of the follower that has taken the majority with it', () => {
  const follower = serving('follower', 2);
  if (follower.kind !== 'answered') throw new Error('the sample is no response');
  const timing = fc.record({
    total: fc.constantFrom(3, 5, 7),
    seenMs: fc.integer({ min: 2_000, max: 4_000 }),
    stepDownPolls: fc.integer({ min: 0, max: 10 }),
  });
  fc.assert(
    fc.property(timing, ({ total, seenMs, stepDownPolls }) => {
      const lanes = new PolledTimeline();
      const spare = (total - 1) / 2;
      const all = (epoch: number) =>
        servers(
          ...Array.from({ length: total }, (_, at) =>
            serving(at === total - 1 ? 'leader' : 'follower', epoch),
          ),
        );
      const without = (count: number) =>
        all(2).map((server, at) => {
          const lastKnown = { atMs: at < spare ? 0 : seenMs, stats: follower };
          return at < count ? { ...server, state: refused, lastKnown } : server;
        });
      lanes.update(all(2), { level: 'healthy', total }, 0);
      for (const atMs of [1_000, 4_500]) lanes.update(without(spare), { level: 'degraded', total }, atMs);
      for (let poll = 0; poll < stepDownPolls; poll += 1)
        lanes.update(without(spare + 1), { level: 'unverified', total }, 5_000 + poll * 1_000);
      const stopped = without(spare + 1).map((server) =>
        server.lastKnown === null
          ? { ...server, state: { kind: 'notServing' } as const, lastKnown: { atMs: 4_500, stats: follower } }
          : server,
      );
      for (const atMs of [16_000, 19_000]) lanes.update(stopped, { level: 'noQuorum', total }, atMs);
      lanes.update(all(3), { level: 'healthy', total }, 20_000);
      const read = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 21_000);
      expect(writeStops(read)).toMatchObject([{ fromMs: seenMs, minMs: 3_000, maxMs: 20_000 - seenMs }]);
    }),
  );
});

it('calls the second leader that fails the successor', () => {
  const lanes = new PolledTimeline();
  const followers = (epoch: number) => [serving('follower', epoch), serving('follower', epoch)];
  [
    servers(serving('leader', 2), ...followers(2), ...followers(2)),
    servers(refused, serving('leader', 3), serving('follower', 3), ...followers(3)),
    servers(refused, refused, serving('leader', 4), ...followers(4)),
  ].forEach((polled, index) => {
    for (const afterMs of [0, 2_000])
      lanes.update(polled, { level: 'degraded', total: 5 }, index * 5_000 + afterMs);
  });
  const { observed } = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 13_000);
  expect(String(observed?.headline)).toBe(
    'The leader (member 1) became unreachable, and then its successor (member 2).',
  );
});

it.each([
  ['Zookeeper version: 3.9.3-muster-0.10.0', 5_000],
  ['ClickHouse Keeper version: v24.3.1', 5_000],
  ['Zookeeper version: 3.9.3', 6_000],
])(
  'with "%s", a session that is lost at 8 s dates the loss of two followers after %d ms',
  (version, fromMs) => {
    const lanes = new PolledTimeline();
    const before = ['leader', 'follower', 'follower'].map((mode) =>
      parseServerState(`${version}\nZxid: 0x200000000\nMode: ${mode}\n`, 1),
    );
    for (const atMs of [0, 5_000]) lanes.update(servers(...before), { level: 'healthy', total: 3 }, atMs);
    lanes.sessionLost(8_000, 'zk-1:2181');
    lanes.update(servers({ kind: 'notServing' }, refused, refused), { level: 'noQuorum', total: 3 }, 8_020);
    const { writes } = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 9_000);
    expect(writes[0]).toMatchObject({ state: 'available', toMs: fromMs });
  },
);

it("dates a leader's crash and its end by the loss and the return of the session", () => {
  const lanes = new PolledTimeline();
  const looking = { kind: 'notServing' } as const;
  const before = servers(serving('leader', 2), serving('follower', 2), serving('follower', 2));
  for (const atMs of [0, 5_000])
    lanes.update(
      before.map((it) => ({ ...it, atMs })),
      { level: 'healthy', total: 3 },
      atMs,
    );
  lanes.sessionLost(8_000, 'zk-2:2181');
  for (const atMs of [8_020, 8_500])
    lanes.update(servers(refused, looking, looking), { level: 'noLeader', total: 3 }, atMs);
  expect(lanes.stoppedAtMs).toBe(8_000);
  lanes.sessionReturned(8_560);
  lanes.update(
    servers(refused, serving('leader', 3), serving('follower', 3)),
    { level: 'degraded', total: 3 },
    8_700,
  );
  const read = lanes.read({ failure: null, fromMs: 0, toMs: null, clients: 4 }, [], 9_000);
  expect(writeStops(read)).toMatchObject([{ fromMs: 8_000, minMs: 500, maxMs: 560 }]);
  expect(read.observed?.fromMs).toBe(8_000);
  expect(String(read.observed?.opening?.state)).toBe('Writes are back. Member 1 is still unreachable.');
});
