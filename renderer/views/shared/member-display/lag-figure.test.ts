import { expect, it } from 'vitest';
import { memberLag, remoteServerLag } from '#api/ensemble/lag.ts';
import type { RemoteServerStats } from '#api/remote/remote-status.ts';
import { sampleMember, sampleRemote, sampleReport } from '#renderer/store/testing/samples.ts';

const health = { reasons: [] };
const exactly = (count: number) => ({ count, isLowerBound: false });
const atLeast = (count: number) => ({ count, isLowerBound: true });
const up = (mode: string, zxid: string) => ({
  state: { ...(sampleRemote().servers[0]?.state as RemoteServerStats), mode, zxid },
  lastKnown: null,
});
const down = (zxid: string) => ({
  state: { kind: 'notServing' } as const,
  lastKnown: { atMs: 0, stats: up('leader', zxid).state },
});

it.each([
  ['a follower', up('follower', '0x100000002'), up('leader', '0x10000000c'), exactly(10)],
  ['a leader that was polled first', up('leader', '0x100000002'), up('follower', '0x10000000c'), exactly(0)],
  ['a stale survivor', up('read-only', '0x100000800'), down('0x1000008a8'), atLeast(168)],
  ['a survivor of an earlier epoch', up('read-only', '0x100000800'), down('0x200000003'), atLeast(3)],
  ['a survivor that may be current', up('read-only', '0x100000800'), down('0x100000800'), null],
  ['a stale server that runs alone', up('standalone', '0x100000800'), down('0x100000801'), atLeast(1)],
  ['a server that does not answer', down('0x100000002'), up('leader', '0x100000002'), null],
])('gives the lag of %s', (_, server, other, lag) => {
  expect(remoteServerLag(server, [server, other])).toEqual(lag);
});

it.each([
  [1, [exactly(0), exactly(0), exactly(900)]],
  [null, [atLeast(67), null, atLeast(967)]],
])('gives the lag of local members under the leader %s', (leader, lags) => {
  const members = [1_000, 1_067, 100].map((zxid, index) =>
    sampleMember(index + 1, { report: sampleReport({ last: zxid, commit: zxid, applied: zxid }) }),
  );
  expect(members.map(({ id }) => memberLag(id, { engine: 'zookeeper', members, leader, health }))).toEqual(
    lags,
  );
});

it('counts only the entries that a restarted survivor lacks, and none for a log that is gone', () => {
  const members = [
    sampleMember(1, { report: sampleReport({ last: 200, commit: 200, applied: 200 }) }),
    sampleMember(2, { report: sampleReport({ last: 150, commit: 0, applied: 0 }) }),
    sampleMember(3, { membership: 'lost', report: sampleReport({ last: 900, commit: 900, applied: 5 }) }),
  ];
  const reasons = [
    { kind: 'directoryRefused', member: 1, problem: 'missing', lastOutput: null, sinceMs: 0 },
  ] as const;
  const view = { engine: 'raft', members, leader: null } as const;
  expect(members.map(({ id }) => memberLag(id, { ...view, health: { reasons: [...reasons] } }))).toEqual([
    null,
    atLeast(50),
    null,
  ]);
});
