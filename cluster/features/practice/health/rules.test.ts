import { describe, expect, it } from 'vitest';
import { runHealthRule } from '#control/supervisor/testing/run-health-rule.ts';
import {
  crashedWith,
  follows,
  leads,
  paused,
  type SampleMember,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { overloadRule, sessionExpiryRule } from './clients.ts';
import { clockSkewRule } from './clocks.ts';
import { divergenceRule } from './divergence.ts';
import { electionStormRule } from './elections.ts';
import { removedMemberRule } from './membership.ts';
import { processRule } from './processes.ts';
import { progressRule } from './progress.ts';
import { starvationRule } from './starvation.ts';

const reports = (report: SampleMember['report'] = {}): SampleMember => ({ report });

describe('progress rule', () => {
  const behindBy = (count: number, applied: number): SampleMember =>
    reports({ commit: applied + count, persisted: applied + count, last: applied + count, applied });

  it('reports a stall after two seconds without applying, even one entry behind', () => {
    const membersAt = () => [leads, behindBy(1, 100), follows];
    expect(runHealthRule(progressRule, 1_800, membersAt)).toEqual([]);
    expect(runHealthRule(progressRule, 2_000, membersAt)).toEqual([
      { kind: 'applyStalled', member: 2, applied: 100, behind: 1 },
    ]);
  });

  it('reports lag if the member is waiting for its disk or the leader', () => {
    const membersAt = () => [leads, reports({ commit: 100, persisted: 90, applied: 90 }), follows];
    expect(runHealthRule(progressRule, 2_000, membersAt)).toEqual([
      { kind: 'memberLagging', member: 2, behind: 10 },
    ]);
  });

  it('ignores a member that is making progress', () => {
    expect(
      runHealthRule(progressRule, 9_000, (afterMs) => [leads, behindBy(4_000, afterMs), follows]),
    ).toEqual([]);
  });

  it('resets the timer when the member catches up', () => {
    const membersAt = (afterMs: number) => [leads, behindBy(afterMs === 1_000 ? 0 : 1, 100), follows];
    expect(runHealthRule(progressRule, 2_800, membersAt)).toEqual([]);
    expect(runHealthRule(progressRule, 3_200, membersAt)).toHaveLength(1);
  });

  it('detects stalls without a leader', () => {
    expect(
      runHealthRule(progressRule, 2_000, () => [crashedWith(), behindBy(3, 100), behindBy(3, 100)]),
    ).toMatchObject([
      { kind: 'applyStalled', member: 2 },
      { kind: 'applyStalled', member: 3 },
    ]);
  });
});

describe('clock skew rule', () => {
  /** Sets the clock offset and report latency of member 2. */
  const clock = (offsetMs: number, delayMs: (afterMs: number) => number) => (afterMs: number) => [
    leads,
    reports({ wallMs: 5_000_000 + afterMs - 100 + offsetMs - delayMs(afterMs) }),
  ];

  it('takes the offset from the fastest report', () => {
    const latency = (afterMs: number) => (afterMs % 1_000 === 0 ? 0 : 700);
    const [ahead] = runHealthRule(clockSkewRule, 4_000, clock(3_600_000, latency));
    expect(ahead).toEqual({ kind: 'clockSkew', member: 2, offsetMs: 3_600_000 });
    expect(runHealthRule(clockSkewRule, 4_000, clock(-5_000, latency))).toMatchObject([{ offsetMs: -5_000 }]);
  });

  it('clears as soon as the clock is corrected', () => {
    const corrected = (afterMs: number) => clock(afterMs < 3_900 ? 3_600_000 : 0, () => 0)(afterMs);
    expect(runHealthRule(clockSkewRule, 3_800, corrected)).toHaveLength(1);
    expect(runHealthRule(clockSkewRule, 4_000, corrected)).toEqual([]);
  });

  it('ignores delayed reports', () => {
    expect(
      runHealthRule(
        clockSkewRule,
        4_000,
        clock(0, (afterMs) => (afterMs % 2_000 === 0 ? 0 : 9_000)),
      ),
    ).toEqual([]);
  });
});

describe('election storm rule', () => {
  const inTerm = (term: number) => [reports({ term }), reports({ term }), reports({ term })];

  it('reports rapidly increasing terms', () => {
    const [storm] = runHealthRule(electionStormRule, 6_000, (afterMs) =>
      inTerm(5 + Math.floor(afterMs / 400)),
    );
    expect(storm).toEqual({ kind: 'electionStorm', termsPerMinute: 64, term: 20 });
  });

  it('ignores a single jump in the term', () => {
    expect(runHealthRule(electionStormRule, 3_000, (afterMs) => inTerm(afterMs < 1_000 ? 5 : 500))).toEqual(
      [],
    );
  });
});

describe('divergence rule', () => {
  it('reports the member that differs from the majority, even the leader', () => {
    const membersAt = () => [reports({ role: 'leader', digest: 'bb' }), follows, follows];
    expect(runHealthRule(divergenceRule, 0, membersAt)).toEqual([
      { kind: 'diverged', member: 1, index: 100, majority: [2, 3] },
    ]);
  });

  it('reports both sides if neither is a majority', () => {
    expect(
      runHealthRule(divergenceRule, 0, () => [leads, reports({ digest: 'bb' }), crashedWith()]),
    ).toMatchObject([
      { member: 1, majority: [] },
      { member: 2, majority: [] },
    ]);
  });

  it('does not compare others with a member known to have diverged', () => {
    const membersAt = (afterMs: number) => [
      reports({ role: 'leader', applied: afterMs === 0 ? 100 : 900 }),
      reports({ applied: afterMs === 0 ? 100 : 500 }),
      reports({ applied: afterMs === 0 ? 100 : 500, digest: 'bb' }),
    ];
    expect(runHealthRule(divergenceRule, 400, membersAt)).toMatchObject([
      { member: 3, index: 100, majority: [1, 2] },
    ]);
  });

  it('keeps the finding until the member has a new incarnation', () => {
    const membersAt = (replacedAtMs: number) => (afterMs: number) => [
      reports({ role: 'leader', applied: 100 + afterMs }),
      reports({ applied: 100 + afterMs }),
      reports({ applied: 100 + afterMs / 2, digest: 'bb', incarnation: afterMs < replacedAtMs ? '1' : '2' }),
    ];
    expect(runHealthRule(divergenceRule, 1_000, membersAt(9_000))).toMatchObject([{ member: 3, index: 100 }]);
    expect(runHealthRule(divergenceRule, 1_000, membersAt(800))).toEqual([]);
  });

  it('compares checkpoints when the applied indexes differ', () => {
    const checked = (digest: string, applied: number) =>
      reports({ applied, digest: String(applied), checkpoint: { index: 1_000, digest } });
    expect(
      runHealthRule(divergenceRule, 0, () => [checked('a', 1_001), checked('b', 1_002), checked('a', 1_003)]),
    ).toEqual([{ kind: 'diverged', member: 2, index: 1_000, majority: [1, 3] }]);
  });
});

describe('process rules', () => {
  it('report repeated crashes as a crash loop, with the exit message', () => {
    const membersAt = (afterMs: number) => [
      leads,
      afterMs % 1_000 < 600 ? follows : crashedWith('defect', 'Why.'),
    ];
    expect(runHealthRule(processRule, 1_800, membersAt)).toMatchObject([
      { kind: 'memberDown', state: 'crashed', lastOutput: 'Why.' },
    ]);
    expect(runHealthRule(processRule, 2_800, membersAt)).toEqual([
      { kind: 'crashLoop', member: 2, crashes: 3, withinMs: 2_000, lastOutput: 'Why.' },
    ]);
  });

  it('give a resumed member time to report', () => {
    const silentSince = (pausedMs: number) => (afterMs: number) => [
      leads,
      afterMs < pausedMs ? { ...paused, ageMs: afterMs } : { ageMs: afterMs },
    ];
    expect(runHealthRule(processRule, 5_200, silentSince(5_000))).toEqual([]);
    expect(runHealthRule(processRule, 9_000, silentSince(5_000))).toMatchObject([
      { kind: 'memberUnresponsive', member: 2 },
    ]);
    expect(runHealthRule(processRule, 5_200, silentSince(0))).toMatchObject([
      { kind: 'memberUnresponsive', member: 2 },
    ]);
  });

  it('do not count deliberate kills as a crash loop', () => {
    const killed = crashedWith(null, null, { killed: true });
    const membersAt = (afterMs: number) => [leads, afterMs % 1_000 < 600 ? follows : killed];
    expect(runHealthRule(processRule, 2_800, membersAt)).toMatchObject([{ kind: 'memberDown' }]);
  });

  it('do not report a crash loop for a member that was already down', () => {
    expect(runHealthRule(processRule, 9_000, () => [leads, crashedWith()])).toMatchObject([
      { kind: 'memberDown' },
    ]);
  });

  it.each([
    ['directoryVanished', 'missing'],
    ['notInitialised', 'elsewhere'],
    ['corrupt', 'damaged'],
    ['olderCopy', 'outdated'],
  ])('map the error code %s to the directory problem %s', (code, problem) => {
    expect(runHealthRule(processRule, 0, () => [leads, crashedWith(code, 'Why.')])).toEqual([
      { kind: 'directoryRefused', member: 2, problem, lastOutput: 'Why.' },
    ]);
  });

  it('report starvation if only one member has event loop lag', () => {
    const withLag = (lagMs: number) => reports({ loopLagMs: lagMs });
    expect(runHealthRule(starvationRule, 4_000, () => [withLag(3), withLag(180)])).toEqual([
      { kind: 'starved', member: 2, loopLagMs: 180, othersMs: 3 },
    ]);
    expect(runHealthRule(starvationRule, 4_000, () => [withLag(90), withLag(180)])).toEqual([]);
  });
});

describe('client rules', () => {
  it('report overload with the busiest clients', () => {
    const busiest = [{ client: '127.0.0.1:1', session: '0x1', perSecond: 9_000 }];
    const busy = reports({ unanswered: 900, latencyP99Ms: 1_200, requestsPerSecond: 9_100, busiest });
    const evaluate = (members: readonly SampleMember[]) =>
      runHealthRule({ ...overloadRule, initialState: null, nextState: () => null }, 0, () => members);
    expect(evaluate([leads, busy])).toEqual([
      { kind: 'overload', member: 2, waiting: 900, latencyP99Ms: 1_200, perSecond: 9_100, clients: busiest },
    ]);
    expect(evaluate([crashedWith(), busy])).toEqual([]);
    const highThroughput = reports({ unanswered: 384, latencyP99Ms: 31, requestsPerSecond: 40_000 });
    const few = reports({ outstanding: 90, latencyP99Ms: 13_000 });
    expect(evaluate([leads, highThroughput, few])).toMatchObject([{ member: 3, waiting: 90 }]);
    const links = [{ id: 1, heardMsAgo: 40, roundTripMs: 0.5, losses: 5 }];
    expect(evaluate([leads, reports({ outstanding: 90, latencyP99Ms: 13_000, links })])).toEqual([]);
  });

  it('sum expired sessions across leaders', () => {
    const membersAt = (expired: readonly [number, number]) => (afterMs: number) => [
      reports({ role: 'leader', sessions: 10, sessionsExpired: afterMs < 1_000 ? 70 : expired[0] }),
      reports({ sessionsExpired: afterMs < 1_000 ? 5 : expired[1] }),
    ];
    expect(runHealthRule(sessionExpiryRule, 2_000, membersAt([73, 7]))).toEqual([
      { kind: 'sessionsExpiring', expired: 5, withinMs: 30_000, left: 10 },
    ]);
    expect(runHealthRule(sessionExpiryRule, 2_000, membersAt([72, 5]))).toEqual([]);
    expect(runHealthRule(sessionExpiryRule, 40_000, membersAt([73, 7]))).toEqual([]);
  });

  it.each([
    { connections: 0, expired: 6, atMs: 10_000, reported: [] },
    { connections: 0, expired: 10, atMs: 10_000, reported: [{ expired: 4 }] },
    { connections: 6, expired: 6, atMs: 10_000, reported: [{ expired: 6 }] },
    { connections: 0, expired: 6, atMs: 60_000, reported: [{ expired: 6 }] },
  ])(
    'expect only the unconnected of six restored sessions to expire: $connections connected, $expired expired at $atMs ms',
    ({ connections, expired, atMs, reported }) => {
      const membersAt = (afterMs: number) => {
        if (afterMs < 1_000) return [crashedWith()];
        if (afterMs < 2_000) return [reports({ role: 'leader', serving: false, sessions: 0 })];
        return [
          reports({
            role: 'leader',
            sessions: 6,
            connections,
            sessionsExpired: afterMs < atMs ? 0 : expired,
          }),
        ];
      };
      expect(runHealthRule(sessionExpiryRule, atMs + 1_000, membersAt)).toMatchObject(reported);
    },
  );
});

describe('removed member rule', () => {
  const membersAt = () => [leads, reports({ knocks: [{ id: 3, heardMsAgo: 300 }] })];

  it('reports a removed member that contacts the ensemble', () => {
    expect(runHealthRule(removedMemberRule, 0, membersAt)).toEqual([
      { kind: 'removedMemberRunning', member: 3, heardBy: [2] },
    ]);
  });

  it('ignores messages sent during the removal', () => {
    expect(runHealthRule(removedMemberRule, 1_000, membersAt, { changing: 3 })).toEqual([]);
  });
});
