/**
 * Finds the step that left a member or the service without working. The members' states say where to look, and a
 * solution of the drill says what was needed there. A step of a solution is blamed only for its place in the order.
 */

import type { OperatorAction } from '#api/drills/drills.ts';
import type { DisplayText } from '#i18n/message.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { RunRecord } from '../scoring/run-record.ts';
import { type Finding, membersText, stepText, undecided } from './finding.ts';
import { compareSteps, effectOf, isSameKind, type SolutionStep, type StepComparison } from './steps.ts';

interface Failure {
  readonly record: RunRecord;
  /** The members that do not work. Empty if the failure is not that of a member. */
  readonly members: readonly number[];
  /** A sentence about the failure. */
  readonly state: DisplayText;
}

/** A step in a shell is noticed up to this long after its effect. */
const noticeDelayMs = 1_500;

export function explainOutage(record: RunRecord, harmed: readonly number[]): Finding {
  const down = record.trail?.at(-1)?.members.flatMap(({ id, isWorking }) => (isWorking ? [] : id)) ?? [];
  const members = harmed.length > 0 ? harmed : down;
  const state =
    members.length === 0 ? messages.serviceFailed : messages.membersFailed({ members: membersText(members) });
  return explain({ record, members, state });
}

/** A running member hides a change to its files, so the last one since its start is decisive. */
export function explainFailedRestart(record: RunRecord, members: readonly number[]): Finding {
  // The check of the files can find a fault that Muster's own restart has not shown.
  const message = record.endState?.hasRestarted ? messages.membersUnsafe : messages.membersFailedRestart;
  const state = members.length === 0 ? messages.restartFailed : message({ members: membersText(members) });
  const failure = { record, members, state };
  const done = record.actions.filter(({ outcome }) => outcome === 'done');
  const hidden = done.filter(
    (action) => changesFiles(action) && concerns(action, failure) && startsAfter(action, done).length === 0,
  );
  const { extra } = compareSteps(record.actions, record.solutions ?? []);
  const unneeded = hidden.filter((action) => extra.includes(action));
  const [step, ...others] = unneeded.length > 0 ? unneeded : hidden;
  if (step === undefined) return explain(failure);
  return others.length === 0 ? blame(step, failure, messages.checkFiles) : undecided(state, hidden, record);
}

/** The members work, so no step of a solution is missing. Only a change to their files can have moved the data. */
export function explainVolatileData(record: RunRecord, members: readonly number[]): Finding {
  const failure = { record, members, state: messages.volatileData({ members: membersText(members) }) };
  const changes = compareSteps(record.actions, record.solutions ?? []).extra.filter(
    (action) => action.outcome === 'done' && changesFiles(action) && concerns(action, failure),
  );
  const [step, ...others] = changes;
  return step !== undefined && others.length === 0
    ? blame(step, failure, messages.keepOnDisk)
    : undecided(failure.state, changes, record);
}

function explain(failure: Failure): Finding {
  const { record, state } = failure;
  const comparison = compareSteps(record.actions, record.solutions ?? []);
  const suspects = record.actions.filter(
    (action) => action.outcome === 'done' && effectOf(action) !== 'start' && concerns(action, failure),
  );
  return (
    wrongMember(comparison, failure) ??
    harmfulStep(comparison, failure) ??
    missingStep(comparison, failure) ??
    wrongOrder(comparison, failure) ??
    undecided(state, suspects, record)
  );
}

const changesFiles = (action: OperatorAction) => ['clear', 'edit'].includes(effectOf(action));

function concerns({ members }: SolutionStep, failure: Failure): boolean {
  return (
    members.length === 0 || failure.members.length === 0 || members.some((id) => failure.members.includes(id))
  );
}

function startsAfter(action: OperatorAction, actions: readonly OperatorAction[]): readonly OperatorAction[] {
  return actions
    .slice(actions.indexOf(action) + 1)
    .filter((later) => effectOf(later) === 'start' && later.members[0] === action.members[0]);
}

function blame(step: OperatorAction, { record, state }: Failure, advice: DisplayText): Finding {
  const sentence = composeOn(record.drill.engines[0], (translate) =>
    messages.harmfulStep({ step: stepText(step, record, translate), state }),
  );
  return { step, sentence, advice: localTextOn(record.drill.engines[0], advice) };
}

function wrongMember({ missing, extra }: StepComparison, { record, state }: Failure): Finding | undefined {
  for (const wanted of missing) {
    const step = extra.findLast((taken) => isSameKind(wanted, taken) && taken.members.length > 0);
    const [member] = wanted.members;
    if (step === undefined || member === undefined) continue;
    return {
      step,
      sentence: composeOn(record.drill.engines[0], (translate) =>
        messages.wrongMember({ step: stepText(step, record, translate), member, state }),
      ),
      advice: composeOn(record.drill.engines[0], (translate) =>
        messages.checkMember({ action: translate(wanted.text) }),
      ),
    };
  }
  return undefined;
}

/** A step that no solution has, and whose effect has lasted. */
function harmfulStep({ missing, extra }: StepComparison, failure: Failure): Finding | undefined {
  const { actions, trail = [] } = failure.record;
  const wasWorking = ({ atMs, members: [id] }: OperatorAction) =>
    trail.findLast((sample) => sample.atMs < atMs - noticeDelayMs)?.members.find((it) => it.id === id)
      ?.isWorking;
  const hasWorkedSince = ({ atMs, members: [id] }: OperatorAction) =>
    trail.some(
      (sample) =>
        sample.atMs > atMs + 4 * noticeDelayMs && sample.members.some((it) => it.id === id && it.isWorking),
    );
  const lasting = extra.filter((action) => {
    const effect = effectOf(action);
    if (action.outcome !== 'done' || effect === 'start' || !concerns(action, failure)) return false;
    const starts = startsAfter(action, actions);
    if (effect === 'stop')
      return failure.members.length > 0 && !starts.some(({ outcome }) => outcome === 'done');
    // Another way to repair a failed member is no mistake merely because a later step is missing.
    const isHealed = starts.length > 0 && failure.members.length > 0 && starts.every(hasWorkedSince);
    return !isHealed && (missing.length === 0 || wasWorking(action) === true);
  });
  // A stop only prepares a change to the member's files.
  const changes = lasting.filter((action) => effectOf(action) !== 'stop');
  const [step, ...others] = changes.length > 0 ? changes : lasting;
  if (step === undefined) return undefined;
  if (others.some(({ members }) => members[0] !== step.members[0]))
    return undecided(failure.state, lasting, failure.record);
  return blame(step, failure, effectOf(step) === 'stop' ? messages.keepRunning : messages.changeOnlyEvidence);
}

function missingStep({ missing, steps }: StepComparison, failure: Failure): Finding | undefined {
  const wanted = missing.find((step) => concerns(step, failure)) ?? missing[0];
  if (wanted === undefined) return undefined;
  const hasBegun = steps.some(({ attempts }) => attempts.length > 0);
  const message = hasBegun ? messages.missingStep : messages.notBegun;
  return {
    sentence: composeOn(failure.record.drill.engines[0], (translate) =>
      message({ action: translate(wanted.text), state: failure.state }),
    ),
    advice: composeOn(failure.record.drill.engines[0], (translate) =>
      messages.takeStep({ action: translate(wanted.text) }),
    ),
  };
}

/** Every step was taken, but the last attempt at one came before a step that it depends on. */
function wrongOrder({ steps }: StepComparison, failure: Failure): Finding | undefined {
  const { record, state } = failure;
  const position = (action?: OperatorAction) => (action === undefined ? -1 : record.actions.indexOf(action));
  const inverted = steps.flatMap(({ attempts }, at) =>
    steps.slice(0, at).flatMap((earlier) => {
      const step = attempts.at(-1);
      const isEarly = step !== undefined && position(step) < position(earlier.attempts[0]);
      return isEarly ? [{ step, first: earlier.wanted }] : [];
    }),
  );
  const isOfOneMember = ({ step, first }: (typeof inverted)[number]) => step.members[0] === first.members[0];
  const relevant = inverted.filter(({ step, first }) => concerns(step, failure) || concerns(first, failure));
  const { step, first } = relevant.find(isOfOneMember) ?? relevant[0] ?? {};
  if (step === undefined || first === undefined) return undefined;
  return {
    step,
    sentence: composeOn(failure.record.drill.engines[0], (translate) =>
      messages.tooEarly({ step: stepText(step, record, translate), action: translate(first.text), state }),
    ),
    advice: composeOn(failure.record.drill.engines[0], (translate) =>
      messages.keepOrder({ first: translate(first.text), second: translate(step.text) }),
    ),
  };
}
