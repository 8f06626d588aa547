/** Follows a local ensemble, groups what goes wrong into failures, and keeps the latest ones with their messages. */

import type { EnsembleView } from '../../api/ensemble/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import type { FaultRecord } from '../../api/faults/faults.ts';
import { findingImpact } from '../../api/findings/findings.ts';
import { eventText } from '../../api/history/events.ts';
import type { FailureExplanation, RecordedFailure } from '../../api/history/explanations.ts';
import type { TimelineEvent } from '../../api/history/timeline.ts';
import type { WorkloadView } from '../../api/workload/workload.ts';
import { ok, type Result } from '../../base/result.ts';
import type { RecordedStep } from '../../engine/observation/observed-step.ts';
import { termText } from '../../i18n/message.ts';
import { explanationMessages as messages } from '../../i18n/messages/explanation.en.ts';
import {
  type Cause,
  describeCauses,
  faultCause,
  findingCause,
  isObservedCause,
  processCause,
} from './causes.ts';
import { buildDiagram, type Mark, markOfCause, stepEvent } from './diagram.ts';
import { Failure, type Observation } from './failure.ts';
import { type ReadLogs, readVotes } from './zookeeper-votes.ts';

const failuresKept = 10;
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

interface ExplanationSource {
  nowMs(): number;
  /** The clock of the recorded steps. */
  monotonicMs(): number;
  view(): EnsembleView;
  workload(): WorkloadView;
  isSuspended(pid: number): boolean;
  /** The faults that are being injected, which can stop and start their members. */
  injecting(): readonly FaultRecord[];
  readonly readLogs: ReadLogs;
}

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
  #isRecovering = false;

  constructor(source: ExplanationSource) {
    this.#source = source;
  }

  list(): readonly FailureExplanation[] {
    return this.#failures.map(({ explanation }) => explanation);
  }

  async show(id: number): Promise<Result<RecordedFailure | null, ApiError>> {
    const failure = this.#failures.find((candidate) => candidate.id === id);
    if (failure === undefined) return ok(null);
    const { engine } = this.#source.view();
    const { explanation, steps, marks, clockOffsetMs, leaderBefore, downBefore } = failure;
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
    return ok({ ...explanation, diagram });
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
  }

  addSteps(steps: readonly RecordedStep[]): void {
    const open = this.#open;
    if (open === null)
      this.#unassignedSteps = [...this.#unassignedSteps, ...steps].slice(-unassignedStepsMax);
    else for (const step of steps) open.steps.add(step);
    for (const step of steps) open?.recovery.addStep(step);
    const requested = steps.find(({ input }) => input.kind === 'requested');
    if (requested === undefined) return;
    const atMs = requested.monotonicMs + this.#source.nowMs() - this.#source.monotonicMs();
    this.#addCause({ kind: 'symptom', atMs, members: [requested.member], text: messages.requested });
  }

  /** Call when a fault has taken effect, and when it is healed. */
  faultChanged(record: FaultRecord): void {
    const cause = faultCause(record);
    if (cause === null) return;
    // An injection that has failed is healed without having taken effect. It has only stopped its members.
    if (this.#unconfirmed.delete(record.id) && record.state === 'healed') this.#open?.retract(cause);
    if (record.state !== 'healed') {
      if (this.#lastingFaults.has(record.id)) return;
      if (cause.kind === 'fault') this.#lastingFaults.add(record.id);
      this.#addCause(cause);
    } else if (this.#lastingFaults.delete(record.id)) {
      this.#powerCuts.delete(record.id);
      const sentence = messages.healed({ fault: termText(record.request.fault.kind) });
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
    if (/^(recovery|refounding)/.test(kind)) this.#isRecovering = !/(Finished|Failed)$/.test(kind);
    const cause = processCause(event);
    const injection = this.#source
      .injecting()
      .find(({ members }) => member !== null && members.includes(member));
    if (cause !== null) this.#addExit(cause, { event, injection });
    else if (kind === 'memberStarted' && member !== null) {
      const mark = { kind: 'start', atMs, member, sentence: messages.started({ member }) } as const;
      if (injection === undefined) this.#addRepair(mark);
      else this.#open?.marks.add(mark);
    } else if (kind === 'memberResumed' && member !== null)
      this.#addRepair({ kind: 'resume', atMs, member, sentence: messages.continues({ member }) });
    else this.#addSymptom(event);
    // A verdict belongs to the failures of its own run of the workload.
    const unchecked = this.#failures.filter(({ recovery }) => recovery.verdict === null);
    for (const failure of kind === 'workloadStopped' ? unchecked : [this.#open])
      failure?.recovery.addEvent(event, this.#source.view());
    if (kind !== 'leaderElected' || member === null) return;
    this.#open?.elected({ id: member, term: Number(facts['term']) }, atMs);
    this.#leader = member;
  }

  /** An exit can be a part of a fault, such as the damage to a file, or of a repair. It is then no cause of its own. */
  #addExit(
    cause: Cause,
    { event, injection }: { readonly event: TimelineEvent; readonly injection: FaultRecord | undefined },
  ): void {
    const { kind, member } = event;
    const open = this.#open;
    const { change } = this.#source.view();
    const isRepair =
      kind === 'memberStopped' &&
      injection === undefined &&
      member !== null &&
      (this.#isRecovering ||
        open?.affects(member) ||
        (change?.state === 'running' && change.member === member));
    const mark = markOfCause(cause, describeCauses([cause], null));
    if (isRepair && open !== null) {
      open.isUnderRepair = true;
      open.addRepair(mark);
    } else if (injection?.request.fault.kind === 'lieAboutSync') {
      // The members lose power together, so the first exit stands for all.
      if (!this.#powerCuts.has(injection.id))
        this.#addCause({ ...cause, members: injection.members, text: messages.powerCut }, { joins: true });
      else open?.marks.add(mark);
      this.#powerCuts.add(injection.id);
    } else if (injection !== undefined && faultCause(injection)?.kind === 'fault') {
      this.faultChanged(injection);
      this.#unconfirmed.add(injection.id);
      this.#open?.marks.add(mark);
    } else this.#addCause(cause, { joins: member !== null && open?.awaitsCrashOf(member) === true });
  }

  /** Call after each change of the ensemble's view. */
  update(): void {
    const observation = this.#observe();
    const { level } = observation.view.health;
    this.#hasBeenHealthy ||= level === 'healthy';
    const isUnexplained = level === 'noQuorum' && this.#open?.isActive(observation.nowMs) !== true;
    if (isUnexplained && this.#hasBeenHealthy)
      this.#addUnexplained({
        kind: 'unknown',
        atMs: observation.nowMs,
        members: [],
        text: () => messages.interrupted,
      });
    const open = this.#open;
    for (const member of open?.followRecovery(observation.view) ?? [])
      if (open !== null && observation.view.engine === 'zookeeper')
        void this.#addSynchronization(open, member);
    open?.update(observation);
    if (this.#failures.at(-1)?.wasHarmless) this.#failures.pop();
  }

  /** A log that cannot be read leaves the sentence out. The diagram reports the error. */
  async #addSynchronization(failure: Failure, member: number): Promise<void> {
    const read = await readVotes(this.#source.readLogs, { fromMs: failure.atMs, toMs: this.#source.nowMs() });
    const found = read.ok
      ? read.value.events.findLast((event) => event.member === member && event.outcome)
      : null;
    if (found?.outcome) failure.recovery.add(`synchronized ${member}`, found.outcome);
  }

  get #open(): Failure | null {
    const latest = this.#failures.at(-1);
    return latest?.endedAtMs === null ? latest : null;
  }

  #observe(): Observation {
    const source = this.#source;
    const hasLastingFault = this.#lastingFaults.size > 0;
    return { nowMs: source.nowMs(), view: source.view(), workload: source.workload(), hasLastingFault };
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
    // While a member is down or catches up, findings are mostly consequences of that.
    else if (this.#open?.isActive(atMs) === false) this.#addSuspensions();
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

  /** With `joins`, the cause is the expected effect of the open failure. */
  #addCause(cause: Cause, { joins = false } = {}): void {
    if (!isObservedCause(cause) && this.#open?.isUnderRepair) return;
    if (cause.kind === 'pause' && !this.#registerPause(cause)) return;
    const observation = this.#observe();
    const open = this.#open;
    const failure =
      open !== null && (joins || open.includes(cause, observation.nowMs))
        ? open
        : this.#begin(cause, observation);
    failure.addCause(cause, observation.nowMs);
    failure.update(observation);
  }

  /** One pause can be reported as an event, as a fault and as a suspended process. Returns whether it is new. */
  #registerPause({ members, atMs }: Cause): boolean {
    const isKnown = members.every((id) => atMs <= (this.#pausedAtMs.get(id) ?? 0) + lateReportMs);
    if (!isKnown) for (const id of members) this.#pausedAtMs.set(id, atMs);
    return !isKnown;
  }

  #addRepair(mark: Mark): void {
    if (mark.kind !== 'heal') this.#pausedAtMs.delete(mark.member);
    this.#open?.addRepair(mark);
  }

  #begin(cause: Cause, observation: Observation): Failure {
    this.#lastId += 1;
    const clockOffsetMs = observation.nowMs - this.#source.monotonicMs();
    const failure = new Failure(
      { id: this.#lastId, leaderBefore: this.#leader, clockOffsetMs, cause },
      observation,
    );
    const isEarlyStep = ({ monotonicMs }: RecordedStep) =>
      monotonicMs + clockOffsetMs >= cause.atMs - earlyStepsMs;
    const previous = this.#open;
    const early = [
      ...this.#unassignedSteps.splice(0).filter(isEarlyStep),
      ...(previous?.steps.take(isEarlyStep) ?? []),
    ];
    for (const step of early) failure.steps.add(step);
    if (previous !== null) previous.endedAtMs = cause.atMs - earlyStepsMs;
    this.#failures = [...this.#failures, failure].slice(-failuresKept);
    return failure;
  }
}
