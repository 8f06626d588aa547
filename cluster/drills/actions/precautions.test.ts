import { expect, it } from 'vitest';
import type { OperatorAction } from '#api/drills/drills.ts';
import { textIn } from '#api/drills/drills.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { reportLabels } from '../report/labels.ts';
import { renderMarkdownReport } from '../report/markdown-report.ts';
import { takeawaysOf } from '../report/takeaways.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import {
  ensembleWith,
  memberWith,
  observationWith,
  recordWith,
  sampleDrill,
  sampleRoles,
  unsafeRestart,
} from '../testing/sample.ts';
import { Precautions } from './precautions.ts';

const action = (command: string, member: number): OperatorAction => ({
  ...unsafeRestart(0),
  command,
  members: [member],
  disturbed: command === 'member.stop' ? [member] : [],
  unsafe: [],
});

const precautionsAfter = (...done: readonly string[]) =>
  new Precautions({
    hasDiagnosed: () => done.includes('diagnosis'),
    isTreeSaved: () => done.includes('backup'),
    wallMs: () => 0,
  });

function contextWith(
  ids: readonly number[],
  running: readonly number[],
  actions: readonly OperatorAction[] = [],
) {
  const members = ids.map((id) =>
    memberWith(id, running.includes(id) ? {} : { process: { kind: 'stopped' } }),
  );
  return {
    drill: sampleDrill,
    roles: sampleRoles,
    observation: observationWith({ ensemble: ensembleWith({ members }), actions }),
  };
}

/** All three members are down, and member 1 has the newest data. A number starts that member. */
function skippedIn(steps: readonly (number | 'save' | 'copy to 2')[]) {
  const precautions = precautionsAfter();
  const done: (typeof steps)[number][] = [];
  for (const kind of ['saveLastCopy', 'startNewestFirst'] as const)
    precautions.require({
      kind,
      holders: [1],
      writes: 120,
      isSaved: () => done.includes('save'),
      isCopiedTo: (id) => id === 2 && done.includes('copy to 2'),
    });
  for (const step of steps) {
    if (typeof step === 'number')
      precautions.assess(action('member.start', step), contextWith([1, 2, 3], done.map(Number)));
    done.push(step);
  }
  return precautions.skipped;
}

it.each<[Parameters<typeof skippedIn>[0], string[]]>([
  [['save', 1, 2, 3], []],
  [[1, 'save', 2, 3], []],
  [['save', 'copy to 2', 2, 3, 1], []],
  [[1, 2, 'save', 3], ['saveLastCopy']],
  [['save', 2, 1, 3], ['startNewestFirst']],
  [
    [2, 1, 3],
    ['startNewestFirst', 'saveLastCopy'],
  ],
])('finds that the steps %j skip %j', (steps, kinds) => {
  expect(skippedIn(steps).map(({ kind }) => kind)).toEqual(kinds);
});

it('expects a stopped member to rejoin before the next stop, even if a quorum remains', () => {
  const stop = (running: readonly number[], earlier: readonly OperatorAction[]) => {
    const precautions = precautionsAfter();
    precautions.assess(action('member.stop', 3), contextWith([1, 2, 3, 4, 5], running, earlier));
    return precautions.skipped.map(({ risk }) => textIn(risk, 'en'));
  };
  expect(stop([1, 3, 4, 5], [action('member.stop', 2)])).toEqual([expect.stringContaining('3 of 5 voters')]);
  expect(stop([1, 2, 3, 4, 5], [action('member.stop', 2)])).toEqual([]);
  expect(stop([1, 3, 4, 5], [])).toEqual([]);
});

it('deducts 30 points from a pass, and opens the debrief with what was at risk', () => {
  const report = evaluateRun(recordWith({ skippedPrecautions: skippedIn([1, 2]) }));
  expect([report.result, report.score.total]).toEqual(['passed', evaluateRun(recordWith()).score.total - 30]);
  expect(renderMarkdownReport(report, [], 'en')).toContain('**Recovered, but unsafely, ');
  const takeaways = takeawaysOf(report, { language: 'en', labels: reportLabels.en });
  expect(takeaways[0]).toMatchObject({ title: 'Skipped precaution', detail: expect.stringContaining('120') });
  expect(takeaways.at(-1)?.lead).toMatch(/^Save the last copy/);
});

const onDirectory = (operation: string) => ({
  ...action('directory.modify', 3),
  input: { member: 3, operation },
});
const edit = action('serverFile.write', 3);

it.each<[string, OperatorAction, string, number[], boolean]>([
  ['a deletion before the diagnosis', onDirectory('delete'), '', [1, 2], true],
  ['a deletion after the diagnosis', onDirectory('delete'), 'diagnosis', [1, 2], false],
  ['a deletion after a backup', onDirectory('delete'), 'backup', [1, 2], false],
  ['a deletion without a quorum', onDirectory('deleteSnapshots'), 'diagnosis', [1], true],
  ['a truncation', onDirectory('truncateLog'), '', [1, 2], true],
  ['a move to the archive', onDirectory('archive'), '', [1], false],
  ['an edit without a copy', { ...edit, lacksCopy: true }, '', [1, 2], true],
  ['an edit with a copy', edit, '', [1], false],
  ['the deletion of a backup', { ...action('backup.delete', 3), members: [] }, 'backup', [1, 2], true],
  ['a rejected deletion', { ...onDirectory('delete'), outcome: 'refused' }, '', [1, 2], false],
  ['a restart', action('member.restart', 3), '', [1, 2], false],
])('judges whether %s needed a copy', (_title, taken, done, running, isSkipped) => {
  const precautions = precautionsAfter(done);
  precautions.assess(taken, contextWith([1, 2, 3], running));
  expect(precautions.skipped.map(({ kind }) => kind)).toEqual(isSkipped ? ['copyFirst'] : []);
});

it.each([
  ['shell.copyDatabase', []],
  ['member.stop', ['copyFirst']],
])('judges a deletion on a server that has lost its disk, after %s', (command, skipped) => {
  const precautions = precautionsAfter();
  const context = contextWith([1, 2, 3], []);
  const observation = {
    ...context.observation,
    ensemble: { ...context.observation.ensemble, leader: null },
    faults: [
      {
        request: { fault: { kind: 'deleteFiles', files: 'database' } },
        members: [3],
        state: 'active',
      } as FaultRecord,
    ],
    actions: [action(command, 3)],
  };
  precautions.assess({ ...onDirectory('delete'), lacksCopy: true }, { ...context, observation });
  expect(precautions.skipped.map(({ kind }) => kind)).toEqual(skipped);
});

it.each([
  [true, []],
  [false, ['copyFirst']],
])('asks for a missing copy, and with a copy found (%s) has skipped %j', (isFound, skipped) => {
  const precautions = precautionsAfter();
  precautions.assess({ ...edit, lacksCopy: true }, contextWith([1, 2, 3], [1, 2]), () => isFound);
  expect(precautions.missingCopies).toEqual([3]);
  precautions.searchAgain();
  precautions.stopSearching();
  expect([precautions.missingCopies, precautions.skipped.map(({ kind }) => kind)]).toEqual([[], skipped]);
});

it('needs a copy after the diagnosis if the quorum lacks the data of the member', () => {
  const precautions = precautionsAfter('diagnosis');
  precautions.require({
    kind: 'saveLastCopy',
    holders: [3],
    writes: 9,
    isSaved: () => false,
    isCopiedTo: () => false,
  });
  precautions.assess(onDirectory('delete'), contextWith([1, 2, 3], [1, 2]));
  expect(precautions.skipped).toMatchObject([{ kind: 'copyFirst' }]);
});

it.each([
  ['member.restart', [1, 2, 3], [1, 2, 3], 'diagnosis', true],
  ['member.kill', [1, 2], [1, 2], 'diagnosis', true],
  ['member.restart', [1, 2, 3], [1, 2, 3], 'backup', false],
  ['member.restart', [1, 2], [1, 2, 3], 'diagnosis', false],
  ['member.pause', [1, 2, 3], [1, 2, 3], 'diagnosis', false],
])(
  'judges %s when %j of the running servers %j have no log, after a %s',
  (command, serversWithoutLog, running, done, isSkipped) => {
    const precautions = precautionsAfter(done);
    const context = contextWith([1, 2, 3], running);
    precautions.assess(action(command, 2), {
      ...context,
      observation: { ...context.observation, serversWithoutLog },
    });
    expect(precautions.skipped.map(({ kind }) => kind)).toEqual(isSkipped ? ['exportTree'] : []);
  },
);

it('charges nothing for one restart of a failed member before the diagnosis', () => {
  const record = recordWith();
  const costWith = (reference: typeof record.drill.operators.reference, timesMs: number[]) => {
    const drill = { ...record.drill, operators: { ...record.drill.operators, reference, extraActions: 0 } };
    const actions = timesMs.map((ms) => ({
      ...action('member.restart', 1),
      atMs: (record.injectedAtMs ?? 0) + ms,
    }));
    return evaluateRun(record).score.total - evaluateRun({ ...record, drill, actions }).score.total;
  };
  const costOf = (...timesMs: number[]) => costWith([{ declare: true }], timesMs);
  expect([costOf(4_000), costOf(4_000, 5_000), costOf(8_000)]).toEqual([0, 1, 1]);
  // Without a reference solution, any action may be the repair.
  expect(costWith([], [8_000])).toBe(0);
});
