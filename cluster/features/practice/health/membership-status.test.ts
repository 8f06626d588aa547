import { describe, expect, it } from 'vitest';
import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { MembershipStatus } from '#api/ensemble/membership.ts';
import {
  sampleNowMs as nowMs,
  type SampleMember,
  sampleMembers,
  sampleObservedState,
} from '#control/supervisor/testing/sample-ensemble.ts';
import type { ObservedState } from './context.ts';
import { HealthMonitor } from './health-monitor.ts';

/** Member 1 is the leader. A null report means that the member is stopped. */
function ensembleOf(
  ...members: readonly (readonly [membership: MembershipStatus, report?: Partial<MemberReport> | null])[]
): readonly SampleMember[] {
  return members.map(([membership, report = {}], index) => ({
    membership,
    ...(report === null ? { process: { kind: 'stopped' } } : {}),
    report: report === null ? null : { ...(index === 0 ? { role: 'leader' } : {}), ...report },
  }));
}

const evaluate = (members: readonly SampleMember[], changes: Partial<ObservedState> = {}) =>
  new HealthMonitor().health(sampleObservedState(sampleMembers(members), changes), nowMs);

describe('health by membership status', () => {
  it('counts voters, not learners', () => {
    expect(evaluate(ensembleOf(['voter'], ['learner'], ['learner']))).toMatchObject({
      level: 'healthy',
      working: 1,
      total: 1,
      tolerance: 0,
    });
  });

  it('is stopped when only learners are running', () => {
    expect(evaluate(ensembleOf(['voter', null], ['learner'], ['voter', null]))).toMatchObject({
      level: 'stopped',
      working: 0,
      total: 2,
    });
  });

  it('is degraded after a forced recovery until lost members are replaced', () => {
    expect(evaluate(ensembleOf(['voter'], ['lost', null]))).toMatchObject({
      level: 'degraded',
      working: 1,
      total: 1,
      reasons: [{ kind: 'memberLost', member: 2 }],
    });
  });

  it('excludes a voter that an unfinished change has already removed', () => {
    const identity = { id: 1, incarnation: '1' };
    const membership = {
      voters: [identity],
      outgoing: [],
      learners: [],
      removed: [{ id: 2, incarnation: '2' }],
    };
    const members = ensembleOf(['voter', { membership }], ['voter', null]);
    expect(evaluate(members)).toMatchObject({ level: 'noQuorum', total: 2 });
    const unfinished = { kind: 'replace', member: 2 };
    expect(evaluate(members, { unfinished })).toMatchObject({ level: 'degraded', working: 1, total: 1 });
  });

  it('ignores a joining member', () => {
    expect(evaluate(ensembleOf(['voter'], ['creating', null]))).toMatchObject({
      level: 'healthy',
      reasons: [],
    });
  });

  it('lists self-reported problems, most severe first', () => {
    const members = ensembleOf(
      ['voter'],
      ['voter', { repairing: true, disk: { kind: 'full', sinceMs: 1 } }],
      ['voter', { fenced: 'it differed at entry 7', serving: false }],
    );
    expect(evaluate(members)).toMatchObject({
      level: 'degraded',
      working: 2,
      reasons: [
        { kind: 'memberFenced', member: 3, reason: 'it differed at entry 7' },
        { kind: 'diskError', member: 2, disk: 'full' },
        { kind: 'memberRepairing', member: 2 },
      ],
    });
  });

  it('is degraded while a change waits for the operator', () => {
    const unfinished = { kind: 'replace', member: 2 };
    expect(evaluate(ensembleOf(['voter'], ['voter'], ['voter']), { unfinished })).toMatchObject({
      level: 'degraded',
      reasons: [{ kind: 'changeUnfinished', change: 'replace', member: 2 }],
    });
  });

  it('counts a voter that has no process', () => {
    const voters = [1, 2, 3, 4].map((id) => ({ id, incarnation: String(id) }));
    const membership = { voters, outgoing: [], learners: [], removed: [] };
    const members = ensembleOf(['voter', { membership }], ['voter', { membership }], ['voter', null]);
    expect(evaluate(members)).toMatchObject({
      level: 'noQuorum',
      working: 2,
      total: 4,
      reasons: [
        { kind: 'noQuorum', working: 2, needed: 3 },
        { kind: 'memberDown', member: 3 },
      ],
    });
  });

  it('stays healthy with informational findings', () => {
    const pending = [{ member: 2, settings: ['preVote'] }];
    expect(evaluate(ensembleOf(['voter'], ['voter'], ['voter']), { pending })).toMatchObject({
      level: 'healthy',
      reasons: [{ kind: 'restartPending', member: 2, settings: ['preVote'] }],
    });
  });
});
