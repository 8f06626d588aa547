import { describe, expect, it } from 'vitest';
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import type { MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import type { MembershipStatus } from '#api/ensemble/membership.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { sampleReport } from '#control/supervisor/testing/sample-report.ts';
import { defaultTiming } from '#engine/member/protocol/member-messages.ts';
import { type PlanContext, planChange } from './plan-change.ts';

interface Case {
  readonly statuses?: readonly MembershipStatus[];
  readonly down?: readonly number[];
  readonly report?: Partial<MemberReport>;
  readonly record?: Partial<EnsembleRecord>;
  readonly leader?: number | null;
}

const incarnationOf = (id: number): number => id;

/** Member 1 leads; the others follow, unless they are down. */
function contextOf({ statuses = ['voter', 'voter', 'voter'], down = [], ...overrides }: Case): PlanContext {
  const ids = statuses.map((_, index) => index + 1);
  const withStatus = (status: MembershipStatus) =>
    ids.filter((id) => statuses[id - 1] === status).map((id) => ({ id, incarnation: String(id) }));
  const report = sampleReport({
    role: 'leader',
    followers: ids.slice(1).map((id) => ({ id, match: 100, next: 101, silentMs: 0, mode: 'replicate' })),
    membership: {
      voters: withStatus('voter'),
      outgoing: [],
      learners: withStatus('learner'),
      removed: withStatus('lost'),
    },
    ...overrides.report,
  });
  const members: MemberView[] = ids.map((id) => ({
    id,
    clientPort: id,
    peerPort: id,
    adminPort: 0,
    dataFolder: '',
    logFile: '',
    membership: statuses[id - 1] ?? 'voter',
    process: down.includes(id) ? { kind: 'stopped' } : { kind: 'up', pid: id },
    blocked: { to: [], from: [] },
    report: id === 1 ? report : sampleReport(),
    reportedAtMs: 0,
  }));
  const record: EnsembleRecord = {
    engine: 'raft',
    state: 'created',
    name: 'test',
    clusterId: 1,
    secret: '0'.repeat(64),
    timing: defaultTiming,
    settings: defaultSettings,
    clientPortBase: 0,
    members: members.map(({ id, clientPort, peerPort, adminPort, membership: status }) => ({
      id,
      clientPort,
      peerPort,
      adminPort,
      membership: status,
      incarnation: incarnationOf(id),
    })),
    removed: [],
    recoveredTerm: 0,
    change: null,
    autopilot: [],
    ...overrides.record,
  };
  const leader = overrides.leader === undefined ? 1 : overrides.leader;
  return { record, view: { leader, members }, path: '/data', nowMs: Date.UTC(2026, 0, 1) };
}

const reasonsOf = (request: ChangeRequest, scenario: Case) =>
  planChange(request, contextOf(scenario)).plan.refusals.map(({ code, facts }) => facts['reason'] ?? code);

const pendingSteps = (request: ChangeRequest, scenario: Case) =>
  planChange(request, contextOf(scenario)).plan.steps.flatMap(({ step, done }) => (done ? [] : [step]));

describe('change validation', () => {
  const table: readonly [string, ChangeRequest, Case, readonly unknown[]][] = [
    ['allows removing a follower', { kind: 'remove', member: 2 }, {}, []],
    ['rejects an unknown member', { kind: 'remove', member: 9 }, {}, ['unknownMember']],
    ['rejects a change without a leader', { kind: 'add', promote: false }, { leader: null }, ['noQuorum']],
    [
      'rejects a removal that would lose quorum',
      { kind: 'remove', member: 2 },
      { down: [3] },
      ['wouldLoseQuorum'],
    ],
    ['allows removing a member that is down', { kind: 'remove', member: 3 }, { down: [3] }, []],
    [
      'rejects replacing the only voter',
      { kind: 'replace', member: 1 },
      { statuses: ['voter'] },
      ['lastVoter'],
    ],
    [
      'allows replacing a learner when there is one voter',
      { kind: 'replace', member: 2 },
      { statuses: ['voter', 'learner'] },
      [],
    ],
    ['rejects promoting a voter', { kind: 'promote', member: 2 }, {}, ['notLearner']],
    ['allows replacing a lost member', { kind: 'replace', member: 2 }, { statuses: ['voter', 'lost'] }, []],
    [
      'rejects a change while the previous one is uncommitted',
      { kind: 'remove', member: 2 },
      { report: { membershipIndex: 101 } },
      ['changing'],
    ],
    [
      'rejects exceeding the member limit',
      { kind: 'add', promote: false },
      { statuses: Array<MembershipStatus>(7).fill('voter') },
      ['tooManyMembers'],
    ],
  ];
  it.each(table)('%s', (_name, request, scenario, reasons) => {
    expect(reasonsOf(request, scenario)).toEqual(reasons);
  });

  it('rejects a change while another is unfinished or running', () => {
    const { change } = planChange({ kind: 'remove', member: 2 }, contextOf({}));
    const failed = { record: { change: { ...change, state: 'failed' as const } } };
    expect(reasonsOf({ kind: 'add', promote: true }, failed)).toEqual(['changeUnfinished']);
    const running = { record: { change } };
    expect(reasonsOf({ kind: 'add', promote: true }, running)).toEqual(['changeRunning']);
  });
});

describe('change planning', () => {
  it('takes a member for a learner as soon as the leader does', () => {
    const context = {
      ...contextOf({ statuses: ['voter', 'learner'] }),
      record: contextOf({ statuses: ['voter', 'joining'] }).record,
    };
    expect(planChange({ kind: 'promote', member: 2 }, context).plan.refusals).toEqual([]);
    expect(planChange({ kind: 'replace', member: 2 }, context).change.promote).toBe(false);
  });

  it('transfers leadership first when removing the leader', () => {
    expect(pendingSteps({ kind: 'remove', member: 1 }, {})).toEqual([
      'handOver',
      'removeMember',
      'stopProcess',
      'archive',
    ]);
  });

  it('skips removal for a member that is already removed', () => {
    expect(pendingSteps({ kind: 'replace', member: 2 }, { statuses: ['voter', 'lost'], down: [2] })).toEqual([
      'archive',
      'makeDirectory',
      'introduce',
      'addLearner',
      'catchUp',
      'promote',
    ]);
  });

  it('does not promote the replacement of a learner', () => {
    const steps = pendingSteps({ kind: 'replace', member: 2 }, { statuses: ['voter', 'learner'] });
    expect(steps.at(-1)).toBe('addLearner');
  });

  it('gives a new member an ID that has never been used', () => {
    const removed = [{ member: 6, incarnation: 6, why: 'removed', atMs: 0, archive: null }] as const;
    const { change } = planChange(
      { kind: 'add', promote: false },
      contextOf({ record: { removed: [...removed] } }),
    );
    expect(change).toMatchObject({ member: 7, oldIncarnation: null, promote: false });
  });
});
