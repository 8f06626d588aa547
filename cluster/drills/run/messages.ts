/** Inputs and effects of the drill run state machine. */
import type { TypedCommand } from '#api/drills/drill-report.ts';
import type { DecisionClue, Diagnosis, LocalText } from '#api/drills/drills.ts';
import type { ApiError } from '#api/errors.ts';
import type { Result } from '#base/result.ts';
import type { Observation } from '../observation.ts';
import type { RunEnding } from '../scoring/run-record.ts';

/** Each sender has at most one command in flight. */
export type Sender = 'preparation' | 'method' | 'decoys' | 'operator';

export type RunInput =
  /** The first observation signals that the ensemble and the workload are running. */
  | { readonly kind: 'observed'; readonly observation: Observation }
  | {
      readonly kind: 'response';
      readonly sender: Sender;
      readonly nowMs: number;
      readonly outcome: Result<unknown, ApiError>;
    }
  | { readonly kind: 'declared'; readonly nowMs: number }
  | { readonly kind: 'diagnosed'; readonly nowMs: number; readonly diagnosis: Diagnosis }
  /** `choice` starts at 1. */
  | {
      readonly kind: 'decided';
      readonly nowMs: number;
      readonly choice: number;
      readonly clue?: DecisionClue | undefined;
    }
  | ({ readonly kind: 'typed' } & TypedCommand)
  | { readonly kind: 'begun' }
  | { readonly kind: 'hintTaken' }
  | { readonly kind: 'doctorUsed' }
  /** An incident was opened on the drill's servers, or is repairing them. */
  | { readonly kind: 'assisted'; readonly nowMs: number }
  | { readonly kind: 'gaveUp' }
  | { readonly kind: 'abortedByOperator' }
  /** The wait for the steady state begins only now. */
  | { readonly kind: 'applicationStarted'; readonly nowMs: number }
  /** The response to `injectionCompleted`. */
  | { readonly kind: 'scanned'; readonly nowMs: number }
  /** Aborted by the operator or by an error. */
  | { readonly kind: 'stopped'; readonly why: LocalText }
  | { readonly kind: 'debriefed' };

export type RunEffect =
  /** The drill's clock starts. The host must keep the preparation out of the charts and the replay. */
  | { readonly kind: 'prepared' }
  /** The host must save the current state as the baseline. */
  | { readonly kind: 'injectionStarted' }
  | { readonly kind: 'command'; readonly sender: Sender; readonly command: string; readonly input: unknown }
  /** The host must determine the recoverable data before a scripted operator acts. */
  | { readonly kind: 'injectionCompleted' }
  | { readonly kind: 'debrief'; readonly ending: RunEnding };
