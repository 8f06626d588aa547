/** The account of one failure, from its first cause until the ensemble is healthy again. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { AccountFacts, FailureAccount, FailureSummary, TimeToHealth } from '#api/history/accounts.ts';
import type { AccountOpening, LaneMark, TimeRange } from '#api/history/timeline.ts';
import { durationText } from '#base/duration-text.ts';
import type { RecordedStep } from '#engine/observation/observed-step.ts';
import { openAccount } from '#features/shared/timeline/opening.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { openingMessages } from '#i18n/messages/opening.en.ts';
import { repairMessages } from '#i18n/messages/repair.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { type IdentifySession, isDisconnected } from '../client-history/session-history.ts';
import { shortList } from '../client-history/session-text.ts';
import { isCutKind } from '../faults/cut-requests.ts';
import type { LocalTimeline } from '../timeline/local-timeline.ts';
import {
  type Cause,
  describeCause,
  headlineOf,
  isNewSymptom,
  isObservedCause,
  isSameEffect,
  labelOf,
  namedCauses,
  signatureOf,
  stopCause,
} from './causes.ts';
import { type Delay, delayConsequences, nameClients, sessionLosses } from './client-consequences.ts';
import { ClientImpact, type Wait } from './client-impact.ts';
import { DataOutcome } from './data-outcome.ts';
import { BoundedEvents, type Mark, markOfCause } from './diagram.ts';
import { DiskOutcome } from './disk-outcome.ts';
import { asNetworkCause, NetworkHistory } from './network-history.ts';
import { RecoveryOutcome } from './recovery-outcome.ts';
import { describeRepair, isSameRepair, type Repair, repairMark, summarizeRepairs } from './repairs.ts';
import { describeState, ServiceOutcome } from './service-outcome.ts';
import { type Note, Synchronizations } from './synchronizations.ts';
import { WorkloadOutcome } from './workload-outcome.ts';

const causesMax = 50;
/** It exceeds the number of clients that can have a lane of their own. */
const markedSessionsMax = 60;
/** Equal events within this time share a mark. */
const joinedMs = 1_000;

type AccountEvent = AccountFacts['events'][number];

/** What an account needs to know of the present. */
interface Present {
  readonly nowMs: number;
  readonly waiting: readonly Wait[];
  readonly isChecked: boolean;
  /** Logs are still being read, or clients may still react. */
  readonly isIncomplete: boolean;
  /** Further items may be missing, which Muster does not follow or has not confirmed yet. */
  readonly mayLackItems: boolean;
  /** The limit of the lists of clients. */
  readonly count: number;
  /** The number of active faults. */
  readonly faultCount: number;
  /** Whether a client has created such an ephemeral znode since that time. */
  readonly hasReturned: (path: string, sinceMs: number) => boolean;
  readonly workload: FailureSummary['workload'];
  readonly comparison: FailureSummary['comparison'];
}

export class Failure {
  readonly id: number;
  readonly leaderBefore: number | null;
  readonly members = new Set<number>();
  readonly outcome: ServiceOutcome;
  readonly clients = new ClientImpact();
  readonly recovery = new RecoveryOutcome();
  readonly data = new DataOutcome();
  readonly synchronizations: Synchronizations;
  readonly steps = new BoundedEvents<RecordedStep>();
  readonly marks = new BoundedEvents<Mark>();
  /** What has happened to the data and to single clients. */
  readonly events = new BoundedEvents<AccountEvent>();
  readonly elections = new BoundedEvents<LaneMark>();
  readonly repairs = new BoundedEvents<Repair>();
  readonly workload = new WorkloadOutcome();
  /** The members that were down before it began. */
  readonly downBefore: readonly number[];
  /** The wall clock minus the clock of the steps. */
  readonly clockOffsetMs: number;
  endedAtMs: number | null = null;
  /** The result of the workload's own check, which covers its whole run. */
  verdict: Note | null = null;
  /** The answer of an experiment that measures with clients of its own. */
  experimentAnswer: DisplayText | null = null;
  readonly #causes: Cause[] = [];
  readonly #network = new NetworkHistory();
  /** The latest cause that has cut links, and the faults that were injected together with it. */
  #cut: { readonly index: number; readonly faults: number; readonly changedAtMs: number } | null = null;
  readonly #disks = new DiskOutcome();
  /** The time of the latest view. */
  #observedAtMs = 0;
  /** The members that a cause or a finding names, or that were down before. */
  readonly #affected: Set<number>;
  /** The latest view during the failure. */
  #view: EnsembleView;
  #changedAtMs = 0;
  /** The commit index when the ensemble became healthy. A member counts as healthy while it is still a little behind. */
  #commitAtHealth = 0;
  #isRepaired = false;
  #answer: DisplayText | null = null;
  #dismissedLosses = 0;
  #omittedCauses = 0;

  constructor(
    start: Pick<Failure, 'id' | 'leaderBefore' | 'clockOffsetMs'> & {
      readonly cause: Cause;
      readonly identify: IdentifySession;
      readonly lanes: LocalTimeline;
    },
    view: EnsembleView,
  ) {
    this.id = start.id;
    this.leaderBefore = start.leaderBefore;
    this.clockOffsetMs = start.clockOffsetMs;
    this.downBefore = view.members.flatMap(({ id, process }) =>
      process.kind === 'up' || process.kind === 'stopping' || start.cause.members.includes(id) ? [] : id,
    );
    this.#affected = new Set(this.downBefore);
    this.#view = view;
    this.outcome = new ServiceOutcome(start.lanes);
    this.synchronizations = new Synchronizations(this.data, start.identify);
  }

  /** The time of the first cause. */
  get atMs(): number {
    return Math.min(...this.#causes.map(({ atMs }) => atMs));
  }

  /** Equal for failures with the same causes in ensembles of the same size. Null if no cause was observed. */
  get signature(): string | null {
    const causes = signatureOf(this.#causes);
    return causes === '' ? null : `${this.#view.health.total} ${causes}`;
  }

  get timeToHealth(): TimeToHealth | null {
    if (this.endedAtMs === null) return null;
    const repairedBy = [...new Set(this.repairs.events.map(({ by }) => by))];
    return { failure: this.id, durationMs: this.endedAtMs - this.atMs, repairedBy };
  }

  /** From its first effect to its last. Clients can wait, and sessions expire, after the ensemble has become healthy. */
  period(nowMs: number): TimeRange {
    const toMs = Math.max(this.endedAtMs ?? nowMs, this.clients.affectedUntilMs);
    const stoppedAtMs = this.outcome.stops[0]?.fromMs ?? this.atMs;
    return { fromMs: Math.min(this.atMs, stoppedAtMs, this.clients.expiringSinceMs), toMs };
  }

  /** No injected fault and no earlier cause accounts for this damage to a member's data. */
  lacksExplanation({ members }: Cause): boolean {
    return !this.#causes.some(
      (cause) =>
        (cause.kind === 'fault' || cause.kind === 'damage') &&
        cause.members.some((id) => members.includes(id)),
    );
  }

  get laneMarks(): readonly LaneMark[] {
    const faults = joinSimultaneous(namedCauses(this.#causes), isSameEffect).map((cause): LaneMark => {
      const { atMs, members } = cause;
      return { kind: 'fault', atMs, members, label: labelOf(cause), text: describeCause(cause), by: null };
    });
    return [
      ...faults,
      ...joinSimultaneous(this.repairs.events, isSameRepair).map(repairMark),
      ...this.elections.events,
      ...expiryMarks(this.clients.ended),
      ...this.synchronizations.truncations.events,
    ];
  }

  /** A dismissal covers only the losses until then. */
  get hasUndismissedLoss(): boolean {
    return this.#losses > this.#dismissedLosses || this.recovery.hasOutstanding;
  }

  get #losses(): number {
    return this.data.losses + this.clients.losses;
  }

  /** It is over, and was only a finding that neither the service nor a client noticed, such as a late report. */
  get wasHarmless(): boolean {
    if (this.endedAtMs === null || this.#causes.some(isObservedCause) || this.recovery.hasOutstanding)
      return false;
    return !this.outcome.wasAffected && !this.clients.hadDisconnects && this.#losses === 0;
  }

  /** The ensemble is healthy according to reports that are newer than the last cause and the last repair. */
  get hasRegainedHealth(): boolean {
    const { health, members, change, engine } = this.#view;
    const isCurrent = members.every(
      ({ process, reportedAtMs }) => !('pid' in process) || (reportedAtMs ?? 0) > this.#changedAtMs,
    );
    // A ZooKeeper server serves only after it has synchronized.
    const hasCaughtUp =
      engine === 'zookeeper' ||
      members.every(
        ({ process, report }) => process.kind !== 'up' || (report?.commit ?? 0) >= this.#commitAtHealth,
      );
    return health.level === 'healthy' && isCurrent && hasCaughtUp && change?.state !== 'running';
  }

  explain(now: Present): FailureAccount {
    const { id, atMs, endedAtMs } = this;
    const isOver = endedAtMs !== null;
    const { answer: impact, delays, ...affected } = this.clients.describe(now);
    const { outstanding, outstandingCount, sentences, missing, replaced } = this.recovery.describe(
      now.count,
      { isLowerBound: now.mayLackItems },
    );
    const answer = this.experimentAnswer ?? this.#answerWith(delays);
    const { writesLost, losses, notes } = this.data.summarize({ isChecked: isOver || now.isChecked });
    const state = isOver ? null : describeState(this.#view);
    const observedAtMs = this.#causes.filter(isObservedCause).map((cause) => cause.atMs);
    return {
      id,
      atMs,
      ...(observedAtMs.length > 0 && { lastCauseAtMs: Math.max(...observedAtMs) }),
      ...(state !== null && { state }),
      ...(answer !== null && { answer }),
      account: {
        summary: {
          opening: this.#open(now, delays),
          headline: headlineOf(this.#causes),
          service: this.outcome.describe(this.#view),
          data: this.data.answer({ isChecked: isOver || now.isChecked }),
          clients: joinText([...sentences, impact], ' '),
          writesStopped: this.outcome.writesStopped,
          writesLost,
          sessionsLost: this.clients.ended.length,
          losses: [...losses, ...this.clients.lossTexts, ...missing],
          notes: [
            ...notes,
            ...this.clients.ephemeralNotes(now.hasReturned),
            ...missing.map((text) => ({ text, isLoss: true })),
            ...replaced.map((text) => ({ text, isLoss: false })),
          ],
          workload: now.workload,
          repair:
            summarizeRepairs(this.repairs.events, atMs, this.outcome.stops) ??
            this.#describeEndWithoutRepair(),
          timeToHealth: this.timeToHealth,
          comparison: now.comparison,
        },
        endedAtMs,
        events: this.#orderedEvents(),
        data: this.data.changes(now.count),
        ...affected,
        outstanding,
        outstandingCount,
        hasUndismissedLoss: this.hasUndismissedLoss,
        isChanging:
          !isOver ||
          now.isIncomplete ||
          now.waiting.length > 0 ||
          this.data.deletions.some((it) => it.state === 'unknown'),
      },
    };
  }

  #open(now: Present, delays: readonly Delay[]): AccountOpening {
    const { fromMs } = this.period(now.nowMs);
    const range = { fromMs, toMs: Math.max(fromMs, this.#observedAtMs) + 1 };
    const cause = headlineOf(this.#causes);
    const { missing, returned } = this.recovery.describe(0, { isLowerBound: now.mayLackItems });
    const lost = sessionLosses(
      this.clients.ended,
      (member) => this.affects(member) || this.outcome.stops.length > 0,
    );
    const late = returned === null ? [] : [openingMessages.recoveredLate({ paths: returned })];
    // The states of the members explain an absence and a partition. Any other effect needs its cause.
    const needsCause = this.#causes.some(
      ({ kind, fault }) => kind === 'damage' || (fault !== undefined && !isCutKind(fault.kind)),
    );
    const lesser = [...this.#disks.damage, ...delayConsequences(delays), ...this.#disks.latencies];
    const record = this.outcome.record(range);
    // A session ends with the data that a recovery or a restore replaces.
    const wasReplaced = record.operations.length > 0;
    return openAccount({
      ...record,
      networks: this.#network.spans(range),
      cause,
      isOver: this.endedAtMs !== null,
      consequences: [
        ...this.#dataLosses.map((text) => ({ severity: 'data', text, reason: cause }) as const),
        // What has not come back usually went with a session, and is then only a part of the remaining work.
        ...(lost.length > 0
          ? lost.map((loss) => (wasReplaced ? { ...loss, reason: cause } : loss))
          : [...missing, ...late].map((text) => ({ severity: 'session', text }) as const)),
        ...lesser.map(
          (text) => ({ severity: 'degraded', text, reason: needsCause ? cause : undefined }) as const,
        ),
      ],
      remaining: [...this.#remainingWork(now), ...missing],
      described: this.#disks.described,
      explainsExits: this.#causes.some(({ kind, topic }) => kind === 'exit' && topic === 'diskFull'),
    });
  }

  /** If the quorum was lost with the disks, the first loss begins with those. */
  get #dataLosses(): readonly DisplayText[] {
    const [first, ...others] = this.data.lossTexts;
    const disks = this.#disks.quorumLoss;
    if (disks === null) return this.data.lossTexts;
    return [first === undefined ? disks : joinText([disks, first], ' '), ...others];
  }

  /** The work that the lanes of the members do not show. */
  #remainingWork({ waiting, faultCount }: Present): readonly DisplayText[] {
    const isOpen = this.endedAtMs === null;
    const unserved = waiting.flatMap(({ session, start }) =>
      isDisconnected(session) || start.isUpperBound ? session : [],
    );
    const hasFault = isOpen && faultCount > 0 && this.#network.latest === null;
    // While writes are stopped, no client has service.
    const hasUnserved = unserved.length > 0 && !(isOpen && this.outcome.writesStopped.isOngoing);
    const isConfirming = isOpen && faultCount === 0 && this.#view.health.level === 'healthy';
    return [
      ...(isOpen ? this.#disks.remaining : []),
      ...(isConfirming ? [openingMessages.confirming] : []),
      ...(hasFault ? [openingMessages.stillActive({ count: faultCount })] : []),
      ...(hasUnserved
        ? [openingMessages.stillUnserved({ clients: nameClients(unserved), count: unserved.length })]
        : []),
    ];
  }

  /** The answer to an experiment that slows a member includes the latency that it has caused. */
  #answerWith(delays: readonly Delay[]): DisplayText | null {
    const [latency] = [...delayConsequences(delays.filter(({ isSlow }) => isSlow)), ...this.#disks.latencies];
    const kind = this.#causes.find(isObservedCause)?.fault?.kind;
    const isSlowed = kind === 'slowDisk' || kind === 'delayLinks';
    return this.#answer !== null && isSlowed && latency !== undefined
      ? joinText([this.#answer, latency], ' ')
      : this.#answer;
  }

  /** Describes a member failure that has ended without data loss and without an observed repair. */
  #describeEndWithoutRepair(): DisplayText | null {
    const hitMembers = this.#causes.some(({ members }) => members.length > 0);
    if (this.endedAtMs === null || !hitMembers || this.#losses > 0) return null;
    return repairMessages.noneObserved({ duration: durationText(this.endedAtMs - this.atMs) });
  }

  #orderedEvents(): readonly AccountEvent[] {
    const causes = namedCauses(this.#causes).map(
      (cause) =>
        ({
          kind: 'cause',
          atMs: cause.atMs,
          text: describeCause(cause),
          members: cause.members,
          ...(cause.kind === 'pause' && { isPause: true }),
        }) as const,
    );
    const elections = this.elections.events.map(
      ({ atMs, text }) => ({ kind: 'election', atMs, text }) as const,
    );
    const repairs = this.repairs.events.map(
      (repair) =>
        ({ kind: 'repair', atMs: repair.atMs, text: describeRepair(repair), by: repair.by }) as const,
    );
    // Under load, a working follower also receives some entries late.
    const notes = this.synchronizations.notes.filter(({ member }) => this.affects(member));
    const count = this.#omittedCauses + this.repairs.omitted + this.elections.omitted + this.events.omitted;
    const omission =
      count === 0 ? [] : [{ atMs: this.#observedAtMs, text: accountMessages.eventsOmitted({ count }) }];
    const data = [...notes, ...omission, ...(this.verdict === null ? [] : [this.verdict])].map(
      ({ atMs, text }) => ({ kind: 'data', atMs, text }) as const,
    );
    return [...causes, ...repairs, ...elections, ...this.events.events, ...data].sort(
      (a, b) => a.atMs - b.atMs,
    );
  }

  dismiss(): void {
    this.#dismissedLosses = this.#losses;
  }

  affects(member: number): boolean {
    return this.#affected.has(member);
  }

  retract({ kind, atMs }: Cause): void {
    const index = this.#causes.findIndex((cause) => cause.kind === kind && cause.atMs === atMs);
    const members = this.#causes[index]?.members;
    if (members !== undefined) this.#causes[index] = stopCause(members, atMs);
  }

  /** A process or a fault has changed, so the health must be confirmed again. */
  addChange(mark: Mark): void {
    this.#isRepaired = true;
    this.#commitAtHealth = 0;
    this.#changedAtMs = Math.max(this.#changedAtMs, mark.atMs);
    this.marks.add(mark);
    this.outcome.repaired();
  }

  /** `effect` is the change that the repair has led to. A step of a larger repair appears only in the diagram. */
  addRepair(repair: Repair, effect: Pick<Mark, 'kind' | 'atMs'>, { isStep = false } = {}): void {
    if (!isStep) this.repairs.add(repair);
    this.addChange({ ...effect, member: repair.members[0] ?? 0, sentence: describeRepair(repair) });
  }

  addCause(reported: Cause, nowMs: number): void {
    this.#changedAtMs = nowMs;
    const isObserved = isObservedCause(reported);
    // The election can be reported before its cause.
    const elected = this.#causes.some(isObservedCause)
      ? this.elections.events.findLast(({ atMs }) => atMs <= reported.atMs)
      : undefined;
    const cause = { ...reported, leader: elected?.members[0] ?? this.leaderBefore };
    if (cause.fault !== undefined && isCutKind(cause.fault.kind) && this.#joinCut(nowMs)) return;
    if (isObserved) {
      for (const id of cause.members) this.#affected.add(id);
      this.marks.add(markOfCause(cause, describeCause(cause)));
    }
    if (!isObserved && !isNewSymptom(cause, this.#causes)) return;
    if (this.#causes.length < causesMax) this.#causes.push(cause);
    else this.#omittedCauses += 1;
  }

  /** Returns whether the fault belongs to the previous cut. Otherwise it is the next cause, and begins a cut. */
  #joinCut(nowMs: number): boolean {
    const previous = this.#cut !== null && nowMs - this.#cut.changedAtMs < joinedMs ? this.#cut : null;
    this.#cut = {
      index: previous?.index ?? this.#causes.length,
      faults: (previous?.faults ?? 0) + 1,
      changedAtMs: nowMs,
    };
    return previous !== null;
  }

  #observeLinks(view: EnsembleView, nowMs: number): void {
    this.#network.observe(view, nowMs);
    const { index = -1, faults = 0, changedAtMs = 0 } = this.#cut ?? {};
    const [cause, network] = [this.#causes[index], this.#network.latest];
    // A single fault that isolates its members already names the groups.
    const isPlain = faults === 1 && cause?.fault?.kind === 'partition';
    if (cause !== undefined && network !== null && !isPlain && nowMs - changedAtMs < joinedMs)
      this.#causes[index] = asNetworkCause(cause, network);
  }

  update(view: EnsembleView, nowMs: number): void {
    this.#observedAtMs = nowMs;
    this.#observeLinks(view, nowMs);
    this.#disks.observe(view, this.#causes);
    if (this.#view.health.level !== 'healthy' || this.#commitAtHealth === 0)
      this.#commitAtHealth = view.members.find(({ id }) => id === view.leader)?.report?.commit ?? 0;
    this.#view = view;
    for (const { id } of view.members) this.members.add(id);
    // Stopping a member causes findings before its exit is reported. If they marked the member as affected, its exit
    // would be classified as a repair instead of a cause.
    const stopped = view.members.flatMap(({ id, process }) =>
      process.kind === 'stopping' || process.kind === 'stopped' ? id : [],
    );
    for (const finding of view.health.reasons)
      if ('member' in finding && !stopped.includes(finding.member)) this.#affected.add(finding.member);
    this.outcome.observe(view, { fromMs: this.atMs, toMs: nowMs }, this.elections.events);
    const cause = this.#causes.find(isObservedCause);
    if (cause !== undefined && !this.#isRepaired)
      this.#answer = this.outcome.answer(view, {
        cause,
        leaderBefore: this.leaderBefore,
        isOnlyCause: this.#causes.filter(isObservedCause).length === 1,
      });
  }
}

/** The first of several equal events gets the members of all. */
function joinSimultaneous<Event extends Pick<LaneMark, 'atMs' | 'members'>>(
  events: readonly Event[],
  isEqual: (a: Event, b: Event) => boolean,
): readonly Event[] {
  const joined: Event[] = [];
  for (const event of events) {
    const index = joined.findLastIndex(
      (it) => Math.abs(event.atMs - it.atMs) < joinedMs && isEqual(it, event),
    );
    const first = joined[index];
    if (first === undefined) joined.push(event);
    else
      joined[index] = {
        ...first,
        members: [...new Set([...first.members, ...event.members])].sort((a, b) => a - b),
      };
  }
  return joined;
}

function expiryMarks(sessions: readonly ObservedSession[]): readonly LaneMark[] {
  const groups: { readonly atMs: number; readonly expired: ObservedSession[] }[] = [];
  for (const session of sessions.toSorted((a, b) => (a.end?.atMs ?? 0) - (b.end?.atMs ?? 0))) {
    const atMs = session.end?.atMs ?? 0;
    const last = groups.at(-1);
    if (last !== undefined && atMs - last.atMs < joinedMs) last.expired.push(session);
    else groups.push({ atMs, expired: [session] });
  }
  return groups.map(({ atMs, expired }) => ({
    kind: 'expiry',
    atMs,
    members: [],
    sessions: expired.slice(0, markedSessionsMax).map(({ id }) => id),
    label: timelineMessages.expiredMark({ clients: nameClients(expired) }),
    text: timelineMessages.expired({ clients: shortList(expired.map(({ name }) => name)) }),
    by: null,
  }));
}
