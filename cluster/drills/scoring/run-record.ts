/** The raw data of a run, from which its score and report are computed. */
import type {
  DrillReport,
  EndState,
  InjectedStep,
  ObservedEvidence,
  ParTimes,
  SkippedPrecaution,
  TypedCommand,
} from '#api/drills/drill-report.ts';
import type { LocalText, OperatorAction, SubmittedDiagnosis } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { WorkloadSecond, WorkloadVerdict } from '#api/workload/workload.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { DigestComparison } from '../digests.ts';
import type { Drill } from '../drill-file.ts';
import type { TrailSample } from '../mistakes/locate-write.ts';
import type { SolutionStep } from '../mistakes/steps.ts';
import type { Roles } from '../observation.ts';

export type RunEnding =
  | { readonly kind: 'recovered' }
  /** The time limit or an abort condition was reached, or the script failed. */
  | { readonly kind: 'notRecovered'; readonly why: LocalText }
  /** Aborted by the operator or by an error. The run is not scored. */
  | { readonly kind: 'aborted'; readonly why: LocalText };

/** The requests of one command that changed znodes, according to the ensemble's log. */
export interface ClientChange {
  /** The changed znode, or the closest ancestor of all that were deleted. */
  readonly path: string;
  readonly operation: 'delete' | 'setData' | 'setAcl';
  /** Set if `path` is only the ancestor of the deleted znodes. */
  readonly isBelow?: true;
  /** The session, if it is not the player's. */
  readonly otherSession?: string;
  /** The number of deleted znodes. */
  readonly count?: number;
  /** Of the first request, on the run clock. */
  readonly atMs: number;
  /** Of the first request, in decimal. Absent if the log does not have it. */
  readonly zxid?: string;
}

/**
 * The `…AtMs` fields, `diagnoses`, `decision`, `commands`, `actions` and `injected` use the monotonic run clock, which starts at 0
 * (`Observation.nowMs`). `faults`, `timeline` and `seconds` use wall time.
 */
export interface RunRecord {
  readonly run: string;
  readonly drill: Drill;
  readonly roles: Roles;
  /** `person`, `none`, `reference`, `wrong:NAME`. */
  readonly operator: string;
  readonly autopilot: boolean;
  readonly unassisted: boolean;
  readonly assisted: boolean;
  readonly surprise: boolean;
  readonly requiresDiagnosis: boolean;
  readonly seed: string;
  /** Wall time at which the run clock was 0. */
  readonly startedWallMs: number;
  readonly endedWallMs: number;

  /** Time of the first method step, excluding decoys; null if the run ended earlier. */
  readonly injectedAtMs: number | null;
  /** When all method steps had completed. */
  readonly injectionEndMs: number | null;
  /** Time of the first alert. */
  readonly alarmedAtMs: number | null;
  /** When the operator received the drill's alert and the user reports. */
  readonly reportedAtMs: number | null;
  /** Start of the final period in which the success checks passed continuously. */
  readonly recoveredAtMs: number | null;
  /** Start of the debriefing, or the current time during a run. */
  readonly endedAtMs: number;
  readonly ending: RunEnding;
  readonly lanes?: DrillReport['lanes'];

  readonly declaredAtMs: readonly number[];
  readonly diagnoses: readonly SubmittedDiagnosis[];
  readonly decision: DrillReport['decision'];
  readonly commands: readonly TypedCommand[];
  readonly wasMachineSlow: boolean;
  readonly hintsTaken: number;
  readonly hasUsedDoctor: boolean;
  /** Describes a success check that failed irreversibly. */
  readonly failedCondition: DisplayText | null;
  /** The success checks that failed in the last observation. */
  readonly unmetConditions: readonly DisplayText[];
  readonly evidence: readonly ObservedEvidence[];
  /** The steps of the reference solution. */
  readonly reference: readonly LocalText[];
  /** The scored steps of each solution of the drill, for the members of this run. */
  readonly solutions?: readonly (readonly SolutionStep[])[];
  readonly actions: readonly OperatorAction[];
  readonly checks?: DrillReport['checks'];
  readonly trail?: readonly TrailSample[];
  /** Collected only after a loss. `copy` is the operator's copy that has the lost writes. */
  readonly dataEvidence?:
    | { readonly clientChanges: readonly ClientChange[]; readonly copy: string | null }
    | undefined;
  readonly injected: readonly InjectedStep[];
  readonly skippedPrecautions: readonly SkippedPrecaution[];
  readonly relevantRemark: LocalText | null;

  readonly faults: readonly FaultRecord[];
  readonly timeline: readonly EnsembleEvent[];
  /** All workload seconds, including those that the live view has dropped. */
  readonly seconds: readonly WorkloadSecond[];
  /** The last recoverable transaction according to `expectedLoss`; null if no loss is expected. */
  readonly recoverableZxid: string | null;
  /** The workload checker's result, given the loss that `permittedCuts` allows. */
  readonly verdict: WorkloadVerdict | null;
  /** The ensemble just before the injection, and after the workload has stopped. */
  readonly before: EnsembleView | null;
  readonly after: EnsembleView | null;
  /** Whether all voters have identical data once writes have stopped. */
  readonly digests: DigestComparison['result'] | 'unknown';
  /** Null if the run was aborted. */
  readonly endState: EndState | null;
  readonly application?: DrillReport['application'];
  /** Times of earlier reference runs on this machine, if any. */
  readonly measured: (ParTimes & { readonly measuredRuns: number }) | null;
  /** The autopilot's actions and escalations. */
  readonly autopilotLog: readonly DisplayText[];
}

export function hasNamedSetting(diagnoses: RunRecord['diagnoses']): boolean {
  return diagnoses.some(({ isSettingRight }) => isSettingRight === true);
}
