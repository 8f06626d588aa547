import { describe, expect, it } from 'vitest';
import type { Diagnosis } from '#api/drills/drills.ts';
import type { ApiErrorCode } from '#api/errors.ts';
import { fail } from '#base/result.ts';
import type { Observation } from '../observation.ts';
import { observationAt, RunHarness } from '../testing/run-harness.ts';
import type { RunEffect } from './messages.ts';
import { partialRunRecord } from './record.ts';
import { runView } from './view.ts';

const commandsOf = (effects: readonly RunEffect[]) =>
  effects.flatMap((effect) =>
    effect.kind === 'command' ? [[effect.sender, effect.command, effect.input]] : [],
  );
const failure = { code: 'refused', what: 'No.', meaning: 'Not now.', todo: 'Wait.', facts: {} } as const;

describe('a drill run', () => {
  it('waits for the steady state, then injects the steps in order', () => {
    const harness = new RunHarness();
    harness.observe('degraded', 20_000);
    expect([harness.run.phase, harness.effects]).toEqual(['steady', []]);
    const [first, second, ...effects] = harness.observe('healthy', 5_000);
    expect([first, second]).toEqual([{ kind: 'prepared' }, { kind: 'injectionStarted' }]);
    expect(commandsOf(effects)).toMatchObject([
      ['method', 'fault.inject', { fault: { kind: 'kill' }, target: '2' }],
      ['method', 'member.stop', { member: 2 }],
    ]);
    expect(
      harness.run.injection.completed.map(({ atMs }) => atMs - (harness.run.injection.injectedAtMs ?? 0)),
    ).toEqual([0, 2_000]);
  });

  it('reads the baseline subtrees before injecting', () => {
    const success = [{ probe: 'subtree', with: { path: '/a' }, tolerance: 'same' }];
    const { run } = new RunHarness({ success });
    const observeAt = (nowMs: number, subtrees: Observation['subtrees']) =>
      run.step({ kind: 'observed', observation: { ...observationAt('healthy', nowMs), subtrees } });
    for (let nowMs = 0; nowMs < 5_000; nowMs += 250) expect(observeAt(nowMs, new Map())).toEqual([]);
    const baseline = new Map([['/a', 'same' as const]]);
    observeAt(5_000, baseline);
    expect(observeAt(6_000, baseline)[1]).toEqual({ kind: 'injectionStarted' });
  });

  it('ends after the hold period and dates the recovery from its start', () => {
    const harness = new RunHarness();
    harness.observe('healthy', 5_000);
    expect(commandsOf(harness.observe('degraded', 1_000))).toEqual([
      ['operator', 'member.start', { member: 2 }],
    ]);
    expect(harness.run.operator.diagnoses).toMatchObject([{ right: true }]);
    harness.observe('healthy', 2_000);
    expect(harness.run.phase).toBe('holding');
    harness.observe('degraded', 500);
    expect(harness.run.phase).toBe('running');
    const recoveredAtMs = harness.nowMs + 250;
    expect(harness.observe('healthy', 4_000)).toEqual([{ kind: 'debrief', ending: { kind: 'recovered' } }]);
    expect([harness.run.phase, harness.run.success.heldSinceMs]).toEqual(['debriefing', recoveredAtMs]);
  });

  it('ignores passing success checks until the fault has taken effect', () => {
    const harness = new RunHarness({}, 'person');
    harness.observe('healthy', 9_000);
    expect(harness.run.phase).toBe('running');
    harness.observe('degraded');
    harness.observe('healthy');
    expect(harness.run.phase).toBe('holding');
  });

  it('fails at the time limit', () => {
    const harness = new RunHarness({}, 'person');
    harness.observe('healthy', 4_000);
    harness.observe('degraded', 70_000);
    expect(harness.run.ending).toMatchObject({ kind: 'notRecovered' });
  });

  it('ends as soon as an abort condition is met', () => {
    const harness = new RunHarness({ abort: [{ probe: 'health', tolerance: 'noQuorum' }] }, 'person');
    harness.observe('healthy', 4_000);
    harness.observe('noQuorum');
    expect(harness.run.ending).toEqual({
      kind: 'notRecovered',
      why: expect.objectContaining({ en: 'An abort condition was met: health = noQuorum.' }),
    });
  });

  it('fails a wrong script only after a grace period', () => {
    const harness = new RunHarness({}, 'wrong');
    harness.observe('healthy', 4_000);
    harness.observe('degraded', 8_000);
    expect(harness.run.phase).toBe('running');
    harness.observe('degraded', 4_000);
    expect(harness.run.ending).toEqual({
      kind: 'notRecovered',
      why: expect.objectContaining({ en: 'The actions taken did not recover the ensemble.' }),
    });
  });

  it('fails an ineffective reference solution long before the limit', () => {
    const harness = new RunHarness({ limit: '15min' });
    harness.observe('healthy', 4_000);
    harness.observe('degraded', 170_000);
    expect(harness.run.phase).toBe('running');
    harness.observe('degraded', 20_000);
    expect(harness.run.ending).toMatchObject({
      why: { en: 'The actions taken did not recover the ensemble.' },
    });
  });

  it('reports which script step timed out', () => {
    const harness = new RunHarness();
    harness.observe('healthy', 20_000);
    const en = expect.stringContaining('Step 1 timed out after 5s: expected health = degraded, got healthy.');
    const why = expect.objectContaining({ en });
    expect(harness.run.ending).toEqual({ kind: 'notRecovered', why });
  });

  it('retries a rejected script command, then reports the error', () => {
    const harness = new RunHarness();
    harness.observe('healthy', 5_000);
    const attempts = Array.from({ length: 20 }, () => {
      harness.nowMs += 500;
      const effects = harness.run.step({
        kind: 'observed',
        observation: observationAt('degraded', harness.nowMs),
      });
      const commands = commandsOf(effects);
      if (commands.length > 0)
        harness.run.step({
          kind: 'response',
          sender: 'operator',
          nowMs: harness.nowMs,
          outcome: fail(failure),
        });
      return commands.length;
    });
    expect(attempts.reduce((sum, count) => sum + count, 0)).toBe(6);
    const en = expect.stringContaining('Step 4: member.start was rejected: No. Not now.');
    const why = expect.objectContaining({ en });
    expect(harness.run.ending).toMatchObject({ kind: 'notRecovered', why });
  });

  it('aborts if a method step is rejected', () => {
    const harness = new RunHarness({}, 'person');
    const next = () => {
      harness.nowMs += 250;
      return harness.run.step({ kind: 'observed', observation: observationAt('healthy', harness.nowMs) });
    };
    while (commandsOf(next()).length === 0);
    const [ended] = harness.run.step({
      kind: 'response',
      sender: 'method',
      nowMs: harness.nowMs,
      outcome: fail(failure),
    });
    expect(ended).toMatchObject({
      kind: 'debrief',
      ending: { kind: 'aborted', why: { zh: '故障注入失败：No. Not now.' } },
    });
  });

  it.each<[string, readonly ApiErrorCode[], number, string | undefined]>([
    ['znode.set', ['deadline', 'noQuorum', 'outcomeUnknown'], 4, undefined],
    ['znode.set', Array(9).fill('deadline'), 6, 'aborted'],
    ['znode.create', ['outcomeUnknown', 'nodeExists'], 2, undefined],
    ['znode.create', ['nodeExists'], 1, 'aborted'],
    ['fault.inject', ['deadline'], 1, 'aborted'],
  ])('sends the method step %s that fails with %j %i times', (command, codes, attempts, ending) => {
    const harness = new RunHarness({ method: [{ command }] }, 'person');
    harness.errors.push(...codes.map((code) => ({ ...failure, code })));
    expect(commandsOf(harness.observe('healthy', 12_000))).toHaveLength(attempts);
    expect(harness.run.ending?.kind).toBe(ending);
    expect(harness.run.injection.completed).toHaveLength(ending === undefined ? 1 : 0);
  });

  it('ignores observations older than the last command response', () => {
    const harness = new RunHarness();
    harness.observe('healthy', 5_000);
    harness.observe('degraded', 250);
    const stale = observationAt('healthy', harness.nowMs - 100);
    harness.run.step({ kind: 'observed', observation: stale });
    expect(harness.run.phase).toBe('running');
  });

  it('hides the injection time from the operator', () => {
    const method = [{ after: '20s', fault: { kind: 'kill' }, target: '$leader' }];
    const harness = new RunHarness({ method }, 'person');
    const view = () => {
      const hostData = { startedWallMs: 0, endedAtMs: harness.nowMs, actions: [], seconds: [] };
      return runView(harness.run, { facts: partialRunRecord(harness.run, hostData), nowMs: harness.nowMs });
    };
    const answer = () => {
      const diagnosis: Diagnosis = { members: [2], cause: 'processTerminated' };
      harness.run.step({ kind: 'diagnosed', nowMs: harness.nowMs, diagnosis });
      return view().diagnoses.at(-1)?.right;
    };
    harness.observe('healthy', 10_000);
    harness.run.step({ kind: 'declared', nowMs: harness.nowMs });
    const early = view();
    const isRight = answer();
    harness.observe('healthy', 15_000);
    const late = view();
    expect([early.phase, late.phase, harness.effects.length > 0]).toEqual(['running', 'running', true]);
    expect((late.elapsedMs ?? 0) - (early.elapsedMs ?? 0)).toBe(15_000);
    expect(late.moments.declaredMs).toBe(early.moments.declaredMs);
    expect([isRight, answer()]).toEqual([false, true]);
  });

  it('distinguishes a partly correct diagnosis from a wrong one', () => {
    const answer = { members: ['2', '3'], cause: 'diskFull' };
    const grade = (diagnosis: Diagnosis) => {
      const harness = new RunHarness({ diagnosis: { answer, alsoAccepted: ['diskFailing'] } }, 'person');
      harness.observe('healthy', 10_000);
      harness.observe('degraded');
      harness.run.step({ kind: 'diagnosed', nowMs: harness.nowMs, diagnosis });
      const { right, partly } = harness.run.operator.diagnoses.at(-1) ?? {};
      return right ? 'right' : partly ? 'partly' : 'wrong';
    };
    expect(grade({ members: [2], cause: 'diskFull' })).toBe('partly');
    expect(grade({ members: [], cause: 'diskFull' })).toBe('partly');
    expect(grade({ members: [2], cause: 'diskSlow' })).toBe('wrong');
    expect(grade({ members: [3, 2], cause: 'diskFailing' })).toBe('right');
  });

  it('reveals at most three hints', () => {
    const { run } = new RunHarness();
    for (let taken = 0; taken < 5; taken += 1) run.step({ kind: 'hintTaken' });
    expect(run.operator.hintsTaken).toBe(3);
  });
});

it('marks a run as assisted, and ends it only after the verdict of the incident could be read', () => {
  const harness = new RunHarness();
  harness.observe('healthy', 2_000);
  harness.observe('degraded', 4_000);
  harness.run.step({ kind: 'assisted', nowMs: harness.nowMs });
  harness.observe('healthy', 10_000);
  expect(harness.view()).toMatchObject({ assisted: true, phase: 'holding' });
  harness.observe('healthy', 6_000);
  expect(harness.run.ending).toEqual({ kind: 'recovered' });
});
