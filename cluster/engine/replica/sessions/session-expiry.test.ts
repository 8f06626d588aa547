import { describe, expect, it } from 'vitest';
import { type DiskFaults, noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { create } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const full: DiskFaults = { ...noDiskFaults, freeBytes: 0 };

const exists = (path: string) => ({ kind: 'exists', path, watch: false }) as const;

describe('a session', () => {
  it('expires when its client is inactive for the timeout', () => {
    const ensemble = new VirtualEnsemble(3);
    const client = ensemble.openSession(ensemble.follower, { timeoutMs: 4_000 });
    client.disconnect();
    ensemble.run(3_500);
    expect(ensemble.events('sessionExpired')).toHaveLength(0);
    ensemble.run(1_500);
    expect(ensemble.events('sessionExpired')).toHaveLength(1);
  });

  it.each([50, 200, 450])(
    'expires on time if the members run only every %i ms, unless it is active',
    (gapMs) => {
      const ensemble = new VirtualEnsemble(3);
      const alive = ensemble.openSession(ensemble.follower, { timeoutMs: 4_000 });
      const openedAtMs = ensemble.scheduler.nowMs;
      ensemble.openSession(ensemble.follower, { timeoutMs: 4_000 }).disconnect();
      const expiredAfterMs: number[] = [];
      for (let elapsedMs = 0; elapsedMs < 12_000; elapsedMs += gapMs + 5) {
        alive.request(exists('/'));
        for (const member of ensemble.members) member.pause();
        ensemble.run(gapMs);
        for (const member of ensemble.members) member.resume();
        ensemble.run(5);
        if (ensemble.events('sessionExpired').length > expiredAfterMs.length)
          expiredAfterMs.push(ensemble.scheduler.nowMs - openedAtMs);
      }
      expect(alive.closed).toBe(false);
      expect(expiredAfterMs).toHaveLength(1);
      expect(expiredAfterMs[0]).toBeGreaterThan(4_000);
      expect(expiredAfterMs[0]).toBeLessThan(5_500);
    },
  );

  it.each([1, 3])('survives the suspension of all %i members for longer than its timeout', (size) => {
    const ensemble = new VirtualEnsemble(size);
    ensemble.openSession(ensemble.leader, { timeoutMs: 4_000 });
    ensemble.run(1_300);
    for (const member of ensemble.members) member.pause();
    ensemble.run(60_000);
    for (const member of ensemble.members) member.resume();
    ensemble.run(1_500);
    expect(ensemble.events('sessionExpired')).toEqual([]);
    ensemble.run(3_000);
    expect(ensemble.events('sessionExpired')).toHaveLength(1);
  });

  it.each(['leader', 'follower'] as const)(
    'survives if its client reconnects to the %s in time but the commit is delayed',
    (role) => {
      const ensemble = new VirtualEnsemble(3);
      const original = ensemble.openSession(ensemble[role], { timeoutMs: 4_000 });
      original.disconnect();
      ensemble.run(3_600);
      for (const member of ensemble.members) member.injectFault({ disk: full });
      const resumed = ensemble.client(ensemble[role]);
      resumed.connect({ session: original.session, timeoutMs: 4_000 });
      ensemble.run(1_500);
      expect(resumed.connectResponse).toBeNull();
      for (const member of ensemble.members) member.healDisk();
      ensemble.run(1_500);
      expect(resumed.connectResponse?.session).toEqual(original.session);
      expect({ closed: resumed.closed, expired: ensemble.events('sessionExpired') }).toEqual({
        closed: false,
        expired: [],
      });
    },
  );

  it('survives a commit stall longer than its timeout if the client reconnects afterwards', () => {
    const ensemble = new VirtualEnsemble(3);
    const followers = ensemble.members.filter(({ id }) => id !== ensemble.leader);
    const alive = ensemble.openSession(ensemble.follower, { timeoutMs: 6_000 });
    const dead = ensemble.openSession(ensemble.leader, { timeoutMs: 6_000 });
    dead.disconnect();
    for (const member of followers) member.injectFault({ disk: full });
    alive.request(create('/while-full'));
    ensemble.run(3_500);
    expect(alive.closed).toBe(true);
    // This reconnect cannot be committed while the followers' disks are full.
    ensemble.client(ensemble.leader).connect({ session: alive.session, timeoutMs: 6_000 });
    ensemble.run(14_000);
    for (const member of followers) member.healDisk();
    ensemble.run(4_000);
    const resumed = ensemble.client(ensemble.follower);
    resumed.connect({ session: alive.session, timeoutMs: 6_000 });
    ensemble.run(1_000);
    expect({ back: resumed.closed, expired: ensemble.events('sessionExpired') }).toEqual({
      back: false,
      expired: [],
    });
    ensemble.run(4_000);
    expect(ensemble.events('sessionExpired')).toHaveLength(1);
  });
});
