/**
 * What the operator hears after the alert: whether it has resolved, and further messages. They ensure that an
 * unfinished drill always shows something that is still wrong.
 */

import { type LocalText, type Symptom, symptom } from '#api/drills/drills.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { evaluateCheck } from '../evaluate-check.ts';
import { composeOn, localTextOn } from '../localize.ts';
import { isDown } from '../members.ts';
import type { Observation } from '../observation.ts';
import { resolveLocal, type Variables } from '../variables.ts';
import { AlertState } from './alert-state.ts';
import { withheldHandover } from './introduction.ts';
import type { OperatorState } from './operator-state.ts';
import type { RunPlan } from './plan.ts';
import type { SuccessTracker } from './success-tracker.ts';
import { symptoms } from './symptoms.ts';

/** The drill's own notes would identify a surprise, so they wait until the investigation is under way. */
const handoverDelayMs = 30_000;
/** How long an unfinished ensemble looks healthy before a follow-up, depending on the alert. */
const followUpDelayMs = { resolved: 15_000, firing: 60_000 };
const updatesMax = 20;
const recentSeconds = 5;

interface RunState {
  readonly operator: OperatorState;
  readonly success: SuccessTracker;
  readonly variables: Variables;
}

export class IncidentUpdates {
  readonly messages: LocalText[] = [];
  /** What the alert says, and what the console has shown since. */
  readonly observedSymptoms = new Set<Symptom>();
  #isAlertResolved = false;
  readonly #plan: RunPlan;
  readonly #run: RunState;
  #reportedAtMs: number | null = null;
  readonly #alert = new AlertState();
  #looksHealthySinceMs: number | null = null;

  constructor(plan: RunPlan, run: RunState) {
    this.#plan = plan;
    this.#run = run;
  }

  get isAlertResolved(): boolean {
    return this.#isAlertResolved;
  }

  /** When the alert arrived. */
  get reportedAtMs(): number | null {
    return this.#reportedAtMs;
  }

  /** Call with every observation since the alert. */
  observe(observation: Observation): void {
    this.#reportedAtMs ??= observation.nowMs;
    this.#trackAlert(observation);
    this.#trackSymptoms(observation);
    this.#sendHandover(observation, this.#reportedAtMs);
    this.#sendFollowUps(observation);
  }

  #trackSymptoms({ ensemble: { health, members }, workload }: Observation): void {
    const seen: Partial<Record<Symptom, boolean>> = {
      noQuorum: health.level === 'noQuorum' || health.level === 'stopped',
      serverDown: members.some(({ process }) => isDown(process)),
      serverNotJoining: health.working < health.total,
      slowWrites: workload.seconds.slice(-recentSeconds).some(({ probe }) => probe === 'bad'),
    };
    for (const name of symptom.options)
      if (seen[name] || name === this.#plan.opening.symptom) this.observedSymptoms.add(name);
    if (this.observedSymptoms.has('noQuorum'))
      this.observedSymptoms.add('clientsCannotConnect').add('slowWrites');
  }

  #trackAlert(observation: Observation): void {
    this.#alert.update(this.#isConditionClear(observation), observation.nowMs);
    this.#isAlertResolved = this.#run.success.heldSinceMs !== null || this.#alert.isResolved;
  }

  #isConditionClear(observation: Observation): boolean {
    const { alertClears } = this.#plan.request.drill;
    if (alertClears !== undefined)
      return alertClears.every((check) => evaluateCheck(check, observation, this.#run.variables).holds);
    const { symptom } = this.#plan.opening;
    return symptom !== null && symptoms[symptom].isCleared?.(observation) === true;
  }

  #sendHandover({ nowMs, actions, ensemble }: Observation, reportedAtMs: number): void {
    const handover = withheldHandover(this.#plan.request);
    if (handover === null) return;
    const isDue =
      nowMs - reportedAtMs >= handoverDelayMs ||
      this.#run.operator.diagnoses.length > 0 ||
      actions.length > 0;
    if (isDue)
      this.#send(
        composeOn(ensemble.engine, (translate) =>
          drillMessages.lateHandover({ notes: translate(handover).trim() }),
        ),
      );
  }

  #sendFollowUps(observation: Observation): void {
    const { operator, success, variables } = this.#run;
    const { nowMs, ensemble } = observation;
    const looksHealthy =
      success.heldSinceMs === null &&
      ensemble.health.working === ensemble.health.total &&
      (this.#isAlertResolved || operator.knowsCause);
    this.#looksHealthySinceMs = looksHealthy ? (this.#looksHealthySinceMs ?? nowMs) : null;
    const delayMs = followUpDelayMs[this.#isAlertResolved ? 'resolved' : 'firing'];
    if (nowMs - (this.#looksHealthySinceMs ?? nowMs) < delayMs) return;
    this.#looksHealthySinceMs = nowMs;
    const own = this.#plan.request.drill.followUps
      .filter(({ unless }) => !evaluateCheck(unless, observation, variables).holds)
      .map(({ text }) => text);
    const unmet = success.conditions
      .filter(({ isMet }) => !isMet)
      .map(({ text }) =>
        localTextOn(observation.ensemble.engine, drillMessages.stillUnmet({ condition: text })),
      );
    for (const text of own.length > 0 ? own : unmet) this.#send(text);
  }

  #send(unresolved: LocalText): void {
    const text = resolveLocal(unresolved, this.#run.variables, null);
    const isNew = !this.messages.some((sent) => JSON.stringify(sent) === JSON.stringify(text));
    if (isNew && this.messages.length < updatesMax) this.messages.push(text);
  }
}
