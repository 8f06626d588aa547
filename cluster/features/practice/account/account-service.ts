/**
 * Follows a local ensemble, groups what goes wrong into failures, and keeps the latest ones with their messages.
 * `shared/timeline/opening.ts` states the invariant that the evidence of this folder must keep.
 */

import type { CommandInput } from '#api/commands.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import { findingImpact } from '#api/findings/findings.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { FailureAccount, RecordedFailure } from '#api/history/accounts.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { LostWrites } from '#api/recovery/lost-writes.ts';
import type { PermittedRollback } from '#api/workload/workload.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { RecordedStep } from '#engine/observation/observed-step.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { Operation } from '#features/shared/timeline/ensemble-timeline.ts';
import { termText } from '#i18n/message.ts';
import { accountErrors } from '#i18n/messages/account.en.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import { repairMessages } from '#i18n/messages/repair.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import { highestZxid } from '../client-history/acknowledged-writes.ts';
import type { ClientService } from '../client-history/client-service.ts';
import type { FaultEnding } from '../faults/fault-lifecycle.ts';
import { AccountLanes } from './account-lanes.ts';
import type { AccountSource } from './account-source.ts';
import {
  type Cause,
  changeCause,
  describeCause,
  directoryCause,
  faultCause,
  findingCause,
  onFullVolume,
  operationCause,
  pauseCause,
  processCause,
  reportedCause,
} from './causes.ts';
import { Comparisons } from './comparisons.ts';
import { markOfCause } from './diagram.ts';
import { Effects } from './effects.ts';
import { exitTime } from './exit-time.ts';
import { Failure } from './failure.ts';
import { createLossRecord } from './loss-record.ts';
import { earlyStepsMs, readDiagram } from './read-diagram.ts';
import { changeRepair, faultRepair, operationRepair, RepairActors } from './repairs.ts';

const failuresKept = 10;
/** Older failures are kept while they have a loss that is not dismissed. */
const failuresWithLossKept = 100;
const clientsListedMax = 20;
const unassignedStepsMax = 200;
/** Reports that were on their way can arrive for this long after a pause. */
const lateReportMs = 1_500;

/** The events with which a forced recovery or a rebuild begins, and those with which it ends. */
const operationEvents: Partial<Record<EnsembleEvent['kind'], Operation | null>> = {
  recoveryStarted: 'recovery',
  rebuildStarted: 'rebuild',
  recoveryFinished: null,
  recoveryFailed: null,
  rebuildFinished: null,
  rebuildFailed: null,
};

export class AccountService {
  readonly lanes: AccountLanes;
  readonly lossRecord = createLossRecord(
    () => this.#effects.losses,
    () => this.#failures.at(-1),
  );
  readonly #source: AccountSource;
  #failures: Failure[] = [];
  #lastId = 0;
  /** Recent steps while no failure is open. The next cause may claim them. */
  #unassignedSteps: RecordedStep[] = [];
  /** The last leader, also while there is none. */
  #leader: number | null = null;
  #hasBeenHealthy = false;
  readonly #lastingFaults = new Set<string>();
  readonly #pausedAtMs = new Map<number, number>();
  /** The lasting faults whose power cut has happened. */
  readonly #powerCuts = new Set<string>();
  /** The faults that were named at the exit of a member, before their injection was complete. */
  readonly #unconfirmed = new Set<string>();
  /** The members that a signal from outside has suspended, with the time of their last report. */
  readonly #suspended = new Map<number, number>();
  readonly #actors: RepairActors;
  readonly #comparisons = new Comparisons();
  #effects: Effects;

  constructor(source: AccountSource) {
    this.#source = source;
    this.#actors = new RepairActors(source);
    this.lanes = new AccountLanes(source, () => ({ failures: this.#failures, effects: this.#effects }));
    this.#effects = this.#createEffects();
  }

  list(): readonly FailureAccount[] {
    return this.#failures.map((failure) => this.#explain(failure, clientsListedMax));
  }

  get clients(): ClientService {
    return this.#effects.clients;
  }

  get lostWorkloadWrites(): number {
    return this.#effects.lostWorkloadWrites;
  }

  read({ id, all, count }: CommandInput<'account.read'>): Result<readonly FailureAccount[], ApiError> {
    const chosen = this.#failures.filter((failure) =>
      id === null
        ? all || failure.hasUndismissedLoss || failure === this.#failures.at(-1)
        : failure.id === id,
    );
    if (id !== null && chosen.length === 0) return fail(accountErrors.unknownFailure({ id }));
    return ok(chosen.map((failure) => this.#explain(failure, count)));
  }

  #explain(failure: Failure, count: number): FailureAccount {
    return this.#effects.explain(failure, {
      count,
      comparison: this.#comparisons.of(failure),
      isPaused: (member) => this.#pausedAtMs.has(member),
    });
  }

  dismiss(id: number): Result<null, ApiError> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    if (failure !== undefined) this.#effects.dismiss(failure);
    return failure === undefined ? fail(accountErrors.unknownFailure({ id })) : ok(null);
  }

  async show(id: number): Promise<Result<RecordedFailure | null, ApiError>> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    if (failure === undefined) return ok(null);
    const read = await readDiagram(this.#source, failure);
    if (!read.ok) return read;
    return ok({ ...this.#explain(failure, clientsListedMax), diagram: read.value });
  }

  /** Every failure whose logs can be read, with its diagram. */
  async record(): Promise<readonly RecordedFailure[]> {
    const shown = await Promise.all(this.#failures.map(({ id }) => this.show(id)));
    return shown.flatMap((failure) => (failure.ok ? (failure.value ?? []) : []));
  }

  /** Forgets the failures so far, such as those with which a drill is prepared. */
  clear(): void {
    this.#failures = [];
    this.lanes.forgetFailures();
    this.lanes.isPrepared = true;
  }

  /** Forgets an ensemble that has been replaced. The start of the new one is no failure. */
  reset(): void {
    this.clear();
    this.#leader = null;
    this.#hasBeenHealthy = false;
    this.#lastingFaults.clear();
    this.#suspended.clear();
    this.lanes.reset();
    this.#effects = this.#createEffects();
  }

  addTraffic(report: TrafficReport): void {
    if (report.writes.length > 0) {
      const term = epochOf(highestZxid([report]));
      for (const local of this.lanes.timelines) local.acknowledge(report, term);
    }
    this.#effects.addTraffic(report);
  }

  addRestore({ fromMs }: PermittedRollback): void {
    this.#effects.addRestore({ atMs: fromMs });
  }

  lostWrites(id: number): Result<LostWrites, ApiError> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    return failure === undefined ? fail(accountErrors.unknownFailure({ id })) : ok(failure.data.lostWrites);
  }

  /** Runs a restore of the whole tree. */
  async duringRestore<Value>(restore: () => Promise<Value>): Promise<Value> {
    this.#setOperation('restore', this.#source.nowMs());
    try {
      return await restore();
    } finally {
      this.#setOperation(null, this.#source.nowMs());
    }
  }

  /** Null ends the operation. */
  #setOperation(kind: Operation | null, atMs: number): void {
    for (const local of this.lanes.timelines) local.lanes.operations.set(atMs, kind && { kind });
    this.#effects.isRecovering = kind !== null;
    if (kind === null) return;
    this.clients.replacedAtMs = atMs;
    const failure = this.#record(operationCause(kind, atMs));
    if (kind === 'restore') return;
    failure.outcome.forced();
    failure.repairs.add(operationRepair(kind, atMs));
  }

  addSteps(steps: readonly RecordedStep[]): void {
    const open = this.open;
    if (open === null)
      this.#unassignedSteps = [...this.#unassignedSteps, ...steps].slice(-unassignedStepsMax);
    else for (const step of steps) open.steps.add(step);
    const requested = steps.find(({ input }) => input.kind === 'requested');
    if (requested === undefined) return;
    const atMs = requested.monotonicMs + this.#source.nowMs() - this.#source.monotonicMs();
    this.#addCause({ kind: 'symptom', atMs, members: [requested.member], text: messages.requested });
  }

  /** Call when a fault has taken effect, and when it has ended. */
  faultChanged(record: FaultRecord, ending: FaultEnding = 'undone'): void {
    this.clients.recovery.markDisturbed();
    const cause = faultCause(record);
    if (cause === null) return;
    const { fault } = record.request;
    const cutSession = fault.kind === 'client' && fault.mode === 'cut' ? record.client?.session : undefined;
    // An injection that has failed is undone without having taken effect. It has only stopped its members.
    if (this.#unconfirmed.delete(record.id) && record.state === 'healed') this.open?.retract(cause);
    if (record.state !== 'healed') {
      if (this.#lastingFaults.has(record.id)) return;
      if (cause.kind === 'fault') this.#lastingFaults.add(record.id);
      this.#addCause(cause);
      if (cutSession !== undefined) this.clients.sessions.cut(cutSession, record.injectedAtMs);
    } else if (this.#lastingFaults.delete(record.id)) {
      const atMs = record.healedAtMs ?? this.#source.nowMs();
      this.#powerCuts.delete(record.id);
      if (cutSession !== undefined) this.clients.sessions.restore(cutSession, atMs);
      if (fault.kind === 'client') {
        for (const { atMs, what } of record.done) this.open?.events.add({ kind: 'data', atMs, text: what });
        // The other actions end by themselves, which is no repair.
        if (fault.mode !== 'cut' && (fault.mode !== 'loseReply' || record.done.length > 0)) return;
      }
      const sentence = repairMessages.ended({ fault: termText(fault.kind) });
      if (ending !== 'resolved')
        this.open?.addRepair(faultRepair(record, { ending, atMs }), { kind: 'heal', atMs });
      else this.open?.addChange({ kind: 'heal', atMs, member: record.members[0] ?? 0, sentence });
    }
  }

  addEvent(reported: EnsembleEvent): void {
    const event = this.#dateExit(reported);
    const { kind, atMs, member, facts } = event;
    const operation = operationEvents[kind];
    if (operation !== undefined) this.#setOperation(operation, atMs);
    this.#effects.addEvent(event);
    if (member !== null && /^member(Resumed|Killed|Crashed|Stopped)$/.test(kind))
      this.#suspended.delete(member);
    const cause = processCause(event);
    const injection = this.#source
      .injecting()
      .find(({ members }) => member !== null && members.includes(member));
    if (cause !== null)
      this.#addExit(this.#source.isVolumeFull() ? onFullVolume(cause) : cause, { event, injection });
    else if (kind === 'memberStarted' && member !== null) {
      if (injection === undefined) this.#addRepair(event, 'start');
      else this.open?.marks.add({ kind: 'start', atMs, member, sentence: messages.started({ member }) });
    } else if (kind === 'memberResumed') this.#addRepair(event, 'resume');
    else this.#addSymptom(event);
    const mitigation = this.#actors.addEvent(event);
    if (mitigation !== null) this.open?.repairs.add(mitigation);
    const change = this.open && changeRepair(event, this.#source.view().change, this.open.atMs);
    if (change !== null) this.open?.repairs.add(change);
    if (kind === 'leaderElected' && member !== null) this.#addElection(member, Number(facts['term']), atMs);
  }

  /** Returns an exit with its real time, from which the lanes then show the member as down. Other events are unchanged. */
  #dateExit(event: EnsembleEvent): EnsembleEvent {
    const member = this.#source.view().members.find(({ id }) => id === event.member);
    if (member === undefined || processCause(event)?.kind !== 'exit') return event;
    const nowMs = this.#source.nowMs();
    const clockOffsetMs = nowMs - this.#source.monotonicMs();
    const atMs = exitTime(event, member, [
      ...(this.open?.steps.events ?? this.#unassignedSteps).map((step) => step.monotonicMs + clockOffsetMs),
      ...(this.open?.elections.events ?? []).map((election) => election.atMs),
    ]);
    for (const local of this.lanes.timelines) local.exited(member.id, atMs, nowMs);
    return { ...event, atMs };
  }

  #addElection(member: number, term: number, reportedAtMs: number): void {
    const atMs = this.lanes.local.electedAtMs(term, reportedAtMs);
    const text = this.open?.outcome.elected(
      { id: member, term },
      { atMs, engine: this.#source.view().engine },
    );
    const label = timelineMessages.elected({ member });
    if (text !== undefined)
      this.open?.elections.add({ kind: 'election', atMs, members: [member], label, text, by: null });
    this.#leader = member;
  }

  /** An exit can be a part of a fault, such as the damage to a file, or of a repair. It is then no cause of its own. */
  #addExit(
    cause: Cause,
    { event, injection }: { readonly event: EnsembleEvent; readonly injection: FaultRecord | undefined },
  ): void {
    const { kind, member } = event;
    const open = this.open;
    const { change } = this.#source.view();
    const running = change?.state === 'running' && change.member === member ? change : null;
    const isRepair =
      kind === 'memberStopped' &&
      injection === undefined &&
      member !== null &&
      open !== null &&
      (this.#effects.isRecovering ||
        (running === null ? open.affects(member) : open.atMs < running.startedAtMs));
    const mark = markOfCause(cause, describeCause(cause));
    if (isRepair) this.#addRepair(event, 'exit');
    else if (injection?.request.fault.kind === 'ignoreFsync') {
      // The members lose power together, so the first exit stands for all.
      if (!this.#powerCuts.has(injection.id))
        this.#addCause({ ...cause, members: injection.members, text: messages.powerCut });
      else open?.marks.add(mark);
      this.#powerCuts.add(injection.id);
    } else if (injection !== undefined && faultCause(injection)?.kind === 'fault') {
      this.faultChanged(injection);
      this.#unconfirmed.add(injection.id);
      this.open?.marks.add(mark);
    } else if (kind === 'memberStopped' && running !== null) this.#addCause(changeCause(cause, running.kind));
    else this.#addCause(cause);
  }

  /** Call after each change of the ensemble's view. */
  update(): void {
    const view = this.#source.view();
    const nowMs = this.#source.nowMs();
    this.lanes.observe(view);
    this.#addOutsideResumptions(view);
    const { level, reasons } = view.health;
    // An alert is raised only after a delay, in which the member may already have been replaced.
    if (this.#source.injecting().length === 0 && !this.#effects.isRecovering)
      for (const finding of reasons) this.#addDamage(finding, nowMs);
    this.#hasBeenHealthy ||= level === 'healthy';
    if (level === 'noQuorum' && this.open === null && this.#hasBeenHealthy)
      this.#addUnexplained({ kind: 'unknown', atMs: nowMs, members: [], text: () => messages.interrupted });
    this.#effects.update(view);
    const open = this.open;
    if (open === null) return;
    open.update(view, nowMs);
    const hasFault = this.#lastingFaults.size > 0 || this.#source.injecting().length > 0;
    if (hasFault || !open.hasRegainedHealth || !this.#effects.isSettled(view)) return;
    open.endedAtMs = nowMs;
    if (open.wasHarmless) this.#failures.pop();
    else this.#comparisons.add(open, view.autopilot);
  }

  /** SIGCONT from outside causes no event either. The member reports again. */
  #addOutsideResumptions({ members }: EnsembleView): void {
    for (const { id: member, process, reportedAtMs: atMs } of members) {
      const hasReported = atMs !== null && atMs > (this.#suspended.get(member) ?? atMs);
      if (!hasReported || process.kind !== 'up' || this.#source.isSuspended(process.pid)) continue;
      this.#suspended.delete(member);
      this.#addRepair({ kind: 'memberResumed', atMs, member, facts: { external: true } }, 'resume');
    }
  }

  /** The failure that has not ended yet. */
  get open(): Failure | null {
    const latest = this.#failures.at(-1);
    return latest?.endedAtMs === null ? latest : null;
  }

  #createEffects(): Effects {
    return new Effects(this.#source, {
      all: () => this.#failures,
      open: () => this.open,
      timeline: () => this.lanes.local,
      addCause: (cause) => this.#record(cause),
    });
  }

  #addSymptom(event: EnsembleEvent): void {
    const { kind, atMs, finding } = event;
    if (kind === 'alertRaised' && finding !== undefined) this.#addDamage(finding, atMs);
    if (
      (kind === 'leaderLost' || kind === 'leaderElected') &&
      this.#leader !== null &&
      !this.lanes.local.isStarting
    )
      this.#addUnexplained({ kind: 'unknown', atMs, members: [this.#leader], text: messages.leaderReplaced });
    const isAlert = finding !== undefined && kind === 'alertRaised' && findingImpact(finding) === 'members';
    const symptom = isAlert ? findingCause(finding, atMs, this.#source.view().engine) : reportedCause(event);
    if (this.#hasBeenHealthy && symptom !== null) this.#addUnexplained(symptom);
  }

  /** A damaged data directory is a cause of its own, unless a fault or a repair explains it. */
  #addDamage(finding: HealthReason, atMs: number): void {
    const damage = directoryCause(finding, atMs);
    if (damage !== null && (this.open?.lacksExplanation(damage) ?? this.#hasBeenHealthy))
      this.#addCause(damage);
  }

  #addUnexplained(symptom: Cause): void {
    this.#addSuspensions();
    this.#addCause(symptom);
  }

  /** A signal from outside Muster suspends a process without any event, so each symptom prompts a look. */
  #addSuspensions(): void {
    for (const { id, process, reportedAtMs } of this.#source.view().members) {
      if (process.kind !== 'up' || reportedAtMs === null || !this.#source.isSuspended(process.pid)) continue;
      this.#suspended.set(id, reportedAtMs);
      this.#addCause(pauseCause([id], reportedAtMs, messages.suspended));
      this.lanes.local.suspended(id, reportedAtMs, this.#source.nowMs());
    }
  }

  #addCause(cause: Cause): void {
    if (cause.kind !== 'pause') {
      this.#record(cause);
      return;
    }
    // A fault can also name members that have no process to suspend.
    for (const { id, process } of this.#source.view().members)
      if (cause.members.includes(id) && 'pid' in process && this.#registerPause(id, cause.atMs))
        this.#record({ ...cause, members: [id] });
  }

  #record(cause: Cause): Failure {
    const view = this.#source.view();
    this.lanes.local.endStart();
    this.lanes.observe(view);
    const failure = this.open ?? this.#begin(cause);
    failure.addCause(cause, this.#source.nowMs());
    failure.update(view, this.#source.nowMs());
    return failure;
  }

  /** One pause can be reported as an event, as a fault and as a suspended process. Returns whether it is new. */
  #registerPause(id: number, atMs: number): boolean {
    const isKnown = atMs <= (this.#pausedAtMs.get(id) ?? 0) + lateReportMs;
    if (!isKnown) this.#pausedAtMs.set(id, atMs);
    return !isKnown;
  }

  #addRepair(event: Parameters<RepairActors['repairOf']>[0], kind: 'start' | 'resume' | 'exit'): void {
    if (kind !== 'exit') this.#pausedAtMs.delete(event.member ?? 0);
    const { open } = this;
    if (open === null) return;
    // A start is reported when the member is ready, which can be seconds after it was requested.
    const spans = this.lanes.local.lanes.memberSpans(event.member ?? 0, {
      fromMs: open.atMs,
      toMs: event.atMs,
    });
    const launch = kind === 'start' ? spans.slice(-2).find(({ state }) => state === 'starting') : undefined;
    const repair = this.#actors.repairOf({ ...event, atMs: launch?.fromMs ?? event.atMs });
    const { change } = this.#source.view();
    // An operation or a membership change is one repair, whichever members it stops and starts.
    const isStep =
      this.#effects.isRecovering || (change?.state === 'running' && change.member === event.member);
    open.addRepair(repair, { kind, atMs: event.atMs }, { isStep });
  }

  #begin(cause: Cause): Failure {
    this.#lastId += 1;
    const clockOffsetMs = this.#source.nowMs() - this.#source.monotonicMs();
    const { identify } = this.clients.sessions;
    const failure = new Failure(
      {
        id: this.#lastId,
        leaderBefore: this.#leader,
        clockOffsetMs,
        cause,
        identify,
        lanes: this.lanes.local,
      },
      this.#source.view(),
    );
    for (const step of this.#unassignedSteps.splice(0))
      if (step.monotonicMs + clockOffsetMs >= cause.atMs - earlyStepsMs) failure.steps.add(step);
    this.#effects.begin(failure, cause);
    const all = [...this.#failures, failure];
    // At the limit, a failure that has only ended sessions is dropped before one that has lost data.
    const older = all.slice(0, -failuresKept).filter(({ hasUndismissedLoss }) => hasUndismissedLoss);
    if (older.length > failuresWithLossKept)
      older.splice(
        Math.max(
          0,
          older.findIndex(({ data }) => data.losses === 0),
        ),
        1,
      );
    this.#failures = [...older, ...all.slice(-failuresKept)];
    this.lanes.keepMarksOf(all.filter((it) => !this.#failures.includes(it)));
    return failure;
  }
}
