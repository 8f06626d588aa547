/**
 * The pure state machine of a drill run: observations and responses in, effects out. Times are milliseconds
 * since the run started.
 */
import type { Diagnosis, DrillPhase, GivenDiagnosis, LocalText } from '../../api/drills.ts';
import { unreachable } from '../../base/assert.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { drawCast } from '../cast.ts';
import type { Drill } from '../drill-file.ts';
import type { Check } from '../drill-steps.ts';
import { isAlarmed } from '../judge/moments.ts';
import type { Ending } from '../judge/run-record.ts';
import { checkText } from '../look.ts';
import type { Names } from '../names.ts';
import type { Cast, Observation } from '../observation.ts';
import { wanted } from '../wanted.ts';
import { Injection } from './injection.ts';
import type { RunEffect, RunInput, Sender } from './messages.ts';
import type { RunPlan } from './plan.ts';
import { diagnosisOf, type Move, Script } from './script.ts';
import { failing, SuccessWatch } from './success-watch.ts';

/** How long the steady state must hold before the injection. */
const steadyMs = 1_000;
const steadyLimitMs = 90_000;

const aborted = (reason: DisplayText): Ending => ({ kind: 'aborted', why: bilingual(reason) });
const notRecovered = (reason: DisplayText): Ending => ({ kind: 'notRecovered', why: bilingual(reason) });

export class DrillRun {
  readonly plan: RunPlan;
  /** When the operator declared an incident. */
  readonly declaredAtMs: number[] = [];
  readonly diagnoses: GivenDiagnosis[] = [];
  readonly injection: Injection;
  readonly success: SuccessWatch;
  /** The cast and the saved command results. */
  readonly #names = new Map<string, unknown>();
  readonly #preparation: Script;
  readonly #operator: Script | null;
  readonly #steady: readonly Check[];
  #phase: DrillPhase = 'preparing';
  #cast: Cast = new Map();
  #seen: Observation | null = null;
  #alarmedAtMs: number | null = null;
  /** Older observations are ignored because they predate the last command's effect. */
  #answeredAtMs = 0;
  #waitsSinceMs = 0;
  #steadySinceMs: number | null = null;
  #hintsTaken = 0;
  #scriptOverAtMs: number | null = null;
  #ending: Ending | null = null;

  constructor(plan: RunPlan) {
    this.plan = plan;
    this.injection = new Injection(plan);
    this.success = new SuccessWatch(plan);
    this.#preparation = new Script(plan.preparation, this.#names);
    this.#operator = plan.script === null ? null : new Script(plan.script, this.#names);
    this.#steady = [...plan.request.drill.steadyState, ...readable(plan.request.drill)];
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

  get names(): Names {
    return this.#names;
  }

  get ending(): Ending | null {
    return this.#ending;
  }

  get hints(): { readonly taken: readonly LocalText[]; readonly left: number } {
    const { hints } = this.plan.request.drill;
    return { taken: hints.slice(0, this.#hintsTaken), left: hints.length - this.#hintsTaken };
  }

  step(input: RunInput): readonly RunEffect[] {
    switch (input.kind) {
      case 'observed':
        return this.#observed(input.observation);
      case 'response':
        return this.#answered(input);
      case 'declared':
        this.declaredAtMs.push(input.nowMs);
        return [];
      case 'diagnosed':
        this.#diagnosed(input.diagnosis, input.nowMs);
        return [];
      case 'hintTaken':
        this.#hintsTaken = Math.min(this.#hintsTaken + 1, this.plan.request.drill.hints.length);
        return [];
      case 'surveyed':
        this.injection.surveyed(input.nowMs);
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

  #observed(seen: Observation): readonly RunEffect[] {
    if (seen.nowMs < this.#answeredAtMs) return [];
    if (this.#seen === null) this.#waitsSinceMs = seen.nowMs;
    this.#seen = seen;
    switch (this.#phase) {
      case 'preparing':
        return this.#prepare(seen);
      case 'steady':
        return this.#watchSteadyState(seen);
      case 'running':
      case 'holding':
        return this.#goOn(seen);
      case 'debriefing':
      case 'finished':
        return [];
      default:
        return unreachable(this.#phase);
    }
  }

  #prepare(seen: Observation): readonly RunEffect[] {
    const cast = this.#draw('preparation', seen);
    if (cast !== null) return cast;
    const move = this.#preparation.move(seen);
    if (move.kind === 'finished') {
      this.#phase = 'steady';
      this.#waitsSinceMs = seen.nowMs;
    }
    return this.#carryOut(move, 'preparation');
  }

  #watchSteadyState(seen: Observation): readonly RunEffect[] {
    const missing = failing(this.#steady, seen, this.#names);
    if (missing !== null) {
      this.#steadySinceMs = null;
      if (seen.nowMs - this.#waitsSinceMs < steadyLimitMs) return [];
      return this.#end(
        aborted(drillMessages.noSteadyState({ check: checkText(missing.check), actual: missing.found })),
      );
    }
    this.#steadySinceMs ??= seen.nowMs;
    if (seen.nowMs - this.#steadySinceMs < steadyMs) return [];
    const cast = this.#draw('injection', seen);
    if (cast !== null) return cast;
    this.#phase = 'running';
    this.injection.begin(seen.nowMs);
    return this.#goOn(seen);
  }

  /** Returns null on success, or the effects that abort the run. */
  #draw(moment: 'preparation' | 'injection', seen: Observation): readonly RunEffect[] | null {
    const { drill, seed } = this.plan.request;
    const random = createSeededRandom(seed).fork('cast');
    const drawn = drawCast(drill, seen.ensemble, { random, moment, known: this.#cast });
    if (!drawn.ok) return this.#end(aborted(drawn.error));
    this.#cast = drawn.value;
    for (const [name, member] of drawn.value) this.#names.set(name, member);
    return null;
  }

  #goOn(seen: Observation): readonly RunEffect[] {
    if (isAlarmed(seen)) this.#alarmedAtMs ??= seen.nowMs;
    const over = this.#limitPassed(seen) ?? this.#lookForSuccess(seen);
    if (over !== null) return this.#end(over);
    return [...this.injection.step(seen, this.#names), ...this.#operate(seen)];
  }

  #lookForSuccess(seen: Observation): Ending | null {
    if (this.injection.overAtMs === null) return null;
    const held = this.success.look(seen, { names: this.#names, brokenAtMs: this.injection.overAtMs });
    this.#phase = this.success.heldSinceMs === null ? 'running' : 'holding';
    const stillActs = this.#operator !== null && this.#scriptOverAtMs === null;
    return held && !stillActs ? { kind: 'recovered' } : null;
  }

  #limitPassed(seen: Observation): Ending | null {
    const { drill } = this.plan.request;
    const { injectedAtMs } = this.injection;
    if (injectedAtMs === null) return null;
    const passed = drill.abort.find((check) => failing([check], seen, this.#names) === null);
    if (passed !== undefined)
      return notRecovered(drillMessages.abortConditionMet({ check: checkText(passed) }));
    if (seen.nowMs - injectedAtMs >= this.plan.limitMs)
      return notRecovered(drillMessages.timeLimitExceeded({ limit: drill.limit }));
    const { patienceMs } = this.plan;
    const isIdle = this.#scriptOverAtMs !== null && this.success.heldSinceMs === null;
    const idleMs = isIdle ? seen.nowMs - (this.#scriptOverAtMs ?? 0) : 0;
    return patienceMs !== null && idleMs >= patienceMs ? notRecovered(drillMessages.scriptIneffective) : null;
  }

  /** A scripted operator starts only after the injection has completed. */
  #operate(seen: Observation): readonly RunEffect[] {
    if (this.#operator === null || this.injection.overAtMs === null) return [];
    for (;;) {
      const move = this.#operator.move(seen);
      if (move.kind === 'finished') this.#scriptOverAtMs ??= seen.nowMs;
      if (move.kind === 'declare') this.step({ kind: 'declared', nowMs: seen.nowMs });
      else if (move.kind === 'hint') this.step({ kind: 'hintTaken' });
      else if (move.kind === 'diagnose') this.#diagnosed(move.diagnosis, seen.nowMs);
      else return this.#carryOut(move, 'operator');
    }
  }

  #carryOut(move: Move, sender: Sender): readonly RunEffect[] {
    if (move.kind === 'command')
      return [{ kind: 'command', sender, command: move.command, input: move.input }];
    if (move.kind !== 'failed') return [];
    if (sender === 'operator')
      return this.#end(notRecovered(drillMessages.scriptFailed({ reason: move.why })));
    return this.#end(aborted(drillMessages.preparationFailed({ reason: move.why })));
  }

  #answered({ sender, nowMs, outcome }: Extract<RunInput, { kind: 'response' }>): readonly RunEffect[] {
    this.#answeredAtMs = Math.max(this.#answeredAtMs, nowMs);
    if (sender === 'operator') this.#operator?.answered(outcome);
    else if (sender === 'preparation') this.#preparation.answered(outcome);
    else {
      const problem = this.injection.answered(sender, outcome);
      if (problem !== null) return this.#end(aborted(problem));
    }
    return [];
  }

  #diagnosed(diagnosis: Diagnosis, nowMs: number): void {
    if (this.#seen === null) return;
    const { answer: asked, alsoRight } = this.plan.request.drill.diagnosis;
    const answer = diagnosisOf(asked, this.#names, this.#seen);
    // Every diagnosis is wrong before the injection, so early guesses reveal nothing.
    const isCause =
      this.injection.injectedAtMs !== null && [answer.cause, ...alsoRight].includes(diagnosis.cause);
    const right = isCause && sameMembers(diagnosis.members, answer.members);
    const partly = isCause && !right && diagnosis.members.some((member) => answer.members.includes(member));
    this.diagnoses.push({ atMs: nowMs, diagnosis, right, partly });
  }

  #end(ending: Ending): readonly RunEffect[] {
    if (this.#ending !== null) return [];
    this.#ending = ending;
    this.#phase = 'debriefing';
    return [{ kind: 'debrief', ending }];
  }
}

/** These checks delay the injection until each compared subtree has a baseline digest. */
function readable(drill: Drill): readonly Check[] {
  return wanted(drill).subtrees.map((path) => ({ probe: 'subtree', with: { path }, tolerance: 'same' }));
}

function sameMembers(some: readonly number[], others: readonly number[]): boolean {
  const [one, other] = [new Set(some), new Set(others)];
  return one.size === other.size && [...one].every((member) => other.has(member));
}
