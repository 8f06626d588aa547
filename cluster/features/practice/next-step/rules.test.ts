import { describe, expect, it } from 'vitest';
import type { EngineName } from '#api/engine/engines.ts';
import { findingTodo } from '#api/findings/advice.ts';
import type { HealthReason } from '#api/findings/health.ts';
import { emptyChange, emptyView } from '#app/testing/idle-ensemble.ts';
import { majorityOf } from '#base/majority.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { sampleMembers, stopped } from '#control/supervisor/testing/sample-ensemble.ts';
import { applicableSteps, memberSteps, patienceMs } from './rules.ts';
import type { Directory, EnsembleSituation, MemberFacts } from './situation.ts';
import { step } from './steps.ts';

interface Sample extends Partial<MemberFacts> {
  readonly data?: Directory['state'];
  readonly last?: number;
  readonly finding?: HealthReason;
}

const recover = step('recover', { title: 'Recover', why: '', preview: ['Loss.'] });
const up: Sample = {};
const down: Sample = { state: 'down' };
const lost: Sample = { state: 'down', data: 'unusable' };

/** The first running member leads if a majority runs, unless `hasLeader` is false. */
function situation(
  samples: readonly Sample[],
  options: { engine?: EngineName; isManual?: boolean; hasLeader?: boolean } & Partial<EnsembleSituation> = {},
): EnsembleSituation {
  const { engine = 'raft', isManual = false, hasLeader = true, ...overrides } = options;
  const states = samples.map(({ state = 'running' }) => state);
  const needed = majorityOf(samples.length);
  const serves = hasLeader && states.filter((state) => state === 'running').length >= needed;
  const views = sampleMembers(states.map((state) => (state === 'down' ? stopped : {})));
  const members = views.map((view, index): MemberFacts => {
    const { finding, ...sample } = samples[index] ?? {};
    const state = states[index] ?? 'running';
    const findings = finding === undefined ? [] : [{ ...finding, sinceMs: 0 }];
    const isWorking = serves && state === 'running';
    const rest = {
      stalledMs: 0,
      starts: 0,
      isUntouched: false,
      needsRestart: false,
      correction: null,
      mayLeave: serves,
    };
    return { id: view.id, view, findings, state, isWorking, ...rest, ...sample };
  });
  const reasons = members.flatMap(({ findings }) => findings);
  const isWhole = reasons.length === 0 && members.every(({ isWorking }) => isWorking);
  const level = serves ? (isWhole ? 'healthy' : 'degraded') : 'noQuorum';
  const hasQuorum = samples.filter(({ data = 'usable' }) => data === 'usable').length >= needed;
  const directories = samples.map(({ data = 'usable', last = 0 }, index): [number, Directory] => [
    index + 1,
    { state: data, problem: null, position: [last, 0], folders: ['data/version-2'] },
  ]);
  return {
    ensemble: {
      ...emptyView,
      engine,
      members: views,
      leader: serves ? states.indexOf('running') + 1 : null,
      health: { ...emptyView.health, level, total: samples.length, reasons },
      settings: { ...emptyView.settings, elections: isManual ? 'manual' : 'automatic' },
    },
    members,
    isBusy: false,
    components: [],
    fullVolume: null,
    quietMs: 5_000,
    inspect: () => ({
      directories: new Map(directories),
      hasQuorum,
      lastResort: serves || hasQuorum ? null : recover,
    }),
    ...overrides,
  };
}

const zookeeper = { engine: 'zookeeper' } as const;
const fenced = { finding: { kind: 'memberFenced', member: 3, reason: 'diverged' } } as const;
const stuck = { isWorking: false, stalledMs: patienceMs };
const late = { quietMs: patienceMs };

describe('the next step', () => {
  it.each<[string, EnsembleSituation, string | undefined]>([
    ['nothing', situation([up, up, up]), undefined],
    ['a suspended member', situation([{ state: 'suspended' }, up, down]), 'resume 1'],
    [
      'a full disk',
      situation([up, up, down], { components: [{ component: 'disk', members: [3] }] }),
      'fault repair disk 3',
    ],
    ['a full volume', situation([down, lost, lost], { fullVolume: '/data' }), 'obstacle'],
    [
      'members that nothing has helped',
      situation(
        [stuck, stuck, stuck].map((it) => ({ ...it, starts: 2 })),
        { ...late, hasLeader: false },
      ),
      'obstacle',
    ],
    ['unread directories', situation([up, up, down], { inspect: () => null }), 'inspect'],
    ['a member that is down', situation([up, lost, down]), 'start 3'],
    ['a lost directory', situation([up, up, lost]), 'member replace 3'],
    ['a fenced member', situation([up, up, fenced]), 'member replace 3'],
    ['a lost majority', situation([down, lost, lost]), 'recover'],
    [
      'a manual election',
      situation([up, { last: 9 }, up], { isManual: true, hasLeader: false }),
      'campaign 2',
    ],
    ['an election', situation([up, up, up], { hasLeader: false }), 'wait'],
    ['a stuck member', situation([up, up, stuck], late), 'restart 3'],
    [
      'a member that restarts do not help',
      situation([up, up, { ...stuck, starts: 2 }], late),
      'member replace 3',
    ],
    ['damaged files of a server', situation([up, up, lost], zookeeper), 'server move-aside 3 data/version-2'],
    ['an empty server', situation([up, up, { ...down, data: 'empty' }], zookeeper), 'start 3'],
    [
      'an empty server that could elect a leader without the data',
      situation([up, { ...down, data: 'empty' }, { ...down, data: 'empty' }], zookeeper),
      'recover',
    ],
    [
      'a leader that was elected without the data',
      situation([{ data: 'outdated' }, { data: 'outdated' }, { ...down, last: 2 ** 40 }], zookeeper),
      'stop 1',
    ],
  ])('for %s', (_, given, expected) => {
    const [next] = applicableSteps(given);
    expect(next?.calls[0]?.command ?? next?.kind).toBe(expected);
  });

  describe('discards or stops nothing on weak evidence', () => {
    const commands = (given: EnsembleSituation) =>
      applicableSteps(given).flatMap(({ calls }) => calls.map((it) => it.command));
    const trees = (...znodes: number[]): Sample => ({
      finding: {
        kind: 'treesDiffer',
        counts: znodes.map((count, index) => ({ member: index + 1, znodes: count })),
      },
    });
    const diverged = (majority: number[]): Sample => ({
      finding: { kind: 'diverged', member: 3, index: 5, majority },
    });
    const correction = (hasOwnHistory: boolean) => ({
      correction: { settings: 'server.3', calls: [], hasOwnHistory },
    });
    const outdated = { data: 'outdated' } as const;
    const moveAside = 'server move-aside 3 data/version-2';

    it.each<[string, string, EnsembleSituation, EnsembleSituation]>([
      [
        'no majority has one digest',
        'member replace 3',
        situation([up, up, diverged([1, 2])]),
        situation([up, up, diverged([])]),
      ],
      [
        'no majority has one tree',
        moveAside,
        situation([up, up, trees(7, 7, 8)], zookeeper),
        situation([up, up, trees(6, 7, 8)], zookeeper),
      ],
      [
        'the server is in the majority',
        moveAside,
        situation([up, up, trees(7, 7, 8)], zookeeper),
        situation([up, up, trees(7, 8, 8)], zookeeper),
      ],
      [
        'the others need its vote',
        'member replace 3',
        situation([up, up, fenced]),
        situation([up, up, { ...fenced, mayLeave: false }]),
      ],
      [
        'a member with damaged files is working',
        'member replace 3',
        situation([down, up, lost, up, up]),
        situation([down, up, { data: 'unusable' }, up, up]),
      ],
      [
        'no other server has data',
        moveAside,
        situation([down, lost, correction(true)], zookeeper),
        situation([lost, lost, correction(true)], zookeeper),
      ],
      [
        'only a setting is wrong',
        moveAside,
        situation([up, up, correction(true)], zookeeper),
        situation([up, up, correction(false)], zookeeper),
      ],
      [
        'the leader has its data',
        'stop 1',
        situation([outdated, up, { ...down, last: 2 ** 40 }], zookeeper),
        situation([up, up, { ...down, last: 2 ** 40 }], zookeeper),
      ],
      [
        'the newer data is unusable',
        'stop 1',
        situation([outdated, up, { ...down, last: 2 ** 40 }], zookeeper),
        situation([outdated, up, { ...lost, last: 2 ** 40 }], zookeeper),
      ],
      [
        'the other data is not newer',
        'stop 1',
        situation([outdated, up, { ...down, last: 2 ** 40 }], zookeeper),
        situation([outdated, up, down], zookeeper),
      ],
    ])('such as when %s', (_, command, justified, unjustified) => {
      expect(commands(justified)).toContain(command);
      expect(commands(unjustified)).not.toContain(command);
    });

    it('starts a member for a quorum with one whose data is only in memory, instead of forcing a recovery', () => {
      const inMemory: Sample = {
        data: 'unusable',
        finding: { kind: 'directoryRefused', member: 1, problem: 'missing', lastOutput: null },
      };
      expect(commands(situation([inMemory, down, lost], late))).toEqual(['start 2']);
      expect(applicableSteps(situation([inMemory, lost, lost]))).toEqual([recover]);
    });
  });

  it('is possible and safe in generated situations, and is never an endless wait', () => {
    const random = createSeededRandom('next step');
    for (let count = 0; count < 2_000; count += 1) {
      const engine = random.pick(['raft', 'zookeeper'] as const);
      const data: readonly Directory['state'][] = engine === 'raft' ? [] : ['empty', 'outdated'];
      const samples = Array.from({ length: random.pick([3, 5]) }, () => ({
        state: random.pick(['running', 'running', 'down', 'suspended'] as const),
        data: random.pick(['usable', 'usable', 'unusable', ...data] as const),
        stalledMs: 3_600_000,
        starts: random.below(3),
        needsRestart: random.chance(0.1),
      }));
      const options = { engine, hasLeader: random.chance(0.7), quietMs: 3_600_000 };
      const given = situation(samples, { ...options, isManual: engine === 'raft' && random.chance(0.3) });
      const { level } = given.ensemble.health;
      const [next] = applicableSteps(given);
      const subject = samples[(next?.member ?? 0) - 1];
      const context = JSON.stringify({ samples, options, kind: next?.kind });
      expect(next === undefined ? level : 'healthy', context).toBe('healthy');
      expect(next?.kind, context).not.toBe('wait');
      if (next?.kind === 'start' || next?.kind === 'restart')
        expect(
          subject?.data === 'usable' || (subject?.data !== 'unusable' && level !== 'noQuorum'),
          context,
        ).toBe(true);
      if (next?.kind === 'replace' || next?.kind === 'resynchronize')
        expect(level, context).not.toBe('noQuorum');
      if (next?.kind === 'recover') expect(given.inspect(), context).toMatchObject({ hasQuorum: false });
    }
  });

  it('replaces the advice of a finding that would contradict it', () => {
    const given = situation([up, up, lost]);
    const finding = { kind: 'memberDown', member: 3, state: 'stopped', lastOutput: null } as const;
    expect(String(findingTodo(finding, given.ensemble, applicableSteps(given)[0] ?? null))).toBe(
      'Next step: Replace member 3. Command: `muster member replace 3`.',
    );
  });
});

describe('the steps for the autopilot', () => {
  const diverged = (majority: number[]): Sample => ({
    finding: { kind: 'diverged', member: 3, index: 7, majority },
  });

  it.each<[string, EnsembleSituation, string[]]>([
    [
      'start a member despite a faulty disk',
      situation([up, up, down], { components: [{ component: 'disk', members: [1] }] }),
      ['start'],
    ],
    [
      'start a member beside a suspended one',
      situation([{ state: 'suspended' }, up, down]),
      ['resume', 'start'],
    ],
    [
      'resume a member before the inspection',
      situation([{ state: 'suspended' }, up, down], { inspect: () => null }),
      ['resume', 'inspect'],
    ],
    ['wait for a running operation', situation([up, up, down], { isBusy: true }), ['wait']],
    ['replace no member that the quorum needs', situation([up, up, { ...lost, mayLeave: false }]), []],
    ['replace a member that differs from a majority', situation([up, up, diverged([1, 2])]), ['replace']],
    ['replace no member if no majority agrees', situation([up, up, diverged([])]), []],
  ])('%s', (_, facts, kinds) => {
    expect(memberSteps(facts).map(({ kind }) => kind)).toEqual(kinds);
  });
});

describe('a member that was killed while the others serve', () => {
  const killed = { ...down, isUntouched: true };
  const kindsOf = (samples: readonly Sample[], options = {}) =>
    [applicableSteps, memberSteps].map(
      (rule) => rule(situation(samples, { inspect: () => null, ...options }))[0]?.kind,
    );

  it('is started without an inspection, by the operator and by the autopilot', () => {
    expect(kindsOf([up, up, killed])).toEqual(['start', 'start']);
  });

  it.each<[string, readonly Sample[], object]>([
    ['on ZooKeeper', [up, up, killed], zookeeper],
    ['without a quorum', [up, killed, killed], {}],
    ['if its files may have changed', [up, up, down], {}],
    ['if it has another finding', [up, up, { ...killed, ...fenced }], {}],
    ['after two starts', [up, up, { ...killed, starts: 2 }], {}],
  ])('is inspected first %s', (_, samples, options) => {
    expect(kindsOf(samples, options)).toEqual(['inspect', 'inspect']);
  });
});

it('continues a failed membership change although every member runs', () => {
  const facts = situation([up, up, up]);
  const change = { ...emptyChange, kind: 'replace', member: 3, state: 'failed' } as const;
  const steps = applicableSteps({ ...facts, ensemble: { ...facts.ensemble, change } });
  expect(steps.map(({ kind }) => kind)).toEqual(['finishChange']);
});
