import { describe, expect, it } from 'vitest';
import {
  crashedWith,
  follows,
  leads,
  paused,
  type SampleMember,
} from '../../supervisor/testing/sample-ensemble.ts';
import { watched } from '../../supervisor/testing/watched.ts';
import { load, sessions } from './clients.ts';
import { clocks } from './clocks.ts';
import { disks } from './disks.ts';
import { divergence } from './divergence.ts';
import { elections } from './elections.ts';
import { removedMembers } from './membership.ts';
import { pace } from './pace.ts';
import { processes } from './processes.ts';
import { progress } from './progress.ts';

const reports = (report: SampleMember['report'] = {}): SampleMember => ({ report });

describe('progress rule', () => {
  const behindBy = (count: number, applied: number): SampleMember =>
    reports({ commit: applied + count, persisted: applied + count, last: applied + count, applied });

  it('reports a stall after two seconds without applying, even one entry behind', () => {
    const at = () => [leads, behindBy(1, 100), follows];
    expect(watched(progress, 1_800, at)).toEqual([]);
    expect(watched(progress, 2_000, at)).toEqual([
      { kind: 'applyStalled', member: 2, applied: 100, behind: 1 },
    ]);
  });

  it('reports lag if the member is waiting for its disk or the leader', () => {
    const at = () => [leads, reports({ commit: 100, persisted: 90, applied: 90 }), follows];
    expect(watched(progress, 2_000, at)).toEqual([{ kind: 'memberLagging', member: 2, behind: 10 }]);
  });

  it('ignores a member that is making progress', () => {
    expect(watched(progress, 9_000, (afterMs) => [leads, behindBy(4_000, afterMs), follows])).toEqual([]);
  });

  it('resets the timer when the member catches up', () => {
    const at = (afterMs: number) => [leads, behindBy(afterMs === 1_000 ? 0 : 1, 100), follows];
    expect(watched(progress, 2_800, at)).toEqual([]);
    expect(watched(progress, 3_200, at)).toHaveLength(1);
  });

  it('detects stalls without a leader', () => {
    expect(watched(progress, 2_000, () => [crashedWith(), behindBy(3, 100), behindBy(3, 100)])).toMatchObject(
      [
        { kind: 'applyStalled', member: 2 },
        { kind: 'applyStalled', member: 3 },
      ],
    );
  });
});

describe('slow disk rule', () => {
  const fsync = (medianMs: number, fsyncs = 20): SampleMember =>
    reports({ fsyncTypicalMs: medianMs, fsyncP99Ms: medianMs * 2, fsyncs });

  it('reports a disk that is slower than the others', () => {
    expect(watched(disks, 0, () => [leads, fsync(420), fsync(3)])).toEqual([
      { kind: 'slowDisk', member: 2, fsyncP99Ms: 840, othersMs: 6 },
    ]);
  });

  it('ignores a busy machine and too few samples', () => {
    expect(watched(disks, 0, () => [fsync(300), fsync(420), fsync(200)])).toEqual([]);
    expect(watched(disks, 0, () => [leads, fsync(420, 3), fsync(3)])).toEqual([]);
    const heldUp = reports({ fsyncTypicalMs: 420, fsyncs: 20, loopLagMs: 200 });
    expect(watched(disks, 0, () => [leads, heldUp, fsync(3)])).toEqual([]);
  });

  it('uses the configured threshold', () => {
    const at = () => [leads, fsync(60), fsync(3)];
    expect(watched(disks, 0, at)).toEqual([]);
    expect(watched(disks, 0, at, { slowDiskMs: 50 })).toHaveLength(1);
  });

  it('reports all disks if every fsync takes seconds', () => {
    const all = (medianMs: number, fsyncs: number) => () => [1, 2, 3].map(() => fsync(medianMs, fsyncs));
    expect(watched(disks, 0, all(2_000, 4))).toMatchObject([{ member: 1 }, { member: 2 }, { member: 3 }]);
    expect(watched(disks, 0, all(2_000, 1))).toEqual([]);
    expect(watched(disks, 0, all(900, 10))).toEqual([]);
    expect(watched(disks, 0, all(60, 20), { slowDiskMs: 50 })).toHaveLength(3);
  });

  it('reports a hung write before it completes', () => {
    const at = () => [leads, reports({ last: 101, persisted: 100 }), fsync(3)];
    expect(watched(disks, 800, at)).toEqual([]);
    expect(watched(disks, 1_400, at)).toEqual([
      { kind: 'slowDisk', member: 2, fsyncP99Ms: 1_400, othersMs: 6 },
    ]);
  });

  it('tolerates one slow write on a busy machine', () => {
    const waits = reports({ last: 101, persisted: 100, fsyncTypicalMs: 20, fsyncs: 4 });
    const at = () => [fsync(300), waits, fsync(300)];
    expect(watched(disks, 1_100, at)).toEqual([]);
    expect(watched(disks, 4_000, at)).toMatchObject([{ member: 2 }]);
  });
});

describe('clock skew rule', () => {
  /** Sets the clock offset and report latency of member 2. */
  const clock = (offsetMs: number, delayMs: (afterMs: number) => number) => (afterMs: number) => [
    leads,
    reports({ wallMs: 5_000_000 + afterMs - 100 + offsetMs - delayMs(afterMs) }),
  ];

  it('takes the offset from the fastest report', () => {
    const late = (afterMs: number) => (afterMs % 1_000 === 0 ? 0 : 700);
    const [ahead] = watched(clocks, 4_000, clock(3_600_000, late));
    expect(ahead).toEqual({ kind: 'clockOff', member: 2, offsetMs: 3_600_000 });
    expect(watched(clocks, 4_000, clock(-5_000, late))).toMatchObject([{ offsetMs: -5_000 }]);
  });

  it('clears as soon as the clock is corrected', () => {
    const set = (afterMs: number) => clock(afterMs < 3_900 ? 3_600_000 : 0, () => 0)(afterMs);
    expect(watched(clocks, 3_800, set)).toHaveLength(1);
    expect(watched(clocks, 4_000, set)).toEqual([]);
  });

  it('ignores delayed reports', () => {
    expect(
      watched(
        clocks,
        4_000,
        clock(0, (afterMs) => (afterMs % 2_000 === 0 ? 0 : 9_000)),
      ),
    ).toEqual([]);
  });
});

describe('election storm rule', () => {
  const inTerm = (term: number) => [reports({ term }), reports({ term }), reports({ term })];

  it('reports rapidly increasing terms', () => {
    const [storm] = watched(elections, 6_000, (afterMs) => inTerm(5 + Math.floor(afterMs / 400)));
    expect(storm).toEqual({ kind: 'electionStorm', termsPerMinute: 64, term: 20 });
  });

  it('ignores a single jump in the term', () => {
    expect(watched(elections, 3_000, (afterMs) => inTerm(afterMs < 1_000 ? 5 : 500))).toEqual([]);
  });
});

describe('divergence rule', () => {
  it('reports the member that differs from the majority, even the leader', () => {
    const at = () => [reports({ role: 'leader', digest: 'bb' }), follows, follows];
    expect(watched(divergence, 0, at)).toEqual([
      { kind: 'diverged', member: 1, index: 100, majority: [2, 3] },
    ]);
  });

  it('reports both sides if neither is a majority', () => {
    expect(watched(divergence, 0, () => [leads, reports({ digest: 'bb' }), crashedWith()])).toMatchObject([
      { member: 1, majority: [] },
      { member: 2, majority: [] },
    ]);
  });

  it('does not compare others with a member known to have diverged', () => {
    const at = (afterMs: number) => [
      reports({ role: 'leader', applied: afterMs === 0 ? 100 : 900 }),
      reports({ applied: afterMs === 0 ? 100 : 500 }),
      reports({ applied: afterMs === 0 ? 100 : 500, digest: 'bb' }),
    ];
    expect(watched(divergence, 400, at)).toMatchObject([{ member: 3, index: 100, majority: [1, 2] }]);
  });

  it('keeps the finding until the member has a new incarnation', () => {
    const at = (back: number) => (afterMs: number) => [
      reports({ role: 'leader', applied: 100 + afterMs }),
      reports({ applied: 100 + afterMs }),
      reports({ applied: 100 + afterMs / 2, digest: 'bb', incarnation: afterMs < back ? '1' : '2' }),
    ];
    expect(watched(divergence, 1_000, at(9_000))).toMatchObject([{ member: 3, index: 100 }]);
    expect(watched(divergence, 1_000, at(800))).toEqual([]);
  });

  it('compares checkpoints when the applied indexes differ', () => {
    const checked = (digest: string, applied: number) =>
      reports({ applied, digest: String(applied), checkpoint: { index: 1_000, digest } });
    expect(
      watched(divergence, 0, () => [checked('a', 1_001), checked('b', 1_002), checked('a', 1_003)]),
    ).toEqual([{ kind: 'diverged', member: 2, index: 1_000, majority: [1, 3] }]);
  });
});

describe('process rules', () => {
  it('report repeated crashes as a crash loop, with the exit message', () => {
    const at = (afterMs: number) => [leads, afterMs % 1_000 < 600 ? follows : crashedWith('defect', 'Why.')];
    expect(watched(processes, 1_800, at)).toMatchObject([
      { kind: 'memberDown', state: 'crashed', words: 'Why.' },
    ]);
    expect(watched(processes, 2_800, at)).toEqual([
      { kind: 'crashLoop', member: 2, crashes: 3, withinMs: 2_000, words: 'Why.' },
    ]);
  });

  it('give a resumed member time to report', () => {
    const silentSince = (pausedMs: number) => (afterMs: number) => [
      leads,
      afterMs < pausedMs ? { ...paused, ageMs: afterMs } : { ageMs: afterMs },
    ];
    expect(watched(processes, 5_200, silentSince(5_000))).toEqual([]);
    expect(watched(processes, 9_000, silentSince(5_000))).toMatchObject([
      { kind: 'memberSilent', member: 2 },
    ]);
    expect(watched(processes, 5_200, silentSince(0))).toMatchObject([{ kind: 'memberSilent', member: 2 }]);
  });

  it('do not count deliberate kills as a crash loop', () => {
    const killed = crashedWith(null, null, { killed: true });
    const at = (afterMs: number) => [leads, afterMs % 1_000 < 600 ? follows : killed];
    expect(watched(processes, 2_800, at)).toMatchObject([{ kind: 'memberDown' }]);
  });

  it('do not report a crash loop for a member that was already down', () => {
    expect(watched(processes, 9_000, () => [leads, crashedWith()])).toMatchObject([{ kind: 'memberDown' }]);
  });

  it.each([
    ['directoryVanished', 'missing'],
    ['notInitialised', 'elsewhere'],
    ['corrupt', 'damaged'],
    ['olderCopy', 'outdated'],
  ])('map the error code %s to the directory problem %s', (code, problem) => {
    expect(watched(processes, 0, () => [leads, crashedWith(code, 'Why.')])).toEqual([
      { kind: 'directoryRefused', member: 2, problem, words: 'Why.' },
    ]);
  });

  it('report starvation if only one member has event loop lag', () => {
    const held = (lagMs: number) => reports({ loopLagMs: lagMs });
    expect(watched(pace, 4_000, () => [held(3), held(180)])).toEqual([
      { kind: 'starved', member: 2, loopLagMs: 180, othersMs: 3 },
    ]);
    expect(watched(pace, 4_000, () => [held(90), held(180)])).toEqual([]);
  });
});

describe('client rules', () => {
  it('report overload with the busiest clients', () => {
    const busiest = [{ client: '127.0.0.1:1', session: '0x1', perSecond: 9_000 }];
    const busy = reports({ unanswered: 900, latencyP99Ms: 1_200, requestsPerSecond: 9_100, busiest });
    const scene = (members: readonly SampleMember[]) =>
      watched({ ...load, start: null, remember: () => null }, 0, () => members);
    expect(scene([leads, busy])).toEqual([
      { kind: 'overload', member: 2, waiting: 900, latencyP99Ms: 1_200, perSecond: 9_100, clients: busiest },
    ]);
    expect(scene([crashedWith(), busy])).toEqual([]);
    const lively = reports({ unanswered: 384, latencyP99Ms: 31, requestsPerSecond: 40_000 });
    const few = reports({ outstanding: 90, latencyP99Ms: 13_000 });
    expect(scene([leads, lively, few])).toMatchObject([{ member: 3, waiting: 90 }]);
    const links = [{ id: 1, heardMsAgo: 40, roundTripMs: 0.5, losses: 5 }];
    expect(scene([leads, reports({ outstanding: 90, latencyP99Ms: 13_000, links })])).toEqual([]);
  });

  it('sum expired sessions across leaders', () => {
    const at = (expired: readonly [number, number]) => (afterMs: number) => [
      reports({ role: 'leader', sessions: 10, sessionsExpired: afterMs < 1_000 ? 70 : expired[0] }),
      reports({ sessionsExpired: afterMs < 1_000 ? 5 : expired[1] }),
    ];
    expect(watched(sessions, 2_000, at([73, 7]))).toEqual([
      { kind: 'sessionsExpiring', expired: 5, withinMs: 30_000, left: 10 },
    ]);
    expect(watched(sessions, 2_000, at([72, 5]))).toEqual([]);
    expect(watched(sessions, 40_000, at([73, 7]))).toEqual([]);
  });
});

describe('removed member rule', () => {
  const at = () => [leads, reports({ knocks: [{ id: 3, heardMsAgo: 300 }] })];

  it('reports a removed member that contacts the ensemble', () => {
    expect(watched(removedMembers, 0, at)).toEqual([{ kind: 'removedKnocks', member: 3, heardBy: [2] }]);
  });

  it('ignores messages sent during the removal', () => {
    expect(watched(removedMembers, 1_000, at, { changing: 3 })).toEqual([]);
  });
});
