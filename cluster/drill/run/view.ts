/** The operator's view of a run, which hides what was injected and when. */
import type { DrillProgress, LocalText } from '../../api/drills.ts';
import { sinceInjection } from '../scoring/evaluate-run.ts';
import { computeMilestones, type MilestoneInput } from '../scoring/milestones.ts';
import { resolveLocal } from '../variables.ts';
import type { DrillRun } from './run.ts';

/** Symptoms appear on the first client impact, or at the latest this long after the injection. */
const symptomDelayMs = 5_000;
/** In points. */
const hintPenalty = 1;

export function runView(
  run: DrillRun,
  { facts: record, nowMs }: { readonly facts: MilestoneInput; readonly nowMs: number },
): DrillProgress {
  const { drill, ...request } = run.plan.request;
  const { startedAtMs, completedAtMs } = run.injection;
  // Measure from the start of the method: a clock that started at the injection would reveal it.
  const masked = { ...record, injectedAtMs: startedAtMs };
  const hasSymptoms =
    computeMilestones(record).breachedMs !== null ||
    (completedAtMs !== null && nowMs - completedAtMs >= symptomDelayMs);
  const resolveCast = (text: LocalText) => resolveLocal(text, run.cast, null);
  const { diagnoses, actions } = sinceInjection({ ...masked, injected: [] });
  return {
    run: request.run,
    drill: drill.id,
    title: drill.title,
    level: drill.level,
    mode: drill.mode,
    autopilot: request.autopilot,
    operator: request.operator,
    phase: run.phase,
    briefing: resolveCast(drill.briefing),
    symptoms: hasSymptoms ? resolveCast(drill.symptoms) : null,
    question: resolveCast(drill.diagnosis.question),
    elapsedMs: startedAtMs === null ? null : nowMs - startedAtMs,
    limitMs: run.plan.limitMs,
    moments: computeMilestones(masked),
    diagnoses,
    hints: { taken: run.hints.taken.map(resolveCast), left: run.hints.left, price: hintPenalty },
    actions,
    holdMs: run.plan.holdMs,
    holdLeftMs: run.success.remainingMs(nowMs),
  };
}
