/** Interfaces for health rules. Each rule detects one class of problem. */
import type { HealthReason } from '../../api/health.ts';
import type { HealthContext } from './scene.ts';

/** Both functions must be pure. */
export interface Judge<State> {
  readonly initialState: State;
  nextState(state: State, context: HealthContext): State;
  reasons(context: HealthContext, state: State): readonly HealthReason[];
}

/** A rule together with its state for one ensemble. */
export interface RuleInstance {
  look(context: HealthContext): void;
  reasons(context: HealthContext): readonly HealthReason[];
}

export function seated<State>(rule: Judge<State>): RuleInstance {
  let state = rule.initialState;
  return {
    look: (context) => {
      state = rule.nextState(state, context);
    },
    reasons: (context) => rule.reasons(context, state),
  };
}

export function statelessRule(reasons: (context: HealthContext) => readonly HealthReason[]): RuleInstance {
  return { look: () => undefined, reasons };
}
