import { describe, expect, it } from 'vitest';
import type { Diagnosis } from '../../api/drills.ts';
import { fail } from '../../base/result.ts';
import type { Observation } from '../observation.ts';
import { secondAt, startedWallMs } from '../testing/sample.ts';
import { file, observation, Stage } from '../testing/stage.ts';
import type { RunEffect } from './messages.ts';
import { factsOf } from './record.ts';
import { runView } from './view.ts';

const commandsOf = (effects: readonly RunEffect[]) =>
  effects.flatMap((effect) =>
    effect.kind === 'command' ? [[effect.sender, effect.command, effect.input]] : [],
  );
const failure = { code: 'refused', what: 'No.', meaning: 'Not now.', todo: 'Wait.', facts: {} } as const;

describe('a drill run', () => {
  it('waits for the steady state, then injects the steps in order', () => {
    const stage = new Stage();
    stage.see('degraded', 20_000);
    expect([stage.run.phase, stage.effects]).toEqual(['steady', []]);
    const [begins, ...effects] = stage.see('healthy', 5_000);
    expect(begins).toEqual({ kind: 'injectionStarted' });
    expect(commandsOf(effects)).toMatchObject([
      ['method', 'fault.inject', { fault: { kind: 'kill' }, target: '2' }],
      ['method', 'member.stop', { member: 2 }],
    ]);
    expect(
      stage.run.injection.done.map(({ atMs }) => atMs - (stage.run.injection.injectedAtMs ?? 0)),
    ).toEqual([0, 2_000]);
  });

  it('reads the baseline subtrees before injecting', () => {
    const success = [{ probe: 'subtree', with: { path: '/a' }, tolerance: 'same' }];
    const { run } = new Stage({ success });
    const lookAt = (nowMs: number, subtrees: Observation['subtrees']) =>
      run.step({ kind: 'observed', observation: { ...observation('healthy', nowMs), subtrees } });
    for (let nowMs = 0; nowMs < 5_000; nowMs += 250) expect(lookAt(nowMs, new Map())).toEqual([]);
    const read = new Map([['/a', { now: 'x', before: 'x' }]]);
    lookAt(5_000, read);
    expect(lookAt(6_000, read)[0]).toEqual({ kind: 'injectionStarted' });
  });

  it('ends after the hold period and dates the recovery from its start', () => {
    const stage = new Stage();
    stage.see('healthy', 5_000);
    expect(commandsOf(stage.see('degraded', 1_000))).toEqual([['operator', 'member.start', { member: 2 }]]);
    expect(stage.run.diagnoses).toMatchObject([{ right: true }]);
    stage.see('healthy', 2_000);
    expect(stage.run.phase).toBe('holding');
    stage.see('degraded', 500);
    expect(stage.run.phase).toBe('running');
    const wellAtMs = stage.nowMs + 250;
    expect(stage.see('healthy', 4_000)).toEqual([{ kind: 'debrief', ending: { kind: 'recovered' } }]);
    expect([stage.run.phase, stage.run.success.heldSinceMs]).toEqual(['debriefing', wellAtMs]);
  });

  it('ignores passing success checks until the fault has taken effect', () => {
    const stage = new Stage({}, 'person');
    stage.see('healthy', 9_000);
    expect(stage.run.phase).toBe('running');
    stage.see('degraded');
    stage.see('healthy');
    expect(stage.run.phase).toBe('holding');
  });

  it('fails at the time limit', () => {
    const stage = new Stage({}, 'person');
    stage.see('healthy', 4_000);
    stage.see('degraded', 70_000);
    expect(stage.run.ending).toMatchObject({ kind: 'notRecovered' });
  });

  it('ends as soon as an abort condition is met', () => {
    const stage = new Stage({ abort: [{ probe: 'health', tolerance: 'noQuorum' }] }, 'person');
    stage.see('healthy', 4_000);
    stage.see('noQuorum');
    expect(stage.run.ending).toEqual({
      kind: 'notRecovered',
      why: expect.objectContaining({ en: 'An abort condition was met: health = noQuorum.' }),
    });
  });

  it('fails a wrong script only after a grace period', () => {
    const stage = new Stage({}, 'wrong');
    stage.see('healthy', 4_000);
    stage.see('degraded', 8_000);
    expect(stage.run.phase).toBe('running');
    stage.see('degraded', 4_000);
    expect(stage.run.ending).toEqual({
      kind: 'notRecovered',
      why: expect.objectContaining({ en: 'The actions taken did not recover the ensemble.' }),
    });
  });

  it('reports which script step timed out', () => {
    const stage = new Stage();
    stage.see('healthy', 20_000);
    const en = expect.stringContaining('Step 1 timed out after 5s: expected health = degraded, got healthy.');
    const why = expect.objectContaining({ en });
    expect(stage.run.ending).toEqual({ kind: 'notRecovered', why });
  });

  it('retries a rejected script command, then reports the error', () => {
    const stage = new Stage();
    stage.see('healthy', 5_000);
    const asked = Array.from({ length: 20 }, () => {
      stage.nowMs += 500;
      const seen = stage.run.step({ kind: 'observed', observation: observation('degraded', stage.nowMs) });
      const commands = commandsOf(seen);
      if (commands.length > 0)
        stage.run.step({ kind: 'response', sender: 'operator', nowMs: stage.nowMs, outcome: fail(failure) });
      return commands.length;
    });
    expect(asked.reduce((sum, count) => sum + count, 0)).toBe(3);
    const en = expect.stringContaining('Step 4: member.start was rejected: No. Not now.');
    const why = expect.objectContaining({ en });
    expect(stage.run.ending).toMatchObject({ kind: 'notRecovered', why });
  });

  it('aborts if a method step is rejected', () => {
    const stage = new Stage({}, 'person');
    const next = () => {
      stage.nowMs += 250;
      return stage.run.step({ kind: 'observed', observation: observation('healthy', stage.nowMs) });
    };
    while (commandsOf(next()).length === 0);
    const [ended] = stage.run.step({
      kind: 'response',
      sender: 'method',
      nowMs: stage.nowMs,
      outcome: fail(failure),
    });
    expect(ended).toMatchObject({
      kind: 'debrief',
      ending: { kind: 'aborted', why: { zh: '故障注入失败：No. Not now.' } },
    });
  });

  it('ignores observations older than the last command response', () => {
    const stage = new Stage();
    stage.see('healthy', 5_000);
    stage.see('degraded', 250);
    const stale = observation('healthy', stage.nowMs - 100);
    stage.run.step({ kind: 'observed', observation: stale });
    expect(stage.run.phase).toBe('running');
  });

  it('hides the injection time from the operator', () => {
    const method = [{ after: '20s', fault: { kind: 'kill' }, target: '$leader' }];
    const stage = new Stage({ method }, 'person');
    const look = () => {
      const noted = { startedWallMs: 0, overAtMs: stage.nowMs, actions: [], seconds: [] };
      return runView(stage.run, { facts: factsOf(stage.run, noted), nowMs: stage.nowMs });
    };
    const answer = () => {
      const diagnosis: Diagnosis = { members: [2], cause: 'processEnded' };
      stage.run.step({ kind: 'diagnosed', nowMs: stage.nowMs, diagnosis });
      return look().diagnoses.at(-1)?.right;
    };
    stage.see('healthy', 10_000);
    stage.run.step({ kind: 'declared', nowMs: stage.nowMs });
    const [early, isRight] = [look(), answer()];
    stage.see('healthy', 15_000);
    const late = look();
    expect([early.phase, late.phase, stage.effects.length > 0]).toEqual(['running', 'running', true]);
    expect((late.elapsedMs ?? 0) - (early.elapsedMs ?? 0)).toBe(15_000);
    expect(late.moments.declaredMs).toBe(early.moments.declaredMs);
    expect([isRight, answer()]).toEqual([false, true]);
  });

  it('distinguishes a partly correct diagnosis from a wrong one', () => {
    const answer = { members: ['2', '3'], cause: 'diskFull' };
    const stage = new Stage({ diagnosis: { answer, alsoRight: ['diskFailing'] } }, 'person');
    stage.see('healthy', 10_000);
    stage.see('degraded');
    const judged = (diagnosis: Diagnosis) => {
      stage.run.step({ kind: 'diagnosed', nowMs: stage.nowMs, diagnosis });
      const { right, partly } = stage.run.diagnoses.at(-1) ?? {};
      return right ? 'right' : partly ? 'partly' : 'wrong';
    };
    expect(judged({ members: [2], cause: 'diskFull' })).toBe('partly');
    expect(judged({ members: [1], cause: 'diskFull' })).toBe('wrong');
    expect(judged({ members: [2], cause: 'diskSlow' })).toBe('wrong');
    expect(judged({ members: [3, 2], cause: 'diskFailing' })).toBe('right');
  });

  it('shows no symptoms for a failure that preceded the injection', () => {
    const method = [{ after: '20s', fault: { kind: 'kill' }, target: '$leader' }];
    const stage = new Stage({ method }, 'person');
    const symptomsAfter = (badSecond: number) => {
      const seconds = [secondAt(badSecond, { probe: 'bad' })];
      const noted = { startedWallMs, overAtMs: stage.nowMs, actions: [], seconds };
      return runView(stage.run, { facts: factsOf(stage.run, noted), nowMs: stage.nowMs }).symptoms;
    };
    stage.see('healthy', 10_000);
    expect(symptomsAfter(5)).toBeNull();
    stage.see('healthy', 12_000);
    expect([symptomsAfter(5), symptomsAfter(21)]).toEqual([null, 'Writes pause.']);
  });

  it('reveals at most three hints', () => {
    const { run } = new Stage();
    for (let taken = 0; taken < 5; taken += 1) run.step({ kind: 'hintTaken' });
    expect(run.hints).toEqual({ taken: file.hints, left: 0 });
  });
});
