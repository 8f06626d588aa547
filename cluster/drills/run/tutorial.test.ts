import { expect, it } from 'vitest';
import { harnessDrillFile, RunHarness } from '../testing/run-harness.ts';

it('injects nothing before Begin, and then shows one step at a time', () => {
  const harness = new RunHarness({ tutorial: true }, 'person', { waitsForBegin: true });
  const step = () => harness.view().nextStep?.kind;
  expect([harness.observe('healthy', 100_000), step()]).toEqual([[], 'begin']);
  harness.run.step({ kind: 'begun' });
  expect(step()).toBe('watch');
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 6_000);
  const { nowMs } = harness;
  expect(step()).toBe('diagnose');
  harness.run.step({ kind: 'diagnosed', nowMs, diagnosis: { members: [2], cause: 'processTerminated' } });
  expect(step()).toBe('hold');
});

it.each([{ unassisted: true }, { surprise: true }, { operator: 'none' }])(
  'neither waits nor guides with %j',
  (request) => {
    const harness = new RunHarness({ tutorial: true }, 'person', { waitsForBegin: true, ...request });
    harness.observe('healthy', 2_000);
    expect(harness.view()).toMatchObject({ phase: 'running', nextStep: undefined });
  },
);

const decision = {
  question: 'Who leads?',
  choices: ['Nobody.', 'Member $leader.'],
  answer: 2,
  outcome: 'It won.',
};

it('asks for the decision after the alert, reveals the outcome only then, and keeps the first answer', () => {
  const harness = new RunHarness({ decision }, 'person');
  harness.observe('healthy', 2_000);
  expect(harness.view().decision).toMatchObject({ choices: [], made: null });
  harness.observe('degraded', 6_000);
  expect(JSON.stringify(harness.view())).not.toContain('It won.');
  for (const choice of [1, 2]) harness.run.step({ kind: 'decided', nowMs: harness.nowMs, choice });
  expect(harness.view()).toMatchObject({
    needsDiagnosis: false,
    decision: { choices: ['Nobody.', 'Member 2.'], made: { right: false, outcome: 'It won.' } },
  });
  expect(new RunHarness({ decision }, 'person', { unassisted: true }).view().decision).toBeUndefined();
});

it('checks each step of a walk-through, and passes over a skipped step that only reads', () => {
  const walkthrough = [
    { text: 'Read.', on: '$leader', until: { typed: ['zookeeper.log'] } },
    { text: 'Compare.', until: { typed: ['recover'] } },
    { text: 'Diagnose.', until: 'diagnosed' },
    { text: 'Copy.', on: '$leader', until: 'copied' },
  ];
  const harness = new RunHarness({ walkthrough }, 'person');
  const statesAfterTyping = (member: number) => {
    harness.run.step({ kind: 'typed', atMs: harness.nowMs, member, text: 'tail log/zookeeper.log' });
    harness.observe('degraded', 6_000);
    return harness.view().walkthrough?.map(({ state }) => state);
  };
  harness.observe('healthy', 2_000);
  expect(statesAfterTyping(1)).toEqual(['current', 'open', 'open', 'open']);
  expect(statesAfterTyping(2)).toEqual(['done', 'current', 'open', 'open']);
  harness.changes = { hasCopy: (member) => member === 2 };
  expect(statesAfterTyping(2)).toEqual(['done', 'open', 'current', 'done']);
});

it('hides the steps after the decision until it is made, and shows the evidence for a wrong answer', () => {
  const walkthrough = [
    { text: 'Decide.', until: 'diagnosed' },
    { text: 'Copy.', on: '$leader', until: 'copied' },
  ];
  const clue = { text: 'It has logged this.', excerpt: '[2] LEADING' };
  const fact = { question: 'Who leads?', answer: ['$leader'], outcome: 'It won.' };
  for (const choice of [1, 2]) {
    const harness = new RunHarness({ walkthrough, decision: fact }, 'person');
    harness.observe('healthy', 2_000);
    harness.observe('degraded', 6_000);
    expect(harness.view().walkthrough).toMatchObject([{ text: 'Decide.' }]);
    harness.run.step({ kind: 'decided', nowMs: harness.nowMs, choice, clue });
    harness.observe('degraded');
    expect(harness.view().walkthrough).toHaveLength(2);
    expect(harness.view().decision?.made?.clue).toEqual(choice === 2 ? undefined : clue);
  }
});

it('waits with the debrief while it asks for a copy', () => {
  const harness = new RunHarness({ diagnosis: { ...harnessDrillFile.diagnosis, required: false } }, 'person');
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 6_000);
  harness.changes = { missingCopies: [2] };
  harness.observe('healthy', 20_000);
  expect(harness.view()).toMatchObject({ phase: 'holding', missingCopies: [2] });
  harness.changes = {};
  expect(harness.observe('healthy')).toEqual([{ kind: 'debrief', ending: { kind: 'recovered' } }]);
});

it('ticks a step only when its result was printed in the shell of its server', () => {
  const harness = new RunHarness(
    { walkthrough: [{ text: 'Ask.', on: '$leader', until: { shown: ['Mode: '] } }] },
    'person',
  );
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 6_000);
  const stateAfter = (member: number, line: string) => {
    harness.run.walkthrough.recordOutput(member, line);
    return harness.view().walkthrough?.[0]?.state;
  };
  expect([
    stateAfter(2, 'command not found'),
    stateAfter(1, 'Mode: follower'),
    stateAfter(2, 'Mode: leader'),
  ]).toEqual(['current', 'current', 'done']);
});

it('waits for a decision without a countdown, and reveals the correct choice only after it', () => {
  const harness = new RunHarness({ decision }, 'person');
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 6_000);
  harness.observe('healthy', 200_000);
  expect(harness.view()).toMatchObject({
    phase: 'holding',
    isSelfPaced: true,
    decision: { answer: undefined },
  });
  harness.run.step({ kind: 'decided', nowMs: harness.nowMs, choice: 1 });
  expect(harness.view().decision?.answer).toBe(2);
});

it('waits for each step that verifies the repair, and then lets the operator read the last result', () => {
  const check = (text: string) => ({ text, on: '$leader', until: { shown: [text] } });
  const walkthrough = [{ text: 'Decide.', until: 'diagnosed' }, check('Sent'), check('Verified')];
  const harness = new RunHarness({ walkthrough, decision }, 'person');
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 6_000);
  harness.run.step({ kind: 'decided', nowMs: harness.nowMs, choice: 2 });
  for (const line of ['Sent', 'Verified']) {
    harness.observe('healthy', 100_000);
    harness.run.walkthrough.recordOutput(2, line);
  }
  harness.observe('healthy', 10_000);
  expect(harness.run.ending).toBeNull();
  harness.observe('healthy', 10_000);
  expect(harness.run.ending).toEqual({ kind: 'recovered' });
});
