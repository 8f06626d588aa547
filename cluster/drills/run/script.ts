/** Interprets the steps of a preparation or a scripted operator. */
import type { Diagnosis } from '#api/drills/drills.ts';
import type { ApiError } from '#api/errors.ts';
import type { Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { PreparationStep, ScriptStep } from '../drill-steps.ts';
import { asCommand } from '../drill-steps.ts';
import { durationMs } from '../duration.ts';
import { evaluateCheck, formatCheck } from '../evaluate-check.ts';
import { apiErrorText } from '../localize.ts';
import type { Observation } from '../observation.ts';
import { resolveVariables } from '../variables.ts';
import { CommandAttempts, retryDelayMs } from './command-attempts.ts';

export type ScriptAction =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'finished' }
  /** A wait timed out or a command had an unexpected outcome. */
  | { readonly kind: 'failed'; readonly reason: DisplayText }
  | { readonly kind: 'command'; readonly command: string; readonly input: unknown }
  | { readonly kind: 'declare' }
  | { readonly kind: 'diagnose'; readonly diagnosis: Diagnosis }
  | { readonly kind: 'hint' };

const waiting: ScriptAction = { kind: 'waiting' };

export class Script {
  readonly #steps: readonly (ReturnType<typeof asCommand> | PreparationStep)[];
  /** Receives the results that steps save with `as`. */
  readonly #variables: Map<string, unknown>;
  #index = 0;
  #stepStartedAtMs: number | null = null;
  #isAwaitingResponse = false;
  #attempts = new CommandAttempts();
  #failure: DisplayText | null = null;

  constructor(steps: readonly (ScriptStep | PreparationStep)[], variables: Map<string, unknown>) {
    this.#steps = steps.map((step) => ('copyDatabase' in step ? asCommand(step) : step));
    this.#variables = variables;
  }

  /** Call again immediately after `declare`, `diagnose` or `hint`. */
  nextAction(observation: Observation): ScriptAction {
    if (this.#failure !== null) return { kind: 'failed', reason: this.#failure };
    if (this.#isAwaitingResponse) return waiting;
    const step = this.#steps[this.#index];
    if (step === undefined) return { kind: 'finished' };
    this.#stepStartedAtMs ??= observation.nowMs;
    const waitedMs = observation.nowMs - this.#stepStartedAtMs;
    if ('sleep' in step) return waitedMs < durationMs(step.sleep) ? waiting : this.#continue(observation);
    if ('wait' in step) {
      const { holds, found } = evaluateCheck(step.wait, observation, this.#variables);
      if (holds) return this.#continue(observation);
      if (waitedMs < durationMs(step.timeout)) return waiting;
      return this.#fail(
        drillMessages.stepTimedOut({
          step: this.#index + 1,
          timeout: step.timeout,
          check: formatCheck(step.wait),
          actual: found,
        }),
      );
    }
    if ('command' in step) {
      if (this.#attempts.count > 0 && waitedMs < retryDelayMs) return waiting;
      this.#isAwaitingResponse = true;
      return {
        kind: 'command',
        command: step.command,
        input: resolveVariables(step.with, this.#variables, observation),
      };
    }
    this.#advance();
    if ('declare' in step) return { kind: 'declare' };
    if ('hint' in step) return { kind: 'hint' };
    const members = step.diagnose.members.map((name) =>
      Number(resolveVariables(name, this.#variables, observation)),
    );
    return { kind: 'diagnose', diagnosis: { ...step.diagnose, members } };
  }

  handleResponse(outcome: Result<unknown, ApiError>): void {
    const step = this.#steps[this.#index];
    if (step === undefined || !('command' in step)) return;
    this.#isAwaitingResponse = false;
    const expected = 'expect' in step ? step.expect : 'done';
    const actual = this.#attempts.record(outcome) ? 'done' : 'refused';
    if (expected !== 'any' && expected !== actual) {
      this.#stepStartedAtMs = null;
      if (!outcome.ok && this.#attempts.mayRetry) return;
      const params = { step: this.#index + 1, command: step.command };
      this.#fail(
        outcome.ok
          ? drillMessages.stepNotRejected(params)
          : drillMessages.stepRejected({ ...params, reason: apiErrorText(outcome.error) }),
      );
      return;
    }
    if (outcome.ok && step.as !== undefined) this.#variables.set(step.as, outcome.value);
    this.#advance();
  }

  #continue(observation: Observation): ScriptAction {
    this.#advance();
    return this.nextAction(observation);
  }

  #advance(): void {
    this.#index += 1;
    this.#stepStartedAtMs = null;
    this.#attempts = new CommandAttempts();
  }

  #fail(reason: DisplayText): ScriptAction {
    this.#failure = reason;
    return { kind: 'failed', reason: this.#failure };
  }
}
