import { describe, expect, it } from 'vitest';
import type { Health, HealthReason } from '../../api/health.ts';
import {
  crashedWith,
  follows,
  leads,
  sampleNowMs as nowMs,
  paused,
  type SampleMember,
  sampleMembers,
  sampleSeen,
  stopped,
} from '../../supervisor/testing/sample-ensemble.ts';
import { EnsembleWatch } from './ensemble-watch.ts';
import { currentLeader } from './scene.ts';

const lost: SampleMember = { report: { leader: null, serving: false } };
const crashed = crashedWith();
const starting: SampleMember = { process: { kind: 'starting', pid: 1 } };
const silent: SampleMember = { ageMs: 1_600 };

const table: readonly {
  readonly name: string;
  readonly members: readonly SampleMember[];
  readonly level: Health['level'];
  readonly working: number;
  readonly tolerance: number;
  readonly reasons: readonly Partial<HealthReason>[];
}[] = [
  {
    name: 'all work',
    members: [leads, follows, follows],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
  {
    name: 'five work',
    members: [leads, follows, follows, follows, follows],
    level: 'healthy',
    working: 5,
    tolerance: 2,
    reasons: [],
  },
  {
    name: 'one of one works',
    members: [leads],
    level: 'healthy',
    working: 1,
    tolerance: 0,
    reasons: [],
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
    name: 'the leader crashed and nobody was elected yet',
    members: [crashed, follows, follows],
    level: 'noQuorum',
    working: 0,
    tolerance: 0,
    reasons: [{ kind: 'noLeader' }, { kind: 'memberDown', member: 1, state: 'crashed' }],
  },
  {
    name: 'the leader is paused: alive, and working is another word',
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
    name: 'everything is down',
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
    name: 'everything starts',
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
    name: 'a member has said nothing for over a second and a half',
    members: [leads, follows, silent],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberSilent', member: 3, silentMs: 1_600 }],
  },
  {
    name: 'a member said something just in time',
    members: [leads, follows, { ageMs: 1_500 }],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
  {
    name: 'an old leader, cut off, still believes in itself',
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
    name: 'a leader that nobody follows',
    members: [leads, lost, lost],
    level: 'noQuorum',
    working: 1,
    tolerance: 0,
    reasons: [{ kind: 'noQuorum', working: 1, needed: 2 }],
  },
  {
    name: 'a new leader that has not heard yet what its followers hold',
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
    name: 'a follower misses entries by the leader’s account',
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
    name: 'a follower has not applied what it has',
    members: [leads, { report: { commit: 9_000, applied: 100 } }, follows],
    level: 'degraded',
    working: 2,
    tolerance: 0,
    reasons: [{ kind: 'memberLagging', member: 2, behind: 8_900 }],
  },
  {
    name: 'a member does not hear another that works',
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
    name: 'not hearing a member that is down is no cut link',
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
    name: 'trees differ at one index',
    members: [leads, follows, { report: { digest: 'bb' } }],
    level: 'degraded',
    working: 3,
    tolerance: 1,
    reasons: [{ kind: 'diverged', member: 3, index: 100, majority: [1, 2] }],
  },
  {
    name: 'trees at different indexes are not compared',
    members: [leads, follows, { report: { digest: 'bb', applied: 99 } }],
    level: 'healthy',
    working: 3,
    tolerance: 1,
    reasons: [],
  },
];

/** Looked at twice, as what may pass has to last, and a leader has to be confirmed. */
function judge(members: readonly SampleMember[]): Health {
  const seen = sampleSeen(sampleMembers(members));
  const watch = new EnsembleWatch();
  watch.look(seen, nowMs - 1_000);
  return watch.health(seen, nowMs);
}

describe('the verdict', () => {
  it.each(table)('$name', ({ members, level, working, tolerance, reasons }) => {
    expect(judge(members)).toMatchObject({ level, working, total: members.length, tolerance, reasons });
  });

  it('remembers since when the level, and each trouble, is what it is', () => {
    const watch = new EnsembleWatch();
    const seen = sampleSeen(sampleMembers([leads, follows, stopped]));
    watch.look(seen, nowMs - 500);
    expect(watch.health(seen, nowMs)).toMatchObject({
      sinceMs: nowMs - 500,
      reasons: [{ kind: 'memberDown', sinceMs: nowMs - 500 }],
    });
    expect(watch.health(sampleSeen(sampleMembers([leads, follows, follows])), nowMs).sinceMs).toBe(nowMs);
  });
});

describe('the leader', () => {
  it('is the one of the newest term', () => {
    const members = sampleMembers([
      { report: { role: 'leader', term: 4 } },
      { report: { role: 'leader', term: 5 } },
      lost,
    ]);
    expect(currentLeader(sampleSeen(members), nowMs)).toEqual({ id: 2, term: 5 });
  });

  it('is nobody once it is silent', () => {
    const members = sampleMembers([{ ...leads, ageMs: 1_600 }, follows, follows]);
    expect(currentLeader(sampleSeen(members), nowMs)).toBeNull();
    // Whoever did not look for a second could not hear it either.
    expect(currentLeader(sampleSeen(members, { heldUpMs: 1_000 }), nowMs)).not.toBeNull();
  });
});

it('reports no quorum when only the old voters of a membership change have a majority', () => {
  const outgoing = [1, 2, 3].map((id) => ({ id, incarnation: String(id) }));
  const membership = { voters: outgoing.slice(1), outgoing, learners: [], removed: [] };
  const joint = { report: { ...lost.report, membership } };
  const { reasons } = new EnsembleWatch().health(sampleSeen(sampleMembers([joint, joint, crashed])), nowMs);
  expect(reasons).toContainEqual(expect.objectContaining({ kind: 'noQuorum', working: 1, needed: 2 }));
});
