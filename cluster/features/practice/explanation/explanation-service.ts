/** Follows a local ensemble, groups what goes wrong into failures, and keeps the latest ones with their messages. */

import type { CommandInput } from '../../../api/commands.ts';
import type { ApiError } from '../../../api/errors.ts';
import type { FaultRecord } from '../../../api/faults/faults.ts';
import { findingImpact } from '../../../api/findings/findings.ts';
import { eventText } from '../../../api/history/events.ts';
import type { FailureExplanation, RecordedFailure } from '../../../api/history/explanations.ts';
import type { TimelineEvent } from '../../../api/history/timeline.ts';
import type { PermittedRollback } from '../../../api/workload/workload.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import type { RecordedStep } from '../../../engine/observation/observed-step.ts';
import type { TrafficReport } from '../../../engine/observation/traffic-report.ts';
import { termText } from '../../../i18n/message.ts';
import { accountErrors } from '../../../i18n/messages/account.en.ts';
import { clientRecoveryMessages } from '../../../i18n/messages/client-recovery.en.ts';
import { explanationMessages as messages } from '../../../i18n/messages/explanation.en.ts';
import type { ClientService } from '../client-history/client-service.ts';
import { type Cause, describeCauses, faultCause, findingCause, processCause } from './causes.ts';
import { buildDiagram, type Mark, markOfCause, stepEvent } from './diagram.ts';
import { Effects } from './effects.ts';
import type { ExplanationSource } from './explanation-source.ts';
import { Failure } from './failure.ts';
import { readVotes } from './zookeeper-votes.ts';

const failuresKept = 10;
/** Older failures are kept while they have a loss that is not dismissed. */
const failuresWithLossKept = 100;
const clientsListedMax = 20;
/** The members can react to a cause this long before the supervisor learns of it. */
const earlyStepsMs = 500;
const unassignedStepsMax = 200;
/** Reports that were on their way can arrive for this long after a pause. */
const lateReportMs = 1_500;

/** A member reports these troubles itself, instead of a health finding. */
const symptomEvents: ReadonlySet<TimelineEvent['kind']> = new Set([
  'diskFull',
  'diskFailing',
  'fenced',
  'diverged',
]);

export class ExplanationService {
  readonly #source: ExplanationSource;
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
  #effects: Effects;

  constructor(source: ExplanationSource) {
    this.#source = source;
    this.#effects = this.#createEffects();
  }

  list(): readonly FailureExplanation[] {
    return this.#failures.map((failure) => this.#effects.explain(failure, clientsListedMax));
  }

  get clients(): ClientService {
    return this.#effects.clients;
  }

  read({
    id,
    all,
    count,
  }: CommandInput<'explanation.read'>): Result<readonly FailureExplanation[], ApiError> {
    const chosen = this.#failures.filter((failure) =>
      id === null
        ? all || failure.hasUndismissedLoss || failure === this.#failures.at(-1)
        : failure.id === id,
    );
    if (id !== null && chosen.length === 0) return fail(accountErrors.unknownFailure({ id }));
    return ok(chosen.map((failure) => this.#effects.explain(failure, count)));
  }

  dismiss(id: number): Result<null, ApiError> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    if (failure !== undefined) this.#effects.dismiss(failure);
    return failure === undefined ? fail(accountErrors.unknownFailure({ id })) : ok(null);
  }

  async show(id: number): Promise<Result<RecordedFailure | null, ApiError>> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    if (failure === undefined) return ok(null);
    const { engine } = this.#source.view();
    const { steps, marks, clockOffsetMs, leaderBefore, downBefore } = failure;
    const range = { fromMs: failure.atMs - earlyStepsMs, toMs: failure.endedAtMs ?? this.#source.nowMs() };
    const recorded =
      engine === 'zookeeper'
        ? await readVotes(this.#source.readLogs, range)
        : ok({
            omitted: steps.omitted,
            events: steps.events.map((step) => stepEvent(engine, step, clockOffsetMs)),
          });
    if (!recorded.ok) return recorded;
    const { events, omitted } = recorded.value;
    const members = [...failure.members].toSorted((a, b) => a - b);
    const diagram = buildDiagram({ members, leaderBefore, downBefore, marks: marks.events, events, omitted });
    return ok({ ...this.#effects.explain(failure, clientsListedMax), diagram });
  }

  /** Every failure whose logs can be read, with its diagram. */
  async record(): Promise<readonly RecordedFailure[]> {
    const shown = await Promise.all(this.#failures.map(({ id }) => this.show(id)));
    return shown.flatMap((failure) => (failure.ok ? (failure.value ?? []) : []));
  }

  /** Forgets the failures so far, such as those with which a drill is prepared. */
  clear(): void {
    this.#failures = [];
  }

  /** Forgets an ensemble that has been replaced. The start of the new one is no failure. */
  reset(): void {
    this.clear();
    this.#leader = null;
    this.#hasBeenHealthy = false;
    this.#lastingFaults.clear();
    this.#effects = this.#createEffects();
  }

  addTraffic(report: TrafficReport): void {
    this.#effects.addTraffic(report);
  }

  addRestore({ zxid, fromMs }: PermittedRollback): void {
    this.#effects.addRestore({ zxid: Number(zxid), atMs: fromMs });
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

  /** Call when a fault has taken effect, and when it is healed. */
  faultChanged(record: FaultRecord): void {
    this.clients.recovery.markDisturbed();
    const cause = faultCause(record);
    if (cause === null) return;
    // An injection that has failed is healed without having taken effect. It has only stopped its members.
    if (this.#unconfirmed.delete(record.id) && record.state === 'healed') this.open?.retract(cause);
    if (record.state !== 'healed') {
      if (this.#lastingFaults.has(record.id)) return;
      if (cause.kind === 'fault') this.#lastingFaults.add(record.id);
      this.#addCause(cause);
    } else if (this.#lastingFaults.delete(record.id)) {
      this.#powerCuts.delete(record.id);
      const { fault } = record.request;
      if (fault.kind === 'client') {
        for (const { atMs, what } of record.done) this.open?.events.add({ kind: 'data', atMs, text: what });
        // The other actions end by themselves, which is no repair.
        if (fault.how !== 'cut' && (fault.how !== 'loseReply' || record.done.length > 0)) return;
      }
      const sentence = record.client
        ? clientRecoveryMessages.healed({ client: record.client.name })
        : messages.healed({ fault: termText(fault.kind) });
      this.#addRepair({
        kind: 'heal',
        atMs: record.healedAtMs ?? this.#source.nowMs(),
        member: record.members[0] ?? 0,
        sentence,
      });
    }
  }

  addEvent(event: TimelineEvent): void {
    const { kind, atMs, member, facts } = event;
    this.#effects.addEvent(event);
    const cause = processCause(event);
    const injection = this.#source
      .injecting()
      .find(({ members }) => member !== null && members.includes(member));
    if (cause !== null) this.#addExit(cause, { event, injection });
    else if (kind === 'memberStarted' && member !== null) {
      const mark = { kind: 'start', atMs, member, sentence: messages.started({ member }) } as const;
      if (injection === undefined) this.#addRepair(mark);
      else this.open?.marks.add(mark);
    } else if (kind === 'memberResumed' && member !== null)
      this.#addRepair({ kind: 'resume', atMs, member, sentence: messages.continues({ member }) });
    else this.#addSymptom(event);
    if (kind !== 'leaderElected' || member === null) return;
    const text = this.open?.outcome.elected(
      { id: member, term: Number(facts['term']) },
      { atMs, engine: this.#source.view().engine },
    );
    if (text !== undefined) this.open?.events.add({ kind: 'election', atMs, text });
    this.#leader = member;
  }

  /** An exit can be a part of a fault, such as the damage to a file, or of a repair. It is then no cause of its own. */
  #addExit(
    cause: Cause,
    { event, injection }: { readonly event: TimelineEvent; readonly injection: FaultRecord | undefined },
  ): void {
    const { kind, member } = event;
    const open = this.open;
    const { change } = this.#source.view();
    const isRepair =
      kind === 'memberStopped' &&
      injection === undefined &&
      member !== null &&
      (this.#effects.isRecovering ||
        open?.affects(member) ||
        (change?.state === 'running' && change.member === member));
    const mark = markOfCause(cause, describeCauses([cause]));
    if (isRepair && open !== null) open.addRepair(mark);
    else if (injection?.request.fault.kind === 'lieAboutSync') {
      // The members lose power together, so the first exit stands for all.
      if (!this.#powerCuts.has(injection.id))
        this.#addCause({ ...cause, members: injection.members, text: messages.powerCut });
      else open?.marks.add(mark);
      this.#powerCuts.add(injection.id);
    } else if (injection !== undefined && faultCause(injection)?.kind === 'fault') {
      this.faultChanged(injection);
      this.#unconfirmed.add(injection.id);
      this.open?.marks.add(mark);
    } else this.#addCause(cause);
  }

  /** Call after each change of the ensemble's view. */
  update(): void {
    const view = this.#source.view();
    const nowMs = this.#source.nowMs();
    const { level } = view.health;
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
      addCause: (cause) => this.#record(cause),
    });
  }

  #addSymptom(event: TimelineEvent): void {
    const { kind, atMs, finding } = event;
    if ((kind === 'leaderLost' || kind === 'leaderElected') && this.#leader !== null)
      this.#addUnexplained({ kind: 'unknown', atMs, members: [this.#leader], text: messages.leaderReplaced });
    const isTrouble =
      finding !== undefined && kind === 'troubleFound' && findingImpact(finding) === 'members';
    if (!this.#hasBeenHealthy || !(isTrouble || symptomEvents.has(kind))) return;
    const { engine } = this.#source.view();
    if (finding === undefined)
      this.#addUnexplained({ kind: 'symptom', atMs, members: [], text: () => eventText(event, engine) });
    else this.#addUnexplained(findingCause(finding, atMs, engine));
  }

  #addUnexplained(symptom: Cause): void {
    this.#addSuspensions();
    this.#addCause(symptom);
  }

  /** A signal from outside Muster suspends a process without any event, so each symptom prompts a look. */
  #addSuspensions(): void {
    for (const { id, process, reportedAtMs } of this.#source.view().members) {
      if (process.kind !== 'up' || reportedAtMs === null || !this.#source.isSuspended(process.pid)) continue;
      this.#addCause({ kind: 'pause', atMs: reportedAtMs, members: [id], text: messages.suspended });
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
    const failure = this.open ?? this.#begin(cause);
    failure.addCause(cause, this.#source.nowMs());
    failure.update(this.#source.view(), this.#source.nowMs());
    return failure;
  }

  /** One pause can be reported as an event, as a fault and as a suspended process. Returns whether it is new. */
  #registerPause(id: number, atMs: number): boolean {
    const isKnown = atMs <= (this.#pausedAtMs.get(id) ?? 0) + lateReportMs;
    if (!isKnown) this.#pausedAtMs.set(id, atMs);
    return !isKnown;
  }

  #addRepair(mark: Mark): void {
    if (mark.kind !== 'heal') this.#pausedAtMs.delete(mark.member);
    this.open?.addRepair(mark);
  }

  #begin(cause: Cause): Failure {
    this.#lastId += 1;
    const clockOffsetMs = this.#source.nowMs() - this.#source.monotonicMs();
    const { identify } = this.clients.sessions;
    const failure = new Failure(
      { id: this.#lastId, leaderBefore: this.#leader, clockOffsetMs, cause, identify },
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
    return failure;
  }
}
