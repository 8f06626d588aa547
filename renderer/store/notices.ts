/** Notices that show the progress and result of operations. */
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { Action } from './action.ts';
import type { Failure } from './failure.ts';
import type { Operation } from './operation.ts';

export type Outcome =
  | { readonly kind: 'pending' }
  | { readonly kind: 'done'; readonly atMs: number }
  | { readonly kind: 'warned'; readonly warnings: readonly TreeWarning[] }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface Notice {
  readonly id: number;
  readonly operation: Operation;
  readonly startedAtMs: number;
  readonly outcome: Outcome;
}

/** Failures and warnings stay visible until dismissed. */
const successVisibleMs = 4_000;
const noticesMax = 8;

export function reduceNotices(state: readonly Notice[], action: Action): readonly Notice[] {
  switch (action.kind) {
    case 'operation.started': {
      const { id, operation, atMs: startedAtMs } = action;
      const notice: Notice = { id, operation, startedAtMs, outcome: { kind: 'pending' } };
      // A retry takes the place of the failure.
      const others = state.filter(
        (it) => it.outcome.kind !== 'failed' || JSON.stringify(it.operation) !== JSON.stringify(operation),
      );
      return [...others, notice].slice(-noticesMax);
    }
    case 'operation.finished':
      return setOutcome(
        state,
        action.id,
        action.warnings ? { kind: 'warned', warnings: action.warnings } : { kind: 'done', atMs: action.atMs },
      );
    case 'operation.failed':
      return setOutcome(state, action.id, { kind: 'failed', failure: action.failure });
    case 'notice.dismissed':
      return state.filter(({ id }) => id !== action.id);
    case 'clock.ticked': {
      const remaining = state.filter(({ outcome }) => !isExpired(outcome, action.nowMs));
      return remaining.length === state.length ? state : remaining;
    }
    default:
      return state;
  }
}

function setOutcome(state: readonly Notice[], id: number, outcome: Outcome): readonly Notice[] {
  return state.map((notice) => (notice.id === id ? { ...notice, outcome } : notice));
}

function isExpired(outcome: Outcome, nowMs: number): boolean {
  return outcome.kind === 'done' && nowMs - outcome.atMs > successVisibleMs;
}
