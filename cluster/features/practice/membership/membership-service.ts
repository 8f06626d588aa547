/**
 * Runs membership changes, one at a time. A change is persisted before it starts, and each step first checks
 * whether it is already done. After any interruption, including a supervisor crash, it can be rerun from the
 * first step.
 */

import type { ChangePlan, ChangeRequest, ChangeStep, EnsembleChange } from '#api/ensemble/changes.ts';
import { ensembleChange } from '#api/ensemble/changes.ts';
import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { ChangeRecord } from '#control/supervisor/ensemble-file.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { errorText } from '#i18n/error.ts';
import { termText } from '#i18n/message.ts';
import { membershipErrors, membershipMessages } from '#i18n/messages/membership.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { addLearner, announcePeers, catchUp, createDirectory, promote } from './addition-steps.ts';
import { leaderViewOf } from './leader-view.ts';
import { type PlanContext, planChange, plannedSteps } from './plan-change.ts';
import { completionNotRecorded, isTransient, stepFailed, stepNotRecorded } from './refusals.ts';
import { archive, removeFromMembership, stopProcess, transferLeadership } from './removal-steps.ts';
import { isStepDone } from './step-done.ts';
import { stepsOf } from './steps.ts';

/** How long to wait for transient refusals to clear. */
const settleMs = 2_000;

export interface MembershipServiceOptions extends ChangeEnvironment {
  readonly changed: () => void;
  readonly event: (event: NewEvent) => void;
}

export class MembershipService {
  readonly #options: MembershipServiceOptions;
  /** The running or most recent change. */
  #current: ChangeRecord | null;
  #running: Promise<void> | null = null;
  #closed = false;

  /** A change still recorded as running was interrupted when the previous supervisor exited. */
  constructor(options: MembershipServiceOptions) {
    this.#options = options;
    const { change } = options.ensembleStore.record;
    this.#current = change?.state === 'running' ? { ...change, state: 'interrupted' } : change;
  }

  get current(): EnsembleChange | null {
    return this.#current === null ? null : ensembleChange.parse(this.#current);
  }

  /** A change that must be resumed or aborted. */
  get unfinished(): ChangeRecord | null {
    const state = this.#current?.state;
    return state === 'failed' || state === 'interrupted' ? this.#current : null;
  }

  /** Emits an event if a previous run left a change unfinished. */
  reportInterrupted(): void {
    if (this.unfinished !== null) this.#emit(this.unfinished, 'changeInterrupted');
  }

  /** With null, plans the remainder of the unfinished change. */
  plan(request: ChangeRequest | null): Result<ChangePlan, ApiError> {
    if (request !== null) return ok(planChange(request, this.#planContext()).plan);
    const change = this.unfinished;
    if (change === null) return fail(membershipErrors.noUnfinishedChange());
    const { kind, member } = change;
    return ok({ kind, member, steps: plannedSteps(change, this.#planContext()), refusals: [] });
  }

  /** Persists and starts a change. Progress is available from `current`. */
  start(request: ChangeRequest, by: ChangeRecord['by'] = 'operator'): Result<EnsembleChange, ApiError> {
    const { plan, change } = planChange(request, this.#planContext());
    const [refusal] = plan.refusals;
    return refusal === undefined ? this.#launch({ ...change, by }) : fail(refusal);
  }

  /** Like `start`, but first waits briefly for a recent election or change to complete. */
  async startSoon(
    request: ChangeRequest,
    by: ChangeRecord['by'] = 'operator',
  ): Promise<Result<EnsembleChange, ApiError>> {
    for (const startedMs = performance.now(); performance.now() - startedMs < settleMs; ) {
      const { refusals } = planChange(request, this.#planContext()).plan;
      if (refusals.length === 0 || this.#closed || !refusals.every(isTransient)) break;
      await nextChangeOrPoll(this.#options);
    }
    return this.start(request, by);
  }

  /** Starts a change and resolves when it has completed or failed. */
  async runToCompletion(request: ChangeRequest): Promise<Result<EnsembleChange, ApiError>> {
    const started = await this.startSoon(request);
    if (!started.ok) return started;
    await this.#running;
    return ok(this.current ?? started.value);
  }

  resume(): Result<EnsembleChange, ApiError> {
    const change = this.unfinished;
    if (change === null) return fail(membershipErrors.noUnfinishedChange());
    return this.#launch({ ...change, state: 'running', error: null });
  }

  /** Completed steps are not rolled back. */
  abort(): Result<EnsembleChange, ApiError> {
    const change = this.unfinished;
    if (change === null) return fail(membershipErrors.noUnfinishedChange());
    const saved = this.#options.ensembleStore.update({ change: null });
    if (!saved.ok) return fail(recordSaveFailed(saved.error));
    const abandoned: ChangeRecord = { ...change, state: 'abandoned' };
    this.#setCurrent(abandoned);
    this.#emit(abandoned, 'changeAbandoned');
    return ok(ensembleChange.parse(abandoned));
  }

  /** Discards the unfinished change after a forced recovery has replaced the membership. */
  forget(): void {
    this.#current = null;
    this.#options.changed();
  }

  /** Resolves when no step is running. */
  async idle(): Promise<void> {
    await this.#running;
  }

  /** Waits for the current step to return. The next supervisor can resume the change. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#running;
  }

  #launch(change: ChangeRecord): Result<EnsembleChange, ApiError> {
    if (this.#closed) return fail(supervisorErrors.shuttingDown());
    const saved = this.#options.ensembleStore.update({ change });
    if (!saved.ok) return fail(recordSaveFailed(saved.error));
    this.#setCurrent(change);
    this.#emit(change, 'changeStarted');
    const earlier = this.#running ?? Promise.resolve();
    this.#running = earlier
      .then(() => this.#run(change))
      .catch((failure: unknown) => this.#handleException(failure));
    return ok(ensembleChange.parse(change));
  }

  async #run(started: ChangeRecord): Promise<void> {
    let change = started;
    for (const step of stepsOf(started)) {
      if (this.#closed) return;
      change = { ...change, step, progress: null, cut: null };
      this.#setCurrent(change);
      if (this.#isDone(step, change)) continue;
      const saved = this.#options.ensembleStore.update({ change });
      const outcome = saved.ok
        ? await this.#runStep(step, change)
        : fail(stepNotRecorded(change, saved.error));
      if (this.#closed) return;
      if (!outcome.ok) {
        this.#finish({ ...change, state: 'failed', error: outcome.error });
        return;
      }
    }
    this.#finish({ ...change, state: 'done' });
  }

  /** An unexpected exception fails the change without stopping the supervisor. */
  #handleException(failure: unknown): void {
    const change = this.#current;
    if (change?.state !== 'running' || this.#closed) return;
    const reason = errorText(failure);
    const what = membershipMessages.stepFailed({ step: termText(change.step), reason });
    this.#finish({ ...change, state: 'failed', error: stepFailed(change.member, what) });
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
        : { ...change, state: 'failed', error: completionNotRecorded(change, saved.error) };
    this.#setCurrent(ended);
    this.#emit(ended, ended.state === 'failed' ? 'changeFailed' : 'changeFinished');
  }

  #runStep(step: ChangeStep, change: ChangeRecord): Promise<Result<null, ApiError>> {
    switch (step) {
      case 'handOver':
        return transferLeadership(this.#options, change);
      case 'removeMember':
        return removeFromMembership(this.#options, change);
      case 'stopProcess':
        return stopProcess(this.#options, change);
      case 'archive':
        return archive(this.#options, change);
      case 'makeDirectory':
        return createDirectory(this.#options, change);
      case 'introduce':
        return announcePeers(this.#options);
      case 'addLearner':
        return addLearner(this.#options, change);
      case 'catchUp':
        return catchUp(this.#options, change, (state) => this.#setCurrent({ ...change, ...state }));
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
      leaderView: leaderViewOf(view),
      view,
    });
  }

  #planContext(): PlanContext {
    const { ensembleStore } = this.#options;
    const record = { ...ensembleStore.record, change: this.#openChange() };
    return { record, view: this.#options.view(), path: ensembleStore.path, nowMs: Date.now() };
  }

  #openChange(): ChangeRecord | null {
    return this.#current?.state === 'running' ? this.#current : this.unfinished;
  }

  #setCurrent(change: ChangeRecord): void {
    this.#current = change;
    this.#options.changed();
  }

  #emit(
    { kind, member, step, error, state }: ChangeRecord,
    event: 'changeStarted' | 'changeFinished' | 'changeFailed' | 'changeInterrupted' | 'changeAbandoned',
  ): void {
    const level = state === 'failed' ? 'error' : state === 'interrupted' ? 'warn' : 'info';
    const facts = { change: kind, step, reason: error?.what ?? null };
    this.#options.event({ kind: event, level, member, facts });
  }
}
