/**
 * The pure state machine of a drill run: observations and responses in, effects out. Times are milliseconds
 * since the run started.
 */
import type { Diagnosis, DrillPhase, LocalText, SubmittedDiagnosis } from '../../api/drills.ts';
import { unreachable } from '../../base/assert.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { assignCast } from '../cast.ts';
import type { Drill } from '../drill-file.ts';
import type { Check } from '../drill-steps.ts';
import { formatCheck } from '../evaluate-check.ts';
import type { Cast, Observation } from '../observation.ts';
import { requiredReads } from '../required-reads.ts';
import { hasNewAlert } from '../scoring/milestones.ts';
import type { RunEnding } from '../scoring/run-record.ts';
import type { Variables } from '../variables.ts';
import { Injection } from './injection.ts';
import type { RunEffect, RunInput, Sender } from './messages.ts';
import type { RunPlan } from './plan.ts';
import { resolveDiagnosis, Script, type ScriptAction } from './script.ts';
import { firstFailedCheck, SuccessTracker } from './success-tracker.ts';

/** How long the steady state must hold before the injection. */
const steadyMs = 1_000;
const steadyTimeoutMs = 90_000;

const aborted = (reason: DisplayText): RunEnding => ({ kind: 'aborted', why: bilingual(reason) });
const notRecovered = (reason: DisplayText): RunEnding => ({ kind: 'notRecovered', why: bilingual(reason) });

export class DrillRun {
  readonly plan: RunPlan;
  /** When the operator declared an incident. */
  readonly declaredAtMs: number[] = [];
  readonly diagnoses: SubmittedDiagnosis[] = [];
  readonly injection: Injection;
  readonly success: SuccessTracker;
  /** The cast and the saved command results. */
  readonly #variables = new Map<string, unknown>();
  readonly #preparation: Script;
  readonly #operator: Script | null;
  readonly #steadyChecks: readonly Check[];
  #phase: DrillPhase = 'preparing';
  #cast: Cast = new Map();
  #observation: Observation | null = null;
  #alarmedAtMs: number | null = null;
  /** Older observations are ignored because they predate the last command's effect. */
  #lastResponseAtMs = 0;
  #waitingSinceMs = 0;
  #steadySinceMs: number | null = null;
  #hintsTaken = 0;
  #scriptFinishedAtMs: number | null = null;
  #ending: RunEnding | null = null;

  constructor(plan: RunPlan) {
    this.plan = plan;
    this.injection = new Injection(plan);
    this.success = new SuccessTracker(plan);
    this.#preparation = new Script(plan.preparation, this.#variables);
    this.#operator = plan.script === null ? null : new Script(plan.script, this.#variables);
    this.#steadyChecks = [...plan.request.drill.steadyState, ...baselineChecks(plan.request.drill)];
  }

  get phase(): DrillPhase {
    return this.#phase;
  }

  get cast(): Cast {
    return this.#cast;
  }

  /** Time of the first alert. */
  get alarmedAtMs(): number | null {
    return this.#alarmedAtMs;
  }

  get variables(): Variables {
    return this.#variables;
  }

  get ending(): RunEnding | null {
    return this.#ending;
  }

  get hints(): { readonly taken: readonly LocalText[]; readonly left: number } {
    const { hints } = this.plan.request.drill;
    return { taken: hints.slice(0, this.#hintsTaken), left: hints.length - this.#hintsTaken };
  }

  step(input: RunInput): readonly RunEffect[] {
    switch (input.kind) {
      case 'observed':
        return this.#handleObservation(input.observation);
      case 'response':
        return this.#handleResponse(input);
      case 'declared':
        this.declaredAtMs.push(input.nowMs);
        return [];
      case 'diagnosed':
        this.#gradeDiagnosis(input.diagnosis, input.nowMs);
        return [];
      case 'hintTaken':
        this.#hintsTaken = Math.min(this.#hintsTaken + 1, this.plan.request.drill.hints.length);
        return [];
      case 'surveyed':
        this.injection.markSurveyed(input.nowMs);
        return [];
      case 'stopped':
        return this.#end({ kind: 'aborted', why: input.why });
      case 'debriefed':
        this.#phase = 'finished';
        return [];
      default:
        return unreachable(input);
    }
  }

  #handleObservation(observation: Observation): readonly RunEffect[] {
    if (observation.nowMs < this.#lastResponseAtMs) return [];
    if (this.#observation === null) this.#waitingSinceMs = observation.nowMs;
    this.#observation = observation;
    switch (this.#phase) {
      case 'preparing':
        return this.#prepare(observation);
      case 'steady':
        return this.#watchSteadyState(observation);
      case 'running':
      case 'holding':
        return this.#advance(observation);
      case 'debriefing':
      case 'finished':
        return [];
      default:
        return unreachable(this.#phase);
    }
  }

  #prepare(observation: Observation): readonly RunEffect[] {
    const abortEffects = this.#assignCast('preparation', observation);
    if (abortEffects !== null) return abortEffects;
    const action = this.#preparation.nextAction(observation);
    if (action.kind === 'finished') {
      this.#phase = 'steady';
      this.#waitingSinceMs = observation.nowMs;
    }
    return this.#effectsOf(action, 'preparation');
  }

  #watchSteadyState(observation: Observation): readonly RunEffect[] {
    const failure = firstFailedCheck(this.#steadyChecks, observation, this.#variables);
    if (failure !== null) {
      this.#steadySinceMs = null;
      if (observation.nowMs - this.#waitingSinceMs < steadyTimeoutMs) return [];
      return this.#end(
        aborted(drillMessages.noSteadyState({ check: formatCheck(failure.check), actual: failure.found })),
      );
    }
    this.#steadySinceMs ??= observation.nowMs;
    if (observation.nowMs - this.#steadySinceMs < steadyMs) return [];
    const abortEffects = this.#assignCast('injection', observation);
    if (abortEffects !== null) return abortEffects;
    this.#phase = 'running';
    this.injection.start(observation.nowMs);
    return this.#advance(observation);
  }

  /** Returns null on success, or the effects that abort the run. */
  #assignCast(phase: 'preparation' | 'injection', observation: Observation): readonly RunEffect[] | null {
    const { drill, seed } = this.plan.request;
    const random = createSeededRandom(seed).fork('cast');
    const assigned = assignCast(drill, observation.ensemble, { random, phase, assigned: this.#cast });
    if (!assigned.ok) return this.#end(aborted(assigned.error));
    this.#cast = assigned.value;
    for (const [name, member] of assigned.value) this.#variables.set(name, member);
    return null;
  }

  #advance(observation: Observation): readonly RunEffect[] {
    if (hasNewAlert(observation)) this.#alarmedAtMs ??= observation.nowMs;
    const ending = this.#checkLimits(observation) ?? this.#checkSuccess(observation);
    if (ending !== null) return this.#end(ending);
    return [...this.injection.step(observation, this.#variables), ...this.#runOperatorScript(observation)];
  }

  #checkSuccess(observation: Observation): RunEnding | null {
    if (this.injection.completedAtMs === null) return null;
    const held = this.success.update(observation, {
      variables: this.#variables,
      injectionEndMs: this.injection.completedAtMs,
    });
    this.#phase = this.success.heldSinceMs === null ? 'running' : 'holding';
    const isScriptRunning = this.#operator !== null && this.#scriptFinishedAtMs === null;
    return held && !isScriptRunning ? { kind: 'recovered' } : null;
  }

  #checkLimits(observation: Observation): RunEnding | null {
    const { drill } = this.plan.request;
    const { injectedAtMs } = this.injection;
    if (injectedAtMs === null) return null;
    const triggered = drill.abort.find(
      (check) => firstFailedCheck([check], observation, this.#variables) === null,
    );
    if (triggered !== undefined)
      return notRecovered(drillMessages.abortConditionMet({ check: formatCheck(triggered) }));
    if (observation.nowMs - injectedAtMs >= this.plan.limitMs)
      return notRecovered(drillMessages.timeLimitExceeded({ limit: drill.limit }));
    const { graceMs } = this.plan;
    const isIdle = this.#scriptFinishedAtMs !== null && this.success.heldSinceMs === null;
    const idleMs = isIdle ? observation.nowMs - (this.#scriptFinishedAtMs ?? 0) : 0;
    return graceMs !== null && idleMs >= graceMs ? notRecovered(drillMessages.scriptIneffective) : null;
  }

  /** A scripted operator starts only after the injection has completed. */
  #runOperatorScript(observation: Observation): readonly RunEffect[] {
    if (this.#operator === null || this.injection.completedAtMs === null) return [];
    for (;;) {
      const action = this.#operator.nextAction(observation);
      if (action.kind === 'finished') this.#scriptFinishedAtMs ??= observation.nowMs;
      if (action.kind === 'declare') this.step({ kind: 'declared', nowMs: observation.nowMs });
      else if (action.kind === 'hint') this.step({ kind: 'hintTaken' });
      else if (action.kind === 'diagnose') this.#gradeDiagnosis(action.diagnosis, observation.nowMs);
      else return this.#effectsOf(action, 'operator');
    }
  }

  #effectsOf(action: ScriptAction, sender: Sender): readonly RunEffect[] {
    if (action.kind === 'command')
      return [{ kind: 'command', sender, command: action.command, input: action.input }];
    if (action.kind !== 'failed') return [];
    if (sender === 'operator')
      return this.#end(notRecovered(drillMessages.scriptFailed({ reason: action.reason })));
    return this.#end(aborted(drillMessages.preparationFailed({ reason: action.reason })));
  }

  #handleResponse({ sender, nowMs, outcome }: Extract<RunInput, { kind: 'response' }>): readonly RunEffect[] {
    this.#lastResponseAtMs = Math.max(this.#lastResponseAtMs, nowMs);
    if (sender === 'operator') this.#operator?.handleResponse(outcome);
    else if (sender === 'preparation') this.#preparation.handleResponse(outcome);
    else {
      const problem = this.injection.handleResponse(sender, outcome);
      if (problem !== null) return this.#end(aborted(problem));
    }
    return [];
  }

  #gradeDiagnosis(diagnosis: Diagnosis, nowMs: number): void {
    if (this.#observation === null) return;
    const { answer: expected, alsoRight } = this.plan.request.drill.diagnosis;
    const answer = resolveDiagnosis(expected, this.#variables, this.#observation);
    // Every diagnosis is wrong before the injection, so early guesses reveal nothing.
    const isCorrectCause =
      this.injection.injectedAtMs !== null && [answer.cause, ...alsoRight].includes(diagnosis.cause);
    const right = isCorrectCause && sameMembers(diagnosis.members, answer.members);
    const partly =
      isCorrectCause && !right && diagnosis.members.some((member) => answer.members.includes(member));
    this.diagnoses.push({ atMs: nowMs, diagnosis, right, partly });
  }

  #end(ending: RunEnding): readonly RunEffect[] {
    if (this.#ending !== null) return [];
    this.#ending = ending;
    this.#phase = 'debriefing';
    return [{ kind: 'debrief', ending }];
  }
}

/** These checks delay the injection until each compared subtree has a baseline digest. */
function baselineChecks(drill: Drill): readonly Check[] {
  return requiredReads(drill).subtrees.map((path) => ({
    probe: 'subtree',
    with: { path },
    tolerance: 'same',
  }));
}

function sameMembers(actual: readonly number[], expected: readonly number[]): boolean {
  const [a, b] = [new Set(actual), new Set(expected)];
  return a.size === b.size && [...a].every((member) => b.has(member));
}
