/**
 * Checks that what a drill tells the operator stays true while nobody repairs the fault: its own alert, every
 * alert that it may open with as a surprise, and its follow-up messages.
 */
import { textIn } from '#api/drills/drills.ts';
import { durationText } from '#base/duration-text.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { Check } from '#drills/drill-steps.ts';
import { evaluateCheck } from '#drills/evaluate-check.ts';
import type { Observation } from '#drills/observation.ts';
import { AlertState } from '#drills/run/alert-state.ts';
import { symptoms } from '#drills/run/symptoms.ts';
import type { Variables } from '#drills/variables.ts';

interface Claim {
  readonly text: string;
  /** Null if nothing measures the claim. */
  readonly isCleared: ((observation: Observation) => boolean) | null;
  /** False for a follow-up, which may describe the result of a wrong repair. */
  readonly mustAppear: boolean;
}

export class SymptomWatch {
  readonly #isAutomatic: boolean;
  readonly #claims: (Claim & { readonly alert: AlertState; endedAfterMs: number | null })[];
  #startedAtMs: number | null = null;

  constructor(drill: Drill, variables: Variables) {
    this.#isAutomatic = drill.mode === 'automatic';
    this.#claims = listClaims(drill, variables).map((claim) => ({
      ...claim,
      alert: new AlertState(),
      endedAfterMs: null,
    }));
  }

  /** Call with every observation since the alert. */
  observe(observation: Observation): void {
    const { nowMs } = observation;
    this.#startedAtMs ??= nowMs;
    for (const claim of this.#claims) {
      claim.alert.update(claim.isCleared?.(observation) === true, nowMs);
      if (claim.alert.isResolved) claim.endedAfterMs ??= nowMs - this.#startedAtMs;
    }
  }

  get deviations(): readonly string[] {
    return this.#claims.flatMap(({ text, isCleared, mustAppear, alert, endedAfterMs }) => {
      if (isCleared === null) return `Nothing measures "${text}" Add \`alertClears\` to the drill.`;
      if (mustAppear && !alert.hasFired) return `The symptom did not appear: ${text}`;
      if (endedAfterMs === null || this.#isAutomatic) return [];
      return `The symptom ended without a repair, ${durationText(endedAfterMs)} after the alert: ${text}`;
    });
  }
}

function listClaims({ alert, alertClears, presentsAs, followUps }: Drill, variables: Variables): Claim[] {
  const allHold = (checks: readonly Check[]) => (observation: Observation) =>
    checks.every((check) => evaluateCheck(check, observation, variables).holds);
  const own = alertClears === undefined ? null : allHold(alertClears);
  // Without `alertClears`, the drill's own alert has the condition of its first symptom.
  const hasOwnCondition = own !== null || presentsAs.length === 0;
  return [
    ...(hasOwnCondition ? [{ text: textIn(alert, 'en'), isCleared: own, mustAppear: true }] : []),
    ...presentsAs.map((name) => ({
      text: String(symptoms[name].alert),
      isCleared: symptoms[name].isCleared ?? own,
      mustAppear: true,
    })),
    ...followUps.map(({ text, unless }) => ({
      text: textIn(text, 'en'),
      isCleared: allHold([unless]),
      mustAppear: false,
    })),
  ];
}
