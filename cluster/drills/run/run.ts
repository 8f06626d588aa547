/**
 * The pure state machine of a drill run: observations and responses in, effects out. Times are milliseconds
 * since the run started.
 */

import type { Diagnosis, DrillPhase } from '#api/drills/drills.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { unreachable } from '#base/assert.ts';
import { durationText } from '#base/duration-text.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import type { Check } from '../drill-steps.ts';
import { formatCheck } from '../evaluate-check.ts';
import { localTextOn } from '../localize.ts';
import type { Observation, Roles } from '../observation.ts';
import { baselineChecks } from '../required-reads.ts';
import { assignRoles } from '../roles.ts';
import { hasNewAlert } from '../scoring/milestones.ts';
import type { RunEnding } from '../scoring/run-record.ts';
import type { Variables } from '../variables.ts';
import { gradeDiagnosis, incorrect } from './grade-diagnosis.ts';
import { IncidentUpdates } from './incident-updates.ts';
import { Injection } from './injection.ts';
import type { RunEffect, RunInput, Sender } from './messages.ts';
import { OperatorState } from './operator-state.ts';
import { isSelfPaced, type RunPlan } from './plan.ts';
import { Script, type ScriptAction } from './script.ts';
import { firstFailedCheck, SuccessTracker } from './success-tracker.ts';
import { Walkthrough } from './walkthrough.ts';

/** How long the steady state must hold before the injection. */
const steadyMs = 1_000;
const steadyTimeoutMs = 90_000;
const beginTimeoutMs = 15 * 60_000;
/** How long a recovered run waits for a missing diagnosis, the location of a copy or a verifying step of a walk-through. */
const diagnosisGraceMs = 120_000;
/** How long it waits for a running incident, and how long it continues after that incident has ended. */
const incidentGraceMs = 110_000;
const verdictShownMs = 15_000;

export class DrillRun {
  readonly plan: RunPlan;
  readonly operator: OperatorState;
  readonly injection: Injection;
  readonly success: SuccessTracker;
  readonly updates: IncidentUpdates;
  readonly walkthrough: Walkthrough;
  /** The roles and the saved command results. */
  readonly #variables = new Map<string, unknown>();
  readonly #preparation: Script;
  readonly #script: Script | null;
  readonly #steadyChecks: readonly Check[];
  #phase: DrillPhase = 'preparing';
  #roles: Roles = new Map();
  #observation: Observation | null = null;
  #alarmedAtMs: number | null = null;
  /** Older observations are ignored because they predate the last command's effect. */
  #lastResponseAtMs = 0;
  #waitingSinceMs = 0;
  #steadySinceMs: number | null = null;
  #scriptFinishedAtMs: number | null = null;
  #hasGivenUp = false;
  #ending: RunEnding | null = null;

  constructor(plan: RunPlan) {
    this.plan = plan;
    this.operator = new OperatorState(plan);
    this.injection = new Injection(plan);
    this.success = new SuccessTracker(plan);
    this.updates = new IncidentUpdates(plan, this);
    this.walkthrough = new Walkthrough(plan.request, this.operator, this.#variables);
    this.#preparation = new Script(plan.preparation, this.#variables);
    this.#script = plan.script === null ? null : new Script(plan.script, this.#variables);
    this.#steadyChecks = [...plan.request.drill.steadyState, ...baselineChecks(plan.request.drill)];
  }

  get phase(): DrillPhase {
    return this.#phase;
  }

  get ensemble(): EnsembleView | null {
    return this.#observation?.ensemble ?? null;
  }

  get missingCopies(): readonly number[] {
    return this.#observation?.missingCopies ?? [];
  }

  get roles(): Roles {
    return this.#roles;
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

  /** Why the run can no longer be passed; null while it can. */
  get failure(): DisplayText | null {
    return this.operator.failure ?? this.success.failure;
  }

  /** Null unless the ensemble has recovered and a person can still pass by diagnosing it. */
  diagnosisLeftMs(nowMs: number): number | null {
    const { heldSinceMs } = this.success;
    if (heldSinceMs === null || this.#script !== null) return null;
    if (!this.operator.needsDiagnosis || this.failure !== null) return null;
    const limitAtMs = isSelfPaced(this.plan.request)
      ? (this.injection.injectedAtMs ?? 0) + this.plan.limitMs
      : 0;
    return Math.max(0, Math.max(limitAtMs, heldSinceMs + this.plan.holdMs + diagnosisGraceMs) - nowMs);
  }

  step(input: RunInput): readonly RunEffect[] {
    switch (input.kind) {
      case 'observed':
        return this.#handleObservation(input.observation);
      case 'response':
        return this.#handleResponse(input);
      case 'begun':
        this.operator.hasBegun = true;
        return [];
      case 'applicationStarted':
        this.#waitingSinceMs = input.nowMs;
        return [];
      case 'declared':
        if (!isPlannedWork(this.plan.request.drill.diagnosis.answer))
          this.operator.declaredAtMs.push(input.nowMs);
        return [];
      case 'diagnosed':
        this.#gradeDiagnosis(input.diagnosis, input.nowMs);
        return [];
      case 'decided':
        this.operator.decide(input, this.#roles);
        return [];
      case 'typed':
        this.operator.recordCommand({ atMs: input.atMs, member: input.member, text: input.text });
        return [];
      case 'hintTaken':
        this.operator.takeHint();
        return [];
      case 'doctorUsed':
        this.operator.hasUsedDoctor = true;
        return [];
      case 'assisted':
        this.operator.assistedAtMs = input.nowMs;
        return [];
      case 'gaveUp':
        return this.#giveUp();
      case 'abortedByOperator':
        // A run that has already failed is recorded as failed, and not as aborted.
        return this.failure === null
          ? this.#end(this.#endingOf('aborted', drillsMessages.abortedByOperator))
          : this.#giveUp();
      case 'scanned':
        this.injection.markScanned(input.nowMs);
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
    const abortEffects = this.#assignRoles('preparation', observation);
    if (abortEffects !== null) return abortEffects;
    const action = this.#preparation.nextAction(observation);
    if (action.kind === 'finished') {
      this.#phase = 'steady';
      this.#waitingSinceMs = observation.nowMs;
    }
    return this.#effectsOf(action, 'preparation');
  }

  #watchSteadyState(observation: Observation): readonly RunEffect[] {
    if (!this.operator.hasBegun) {
      this.#waitingSinceMs = observation.nowMs;
      return observation.nowMs < beginTimeoutMs
        ? []
        : this.#end(
            this.#endingOf('aborted', drillMessages.notBegun({ limit: durationText(beginTimeoutMs) })),
          );
    }
    const failure = firstFailedCheck(this.#steadyChecks, observation, this.#variables);
    if (failure !== null) {
      this.#steadySinceMs = null;
      if (observation.nowMs - this.#waitingSinceMs < steadyTimeoutMs) return [];
      return this.#end(
        this.#endingOf(
          'aborted',
          drillMessages.noSteadyState({ check: formatCheck(failure.check), actual: failure.found }),
        ),
      );
    }
    this.#steadySinceMs ??= observation.nowMs;
    if (observation.nowMs - this.#steadySinceMs < steadyMs) return [];
    const abortEffects = this.#assignRoles('injection', observation);
    if (abortEffects !== null) return abortEffects;
    this.#phase = 'running';
    this.injection.start(observation.nowMs);
    return [{ kind: 'prepared' }, ...this.#advance(observation)];
  }

  /** Returns null on success, or the effects that abort the run. */
  #assignRoles(phase: 'preparation' | 'injection', observation: Observation): readonly RunEffect[] | null {
    const { drill, seed } = this.plan.request;
    const random = createSeededRandom(seed).fork('cast');
    const assigned = assignRoles(drill, observation.ensemble, { random, phase, assigned: this.#roles });
    if (!assigned.ok) return this.#end(this.#endingOf('aborted', assigned.error));
    this.#roles = assigned.value;
    for (const [name, member] of assigned.value) this.#variables.set(name, member);
    return null;
  }

  #advance(observation: Observation): readonly RunEffect[] {
    this.operator.observe(observation);
    const isAlerting =
      this.injection.isReported(observation.nowMs) ||
      (this.plan.request.unassisted !== true && hasNewAlert(observation));
    if (isAlerting) this.#alarmedAtMs ??= observation.nowMs;
    const ending = this.#checkLimits(observation) ?? this.#checkSuccess(observation);
    if (this.injection.isReported(observation.nowMs)) {
      this.updates.observe(observation);
      this.walkthrough.observe(observation);
    }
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
    if (this.#hasGivenUp && this.#phase === 'running')
      return this.#endingOf('notRecovered', drillMessages.gaveUp);
    if (this.#hasGivenUp) return held ? { kind: 'recovered' } : null;
    const isScriptRunning = this.#script !== null && this.#scriptFinishedAtMs === null;
    const isAwaitingDiagnosis = (this.diagnosisLeftMs(observation.nowMs) ?? 0) > 0;
    const heldAtMs = (this.success.heldSinceMs ?? 0) + this.plan.holdMs;
    const isAwaitingOperator =
      (this.missingCopies.length > 0 && observation.nowMs < heldAtMs + diagnosisGraceMs) ||
      this.#isAwaitingWalkthrough(observation.nowMs, heldAtMs);
    const isWaiting =
      isScriptRunning ||
      isAwaitingDiagnosis ||
      isAwaitingOperator ||
      this.#isAwaitingIncident(observation.nowMs);
    return held && !isWaiting ? { kind: 'recovered' } : null;
  }

  /** The last steps verify the repair. Each gets its own time, and the result of the last one can still be read. */
  #isAwaitingWalkthrough(nowMs: number, heldAtMs: number): boolean {
    const { stage, progressedAtMs } = this.walkthrough;
    if (stage === 'verifying') return nowMs < Math.max(heldAtMs, progressedAtMs) + diagnosisGraceMs;
    return stage === 'complete' && nowMs < progressedAtMs + verdictShownMs;
  }

  /** The run deletes its incidents, so it first lets a repair finish and the operator read the verdict. */
  #isAwaitingIncident(nowMs: number): boolean {
    const { assistedAtMs } = this.operator;
    const { heldSinceMs } = this.success;
    if (assistedAtMs === null || heldSinceMs === null) return false;
    return nowMs < Math.min(assistedAtMs + verdictShownMs, heldSinceMs + incidentGraceMs);
  }

  /** An ensemble that has recovered is judged as such, but a run that could pass must first complete its hold period. */
  #giveUp(): readonly RunEffect[] {
    if (this.injection.completedAtMs === null)
      return this.#end(this.#endingOf('aborted', drillMessages.gaveUp));
    if (this.#phase !== 'holding') return this.#end(this.#endingOf('notRecovered', drillMessages.gaveUp));
    this.#hasGivenUp = true;
    const isFailed = this.failure !== null || this.operator.needsDiagnosis || this.missingCopies.length > 0;
    return isFailed ? this.#end({ kind: 'recovered' }) : [];
  }

  #checkLimits(observation: Observation): RunEnding | null {
    const { drill } = this.plan.request;
    const { injectedAtMs } = this.injection;
    if (injectedAtMs === null) return null;
    const triggered = drill.abort.find(
      (check) => firstFailedCheck([check], observation, this.#variables) === null,
    );
    if (triggered !== undefined)
      return this.#endingOf(
        'notRecovered',
        drillMessages.abortConditionMet({ check: formatCheck(triggered) }),
      );
    // A recovery within the limit may complete its hold period and receive a diagnosis.
    const extensionMs = this.#phase === 'holding' ? this.plan.holdMs + diagnosisGraceMs : 0;
    if (observation.nowMs - injectedAtMs >= this.plan.limitMs + extensionMs) {
      // Only the wait for the operator has run out.
      if (this.success.remainingMs(observation.nowMs) === 0) return { kind: 'recovered' };
      const limit = durationText(this.plan.limitMs);
      const mayHavePassed =
        this.failure === null && !this.operator.needsDiagnosis && observation.actions.length > 0;
      return observation.isMachineSlow === true && mayHavePassed
        ? this.#endingOf('aborted', drillMessages.tooSlowForLimit({ limit }))
        : this.#endingOf('notRecovered', drillMessages.timeLimitExceeded({ limit }));
    }
    const { graceMs } = this.plan;
    const isIdle = this.#scriptFinishedAtMs !== null && this.success.heldSinceMs === null;
    const idleMs = isIdle ? observation.nowMs - (this.#scriptFinishedAtMs ?? 0) : 0;
    return graceMs !== null && idleMs >= graceMs
      ? this.#endingOf('notRecovered', drillMessages.scriptIneffective)
      : null;
  }

  /** A scripted operator starts only after the injection has completed. */
  #runOperatorScript(observation: Observation): readonly RunEffect[] {
    if (this.#script === null || this.injection.completedAtMs === null) return [];
    for (;;) {
      const action = this.#script.nextAction(observation);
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
      return this.#end(this.#endingOf('notRecovered', drillMessages.scriptFailed({ reason: action.reason })));
    return this.#end(this.#endingOf('aborted', drillMessages.preparationFailed({ reason: action.reason })));
  }

  #handleResponse({ sender, nowMs, outcome }: Extract<RunInput, { kind: 'response' }>): readonly RunEffect[] {
    this.#lastResponseAtMs = Math.max(this.#lastResponseAtMs, nowMs);
    if (sender === 'operator') this.#script?.handleResponse(outcome);
    else if (sender === 'preparation') this.#preparation.handleResponse(outcome);
    else {
      const problem = this.injection.handleResponse(sender, outcome, nowMs);
      if (problem !== null) return this.#end(this.#endingOf('aborted', problem));
    }
    return [];
  }

  #gradeDiagnosis(diagnosis: Diagnosis, nowMs: number): void {
    if (this.#observation === null) return;
    const expected = this.plan.request.drill.diagnosis;
    // A guess before the injection must reveal nothing.
    const verdict =
      this.injection.injectedAtMs === null
        ? incorrect
        : gradeDiagnosis(diagnosis, { expected, variables: this.#variables, observation: this.#observation });
    this.operator.submit({ atMs: nowMs, diagnosis, ...verdict });
  }

  #endingOf(kind: 'aborted' | 'notRecovered', reason: DisplayText): RunEnding {
    return { kind, why: localTextOn(this.plan.request.drill.engines[0], reason) };
  }

  #end(ending: RunEnding): readonly RunEffect[] {
    if (this.#ending !== null) return [];
    this.#ending = ending;
    this.#phase = 'debriefing';
    return [{ kind: 'debrief', ending }];
  }
}
