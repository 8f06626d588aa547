/** Tracks how long a drill's success checks have passed continuously. */

import type { DisplayText } from '../../base/i18n/message.ts';
import type { Check } from '../drill-steps.ts';
import { look } from '../look.ts';
import type { Names } from '../names.ts';
import type { Observation } from '../observation.ts';
import type { RunPlan } from './plan.ts';

/** Checks may still pass just after the injection. They count only after one has failed, or after this delay. */
const feltMs = 10_000;

export class SuccessWatch {
  readonly #checks: readonly Check[];
  readonly #holdMs: number;
  #felt = false;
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
  leftMs(nowMs: number): number | null {
    return this.#heldSinceMs === null ? null : Math.max(0, this.#holdMs - (nowMs - this.#heldSinceMs));
  }

  /** Returns true once the hold period is complete. */
  look(
    seen: Observation,
    { names, brokenAtMs }: { readonly names: Names; readonly brokenAtMs: number },
  ): boolean {
    const missing = everyFailing(this.#checks, seen, names);
    const isWrong = missing.some((one) => !isOpen(one));
    if (isWrong) this.#felt = true;
    const counts = this.#felt || seen.nowMs - brokenAtMs >= feltMs;
    if (isWrong || !counts) {
      this.#heldSinceMs = null;
      return false;
    }
    this.#heldSinceMs ??= seen.nowMs;
    return missing.length === 0 && this.leftMs(seen.nowMs) === 0;
  }
}

interface MissingCheck {
  readonly check: Check;
  readonly found: DisplayText;
}

/** Under load, digests are rarely comparable. That delay must not count towards the recovery time. */
function isOpen({ check, found }: MissingCheck): boolean {
  return check.probe === 'digests' && found === 'unknown';
}

export function failing(checks: readonly Check[], seen: Observation, names: Names): MissingCheck | null {
  return everyFailing(checks, seen, names)[0] ?? null;
}

function everyFailing(checks: readonly Check[], seen: Observation, names: Names): readonly MissingCheck[] {
  return checks.flatMap((check) => {
    const { holds, found } = look(check, seen, names);
    return holds ? [] : [{ check, found }];
  });
}
