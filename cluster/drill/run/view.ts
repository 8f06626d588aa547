/** The operator's view of a run, which hides what was injected and when. */
import type { DrillProgress, LocalText } from '../../api/drills.ts';
import { sinceInjection } from '../judge/judge-run.ts';
import { type MomentFacts, momentsOf } from '../judge/moments.ts';
import type { RunRecord } from '../judge/run-record.ts';
import { resolveLocal } from '../names.ts';
import type { DrillRun } from './run.ts';

/** Symptoms appear on the first client impact, or at the latest this long after the injection. */
const complaintMs = 5_000;
/** In points. */
const hintPrice = 1;

export function runView(
  run: DrillRun,
  {
    facts: known,
    nowMs,
  }: { readonly facts: MomentFacts & Pick<RunRecord, 'actions'>; readonly nowMs: number },
): DrillProgress {
  const { drill, ...request } = run.plan.request;
  const { begunAtMs, overAtMs } = run.injection;
  // Measure from the start of the method: a clock that started at the injection would reveal it.
  const facts = { ...known, injectedAtMs: begunAtMs };
  const isFelt =
    momentsOf(known).breachedMs !== null || (overAtMs !== null && nowMs - overAtMs >= complaintMs);
  const told = (text: LocalText) => resolveLocal(text, run.cast, null);
  const { diagnoses, actions } = sinceInjection({ ...facts, injected: [] });
  return {
    run: request.run,
    drill: drill.id,
    title: drill.title,
    level: drill.level,
    mode: drill.mode,
    autopilot: request.autopilot,
    operator: request.operator,
    phase: run.phase,
    briefing: told(drill.briefing),
    symptoms: isFelt ? told(drill.symptoms) : null,
    question: told(drill.diagnosis.question),
    elapsedMs: begunAtMs === null ? null : nowMs - begunAtMs,
    limitMs: run.plan.limitMs,
    moments: momentsOf(facts),
    diagnoses,
    hints: { taken: run.hints.taken.map(told), left: run.hints.left, price: hintPrice },
    actions,
    holdMs: run.plan.holdMs,
    holdLeftMs: run.success.leftMs(nowMs),
  };
}
