/**
 * Runs membership changes, one at a time. A change is persisted before it starts, and each step first checks
 * whether it is already done. After any interruption, including a supervisor crash, it can be rerun from the
 * first step.
 */
import type { ChangePlan, ChangeRequest, ChangeStep, EnsembleChange } from '../../api/changes.ts';
import { ensembleChange } from '../../api/changes.ts';
import type { ApiError } from '../../api/errors.ts';
import { unreachable } from '../../base/assert.ts';
import { errorText } from '../../base/i18n/error.ts';
import { termText } from '../../base/i18n/message.ts';
import { membershipMessages } from '../../base/i18n/messages/membership.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { ChangeRecord } from '../../supervisor/ensemble-file.ts';
import { closing, notRecorded } from '../../supervisor/failures.ts';
import type { NewEvent } from '../../supervisor/timeline.ts';
import { agreedOf } from './agreed.ts';
import { addLearner, catchUp, introduce, makeDirectory, promote } from './entering.ts';
import { type ChangeEnvironment, nextLook } from './environment.ts';
import { archive, handOver, removeSeat, stopProcess } from './leaving.ts';
import { planChange, plannedSteps, type Situation } from './plan-change.ts';
import { endNotRecorded, mayPass, nothingToContinue, stepNotRecorded, stoppedInStep } from './refusals.ts';
import { isStepDone } from './step-done.ts';
import { stepsOf } from './steps.ts';

/** How long to wait for transient refusals to clear. */
const settleMs = 2_000;

export interface ChangesOptions extends ChangeEnvironment {
  readonly changed: () => void;
  readonly event: (event: NewEvent) => void;
}

export class Changes {
  readonly #options: ChangesOptions;
  /** The running or most recent change. */
  #current: ChangeRecord | null;
  #running: Promise<void> | null = null;
  #closed = false;

  /** A change still recorded as running was interrupted when the previous supervisor exited. */
  constructor(options: ChangesOptions) {
    this.#options = options;
    const { change } = options.ensembleStore.record;
    this.#current = change?.state === 'running' ? { ...change, state: 'interrupted' } : change;
  }

  get current(): EnsembleChange | null {
    return this.#current === null ? null : ensembleChange.parse(this.#current);
  }

  /** A change that must be resumed or abandoned. */
  get unfinished(): ChangeRecord | null {
    const state = this.#current?.state;
    return state === 'failed' || state === 'interrupted' ? this.#current : null;
  }

  /** Emits a timeline event if a previous run left a change unfinished. */
  announce(): void {
    if (this.unfinished !== null) this.#tell(this.unfinished, 'changeInterrupted');
  }

  /** With null, plans the remainder of the unfinished change. */
  plan(request: ChangeRequest | null): Result<ChangePlan, ApiError> {
    if (request !== null) return ok(planChange(request, this.#situation()).plan);
    const change = this.unfinished;
    if (change === null) return fail(nothingToContinue());
    const { kind, member } = change;
    return ok({ kind, member, steps: plannedSteps(change, this.#situation()), refusals: [] });
  }

  /** Persists and starts a change. Progress is available from `current`. */
  begin(request: ChangeRequest, by: ChangeRecord['by'] = 'operator'): Result<EnsembleChange, ApiError> {
    const { plan, change } = planChange(request, this.#situation());
    const [refusal] = plan.refusals;
    return refusal === undefined ? this.#start({ ...change, by }) : fail(refusal);
  }

  /** Like `start`, but first waits briefly for a recent election or change to complete. */
  async beginSoon(
    request: ChangeRequest,
    by: ChangeRecord['by'] = 'operator',
  ): Promise<Result<EnsembleChange, ApiError>> {
    for (const startedMs = performance.now(); performance.now() - startedMs < settleMs; ) {
      const { refusals } = planChange(request, this.#situation()).plan;
      if (refusals.length === 0 || this.#closed || !refusals.every(mayPass)) break;
      await nextLook(this.#options);
    }
    return this.begin(request, by);
  }

  /** Starts a change and resolves when it has completed or failed. */
  async carryOut(request: ChangeRequest): Promise<Result<EnsembleChange, ApiError>> {
    const begun = await this.beginSoon(request);
    if (!begun.ok) return begun;
    await this.#running;
    return ok(this.current ?? begun.value);
  }

  resume(): Result<EnsembleChange, ApiError> {
    const change = this.unfinished;
    if (change === null) return fail(nothingToContinue());
    return this.#start({ ...change, state: 'running', error: null });
  }

  /** Completed steps are not rolled back. */
  abandon(): Result<EnsembleChange, ApiError> {
    const change = this.unfinished;
    if (change === null) return fail(nothingToContinue());
    const saved = this.#options.ensembleStore.update({ change: null });
    if (!saved.ok) return fail(notRecorded(saved.error));
    const abandoned: ChangeRecord = { ...change, state: 'abandoned' };
    this.#show(abandoned);
    this.#tell(abandoned, 'changeAbandoned');
    return ok(ensembleChange.parse(abandoned));
  }

  /** Discards the unfinished change after a forced recovery has replaced the membership. */
  forget(): void {
    this.#current = null;
    this.#options.changed();
  }

  /** Waits for the current step to return. The next supervisor can resume the change. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#running;
  }

  #start(change: ChangeRecord): Result<EnsembleChange, ApiError> {
    if (this.#closed) return fail(closing());
    const saved = this.#options.ensembleStore.update({ change });
    if (!saved.ok) return fail(notRecorded(saved.error));
    this.#show(change);
    this.#tell(change, 'changeBegun');
    const earlier = this.#running ?? Promise.resolve();
    this.#running = earlier.then(() => this.#run(change)).catch((failure: unknown) => this.#broke(failure));
    return ok(ensembleChange.parse(change));
  }

  async #run(begun: ChangeRecord): Promise<void> {
    let change = begun;
    for (const step of stepsOf(begun)) {
      if (this.#closed) return;
      change = { ...change, step, progress: null, cut: null };
      this.#show(change);
      if (this.#isDone(step, change)) continue;
      const saved = this.#options.ensembleStore.update({ change });
      const taken = saved.ok ? await this.#take(step, change) : fail(stepNotRecorded(change, saved.error));
      if (this.#closed) return;
      if (!taken.ok) {
        this.#finish({ ...change, state: 'failed', error: taken.error });
        return;
      }
    }
    this.#finish({ ...change, state: 'done' });
  }

  /** An unexpected exception fails the change without stopping the supervisor. */
  #broke(failure: unknown): void {
    const change = this.#current;
    if (change?.state !== 'running' || this.#closed) return;
    const reason = errorText(failure);
    const what = membershipMessages.stepFailed({ step: termText(change.step), reason });
    this.#finish({ ...change, state: 'failed', error: stoppedInStep(change.member, what) });
  }

  /**
   * A failed change stays recorded so that it can be resumed. A change whose completion cannot be saved also
   * fails; resuming it skips the completed steps.
   */
  #finish(change: ChangeRecord): void {
    const saved = this.#options.ensembleStore.update({ change: change.state === 'failed' ? change : null });
    const ended: ChangeRecord =
      saved.ok || change.state === 'failed'
        ? change
        : { ...change, state: 'failed', error: endNotRecorded(change, saved.error) };
    this.#show(ended);
    this.#tell(ended, ended.state === 'failed' ? 'changeFailed' : 'changeFinished');
  }

  #take(step: ChangeStep, change: ChangeRecord): Promise<Result<null, ApiError>> {
    switch (step) {
      case 'handOver':
        return handOver(this.#options, change);
      case 'removeSeat':
        return removeSeat(this.#options, change);
      case 'stopProcess':
        return stopProcess(this.#options, change);
      case 'archive':
        return archive(this.#options, change);
      case 'makeDirectory':
        return makeDirectory(this.#options, change);
      case 'introduce':
        return introduce(this.#options);
      case 'addLearner':
        return addLearner(this.#options, change);
      case 'catchUp':
        return catchUp(this.#options, change, (state) => this.#show({ ...change, ...state }));
      case 'promote':
        return promote(this.#options, change);
      default:
        return unreachable(step);
    }
  }

  #isDone(step: ChangeStep, change: ChangeRecord): boolean {
    const view = this.#options.view();
    return isStepDone(step, {
      change,
      record: this.#options.ensembleStore.record,
      agreed: agreedOf(view),
      view,
    });
  }

  #situation(): Situation {
    const { ensembleStore } = this.#options;
    const record = { ...ensembleStore.record, change: this.#openChange() };
    return { record, view: this.#options.view(), path: ensembleStore.path, nowMs: Date.now() };
  }

  #openChange(): ChangeRecord | null {
    return this.#current?.state === 'running' ? this.#current : this.unfinished;
  }

  #show(change: ChangeRecord): void {
    this.#current = change;
    this.#options.changed();
  }

  #tell(
    { kind, member, step, error, state }: ChangeRecord,
    event: 'changeBegun' | 'changeFinished' | 'changeFailed' | 'changeInterrupted' | 'changeAbandoned',
  ): void {
    const level = state === 'failed' ? 'error' : state === 'interrupted' ? 'warn' : 'info';
    const facts = { change: kind, step, reason: error?.what ?? null };
    this.#options.event({ kind: event, level, member, facts });
  }
}
