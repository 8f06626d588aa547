/** The lanes of a local ensemble: all that was observed, and the part that the operator of a drill may see. */

import type { CommandInput } from '#api/commands.ts';
import { unassistedEnsemble } from '#api/drills/unassisted.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import type { LaneMark, Lanes, TimeRange } from '#api/history/timeline.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readObservedLanes } from '#features/shared/timeline/observed-failure.ts';
import { accountErrors } from '#i18n/messages/account.en.ts';
import { LocalTimeline } from '../timeline/local-timeline.ts';
import type { AccountSource } from './account-source.ts';
import { settledSinceMs, withoutAnswer } from './drill-lanes.ts';
import type { Effects } from './effects.ts';
import type { Failure } from './failure.ts';

const olderMarksMax = 2_000;

/** A member with one of these faults is impaired, even if the traffic is too light to raise a health finding. */
const slowingFaults: readonly FaultKind[] = [
  'slowDisk',
  'starve',
  'delayLinks',
  'unreliableLinks',
  'throttleLinks',
];

type ReadAccounts = () => { readonly failures: readonly Failure[]; readonly effects: Effects };

export class AccountLanes {
  local: LocalTimeline;
  /** The preparation of a drill has ended. Its restarts and elections were no failure. */
  isPrepared = false;
  /** The members that answer a drill's open question. */
  withheldAnswer: readonly number[] = [];
  readonly #source: AccountSource;
  readonly #accounts: ReadAccounts;
  /** The lanes that the operator of a drill may see. They know nothing that would reveal the fault. */
  #visible: LocalTimeline | null = null;
  /** The marks of the failures that are no longer kept. */
  #olderMarks: readonly LaneMark[] = [];

  constructor(source: AccountSource, accounts: ReadAccounts) {
    this.#source = source;
    this.#accounts = accounts;
    this.local = this.#create();
    this.forgetFailures();
  }

  /** Each timeline that an observation belongs in. */
  get timelines(): readonly LocalTimeline[] {
    return this.#visible === null ? [this.local] : [this.local, this.#visible];
  }

  forgetFailures(): void {
    this.#olderMarks = [];
    if (this.#source.isDrill) this.#visible = new LocalTimeline(() => false);
  }

  reset(): void {
    this.local = this.#create();
  }

  keepMarksOf(dropped: readonly Failure[]): void {
    const marks = dropped.flatMap(({ laneMarks }) => laneMarks);
    this.#olderMarks = [...this.#olderMarks, ...marks].slice(-olderMarksMax);
  }

  observe(view: EnsembleView): void {
    const nowMs = this.#source.nowMs();
    // The clients notice a stop, whatever its reason.
    const writes = this.local.update(view, nowMs);
    this.#visible?.update(unassistedEnsemble(view), nowMs, writes);
  }

  read(input: CommandInput<'lanes.read'>): Result<Lanes, ApiError> {
    if (this.#visible === null) return this.readAll(input);
    if (input.failure !== null) return fail(accountErrors.withheld());
    const nowMs = this.#source.nowMs();
    const { lanes } = this.#visible;
    const { engine } = this.#source.view();
    if (!this.isPrepared) {
      const read = (range: TimeRange) => lanes.read(range, nowMs, { engine, marks: [] });
      const range = lanes.rangeOf(input, nowMs);
      return ok(read({ ...range, fromMs: settledSinceMs(read(range)) }));
    }
    const { effects } = this.#accounts();
    const observed = readObservedLanes(lanes, input, {
      engine,
      nowMs,
      // A drill has one incident.
      quietMsMin: Number.POSITIVE_INFINITY,
      hasReports: true,
      readClients: (range) =>
        effects.clients.lanes.read(range, { count: input.clients, ensemble: lanes, hidesLoads: true }),
    });
    return ok(withoutAnswer(observed, this.withheldAnswer));
  }

  /** Withholds nothing, so a drill uses it only for its debrief. */
  readAll(input: CommandInput<'lanes.read'>): Result<Lanes, ApiError> {
    const nowMs = this.#source.nowMs();
    const { failures, effects } = this.#accounts();
    const failure = failures.find(({ id }) => id === input.failure);
    if (input.failure !== null && failure === undefined)
      return fail(accountErrors.unknownFailure({ id: input.failure }));
    const { lanes } = this.local;
    const range = lanes.rangeOf(input, nowMs, failure && effects.rangeOf(failure));
    const marks = [...this.#olderMarks, ...failures.flatMap(({ laneMarks }) => laneMarks)];
    return ok(
      lanes.read(range, nowMs, {
        engine: this.#source.view().engine,
        marks,
        readClients: () => effects.clients.lanes.read(range, { count: input.clients, ensemble: lanes }),
      }),
    );
  }

  #create(): LocalTimeline {
    const isSlowed = (member: number) =>
      this.#source
        .activeFaults()
        .some(
          ({ request, members }) => slowingFaults.includes(request.fault.kind) && members.includes(member),
        );
    return new LocalTimeline(this.#source.isSuspended, isSlowed);
  }
}
