/** The operator's commands in a run: declare, diagnose, decide, get help and end it. */

import type { CommandOutput } from '#api/commands.ts';
import type { Diagnosis } from '#api/drills/drills.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { Result } from '#base/result.ts';
import { fail, ok } from '#base/result.ts';
import type { OperatorHandlers } from '#control/console-server/ports.ts';
import { ambiguousSettings } from '#drills/answers/setting-names.ts';
import { incorrect } from '#drills/run/grade-diagnosis.ts';
import type { RunInput } from '#drills/run/messages.ts';
import { drillsErrors } from '#i18n/messages/drills.en.ts';
import type { RunningDrill } from './running-drill.ts';

export function operatorHandlers(currentRun: () => RunningDrill | undefined): OperatorHandlers {
  async function withRun<Value>(
    action: (run: RunningDrill) => Result<Value, ApiError> | Outcome<Value>,
  ): Outcome<Value> {
    const run = currentRun();
    return run === undefined || run.isOver ? fail(drillsErrors.notRunning()) : action(run);
  }
  const dispatch = (input: (run: RunningDrill) => RunInput) =>
    withRun((run) => {
      run.dispatch(input(run));
      return ok(null);
    });
  return {
    'drill.begin': () => dispatch(() => ({ kind: 'begun' })),
    'drill.declare': () => dispatch(({ nowMs }) => ({ kind: 'declared', nowMs })),
    'drill.diagnose': (diagnosis) => withRun((run) => diagnose(run, diagnosis)),
    'drill.decide': ({ choice }) => withRun((run) => decide(run, choice)),
    'drill.locateCopy': ({ path }) => withRun((run) => run.locateCopy(path)),
    'drill.hint': () => withRun(takeHint),
    'drill.doctor': () =>
      withRun((run) => (run.view().elapsedMs === null ? stillPreparing : ok(run.consultDoctor()))),
    'drill.assist': ({ incident }) =>
      withRun((run) => (run.view().elapsedMs === null ? stillPreparing : run.assist(incident))),
    'drill.finish': () => dispatch(() => ({ kind: 'gaveUp' })),
    'drill.abort': () => dispatch(() => ({ kind: 'abortedByOperator' })),
  };
}

const stillPreparing = fail(drillsErrors.stillPreparing());

function diagnose(
  run: RunningDrill,
  diagnosis: Diagnosis,
): Result<CommandOutput<'drill.diagnose'>, ApiError> {
  const { elapsedMs, guessesLeft } = run.view();
  if (elapsedMs === null) return stillPreparing;
  if (guessesLeft === 0) return fail(drillsErrors.noGuessesLeft());
  const settings = ambiguousSettings(diagnosis.setting ?? '', run.drill.diagnosis.answer.settings);
  if (settings.length > 0) return fail(drillsErrors.severalSettings({ settings: settings.join(', ') }));
  run.dispatch({ kind: 'diagnosed', nowMs: run.nowMs, diagnosis });
  const view = run.view();
  const { atMs: _atMs, diagnosis: _diagnosis, ...verdict } = view.diagnoses.at(-1) ?? {};
  return ok({ ...incorrect, ...verdict, guessesLeft: view.guessesLeft, needsSetting: view.needsSetting });
}

function decide(run: RunningDrill, choice: number): Result<CommandOutput<'drill.decide'>, ApiError> {
  const count = run.view().decision?.choices.length ?? 0;
  if (count === 0 || run.view().decision?.made) return fail(drillsErrors.nothingToDecide());
  run.dispatch({ kind: 'decided', nowMs: run.nowMs, choice, clue: run.evidence.decisionClue });
  const made = run.view().decision?.made;
  return made
    ? ok({ choice: made.choice, right: made.right, outcome: made.outcome, clue: made.clue })
    : fail(drillsErrors.noSuchChoice({ choice, last: count }));
}

function takeHint(run: RunningDrill): Result<CommandOutput<'drill.hint'>, ApiError> {
  const index = run.view().hints.taken.length;
  run.dispatch({ kind: 'hintTaken' });
  const { taken, left } = run.view().hints;
  const hint = taken[index];
  return hint === undefined ? fail(drillsErrors.noHintsLeft()) : ok({ hint, left });
}
