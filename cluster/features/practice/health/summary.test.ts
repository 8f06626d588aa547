import { describe, expect, it } from 'vitest';
import type { Health, HealthReason } from '#api/findings/health.ts';
import {
  crashedWith,
  follows,
  leads,
  sampleNowMs as nowMs,
  paused,
  type SampleMember,
  sampleMembers,
  sampleObservedState,
  stopped,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { currentLeader } from './context.ts';
import { HealthMonitor } from './health-monitor.ts';

const leaderless: SampleMember = { report: { leader: null, serving: false } };
const crashed = crashedWith();
const starting: SampleMember = { process: { kind: 'starting', pid: 1 } };
const unresponsive: SampleMember = { ageMs: 1_600 };

const table: readonly {
  readonly name: string;
  readonly members: readonly SampleMember[];
  readonly level: Health['level'];
  readonly working: number;
  readonly tolerance: number;
  readonly reasons: readonly Partial<HealthReason>[];
}[] = [
  {
    name: 'three healthy members',
    members: [leads, follows, follows],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
  {
    name: 'five healthy members',
    members: [leads, follows, follows, follows, follows],
    level: 'healthy',
    working: 5,
    tolerance: 2,
    reasons: [],
  },
  {
    name: 'a single healthy member',
    members: [leads],
    level: 'healthy',
    working: 1,
    tolerance: 0,
    reasons: [],
  },
  {
    name: 'late answers leave the quorum unknown',
    members: [leads, unresponsive, stopped],
    level: 'noQuorum',
    working: 1,
    tolerance: 0,
    reasons: [{ kind: 'noQuorum', unresponsive: 1 }, { kind: 'memberDown' }, { kind: 'memberUnresponsive' }],
  },
  {
    name: 'a follower is stopped',
    members: [leads, follows, stopped],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberDown', member: 3, state: 'stopped' }],
  },
  {
    name: 'the leader crashed and has no successor yet',
    members: [crashed, follows, follows],
    level: 'noQuorum',
    working: 0,
    tolerance: 0,
    reasons: [{ kind: 'noLeader' }, { kind: 'memberDown', member: 1, state: 'crashed' }],
  },
  {
    name: 'the leader is paused',
    members: [{ ...leads, ...paused }, follows, follows],
    level: 'noQuorum',
    working: 0,
    tolerance: 0,
    reasons: [{ kind: 'noLeader' }, { kind: 'memberPaused', member: 1 }],
  },
  {
    name: 'two of three are down',
    members: [leads, crashed, stopped],
    level: 'noQuorum',
    working: 1,
    tolerance: 0,
    reasons: [
      { kind: 'noQuorum', working: 1, needed: 2 },
      { kind: 'memberDown', member: 2, state: 'crashed' },
      { kind: 'memberDown', member: 3, state: 'stopped' },
    ],
  },
  {
    name: 'all members are down',
    members: [stopped, crashed, stopped],
    level: 'stopped',
    working: 0,
    tolerance: 0,
    reasons: [
      { kind: 'noQuorum', working: 0, needed: 2 },
      { kind: 'memberDown', member: 1, state: 'stopped' },
      { kind: 'memberDown', member: 2, state: 'crashed' },
      { kind: 'memberDown', member: 3, state: 'stopped' },
    ],
  },
  {
    name: 'all members are starting',
    members: [starting, starting, starting],
    level: 'noQuorum',
    working: 0,
    tolerance: 0,
    reasons: [
      { kind: 'noQuorum', working: 0, needed: 2 },
      { kind: 'memberDown', member: 1, state: 'starting' },
      { kind: 'memberDown', member: 2, state: 'starting' },
      { kind: 'memberDown', member: 3, state: 'starting' },
    ],
  },
  {
    name: 'a member has not reported for over 1.5 s',
    members: [leads, follows, unresponsive],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberUnresponsive', member: 3, silentMs: 1_600 }],
  },
  {
    name: 'a member reported exactly at the timeout',
    members: [leads, follows, { ageMs: 1_500 }],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
  {
    name: 'an isolated former leader still claims leadership',
    members: [
      { report: { role: 'leader', term: 4, leader: 1 } },
      { report: { role: 'leader', leader: 2 } },
      { report: { leader: 2 } },
    ],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [],
  },
  {
    name: 'a leader has no followers',
    members: [leads, leaderless, leaderless],
    level: 'noQuorum',
    working: 1,
    tolerance: 0,
    reasons: [{ kind: 'noQuorum', working: 1, needed: 2 }],
  },
  {
    name: 'a new leader does not know the match indexes yet',
    members: [
      {
        report: {
          role: 'leader',
          commit: 9_000,
          applied: 9_000,
          followers: [{ id: 2, match: 0, next: 9_001, silentMs: 0, mode: 'probe' }],
        },
      },
      { report: { persisted: 9_000, commit: 9_000, applied: 9_000 } },
      { report: { persisted: 9_000, commit: 9_000, applied: 9_000 } },
    ],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
  {
    name: 'the leader reports a lagging follower',
    members: [
      {
        report: {
          role: 'leader',
          commit: 9_000,
          applied: 9_000,
          followers: [{ id: 3, match: 1_000, next: 1_001, silentMs: 0, mode: 'replicate' }],
        },
      },
      follows,
      follows,
    ],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberLagging', member: 3, behind: 8_900 }],
  },
  {
    name: 'a follower has not applied its committed entries',
    members: [leads, { report: { commit: 9_000, applied: 100 } }, follows],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberLagging', member: 2, behind: 8_900 }],
  },
  {
    name: 'a member receives nothing from a running peer',
    members: [
      leads,
      follows,
      { report: { links: [{ id: 2, heardMsAgo: 2_500, roundTripMs: null, losses: 0 }] } },
    ],
    level: 'degraded',
    working: 3,
    tolerance: 0,
    reasons: [{ kind: 'linkCut', from: 2, to: 3 }],
  },
  {
    name: 'a link to a stopped member is not reported as cut',
    members: [
      leads,
      stopped,
      { report: { links: [{ id: 2, heardMsAgo: 2_500, roundTripMs: null, losses: 0 }] } },
    ],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberDown', member: 2, state: 'stopped' }],
  },
  {
    name: 'digests differ at the same index',
    members: [leads, follows, { report: { digest: 'bb' } }],
    level: 'degraded',
    working: 3,
    tolerance: 1,
    reasons: [{ kind: 'diverged', member: 3, index: 100, majority: [1, 2] }],
  },
  {
    name: 'digests at different indexes are not compared',
    members: [leads, follows, { report: { digest: 'bb', applied: 99 } }],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
];

/** Samples twice, to pass the debounce delays and the leader confirmation time. */
function evaluate(members: readonly SampleMember[]): Health {
  const observed = sampleObservedState(sampleMembers(members));
  const monitor = new HealthMonitor();
  monitor.update(observed, nowMs - 1_000);
  return monitor.health(observed, nowMs);
}

describe('overall health', () => {
  it.each(table)('$name', ({ members, level, working, tolerance, reasons }) => {
    expect(evaluate(members)).toMatchObject({ level, working, total: members.length, tolerance, reasons });
  });

  it('tracks when the level and each finding started', () => {
    const monitor = new HealthMonitor();
    const observed = sampleObservedState(sampleMembers([leads, follows, stopped]));
    monitor.update(observed, nowMs - 500);
    expect(monitor.health(observed, nowMs)).toMatchObject({
      sinceMs: nowMs - 500,
      reasons: [{ kind: 'memberDown', sinceMs: nowMs - 500 }],
    });
    expect(monitor.health(sampleObservedState(sampleMembers([leads, follows, follows])), nowMs).sinceMs).toBe(
      nowMs,
    );
  });
});

describe('currentLeader', () => {
  it('returns the leader with the highest term', () => {
    const members = sampleMembers([
      { report: { role: 'leader', term: 4 } },
      { report: { role: 'leader', term: 5 } },
      leaderless,
    ]);
    expect(currentLeader(sampleObservedState(members), nowMs)).toEqual({ id: 2, term: 5 });
  });

  it('returns null once the leader stops reporting', () => {
    const members = sampleMembers([{ ...leads, ageMs: 1_600 }, follows, follows]);
    expect(currentLeader(sampleObservedState(members), nowMs)).toBeNull();
    // Supervisor lag extends the timeout.
    expect(currentLeader(sampleObservedState(members, { supervisorLagMs: 1_000 }), nowMs)).not.toBeNull();
  });
});

it('reports no quorum when only the old voters of a membership change have a majority', () => {
  const outgoing = [1, 2, 3].map((id) => ({ id, incarnation: String(id) }));
  const membership = { voters: outgoing.slice(1), outgoing, learners: [], removed: [] };
  const joint = { report: { ...leaderless.report, membership } };
  const { reasons } = new HealthMonitor().health(
    sampleObservedState(sampleMembers([joint, joint, crashed])),
    nowMs,
  );
  expect(reasons).toContainEqual(expect.objectContaining({ kind: 'noQuorum', working: 1, needed: 2 }));
});
