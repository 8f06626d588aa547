/** Interprets the steps of a preparation or a scripted operator. */
import type { Diagnosis } from '../../api/drills.ts';
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Result } from '../../base/result.ts';
import type { PreparationStep, ScriptStep } from '../drill-steps.ts';
import { durationMs } from '../duration.ts';
import { apiErrorText } from '../localize.ts';
import { checkText, look } from '../look.ts';
import { type Names, resolve } from '../names.ts';
import type { Observation } from '../observation.ts';

export type Move =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'finished' }
  /** A wait timed out or a command had an unexpected outcome. */
  | { readonly kind: 'failed'; readonly why: DisplayText }
  | { readonly kind: 'command'; readonly command: string; readonly input: unknown }
  | { readonly kind: 'declare' }
  | { readonly kind: 'diagnose'; readonly diagnosis: Diagnosis }
  | { readonly kind: 'hint' };

/** Rejected commands are retried because the leader may just have changed. */
const refusalsMax = 3;
const againAfterMs = 1_000;

const waits: Move = { kind: 'waiting' };

export class Script {
  readonly #steps: readonly (ScriptStep | PreparationStep)[];
  /** Receives the results that steps save with `as`. */
  readonly #names: Map<string, unknown>;
  #at = 0;
  #sinceMs: number | null = null;
  #asked = false;
  /** Counted per step. */
  #refusals = 0;
  #stuck: DisplayText | null = null;

  constructor(steps: readonly (ScriptStep | PreparationStep)[], names: Map<string, unknown>) {
    this.#steps = steps;
    this.#names = names;
  }

  /** Call again immediately after `declare`, `diagnose` or `hint`. */
  move(seen: Observation): Move {
    if (this.#stuck !== null) return { kind: 'failed', why: this.#stuck };
    if (this.#asked) return waits;
    const step = this.#steps[this.#at];
    if (step === undefined) return { kind: 'finished' };
    this.#sinceMs ??= seen.nowMs;
    const waitedMs = seen.nowMs - this.#sinceMs;
    if ('sleep' in step) return waitedMs < durationMs(step.sleep) ? waits : this.#passed(seen);
    if ('wait' in step) {
      const { holds, found } = look(step.wait, seen, this.#names);
      if (holds) return this.#passed(seen);
      if (waitedMs < durationMs(step.atMost)) return waits;
      return this.#stop(
        drillMessages.stepTimedOut({
          step: this.#at + 1,
          timeout: step.atMost,
          check: checkText(step.wait),
          actual: found,
        }),
      );
    }
    if ('command' in step) {
      if (this.#refusals > 0 && waitedMs < againAfterMs) return waits;
      this.#asked = true;
      return { kind: 'command', command: step.command, input: resolve(step.with, this.#names, seen) };
    }
    this.#next();
    if ('declare' in step) return { kind: 'declare' };
    if ('hint' in step) return { kind: 'hint' };
    return { kind: 'diagnose', diagnosis: diagnosisOf(step.diagnose, this.#names, seen) };
  }

  answered(outcome: Result<unknown, ApiError>): void {
    const step = this.#steps[this.#at];
    if (step === undefined || !('command' in step)) return;
    this.#asked = false;
    const expected = 'expect' in step ? step.expect : 'done';
    const came = outcome.ok ? 'done' : 'refused';
    if (expected !== 'any' && expected !== came) {
      this.#refusals += 1;
      this.#sinceMs = null;
      if (!outcome.ok && this.#refusals < refusalsMax) return;
      const params = { step: this.#at + 1, command: step.command };
      this.#stop(
        outcome.ok
          ? drillMessages.stepNotRejected(params)
          : drillMessages.stepRejected({ ...params, reason: apiErrorText(outcome.error) }),
      );
      return;
    }
    if (outcome.ok && step.as !== undefined) this.#names.set(step.as, outcome.value);
    this.#next();
  }

  #passed(seen: Observation): Move {
    this.#next();
    return this.move(seen);
  }

  #next(): void {
    this.#at += 1;
    this.#sinceMs = null;
    this.#refusals = 0;
  }

  #stop(reason: DisplayText): Move {
    this.#stuck = reason;
    return { kind: 'failed', why: this.#stuck };
  }
}

export function diagnosisOf(
  { members, cause }: { readonly members: readonly string[]; readonly cause: Diagnosis['cause'] },
  names: Names,
  seen: Observation,
): Diagnosis {
  return { members: members.map((member) => Number(resolve(member, names, seen))), cause };
}
