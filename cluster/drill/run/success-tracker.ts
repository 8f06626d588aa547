/** Tracks how long a drill's success checks have passed continuously. */

import type { DisplayText } from '../../base/i18n/message.ts';
import type { Check } from '../drill-steps.ts';
import { evaluateCheck } from '../evaluate-check.ts';
import type { Observation } from '../observation.ts';
import type { Variables } from '../variables.ts';
import type { RunPlan } from './plan.ts';

/** Checks may still pass just after the injection. They count only after one has failed, or after this delay. */
const faultEffectTimeoutMs = 10_000;

export class SuccessTracker {
  readonly #checks: readonly Check[];
  readonly #holdMs: number;
  #hasFailed = false;
  #heldSinceMs: number | null = null;

  constructor({ request, holdMs }: Pick<RunPlan, 'request' | 'holdMs'>) {
    this.#checks = request.drill.success;
    this.#holdMs = holdMs;
  }

  /** Null while a check fails. */
  get heldSinceMs(): number | null {
    return this.#heldSinceMs;
  }

  /** Remaining hold time; null while a check fails. */
  remainingMs(nowMs: number): number | null {
    return this.#heldSinceMs === null ? null : Math.max(0, this.#holdMs - (nowMs - this.#heldSinceMs));
  }

  /** Returns true once the hold period is complete. */
  update(
    observation: Observation,
    { variables, injectionEndMs }: { readonly variables: Variables; readonly injectionEndMs: number },
  ): boolean {
    const failures = failedChecks(this.#checks, observation, variables);
    const isFailing = failures.some((failure) => !isInconclusive(failure));
    if (isFailing) this.#hasFailed = true;
    const isFaultInEffect = this.#hasFailed || observation.nowMs - injectionEndMs >= faultEffectTimeoutMs;
    if (isFailing || !isFaultInEffect) {
      this.#heldSinceMs = null;
      return false;
    }
    this.#heldSinceMs ??= observation.nowMs;
    return failures.length === 0 && this.remainingMs(observation.nowMs) === 0;
  }
}

interface FailedCheck {
  readonly check: Check;
  readonly found: DisplayText;
}

/** Under load, digests are rarely comparable. That delay must not count towards the recovery time. */
function isInconclusive({ check, found }: FailedCheck): boolean {
  return check.probe === 'digests' && found === 'unknown';
}

export function firstFailedCheck(
  checks: readonly Check[],
  observation: Observation,
  variables: Variables,
): FailedCheck | null {
  return failedChecks(checks, observation, variables)[0] ?? null;
}

function failedChecks(
  checks: readonly Check[],
  observation: Observation,
  variables: Variables,
): readonly FailedCheck[] {
  return checks.flatMap((check) => {
    const { holds, found } = evaluateCheck(check, observation, variables);
    return holds ? [] : [{ check, found }];
  });
}
