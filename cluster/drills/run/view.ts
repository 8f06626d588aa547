/** The operator's view of a run, which hides what was injected and when. */

import { type DrillProgress, helpPrices, type LocalText, type OperatorAction } from '#api/drills/drills.ts';
import { offeredCauses } from '#api/drills/incident-causes.ts';
import { bilingual } from '#i18n/chinese.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { unsafeRules } from '../actions/unsafe-rules.ts';
import { sinceInjection, unsafeProblems } from '../scoring/evaluate-run.ts';
import { computeMilestones, type MilestoneInput } from '../scoring/milestones.ts';
import { resolveLocal } from '../variables.ts';
import { questionOf } from './decision.ts';
import { introduceRun } from './introduction.ts';
import { decisionOf, isSelfPaced } from './plan.ts';
import type { DrillRun } from './run.ts';
import { nextTutorialStep } from './tutorial.ts';

export function runView(
  run: DrillRun,
  { facts: record, nowMs }: { readonly facts: MilestoneInput; readonly nowMs: number },
): DrillProgress {
  const { drill, unassisted = false, surprise = false, ...request } = run.plan.request;
  const { operator, injection, updates } = run;
  const { opening } = run.plan;
  const { startedAtMs } = injection;
  // Measure from the start of the method: a clock that started at the injection would reveal it.
  const masked = { ...record, injectedAtMs: startedAtMs };
  const isReported = injection.isReported(nowMs);
  const resolveRoles = (text: LocalText) => resolveLocal(text, run.roles, null);
  const { diagnoses, actions } = sinceInjection({ ...masked, injected: [] });
  const isConcealed = surprise && run.ending === null;
  const { briefing, handover, question, ...identity } = introduceRun({
    drill,
    unassisted,
    surprise: isConcealed,
  });
  const visibleActions = unassisted && !operator.hasDiagnosed ? actions.map(withoutCause) : actions;
  const asked = isReported ? questionOf(run.plan.request, run.roles) : undefined;
  const prices = helpPrices(unassisted);
  return {
    ...identity,
    run: request.run,
    autopilot: operator.hasUsedAutopilot,
    operator: request.operator,
    unassisted,
    assisted: operator.assistedAtMs !== null,
    isConcealed,
    isSelfPaced: isSelfPaced(run.plan.request),
    phase: run.phase,
    nextStep: nextTutorialStep(run),
    walkthrough: isReported ? run.walkthrough.view() : undefined,
    decision: decisionOf(run.plan.request) && {
      question: asked?.question ?? question,
      choices: asked?.choices ?? [],
      made: operator.decision ?? null,
      answer: operator.decision && asked?.answer,
    },
    missingCopies: [...run.missingCopies],
    observedSymptoms: [...updates.observedSymptoms],
    briefing: resolveRoles(briefing),
    handover: handover && resolveRoles(handover),
    symptoms: isReported ? resolveRoles(opening.reports) : null,
    alert: isReported ? resolveRoles(opening.alert) : null,
    isAlertResolved: updates.isAlertResolved,
    updates: [...updates.messages],
    question: resolveRoles(question),
    elapsedMs: startedAtMs === null ? null : nowMs - startedAtMs,
    limitMs: run.plan.limitMs,
    // An action counts as a declaration only if it targets the right member, which would be a hint.
    moments: computeMilestones(unassisted ? { ...masked, actions: [] } : masked),
    diagnoses,
    causes: offeredCauses(drill.engines[0], {
      hasHdfs: drill.workload.profile === 'hdfs',
      answer: drill.diagnosis.answer.cause,
    }),
    guessesLeft: operator.guessesLeft,
    needsDiagnosis: operator.needsDiagnosis,
    needsSetting: operator.needsSetting,
    diagnosisLeftMs: run.diagnosisLeftMs(nowMs),
    failure: run.failure,
    failureDetail: unsafeProblems(visibleActions, drill.engines[0])[0] ?? null,
    conditions: isReported && !unassisted ? [...run.success.conditions] : [],
    doctorPrice: operator.hasUsedDoctor ? 0 : prices.doctor,
    repairPrices: operator.repairPrices(actions),
    hints: {
      taken: drill.hints.slice(0, operator.hintsTaken).map(resolveRoles),
      left: drill.hints.length - operator.hintsTaken,
      price: prices.hint,
    },
    actions: visibleActions,
    holdMs: run.plan.holdMs,
    holdLeftMs: run.success.remainingMs(nowMs),
  };
}

/** A drill's own explanation may name the cause, so the general one replaces it. */
function withoutCause(action: OperatorAction): OperatorAction {
  const unsafe = action.unsafe.map((violation) => {
    if (violation.kind === 'decisiveStep') return violation;
    const { why, revealsCause } = unsafeRules[violation.kind];
    return { ...violation, why: bilingual(revealsCause ? drillMessages.explainedInDebrief : why) };
  });
  return { ...action, disturbed: [], unsafe };
}
