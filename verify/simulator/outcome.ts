/** The result of a simulation run, used for reporting and shrinking. */
import { AssertionFailure } from '#base/assert.ts';
import type { Verdict } from '#features/shared/checkers/linearizability/checker.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import type { FaultCounts } from './fault-kinds.ts';
import type { NetworkCounts } from './network.ts';
import type { SimOptions } from './options.ts';
import type { RunRequest } from './request.ts';

export interface RunReport {
  readonly seed: string;
  readonly options: SimOptions;
  readonly traceHash: string;
  readonly traceLines: number;
  readonly virtualMs: number;
  readonly elections: number;
  readonly entries: number;
  readonly writes: { readonly tried: number; readonly acknowledged: number };
  readonly faults: Readonly<FaultCounts>;
  /** Result of the linearizability check. */
  readonly history: { readonly verdict: Verdict | null; readonly events: number };
  /** Member trace events, counted by name. */
  readonly events: Readonly<Record<string, number>>;
  readonly frames: Readonly<NetworkCounts>;
}

export interface RunFailure {
  readonly request: RunRequest;
  /** The violated invariant, `assertion` for a failed assertion, or `exception` for other errors. */
  readonly checker: string;
  readonly message: string;
  readonly stack: string;
  readonly virtualMs: number;
  readonly faults: Readonly<FaultCounts>;
}

export type RunOutcome =
  | { readonly kind: 'passed'; readonly report: RunReport }
  | { readonly kind: 'failed'; readonly failure: RunFailure };

export function classifyFailure(error: unknown): Pick<RunFailure, 'checker' | 'message' | 'stack'> {
  const message = error instanceof Error ? error.message : String(error);
  const stack = error instanceof Error ? (error.stack ?? message) : message;
  if (error instanceof Violation) return { checker: error.invariant, message, stack };
  return { checker: error instanceof AssertionFailure ? 'assertion' : 'exception', message, stack };
}
