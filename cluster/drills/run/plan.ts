/** Plans a run: selects the operator script and derives the step schedule from the seed. */

import { isPlannedWork } from '#api/drills/incident-causes.ts';
import type { FaultRequest } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import type { MethodStep, PreparationStep, ScriptStep } from '../drill-steps.ts';
import { durationMs } from '../duration.ts';
import type { Roles } from '../observation.ts';
import { assignRoles, membersOfRoles } from '../roles.ts';
import { variablesIn } from '../variables.ts';
import { guidedIncident, variedIncident } from '../variation.ts';
import { carelessScript } from './careless-script.ts';
import { type Opening, planOpening } from './opening.ts';

export interface RunRequest {
  /** The run id, which also names its folder and report. */
  readonly run: string;
  readonly drill: Drill;
  readonly seed: string;
  /** `person`, `none`, `reference`, `careless`, `accepted:NAME` or `wrong:NAME`. The default name is the first. */
  readonly operator: string;
  readonly autopilot: boolean;
  /** Withholds causes and recommendations from the operator. */
  readonly unassisted?: boolean | undefined;
  /** Conceals the drill's identity until the debrief. */
  readonly surprise?: boolean;
  /** Overrides the drill's `hold` unless null. */
  readonly holdMs: number | null;
  /** Disables the drill's `jitter` and the delay of a surprise. */
  readonly onTime?: boolean;
  /** A tutorial then waits for the input `begun`. */
  readonly waitsForBegin?: boolean | undefined;
}

type Presentation = Pick<RunRequest, 'drill' | 'unassisted' | 'surprise'> &
  Partial<Pick<RunRequest, 'operator' | 'autopilot'>>;

/** Whether a person plays a known drill in guided mode. Only such a run has steps or a decision. */
export function isTaught({ operator = 'person', autopilot, unassisted, surprise }: Presentation): boolean {
  return operator === 'person' && !autopilot && !unassisted && !surprise;
}

export function isTutorial(request: RunRequest): boolean {
  return request.drill.tutorial && isTaught(request);
}

export function decisionOf(request: Presentation): Drill['decision'] {
  return isTaught(request) ? request.drill.decision : undefined;
}

/** Whether the run shows no prices and no countdown. A drill file that asks for a diagnosis keeps both. */
export function isSelfPaced(request: Presentation): boolean {
  const { decision, tutorial, walkthrough, diagnosis } = request.drill;
  return (
    isTaught(request) &&
    (decision !== undefined || tutorial || walkthrough.length > 0 || isPlannedWork(diagnosis.answer))
  );
}

export function limitMsOf(request: Presentation): number {
  return Math.max(
    durationMs(request.drill.limit),
    request.surprise ? surpriseLimitMs : 0,
    isSelfPaced(request) ? selfPacedLimitMs : 0,
  );
}

/** A scheduled method step whose variables are still unresolved. */
export interface PlannedStep {
  readonly step: MethodStep;
  readonly decoy: boolean;
  /** Earliest time, relative to the start of the method. */
  readonly atMs: number;
  readonly command: string;
  readonly input: unknown;
}

export interface RunPlan {
  /** Its drill is the incident that the seed chose. */
  readonly request: RunRequest;
  /** Null leaves the choice to the first election. */
  readonly firstLeader: number | null;
  readonly opening: Opening;
  readonly preparation: readonly PreparationStep[];
  readonly method: readonly PlannedStep[];
  readonly decoys: readonly PlannedStep[];
  /** Null for a manual run. */
  readonly script: readonly ScriptStep[] | null;
  readonly requiresDiagnosis: boolean;
  readonly holdMs: number;
  readonly limitMs: number;
  /** Time allowed for the success checks to start passing after the script ends; null: only `limitMs` applies. */
  readonly graceMs: number | null;
}

/** Long enough for the consequences of a mistake to appear. */
const wrongScriptGraceMs = 10_000;
/** The minimum time to wait for recovery after the last step of a reference solution. */
const referenceGraceMsMin = 3 * 60_000;

/** Neither the timing nor the time limit may identify a surprise drill. */
const surpriseDelayMs = { min: 0, max: 20_000 };
const surpriseLimitMs = 15 * 60_000;
/** This limit only ends a run that its operator has abandoned. */
const selfPacedLimitMs = 120 * 60_000;

/** Fails if the drill lacks the requested operator or autopilot variant. */
export function planRun(requested: RunRequest): Result<RunPlan, DisplayText> {
  const { seed, autopilot, operator, unassisted = false, surprise = false } = requested;
  const isVaried = unassisted || surprise;
  if (autopilot && isVaried) return fail(drillMessages.autopilotNeedsGuidedRun);
  const random = createSeededRandom(seed);
  const drill = isVaried
    ? variedIncident(requested.drill, random.fork('variation'))
    : guidedIncident(requested.drill, seed);
  const request = { ...requested, drill };
  const script = selectScript(request);
  if (!script.ok) return script;
  const firstLeader = chooseLeader(drill, random);
  const opening = planOpening(drill, {
    isConcealed: surprise,
    bystanders: isVaried && firstLeader !== null ? findBystanders(drill, firstLeader, random) : null,
    random,
  });
  const timing = {
    jitterMs: request.onTime === true ? 0 : durationMs(drill.jitter),
    delayMs: surprise && request.onTime !== true ? random.fork('delay').between(surpriseDelayMs) : 0,
  };
  const policies = autopilot ? (drill.autopilot?.policies ?? []) : [];
  const enablePolicies = policies.map((policy) => ({ command: 'autopilot.set', with: { policy, on: true } }));
  return ok({
    request,
    firstLeader,
    opening,
    preparation: [...drill.preparation, ...enablePolicies],
    method: scheduleSteps(drill.method, { ...timing, decoy: false, random: random.fork('method') }),
    decoys: scheduleSteps(drill.decoys, { ...timing, decoy: true, random: random.fork('decoys') }),
    script: script.value,
    // A script that submits no diagnosis tests only the recovery.
    requiresDiagnosis:
      drill.diagnosis.required &&
      !isPlannedWork(drill.diagnosis.answer) &&
      (!/^(reference|accepted)/.test(operator) ||
        submitsDiagnosis(operator === 'reference' ? drill.operators.reference : script.value)),
    holdMs: request.holdMs ?? durationMs(drill.hold),
    limitMs: limitMsOf(request),
    graceMs: graceMsOf(request),
  });
}

/** A reference solution has failed if the ensemble has not recovered within the target time after its last step. */
function graceMsOf({ operator, drill }: RunRequest): number | null {
  if (operator.startsWith('wrong')) return wrongScriptGraceMs;
  return operator === 'reference' ? Math.max(durationMs(drill.par.recover), referenceGraceMsMin) : null;
}

/** Null for a drill without a variation, and for one whose preparation holds the elections. */
function chooseLeader(
  { variation, ensemble: { size, settings } }: Drill,
  random: SeededRandom,
): number | null {
  if (variation === undefined || size === 1 || settings.elections === 'manual') return null;
  return random.fork('leader').below(size) + 1;
}

/** The followers that have no part in the incident. The run assigns its roles from the same seed. */
function findBystanders(drill: Drill, leader: number, random: SeededRandom): readonly number[] {
  const members = Array.from({ length: drill.ensemble.size }, (_, index) => ({
    id: index + 1,
    membership: 'voter' as const,
  }));
  let roles: Roles = new Map();
  for (const phase of ['preparation', 'injection'] as const) {
    const assigned = assignRoles(
      drill,
      { leader, members },
      { random: random.fork('cast'), phase, assigned: roles },
    );
    if (!assigned.ok) return [];
    roles = assigned.value;
  }
  const { answer, secondary } = drill.diagnosis;
  const names = [
    ...[answer, ...secondary].flatMap((fault) => fault.members),
    ...variablesIn(JSON.stringify(drill.method)),
  ];
  const involved = [leader, ...membersOfRoles(names, roles)];
  return members.map(({ id }) => id).filter((id) => !involved.includes(id));
}

function submitsDiagnosis(script: readonly ScriptStep[] | null): boolean {
  return script?.some((step) => 'diagnose' in step) === true;
}

function selectScript({
  drill,
  operator,
  autopilot,
}: RunRequest): Result<readonly ScriptStep[] | null, DisplayText> {
  const variant = drill.autopilot;
  if (autopilot && variant === undefined) return fail(drillMessages.noAutopilotVariant({ id: drill.id }));
  if (operator === 'person') return ok(null);
  if (operator === 'none') return ok([]);
  const { reference, accepted, wrong } = drill.operators;
  if (operator === 'reference' || operator === 'careless') {
    if (autopilot && variant !== undefined) return ok([...waitForEscalation(variant), ...variant.steps]);
    return reference.length === 0
      ? fail(drillMessages.noReferenceScript({ id: drill.id }))
      : ok(operator === 'careless' ? carelessScript(drill) : reference);
  }
  const [kind, name] = operator.split(':');
  const scripts = kind === 'accepted' ? accepted : wrong;
  const chosen = scripts.find((script) => name === undefined || script.name === name);
  if (chosen !== undefined) return ok(chosen.steps);
  const available = scripts.map((script) => script.name).join(', ');
  if (kind === 'accepted')
    return fail(drillMessages.noAcceptedScript({ id: drill.id, available: available || '-' }));
  if (wrong.length === 0) return fail(drillMessages.noWrongScripts({ id: drill.id }));
  return fail(drillMessages.unknownWrongScript({ id: drill.id, name, available }));
}

function waitForEscalation({ outcome }: NonNullable<Drill['autopilot']>): readonly ScriptStep[] {
  const hasEscalated = { probe: 'autopilot', with: {}, tolerance: 'escalated' };
  return outcome === 'escalates' ? [{ wait: hasEscalated, timeout: '90s' }] : [];
}

interface ScheduleOptions {
  readonly jitterMs: number;
  readonly delayMs: number;
  readonly decoy: boolean;
  readonly random: SeededRandom;
}

/** Selects the steps for this run and keeps their file order. */
function scheduleSteps(
  steps: readonly MethodStep[],
  { jitterMs, delayMs, decoy, random }: ScheduleOptions,
): readonly PlannedStep[] {
  return steps.flatMap((step, index) => {
    const stepRandom = random.fork(String(index));
    if (!stepRandom.fork('chance').chance(step.probability)) return [];
    const atMs = delayMs + durationMs(step.after) + stepRandom.between({ min: 0, max: jitterMs });
    return [{ step, decoy, atMs, ...commandOf(step, String(stepRandom.below(2 ** 32))) }];
  });
}

function commandOf(step: MethodStep, seed: string): Pick<PlannedStep, 'command' | 'input'> {
  if ('command' in step) return { command: step.command, input: step.with };
  const request: FaultRequest = {
    fault: step.fault,
    target: step.target,
    durationMs: step.duration === undefined ? null : durationMs(step.duration),
    probability: 1,
    seed,
  };
  return { command: 'fault.inject', input: request };
}
