/** One failure, from its first cause until the ensemble is healthy again or another failure follows. */

import type { EnsembleView } from '../../api/ensemble/ensemble.ts';
import type { FailureExplanation } from '../../api/history/explanations.ts';
import type { WorkloadView } from '../../api/workload/workload.ts';
import type { RecordedStep } from '../../engine/observation/observed-step.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { explanationMessages as messages } from '../../i18n/messages/explanation.en.ts';
import { type Cause, describeCauses, isObservedCause } from './causes.ts';
import { ClientImpact } from './client-impact.ts';
import { BoundedEvents, type Mark, markOfCause } from './diagram.ts';
import { RecoveryOutcome } from './recovery-outcome.ts';
import { describeState, type Leader, ServiceOutcome } from './service-outcome.ts';

/** Causes this close together are one failure, such as two members that are killed by one command. */
const simultaneousMs = 1_500;
/** The effects are measured for this long after the service and the clients last had trouble. */
const settleMs = 3_000;
/** The messages of a recovery arrive for this long after the health has returned. */
const lastStepsMs = 1_000;
const causesMax = 50;

export interface Observation {
  readonly nowMs: number;
  readonly view: EnsembleView;
  readonly workload: WorkloadView;
  /** A fault is in effect that can change what the clients see at any time, such as a slow link. */
  readonly hasLastingFault: boolean;
}

export class Failure {
  readonly id: number;
  readonly leaderBefore: number | null;
  readonly members = new Set<number>();
  readonly outcome = new ServiceOutcome();
  readonly recovery = new RecoveryOutcome();
  readonly steps = new BoundedEvents<RecordedStep>();
  readonly marks = new BoundedEvents<Mark>();
  /** The members that were down before it began. */
  readonly downBefore: readonly number[];
  /** The wall clock minus the clock of the steps. */
  readonly clockOffsetMs: number;
  endedAtMs: number | null = null;
  readonly #causes: Cause[] = [];
  readonly #clients: ClientImpact | null;
  #activeUntilMs: number;
  #unhealthyAtMs: number;
  #repairedAtMs: number | null = null;
  #sentences: readonly DisplayText[] = [];
  #state: DisplayText | null = null;
  #answer: DisplayText | null = null;
  #isUnchecked = false;
  readonly #electionsMs: number[] = [];
  /** The members that a cause or a finding names, or that were down before. */
  readonly #affected: Set<number>;
  /** The repair has stopped a member, so further symptoms are its effects. */
  isUnderRepair = false;

  constructor(
    start: Pick<Failure, 'id' | 'leaderBefore' | 'clockOffsetMs'> & { readonly cause: Cause },
    { nowMs, view, workload }: Observation,
  ) {
    this.id = start.id;
    this.leaderBefore = start.leaderBefore;
    this.clockOffsetMs = start.clockOffsetMs;
    this.downBefore = view.members.flatMap(({ id, process }) =>
      process.kind === 'up' || process.kind === 'stopping' || start.cause.members.includes(id) ? [] : id,
    );
    this.#affected = new Set(this.downBefore);
    this.#clients = workload.state === 'running' ? new ClientImpact() : null;
    this.#activeUntilMs = nowMs + settleMs;
    this.#unhealthyAtMs = nowMs;
  }

  /** The time of the first cause. */
  get atMs(): number {
    return Math.min(...this.#causes.map(({ atMs }) => atMs));
  }

  get explanation(): FailureExplanation {
    const observedAtMs = this.#causes.filter(isObservedCause).map(({ atMs }) => atMs);
    return {
      id: this.id,
      atMs: this.atMs,
      ...(observedAtMs.length > 0 && { lastCauseAtMs: Math.max(...observedAtMs) }),
      sentences: this.#sentences,
      ...(this.#state !== null && this.endedAtMs === null && { state: this.#state }),
      ...(this.#answer !== null && { answer: this.#answer }),
      recovery: [...this.recovery.sentences, ...this.#lossSentences],
      marks: [
        { kind: 'cause', atMs: this.atMs },
        ...this.#electionsMs.map((atMs) => ({ kind: 'election', atMs }) as const),
        ...(this.#repairedAtMs === null ? [] : [{ kind: 'repair', atMs: this.#repairedAtMs } as const]),
      ],
      isOver: this.endedAtMs !== null,
    };
  }

  /** Only a workload that was running during the failure can show what it has lost. */
  get #lossSentences(): readonly DisplayText[] {
    if (this.#clients === null) return [];
    const { verdict } = this.recovery;
    return verdict !== null
      ? [verdict]
      : this.#isUnchecked && this.endedAtMs !== null
        ? [messages.writesUnchecked]
        : [];
  }

  affects(member: number): boolean {
    return this.#affected.has(member);
  }

  retract({ kind, atMs }: Cause): void {
    const index = this.#causes.findIndex((cause) => cause.kind === kind && cause.atMs === atMs);
    const members = this.#causes[index]?.members;
    if (members === undefined) return;
    this.#causes[index] = { kind: 'exit', atMs, members, text: messages.stopped };
    this.#sentences = [describeCauses(this.#causes, this.leaderBefore), ...this.#sentences.slice(1)];
  }

  awaitsCrashOf(member: number): boolean {
    return this.#causes.some(({ fault, members }) => fault?.kind === 'crashAt' && members.includes(member));
  }

  elected(leader: Leader, atMs: number): void {
    this.outcome.elected(leader, atMs);
    if (this.#electionsMs.length < causesMax) this.#electionsMs.push(atMs);
  }

  /** Returns the affected members that have just rejoined the leader. */
  followRecovery(view: EnsembleView): readonly number[] {
    // Stopping a member causes findings before its exit is reported. If they marked the member as affected, its exit
    // would be classified as a repair instead of a cause.
    const stopped = view.members.flatMap(({ id, process }) =>
      process.kind === 'stopping' || process.kind === 'stopped' ? id : [],
    );
    for (const finding of view.health.reasons)
      if ('member' in finding && !stopped.includes(finding.member)) this.#affected.add(finding.member);
    return this.recovery.observe(view, this.#affected);
  }

  /** It is over, and was only a finding that neither the service nor a client noticed, such as a late report. */
  get wasHarmless(): boolean {
    const hadEffect = this.outcome.wasAffected || this.#clients?.hadFailures === true;
    return this.endedAtMs !== null && !hadEffect && !this.#causes.some(isObservedCause);
  }

  /** Whether its effects are still being measured. A member can stay down for long after that. */
  isActive(nowMs: number): boolean {
    return this.endedAtMs === null && nowMs <= this.#activeUntilMs;
  }

  /**
   * A symptom belongs to an active failure. An observed cause starts a new one, unless the outage continues, or it is
   * simultaneous with another cause and no repair lies between them.
   */
  includes(cause: Cause, nowMs: number): boolean {
    if (!this.isActive(nowMs)) return false;
    if (!isObservedCause(cause) || this.outcome.isUnavailable) return true;
    if (this.#repairedAtMs !== null && cause.atMs > this.#repairedAtMs) return false;
    return this.#causes.some(({ atMs }) => cause.atMs <= atMs + simultaneousMs);
  }

  addRepair(mark: Mark): void {
    this.#repairedAtMs = mark.atMs;
    this.marks.add(mark);
    this.outcome.repaired();
  }

  addCause(cause: Cause, nowMs: number): void {
    this.#activeUntilMs = nowMs + settleMs;
    if (this.#causes.length >= causesMax) return;
    this.#causes.push(cause);
    if (isObservedCause(cause)) for (const id of cause.members) this.#affected.add(id);
    if (isObservedCause(cause))
      this.marks.add(markOfCause(cause, describeCauses([cause], this.leaderBefore)));
  }

  update(observation: Observation): void {
    const { nowMs, view, workload, hasLastingFault } = observation;
    for (const { id } of view.members) this.members.add(id);
    this.#clients?.add(workload.seconds, { fromMs: this.atMs, toMs: this.#activeUntilMs });
    const isMeasuring = workload.state === 'running';
    if (this.isActive(nowMs)) {
      this.outcome.observe(view, nowMs);
      const areClientsAffected = isMeasuring && this.#clients?.isAffected === true;
      if (this.outcome.isUnavailable || hasLastingFault || areClientsAffected)
        this.#activeUntilMs = nowMs + settleMs;
      this.#sentences = [
        describeCauses(this.#causes, this.leaderBefore),
        this.#describeService(view, isMeasuring),
      ];
      const cause = this.#causes.find(isObservedCause);
      if (cause !== undefined && this.#repairedAtMs === null)
        this.#answer = this.outcome.answer(view, { cause, leaderBefore: this.leaderBefore });
    }
    this.#state = describeState(view);
    this.#isUnchecked = isMeasuring;
    const isMeasured = this.#clients !== null && (isMeasuring || this.#clients.measuredUntilMs !== null);
    this.#sentences = [
      ...this.#sentences.slice(0, 2),
      (isMeasured && this.#clients?.describe(isMeasuring && this.isActive(nowMs))) || messages.noClients,
    ];
    if (view.health.level !== 'healthy') this.#unhealthyAtMs = nowMs;
    if (nowMs > Math.max(this.#activeUntilMs, this.#unhealthyAtMs) + lastStepsMs) this.endedAtMs = nowMs;
  }

  #describeService(view: EnsembleView, isMeasuring: boolean): DisplayText {
    return this.outcome.describe(view, {
      atMs: this.atMs,
      removesMembers: this.#causes.some(({ kind }) => kind === 'exit' || kind === 'pause'),
      areClientsWaiting: isMeasuring && this.#clients?.isWaiting === true,
    });
  }
}
