import { describe, expect, it } from 'vitest';
import {
  follows,
  leads,
  paused,
  type SampleMember,
  sampleMembers,
  sampleObservedState,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { HealthMonitor } from './health-monitor.ts';

/** Each step is one round of reports. */
function run(...steps: readonly (readonly SampleMember[])[]) {
  const monitor = new HealthMonitor('zookeeper');
  const rounds = steps.map((members, index) => {
    const atMs = 10_000 + 250 * index;
    const state = sampleObservedState(sampleMembers(members, atMs));
    return { events: monitor.update(state, atMs), health: monitor.health(state, atMs) };
  });
  const kinds = rounds.slice(1).flatMap(({ events }) => events.map(({ kind }) => kind));
  return { health: rounds.at(-1)?.health, leaderEvents: kinds.filter((kind) => kind.startsWith('leader')) };
}

const listing = (...ids: number[]) => ({
  membership: {
    voters: ids.map((id) => ({ id, incarnation: String(id) })),
    learners: [],
    outgoing: [],
    removed: [],
  },
});

describe('the health of ZooKeeper servers', () => {
  it('counts no standalone server', () => {
    const standalone: SampleMember = {
      report: { role: 'candidate', serving: false, isStandalone: true, ...listing() },
    };
    expect(run([leads, follows, standalone]).health).toMatchObject({
      level: 'degraded',
      working: 2,
      tolerance: 0,
      reasons: [{ kind: 'memberStandalone', member: 3 }],
    });
  });

  it('counts no follower that the leader does not list as a voter', () => {
    const members = [
      { report: { role: 'leader' as const, ...listing(1, 2) } },
      { report: listing(2, 1) },
      follows,
    ];
    expect(run(members).health).toMatchObject({
      level: 'degraded',
      working: 2,
      reasons: [{ kind: 'serverListDiffers', member: 3, listed: '1, 2, 3', expected: '1, 2' }],
    });
  });

  it('is degraded by different trees and by a server that refuses sessions', () => {
    const members = [leads, { report: { znodes: 213 } }, { report: { refusal: 'closed' } }];
    expect(run(members, members).health).toMatchObject({
      level: 'degraded',
      reasons: [{ kind: 'treesDiffer' }, { kind: 'clientsRefused', member: 3 }],
    });
  });
});

describe('a leader that misses its reports', () => {
  const all = [leads, follows, follows];
  const late = (member: SampleMember): SampleMember => ({ ...member, ageMs: 2_000 });

  it('remains the leader while it has followers', () => {
    const silent = [late(leads), follows, follows];
    expect(run(all, silent).health).toMatchObject({
      level: 'degraded',
      reasons: [{ kind: 'memberUnresponsive', member: 1, isLeader: true }],
    });
    expect(run(all, silent, all).leaderEvents).toEqual([]);
  });

  it('leaves no failure tolerance, however many followers it has', () => {
    const followers = [follows, follows, follows, follows];
    expect(run([leads, ...followers], [late(leads), ...followers]).health).toMatchObject({
      working: 4,
      tolerance: 0,
    });
  });

  it('is not lost if no server reports at all', () => {
    expect(run(all, all.map(late), all).leaderEvents).toEqual([]);
  });

  it('is lost when its followers leave', () => {
    const looking: SampleMember = { report: { role: 'candidate', serving: false, leader: null } };
    expect(run(all, [late(leads), looking, looking]).leaderEvents).toEqual(['leaderLost']);
  });

  it('is not elected again if it returns in the same epoch', () => {
    expect(run(all, [paused, follows, follows], all).leaderEvents).toEqual(['leaderLost', 'leaderResumed']);
  });
});
