import { describe, expect, it } from 'vitest';
import type { PastRun } from './drill-report.ts';
import { incidentCause } from './incident-causes.ts';
import { nextDrill, progressBySkill, skillOf } from './skills.ts';

const drills: Parameters<typeof progressBySkill>[1] = [
  { id: 'D01', level: 1, skill: 'process', engines: ['raft', 'zookeeper'] },
  { id: 'D07', level: 2, skill: 'disk', engines: ['raft'] },
  { id: 'Z09', level: 4, skill: 'disk', engines: ['zookeeper'] },
  { id: 'Z01', level: 1, skill: 'disk', engines: ['zookeeper'] },
  { id: 'Z18', level: 5, skill: 'disk', engines: ['zookeeper'] },
  { id: 'Z17', level: 5, skill: 'control', engines: ['zookeeper'] },
  { id: 'D14', level: 3, skill: 'control', engines: ['raft'] },
  { id: 'Z05', level: 3, skill: 'control', engines: ['zookeeper'] },
  { id: 'D04', level: 2, skill: 'network', engines: ['raft'], unavailable: 'Not on this system.' },
];

/** Takes the runs oldest first. */
function progressOf(...changes: readonly Partial<PastRun>[]) {
  const runs = changes.map(
    (change, index): PastRun => ({
      run: `r${index}`,
      drill: 'D01',
      engine: 'raft',
      isUnsafe: false,
      startedAtMs: index,
      operator: 'person',
      autopilot: false,
      unassisted: false,
      formula: 2,
      result: 'passed',
      total: 90,
      detectMs: 1_000,
      locateMs: 10_000,
      recoverMs: 30_000,
      lost: 0,
      excess: 0,
      unsafePoints: 0,
      ...change,
    }),
  );
  return progressBySkill(runs.toReversed(), drills, runs.at(-1)?.startedAtMs ?? 0);
}

const next = (skill: string, ...changes: readonly Partial<PastRun>[]) =>
  progressOf(...changes).find((progress) => progress.skill === skill)?.next;

it('assigns every cause to a skill', () => {
  expect(incidentCause.options.filter((cause) => skillOf(cause) === undefined)).toEqual([]);
});

it('lists a failed skill first, and one without an available drill last', () => {
  expect(progressOf({}, { drill: 'D07', result: 'failed' }).map(({ skill }) => skill)).toEqual([
    'disk',
    'process',
    'control',
    'network',
  ]);
});

it('compares the median time to diagnose of the last five runs with the five before', () => {
  const times = [90, 70, 10, null, 20, 30, 60].map((locateMs) => ({ locateMs }));
  const ignored = [{ operator: 'reference' }, { autopilot: true }, { result: 'aborted' }] as const;
  expect(progressOf(...times, ...ignored).find(({ skill }) => skill === 'process')).toMatchObject({
    recent: ['r2', 'r3', 'r4', 'r5', 'r6'].map((run) => ({ run })),
    diagnosisMs: 25,
    earlierDiagnosisMs: 80,
  });
});

describe('the next drill', () => {
  const onZooKeeper = { engine: 'zookeeper', unassisted: true } as const;

  it('is one whose latest run failed, in the same mode and on the same engine', () => {
    const failed = { ...onZooKeeper, drill: 'Z01', result: 'failed' } as const;
    expect(next('disk', failed, {})).toEqual({ ...onZooKeeper, drill: 'Z01', reason: 'failed', level: 1 });
    expect(next('disk', failed, { ...failed, result: 'passed' })?.reason).toBe('notAttempted');
  });

  const everyKind = [{}, { drill: 'D07' }, { drill: 'D14' }];
  const failure = { drill: 'Z09', result: 'failed' } as const;
  it.each<[string, Partial<PastRun>[], object]>([
    ['is the first drill at first', [], { drill: 'D01', engine: 'raft', unassisted: false }],
    ['needs no Java after the first drill', [{}], { level: 1, engine: 'raft' }],
    ['rises after two guided clean passes', [{}, {}], { level: 2, drill: 'D07' }],
    ['does not rise after a careless pass', [{ unassisted: true, total: 70 }], { level: 1 }],
    [
      'does not rise after an unsafe recovery',
      [...everyKind, { drill: 'Z18', total: 70, isUnsafe: true }],
      { level: 3 },
    ],
    ['does not rise after an assisted run', [...everyKind, { drill: 'Z18', assisted: true }], { level: 3 }],
    [
      'needs other kinds of failure for a high level',
      [{ drill: 'Z18' }],
      { level: 2, reason: 'missingSkill' },
    ],
    [
      'is on ZooKeeper from level 3',
      [{}, { drill: 'D07', unassisted: true }],
      { ...onZooKeeper, drill: 'Z05' },
    ],
    ['stays at level 5', [...everyKind, { ...onZooKeeper, drill: 'Z18' }], { drill: 'Z17' }],
    ['falls after two failures', [...everyKind, { drill: 'Z09' }, failure, failure], { level: 3 }],
    ['is not a failed drill far above the level', [failure], { drill: 'D01' }],
    [
      'returns to a weak kind',
      [...everyKind, { drill: 'Z18', total: 70 }],
      { drill: 'Z09', reason: 'weakSkill' },
    ],
    [
      'returns to a kind after a month',
      [{}, { drill: 'Z05' }, { drill: 'Z09', startedAtMs: 40 * 86_400_000 }],
      { drill: 'Z05', reason: 'dueSkill' },
    ],
  ])('%s', (_name, runs, expected) => {
    expect(nextDrill(progressOf(...runs))).toMatchObject(expected);
  });

  it.each([
    ['stays at level 2 after guided passes', 5, false, 2],
    ['rises above level 2 after unassisted passes', 5, true, 5],
    ['keeps a level that guided passes earned under an earlier formula', 4, false, 4],
  ])('%s', (_name, formula, unassisted, level) => {
    const runs = [{}, { drill: 'D07' }, { drill: 'D07' }, { drill: 'D14' }, { drill: 'Z09' }];
    const progress = progressOf(...runs.map((run) => ({ ...run, formula, unassisted })), { formula: 5 });
    expect(nextDrill(progress)).toMatchObject({ level, unassisted: true });
  });

  it('is unassisted once every drill has been passed with guidance', () => {
    expect(next('process', {})).toMatchObject({ drill: 'D01', unassisted: true, reason: 'guidedOnly' });
    expect(next('process', { unassisted: true })?.reason).toBe('leastRecent');
  });

  it('is never one that cannot run', () => {
    expect(next('network', {})).toBeNull();
  });
});
