/** Schedules the method steps and decoys of a run. */
import type { ApiError } from '../../api/errors.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import type { Result } from '../../base/result.ts';
import { apiErrorText } from '../localize.ts';
import { type Names, resolve, resolveText } from '../names.ts';
import type { Observation } from '../observation.ts';
import type { RunEffect } from './messages.ts';
import type { PlannedStep, RunPlan } from './plan.ts';

export interface DoneStep {
  readonly planned: PlannedStep;
  /** On the run clock. */
  readonly atMs: number;
  /** The command's result, such as a fault record. */
  readonly answer: unknown;
}

type Part = 'method' | 'decoys';

export class Injection {
  readonly done: DoneStep[] = [];
  readonly #lines: Readonly<Record<Part, Line>>;
  #begunAtMs: number | null = null;
  #injectedAtMs: number | null = null;
  #overAtMs: number | null = null;
  #surveying = false;

  constructor({ method, decoys }: Pick<RunPlan, 'method' | 'decoys'>) {
    this.#lines = { method: new Line(method), decoys: new Line(decoys) };
  }

  begin(nowMs: number): void {
    this.#begunAtMs = nowMs;
  }

  /** The time from which step delays are measured. */
  get begunAtMs(): number | null {
    return this.#begunAtMs;
  }

  /** When the first method step was sent. */
  get injectedAtMs(): number | null {
    return this.#injectedAtMs;
  }

  /** When all method steps and the survey of recoverable data had completed. */
  get overAtMs(): number | null {
    return this.#overAtMs;
  }

  step(seen: Observation, names: Names): readonly RunEffect[] {
    const { nowMs } = seen;
    const begunAtMs = this.#begunAtMs ?? nowMs;
    const effects: RunEffect[] = [];
    const decoy = this.#lines.decoys.take(nowMs, begunAtMs);
    if (decoy !== null) effects.push(commandOf(decoy, names, seen));
    const next = this.#lines.method.take(nowMs, begunAtMs);
    if (next !== null) {
      if (this.#injectedAtMs === null) effects.push({ kind: 'injectionStarted' });
      this.#injectedAtMs ??= nowMs;
      effects.push(commandOf(next, names, seen));
    }
    if (this.#lines.method.isOver && !this.#surveying) {
      this.#surveying = true;
      effects.push({ kind: 'injectionCompleted' });
    }
    return effects;
  }

  surveyed(nowMs: number): void {
    this.#overAtMs ??= nowMs;
  }

  /** Returns an error if a method step was rejected. A decoy may fail, since it can race with other actions. */
  answered(part: Part, outcome: Result<unknown, ApiError>): DisplayText | null {
    const step = this.#lines[part].answered();
    if (step !== null && outcome.ok) this.done.push({ ...step, answer: outcome.value });
    if (outcome.ok || part === 'decoys') return null;
    return drillMessages.injectionFailed({ reason: apiErrorText(outcome.error) });
  }
}

/** Releases each step when it is due and the previous step has completed. */
class Line {
  readonly #steps: readonly PlannedStep[];
  #next = 0;
  #sentAtMs: number | null = null;

  constructor(steps: readonly PlannedStep[]) {
    this.#steps = steps;
  }

  take(nowMs: number, begunAtMs: number): PlannedStep | null {
    const step = this.#steps[this.#next];
    if (this.#sentAtMs !== null || step === undefined || step.atMs > nowMs - begunAtMs) return null;
    this.#sentAtMs = nowMs;
    return step;
  }

  answered(): Omit<DoneStep, 'answer'> | null {
    const planned = this.#steps[this.#next];
    if (planned === undefined || this.#sentAtMs === null) return null;
    const step = { planned, atMs: this.#sentAtMs };
    this.#sentAtMs = null;
    this.#next += 1;
    return step;
  }

  get isOver(): boolean {
    return this.#next === this.#steps.length;
  }
}

function commandOf({ step, decoy, command, input }: PlannedStep, names: Names, seen: Observation): RunEffect {
  const sender = decoy ? 'decoys' : 'method';
  const resolved = resolve(input, names, seen);
  if ('command' in step) return { kind: 'command', sender, command, input: resolved };
  // Fault targets must stay strings even if a variable resolves to a single id.
  const target = resolveText(step.target, names, seen);
  const { fault } = step;
  const peers =
    'peers' in fault && fault.peers !== null ? { peers: resolveText(fault.peers, names, seen) } : {};
  return {
    kind: 'command',
    sender,
    command,
    input: { ...(resolved as object), fault: { ...fault, ...peers }, target },
  };
}
