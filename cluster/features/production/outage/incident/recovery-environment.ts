/** What a recovery needs from its caller, and the ending that it returns. */

import type { ApiError } from '#api/errors.ts';
import type { RunEnding } from '#api/outage/incidents.ts';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { PlanChoice } from '#api/outage/repair-plan.ts';
import type { Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import type { ChosenRepair } from '../repair-plan/choose-repair.ts';
import type { Operator, RunnerEnvironment } from '../runner/environment.ts';
import type { Phase } from '../runner/group-phases.ts';
import type { DeferredInterruption } from './deferred-interruption.ts';
import type { Choices } from './examination.ts';
import type { LiveChecks } from './final-verdict.ts';
import type { Incident } from './incident-folder.ts';

export interface Proposal {
  readonly diagnosis: OutageDiagnosis;
  readonly summary: readonly DisplayText[];
  /** The sentences of the summary that say why the run ends here, and what a person can do. */
  readonly obstacles?: readonly DisplayText[];
  /** A person was asked to correct the cause, and only a start can show the result. */
  readonly isCauseCorrected?: boolean;
  /** The last one is the collection that follows the others. */
  readonly phases: readonly Pick<Phase, 'name' | 'text'>[];
}

export interface RecoveryOperator extends Operator {
  /** Approves every phase without seeing it. */
  readonly isAutomatic: boolean;
  show(proposal: Proposal): void;
  report(text: DisplayText): void;
  /** Resolves to what the person has typed, or to null. `id` is that of the first choice, if there are several. */
  acceptLoss(id: string, choices?: readonly PlanChoice[]): Promise<string | null>;
}

export type Collection = ReturnType<Incident['nextCollection']>;

export interface RecoveryEnvironment extends RunnerEnvironment, LiveChecks {
  readonly operator: RecoveryOperator;
  readonly incident: Incident;
  readonly interruption: DeferredInterruption;
  readonly isDryRun: boolean;
  readonly choices: Choices;
  /** Returns the failures. */
  collect(request: Collection): Promise<readonly ApiError[]>;
  /** Returns whether it has collected enough to decide on a start. */
  collectForStart?(request: Collection): Promise<boolean>;
  examine(folder: string, options: RecoveryEnvironment['choices']): Promise<Result<Examination, ApiError>>;
}

export interface RecoveryEnd extends RunEnding {
  /** The id that `--confirm` needs. */
  readonly confirm?: string;
  readonly choices?: readonly PlanChoice[];
  /** The options that the next command adds. Null if the operator must change the sources or the deployment. */
  readonly next?: NextCommand | null;
}

export interface NextCommand {
  readonly sudo?: boolean;
  /** The command follows a remedy, so it does not confirm the loss. */
  readonly avoidsLoss?: boolean;
  /** The next command is a rolling restart of only these servers. */
  readonly restart?: readonly string[];
  readonly survivor?: string | undefined;
  /** The next command gives up these servers, for which no source was named. */
  readonly without?: readonly number[];
  /** The servers in `without` are left out because of their foreign disks. */
  readonly isForeign?: boolean;
}

export const end = (outcome: RecoveryEnd['outcome'], ...texts: readonly DisplayText[]): RecoveryEnd => ({
  outcome,
  texts,
});

export const leaveOut = ({ without }: ChosenRepair): NextCommand | null =>
  without === undefined ? null : { without, isForeign: true };
