import { expect, it } from 'vitest';
import { headlineOf } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { summarizeDrillRun } from '../history/past-run.ts';
import { renderHtmlReport } from '../report/html-report.ts';
import { reportLabels } from '../report/labels.ts';
import { renderMarkdownReport } from '../report/markdown-report.ts';
import { longestPhase } from '../report/recovery-phases.ts';
import { takeawaysOf } from '../report/takeaways.ts';
import { verdictsOf } from '../report/verdicts.ts';
import {
  cleanVerdict,
  endStateWith,
  injectedAtMs,
  recordWith,
  sampleDrill,
  secondAt,
  startedWallMs,
  unsafeRestart,
} from '../testing/sample.ts';
import { needlessElections, needlessExpirations } from './disruption.ts';
import { evaluateRun } from './evaluate-run.ts';
import type { RunRecord } from './run-record.ts';

const fullScore = evaluateRun(recordWith()).score.total;
const takeawaysIn = (changes: Partial<RunRecord>) =>
  takeawaysOf(evaluateRun(recordWith(changes)), { language: 'en', labels: reportLabels.en });

it('scores lasting harm at most 70, and opens the debrief with it', () => {
  const endState = endStateWith({ harm: [{ kind: 'restart' as const, what: 'No log.' }], unknown: [] });
  const report = evaluateRun(recordWith({ endState }));
  expect(report.score.total).toBe(fullScore - 30);
  expect([headlineOf(report), headlineOf(summarizeDrillRun(report))]).toEqual(
    Array(2).fill('recoveredUnsafely'),
  );
  expect(verdictsOf(report).survivesRestart).toEqual({ answer: 'no', reasons: ['No log.'] });
  expect(takeawaysIn({ endState }).find(({ title }) => title === 'Next time')?.lead).toContain(
    'would start again',
  );
  expect(evaluateRun(recordWith({ endState, diagnoses: [] })).score.total).toBe(10);
});

it.each<[string, Partial<RunRecord>, string]>([
  ['restart', { endState: endStateWith({ harm: [], unknown: ['No answer.'] }) }, 'yes,yes,unknown'],
  [
    'comparison of the tree',
    { endState: endStateWith({ harm: [], unknown: ['No answer.'], isTreeCompared: false }) },
    'yes,unknown,unknown',
  ],
  ['check of the history', { verdict: null }, 'yes,unknown,yes'],
  [
    'check of the znodes that a bystander has written',
    { verdict: { ...cleanVerdict, changedByOthers: { count: 2, path: '/shop/a', session: '9' } } },
    'yes,unknown,yes',
  ],
  ['comparison of the digests', { digests: 'unknown' }, 'yes,yes,yes'],
])("deducts nothing if Muster's own %s fails, and claims no result for it", (_title, changes, answers) => {
  const report = evaluateRun(recordWith(changes));
  expect([headlineOf(report), report.score.total]).toEqual(['passed', fullScore]);
  expect(
    Object.values(verdictsOf(report))
      .map(({ answer }) => answer)
      .join(),
  ).toBe(answers);
});

it.each<[Partial<RunRecord>, boolean]>([
  [{}, false],
  [{ unassisted: true }, true],
  [{ unassisted: true, wasMachineSlow: true }, false],
])('with %j, charges for a long outage: %s', (changes, isCharged) => {
  const atMs = injectedAtMs + 200_000;
  const { diagnoses } = recordWith();
  const record = recordWith({
    ...changes,
    declaredAtMs: [],
    diagnoses: diagnoses.map((diagnosis) => ({ ...diagnosis, atMs })),
    recoveredAtMs: atMs,
    endedAtMs: atMs,
    seconds: Array.from({ length: 200 }, (_, second) => secondAt(20 + second, { probe: 'bad' })),
  });
  expect(evaluateRun(record).score.total < 100).toBe(isCharged);
});

it('opens with the verdicts, the best time and the lesson, and lists the typed commands with a notice', () => {
  const commands = [{ atMs: injectedAtMs + 5_000, member: 1, text: 'echo `id` <b>' }];
  const report = evaluateRun(recordWith({ commands, drill: { ...sampleDrill, lesson: 'Start it.' } }));
  const best = { ...summarizeDrillRun(report), run: 'r0', formula: 5, recoverMs: 4_000 };
  const earlier = [best, { ...best, run: 'unsafe', isUnsafe: true, recoverMs: 1 }];
  const order = /service is back.*best time is 4\ss.*Nothing was lost.*survives a restart.*Start it\./s;
  const page = renderHtmlReport(report, earlier, 'en');
  for (const text of [page, renderMarkdownReport(report, earlier, 'en')]) {
    expect(text).toMatch(order);
    expect(text).toMatch(/includes the commands/);
    expect(text).toMatch(/Typed on member 1:.*echo/);
  }
  expect(page).toContain('echo `id` &lt;b&gt;');
  expect(page.slice(page.indexOf('<header'), page.indexOf('<details'))).not.toContain('100');
});

/** Times are seconds since the injection. */
const event = (second: number, kind: EnsembleEvent['kind'], member: number, facts = {}): EnsembleEvent => ({
  sequence: 0,
  level: 'info',
  kind,
  member,
  facts,
  atMs: startedWallMs + injectedAtMs + second * 1_000,
});
const action = (second: number, command: string, member: number, disturbed = [member]): OperatorAction => ({
  ...unsafeRestart(injectedAtMs + second * 1_000),
  command,
  members: [member],
  disturbed,
  unsafe: [],
});
const elections = [event(-9, 'leaderElected', 1), event(2, 'leaderElected', 2), event(5, 'leaderElected', 3)];
const rollingRestart = {
  ...sampleDrill,
  operators: {
    ...sampleDrill.operators,
    reference: ['$other', '$leader'].map((member) => ({
      command: 'member.restart',
      with: { member },
      expect: 'done' as const,
    })),
  },
};
const killed = (second: number, member: number) =>
  event(second, 'memberCrashed', member, { signal: 'SIGKILL' });
const leaderFirst = {
  drill: rollingRestart,
  actions: [action(1, 'member.kill', 1), action(4, 'member.kill', 2)],
};

it.each<[string, Partial<RunRecord>, number]>([
  ['a rolling restart that begins with the leader', leaderFirst, 1],
  [
    'the same with signals from a shell',
    { drill: rollingRestart, timeline: [...elections, killed(1, 1), killed(4, 2)] },
    1,
  ],
  [
    'the one election that the repair needs',
    { drill: rollingRestart, actions: [action(1, 'member.kill', 1)] },
    0,
  ],
  ['a restart of the new leader', { actions: [action(4, 'member.restart', 2)] }, 1],
  ['a restart of a follower', { actions: [action(4, 'member.restart', 3)] }, 0],
  [
    'a restart of a leader that had failed',
    { actions: [action(4, 'member.restart', 2, [])], timeline: [...elections, killed(4, 2)] },
    0,
  ],
  [
    'a forced recovery from the former leader',
    { actions: [action(4, 'recovery.run', 2, [])], timeline: [...elections, killed(4, 2)] },
    0,
  ],
  ['a kill by the fault', { timeline: [...elections, killed(0, 1)] }, 0],
  [
    'a transfer',
    { actions: [{ ...action(4, 'action.run', 3, []), input: { action: { kind: 'transfer' } } }] },
    1,
  ],
])('counts the needless elections of %s', (_title, changes, count) => {
  expect(needlessElections(recordWith({ timeline: elections, ...changes }))).toBe(count);
});

it('deducts a needless election, and advises on it before a larger deduction', () => {
  const changes = { ...leaderFirst, timeline: elections, hintsTaken: 3, unassisted: true };
  const penalties = evaluateRun(recordWith(changes)).score.parts.at(-1)?.reasons;
  expect(penalties).toMatchObject([{ kind: 'elections', points: -5 }, { points: -15 }]);
  expect(takeawaysIn(changes).at(-1)?.lead).toMatch(/^Restart the leader last/);
});

it.each([
  ['after the command', [25], 2],
  ['long after it', [55], 0],
  ['that had begun before it', [21, 25], 0],
])('counts the expired sessions %s', (_title, seconds, count) => {
  const record = recordWith({
    actions: [action(4, 'session.expire', 1, [])],
    seconds: seconds.map((second) => secondAt(second, { expiredSessions: 2 })),
  });
  expect(needlessExpirations(record, [])).toBe(count);
  expect(JSON.stringify(evaluateRun(record).score).includes('expired without need: 2')).toBe(count > 0);
});

it('gives the longest phase the time that the key figures state', () => {
  const late = { unassisted: true, alarmedAtMs: injectedAtMs + 4_000, declaredAtMs: [injectedAtMs + 30_000] };
  const times = {
    diagnoses: [],
    actions: [action(31, 'member.start', 1, [])],
    recoveredAtMs: injectedAtMs + 32_000,
  };
  expect(longestPhase(evaluateRun(recordWith({ ...late, ...times })))).toEqual({
    phase: 'detection',
    durationMs: 30_000,
  });
});
