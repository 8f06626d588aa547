/** Checks the steps of a drill's walk-through. */
import type { WalkthroughStep } from '#api/drills/drills.ts';
import type { Drill } from '../drill-file.ts';
import { evaluateCheck } from '../evaluate-check.ts';
import type { Observation } from '../observation.ts';
import { resolveLocal, resolveText, type Variables } from '../variables.ts';
import type { OperatorState } from './operator-state.ts';
import { decisionOf, isTaught, type RunRequest } from './plan.ts';

type Step = Drill['walkthrough'][number];

const onlyReads = ({ until }: Step) => typeof until === 'object' && !('probe' in until);

export class Walkthrough {
  readonly #steps: readonly Step[];
  /** The step with the decision. The later steps would reveal its answer. */
  readonly #decisionStep: Step | undefined;
  readonly #operator: OperatorState;
  readonly #variables: Variables;
  /** A step stays done, although a later one may undo its effect. */
  readonly #done = new Set<Step>();
  #progress = { count: 0, atMs: 0 };

  constructor(request: RunRequest, operator: OperatorState, variables: Variables) {
    this.#steps = isTaught(request) ? request.drill.walkthrough : [];
    this.#decisionStep = decisionOf(request) && this.#steps.find(({ until }) => until === 'diagnosed');
    this.#operator = operator;
    this.#variables = variables;
  }

  /** Call with every observation since the alert. */
  observe(observation: Observation): void {
    for (const step of this.#steps)
      if (!this.#done.has(step) && this.#isDone(step, observation)) this.#done.add(step);
    if (this.#done.size > this.#progress.count)
      this.#progress = { count: this.#done.size, atMs: observation.nowMs };
  }

  /** Takes each line that a command has printed in the shell of a member since the alert. */
  recordOutput(member: number, line: string): void {
    for (const step of this.#steps) {
      const texts = typeof step.until === 'object' && 'shown' in step.until ? step.until.shown : [];
      if ((this.#memberOf(step) ?? member) === member && texts.some((text) => line.includes(text)))
        this.#done.add(step);
    }
  }

  /** `verifying`: the operator has followed the repair, and only the steps after it, which read, are open. */
  get stage(): 'repairing' | 'verifying' | 'complete' {
    const lastChange = this.#steps.findLastIndex((step) => !onlyReads(step));
    const repair = this.#steps.slice(0, lastChange === -1 ? -1 : lastChange + 1);
    const last = this.#steps.slice(repair.length).at(-1);
    if (last === undefined || !repair.every((step) => this.#done.has(step))) return 'repairing';
    return this.#done.has(last) ? 'complete' : 'verifying';
  }

  /** When a step was last seen to be done. Infinite until the next observation after a step's output. */
  get progressedAtMs(): number {
    return this.#done.size > this.#progress.count ? Number.POSITIVE_INFINITY : this.#progress.atMs;
  }

  /** Muster cannot see what is typed in another terminal, so a step that only reads does not hold up a later one. */
  view(): WalkthroughStep[] | undefined {
    const lastDone = this.#steps.findLastIndex((step) => this.#done.has(step));
    const current = this.#steps.find(
      (step, index) => !this.#done.has(step) && (index > lastDone || !onlyReads(step)),
    );
    const steps = this.#steps.map(
      (step): WalkthroughStep => ({
        text: resolveLocal(step.text, this.#variables, null),
        command: step.run && resolveText(step.run, this.#variables, null),
        member: this.#memberOf(step),
        state: this.#done.has(step) ? 'done' : step === current ? 'current' : 'open',
      }),
    );
    if (this.#decisionStep !== undefined && !this.#done.has(this.#decisionStep))
      return steps.slice(0, this.#steps.indexOf(this.#decisionStep) + 1);
    return steps.length === 0 ? undefined : steps;
  }

  #memberOf({ on }: Step): number | undefined {
    return on === undefined ? undefined : Number(resolveText(on, this.#variables, null));
  }

  #isDone(step: Step, observation: Observation): boolean {
    const { until } = step;
    const member = this.#memberOf(step);
    if (until === 'diagnosed') return this.#operator.hasDiagnosed || this.#operator.decision !== undefined;
    if (until === 'copied') return member !== undefined && observation.hasCopy?.(member) === true;
    if (until === 'emptied') return member !== undefined && observation.logCounts?.get(member) === 0;
    if ('probe' in until) return evaluateCheck(until, observation, this.#variables).holds;
    if ('shown' in until) return false;
    return this.#operator.commands.some(
      (typed) =>
        (member ?? typed.member) === typed.member && until.typed.some((text) => typed.text.includes(text)),
    );
  }
}
