/** Assembles the run record for scoring and for the live view. */
import type { InjectedStep } from '../../api/drill-report.ts';
import { composeBilingual } from '../localize.ts';
import type { LocalText, OperatorAction } from '../../api/drills.ts';
import type { EnsembleView } from '../../api/ensemble.ts';
import { type FaultRecord, faultRecord } from '../../api/faults.ts';
import type { WorkloadSecond, WorkloadVerdict } from '../../api/workload.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultCatalogue } from '../../fault/catalogue.ts';
import { actOf } from '../acts/act.ts';
import type { MomentFacts } from '../judge/moments.ts';
import type { Ending, RunRecord } from '../judge/run-record.ts';
import { resolveLocal } from '../names.ts';
import type { Observation } from '../observation.ts';
import type { DoneStep } from './injection.ts';
import type { DrillRun } from './run.ts';

/** The part of the record that is available during the run. */
export type RunFacts = MomentFacts & Pick<RunRecord, 'actions' | 'seconds'>;

export interface Noted {
  /** Wall time at which the run clock was 0. */
  readonly startedWallMs: number;
  /** Start of the debriefing, or the current time before it. */
  readonly overAtMs: number;
  readonly actions: readonly OperatorAction[];
  readonly seconds: readonly WorkloadSecond[];
}

export function factsOf(run: DrillRun, noted: Noted): RunFacts {
  return {
    ...noted,
    drill: run.plan.request.drill,
    cast: run.cast,
    injectedAtMs: run.injection.injectedAtMs,
    alarmedAtMs: run.alarmedAtMs,
    recoveredAtMs: run.success.heldSinceMs,
    declaredAtMs: run.declaredAtMs,
    diagnoses: run.diagnoses,
  };
}

export interface Debriefed {
  readonly verdict: WorkloadVerdict | null;
  /** The ensemble as the operator left it. */
  readonly after: EnsembleView | null;
  readonly digests: RunRecord['digests'];
  readonly faults: readonly FaultRecord[];
}

export interface Outcome extends Noted, Debriefed {
  readonly ending: Ending;
  readonly endedWallMs: number;
  /** The last observation, if any. */
  readonly seen: Observation | null;
  readonly savableZxid: string | null;
  readonly measured: RunRecord['measured'];
  readonly autopilotTold: readonly DisplayText[];
}

export function recordOf(run: DrillRun, outcome: Outcome): RunRecord {
  const { seen, ...known } = outcome;
  const { run: name, operator, autopilot, seed } = run.plan.request;
  return {
    ...known,
    ...factsOf(run, outcome),
    recoveredAtMs: outcome.ending.kind === 'recovered' ? run.success.heldSinceMs : null,
    run: name,
    operator,
    autopilot,
    seed,
    hintsTaken: run.hints.taken.length,
    injected: run.injection.done.map((step) => injectedStep(step, run, seen)),
    timeline: seen?.events ?? [],
    before: seen?.before ?? null,
  };
}

function injectedStep(
  { planned, atMs, answer }: DoneStep,
  run: DrillRun,
  seen: Observation | null,
): InjectedStep {
  const { step, decoy, command, input } = planned;
  const record = faultRecord.safeParse(answer);
  const act = seen === null ? null : actOf({ command, input, outcome: 'done', problem: null }, seen.ensemble);
  const usual: LocalText = 'fault' in step ? composeBilingual((translate) => translate(faultCatalogue[step.fault.kind].what)) : (act?.text ?? command);
  return {
    atMs,
    what: resolveLocal(step.name ?? usual, run.cast, null),
    members: record.success ? record.data.members : [...(act?.members ?? [])],
    decoy,
  };
}
