// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MemberId } from '#base/ids.ts';
import { sampleSize } from '#build/sample-size.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

/** A client that only pings, after each third of its timeout. `run` ends early once `isDone` holds. */
function openIdleSession(ensemble: VirtualEnsemble, member: MemberId, timeoutMs: number) {
  const client = ensemble.openSession(member, { timeoutMs });
  let pingedAtMs = ensemble.scheduler.nowMs;
  const run = (durationMs: number, isDone = () => false): void => {
    for (let waitedMs = 0; waitedMs < durationMs && !isDone(); waitedMs += 10) {
      if (!client.closed && ensemble.scheduler.nowMs - pingedAtMs >= timeoutMs / 3) {
        pingedAtMs = ensemble.scheduler.nowMs;
        client.request({ kind: 'ping' });
      }
      ensemble.run(10);
    }
  };
  return { client, run };
}

describe('the lease of a session', () => {
  it('disconnects the client of a cut-off member before the others expire its session', () => {
    const scenario = fc.record({
      size: fc.constantFrom(3, 5),
      role: fc.constantFrom('leader' as const, 'follower' as const),
      ownLateMs: fc.constantFrom(0, 20, 100, 200, 490),
      othersLateMs: fc.constantFrom(0, 100),
      timeoutMs: fc.constantFrom(4_000, 5_000),
      cutAfterMs: fc.integer({ min: 0, max: 2_000 }),
    });
    fc.assert(
      fc.property(scenario, ({ size, role, ownLateMs, othersLateMs, timeoutMs, cutAfterMs }) => {
        const ensemble = new VirtualEnsemble(size);
        const own = ensemble[role];
        const { client, run } = openIdleSession(ensemble, own, timeoutMs);
        run(cutAfterMs);
        for (const member of ensemble.members)
          member.delayTicks(member.id === own ? ownLateMs : othersLateMs);
        ensemble.isolate(own);
        const isExpired = () => ensemble.events('sessionExpired').some((line) => !line.includes(` ${own}: `));
        run(30_000, isExpired);
        expect({ expired: isExpired(), closed: client.closed }).toEqual({ expired: true, closed: true });
      }),
      { numRuns: sampleSize({ quick: 12, full: 200 }) },
    );
  });

  it('is not renewed by a leader that has only a minority, also if that leader does not notice', () => {
    const ensemble = new VirtualEnsemble(5, { checkQuorum: 'off' });
    const minority = [ensemble.leader, ensemble.follower];
    const sessions = minority.map((member) => openIdleSession(ensemble, member, 4_000));
    ensemble.isolate(...minority);
    for (let waitedMs = 0; waitedMs < 3_900; waitedMs += 100) for (const { run } of sessions) run(50);
    expect(sessions.map(({ client }) => client.closed)).toEqual([true, true]);
  });

  it.each(['leader', 'follower'] as const)('is renewed on the %s of five members with late ticks', (role) => {
    const ensemble = new VirtualEnsemble(5);
    const { client, run } = openIdleSession(ensemble, ensemble[role], 4_000);
    for (const member of ensemble.members) member.delayTicks(450);
    run(20_000);
    expect({ closed: client.closed, expired: ensemble.events('sessionExpired') }).toEqual({
      closed: false,
      expired: [],
    });
  });

  it.each([0, 400, 800, 1_200])('lasts through the election after a pause of the leader at %i ms', (atMs) => {
    const ensemble = new VirtualEnsemble(3);
    const { client, run } = openIdleSession(ensemble, ensemble.follower, 4_000);
    run(2_000 + atMs);
    ensemble.member(ensemble.leader).pause();
    run(8_000);
    expect(client.closed).toBe(false);
  });

  it('keeps a client whose requests come just before its timeout', () => {
    const ensemble = new VirtualEnsemble(3);
    const client = ensemble.openSession(ensemble.follower, { timeoutMs: 4_000 });
    for (let round = 0; round < 3; round += 1) {
      ensemble.run(3_700);
      client.request({ kind: 'ping' });
    }
    ensemble.run(1_000);
    expect(client.closed).toBe(false);
  });
});
