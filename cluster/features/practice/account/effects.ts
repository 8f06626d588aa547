/** Assigns what happens to the clients and the data to the failure that it belongs to. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { FailureAccount, FailureSummary } from '#api/history/accounts.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { namingPathsMax } from '#api/tree/sessions.ts';
import { isWithin } from '#base/path.ts';
import type { TrafficReport, WaitStart } from '#engine/observation/traffic-report.ts';
import { sessionName } from '#features/shared/inspect/session-name.ts';
import { withMargins } from '#features/shared/timeline/ensemble-timeline.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import { clientRecoveryMessages } from '#i18n/messages/client-recovery.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import { ClientService, isListed } from '../client-history/client-service.ts';
import type { MissingItem } from '../client-history/missing-items.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { Interruption } from '../client-history/session-history.ts';
import { reportAgeMaxMs } from '../health/context.ts';
import type { LocalTimeline } from '../timeline/local-timeline.ts';
import type { AccountSource } from './account-source.ts';
import { type Cause, expiryCause, processCause } from './causes.ts';
import type { Wait } from './client-impact.ts';
import { Deletions } from './deletions.ts';
import type { Failure } from './failure.ts';
import { LossCheck } from './loss-check.ts';
import { repairText, verdictText } from './repair-text.ts';
import { closeStoppedApplications } from './stopped-applications.ts';
import { wasUndisturbed } from './undisturbed.ts';

/** A member that shuts down disconnects its clients up to this long before its exit is reported. */
const earlyDisconnectMs = 1_500;
/** A client with a new session needs some time to create its znodes again. */
const setUpMs = 2_000;
const unassignedMax = 10_000;

interface FailureList {
  all(): readonly Failure[];
  open(): Failure | null;
  timeline(): LocalTimeline;
  /** Adds the cause to the open failure, or begins one. */
  addCause(cause: Cause): Failure;
}

interface ExplainOptions {
  readonly count: number;
  readonly comparison: FailureSummary['comparison'];
  readonly isPaused: (member: number) => boolean;
}

export class Effects {
  readonly clients: ClientService;
  readonly losses: LossCheck;
  /** A forced recovery, a rebuild or a whole restore is running. */
  isRecovering = false;
  readonly #source: AccountSource;
  readonly #failures: FailureList;
  readonly #deletions: Deletions;
  /** The latest interruptions outside a failure. The next cause may explain them. */
  #unassigned: Interruption[] = [];
  /** When each session has last returned from a failure. That can be long after the failure's end. */
  readonly #returnedAtMs = new WeakMap<ObservedSession, number>();
  /** The ZooKeeper servers that served when their logs were last read, with their epochs. */
  #synchronized = '';
  /** The running reads of the servers' logs. They can be slow, so a failure may end before them. */
  #serverReads = 0;
  #workloadStartedAtMs = 0;

  constructor(source: AccountSource, failures: FailureList) {
    this.#source = source;
    this.#failures = failures;
    this.clients = new ClientService(source, {
      interrupted: (interruption) => this.#addInterruption(interruption),
      expired: (sessions) => this.#addExpiries(sessions),
      wasUndisturbed: (moment) =>
        wasUndisturbed(moment, { failures: failures.all(), timeline: failures.timeline() }),
      outstanding: (item) => this.#addOutstanding(item),
      removed: (item, hasReturned) => {
        for (const { recovery } of failures.all()) recovery.remove(item, hasReturned);
      },
      replaced: (item, successor) => this.#failureAt(item.loss.fromMs)?.recovery.replace(item, successor),
    });
    this.losses = new LossCheck(source, this.clients);
    this.#deletions = new Deletions(source, this.clients);
  }

  /** Whether the effects on the data are known. */
  isSettled(view: EnsembleView): boolean {
    return !this.isRecovering && !this.#deletions.isInProgress && this.losses.isChecked(view);
  }

  explain(failure: Failure, { count, comparison, isPaused }: ExplainOptions): FailureAccount {
    const waiting = this.#waitingIn(failure, isPaused);
    const isChecked = failure.endedAtMs !== null || this.losses.isChecked(this.#source.view());
    const { missing } = this.clients.recovery;
    return failure.explain({
      nowMs: this.#source.nowMs(),
      waiting,
      isChecked,
      isIncomplete:
        this.#serverReads > 0 ||
        (failure === this.#failures.all().at(-1) &&
          (this.clients.recovery.mayChange || failure.workload.isObserving)),
      // Without an overflow, only the latest failure can still get further items.
      mayLackItems: missing.isIncomplete || (missing.hasPending && failure === this.#failures.all().at(-1)),
      count,
      comparison,
      hasReturned: (path, sinceMs) => this.#hasReturned(path, sinceMs),
      faultCount: this.#source.activeFaults().length,
      workload: failure.workload.describe(failure.clients.ended),
    });
  }

  /** The range of the failure's lanes. It includes the return of its clients. */
  rangeOf(failure: Failure): TimeRange {
    const nowMs = this.#source.nowMs();
    const period = failure.period(nowMs);
    const returnedAtMs = this.clients.lanes.returnedAtMs(period) + setUpMs;
    const toMs = this.#waitingIn(failure).length > 0 ? nowMs : Math.max(period.toMs, returnedAtMs);
    return withMargins({ ...period, toMs });
  }

  /** The clients of a paused member count as waiting. Those of any other unresponsive member have an unknown state. */
  #waitingIn(failure: Failure, isPaused = (_member: number) => false): readonly Wait[] {
    const { sessions } = this.clients;
    return sessions.live.filter(isListed).flatMap((session) => {
      const start = isPaused(session.member) ? sessions.waitOf(session) : session.unserved;
      return start !== null && this.#failureOf(start) === failure ? { session, start } : [];
    });
  }

  /** A sequential znode returns with another number, which the name of its session omits. */
  #hasReturned(path: string, sinceMs: number): boolean {
    const { ephemerals, live } = this.clients.sessions;
    const name = String(sessionName([path], []));
    const isNew = (it: string) => (ephemerals.get(it)?.atMs ?? 0) >= sinceMs;
    return (
      isNew(path) ||
      live.some(
        ({ id, connection }) =>
          connection.openedAtMs >= sinceMs &&
          ephemerals
            .pathsOf(id, namingPathsMax)
            .some((it) => isNew(it) && String(sessionName([it], [])) === name),
      )
    );
  }

  /** A dismissed item no longer fails a check. */
  dismiss(failure: Failure): void {
    const { missing } = this.clients.recovery;
    failure.dismiss();
    missing.discard(
      ({ fromMs }, item) =>
        (item !== undefined && failure.recovery.has(item)) || this.#failureAt(fromMs) === failure,
    );
    for (const [lock, times] of missing.leftLocks)
      if (times.some((fromMs) => this.#failureAt(fromMs) === failure)) missing.leftLocks.delete(lock);
    for (const [path, { fromMs }] of missing.replacements)
      if (this.#failureAt(fromMs) === failure) missing.replacements.delete(path);
    if (missing.size === 0) missing.isIncomplete = false;
  }

  #addOutstanding(item: MissingItem): void {
    const failure =
      this.#failureAt(item.loss.fromMs) ??
      this.#failures.addCause({
        kind: 'symptom',
        atMs: item.loss.fromMs,
        members: [],
        text: () => clientRecoveryMessages.reconnectionCause,
      });
    failure.recovery.add(item);
  }

  /** Gives a new failure the effects that were observed before its cause was reported. */
  begin(failure: Failure, { atMs }: Cause): void {
    for (const interruption of this.#unassigned.splice(0))
      if (interruption.toMs >= atMs - (interruption.move === null ? 0 : earlyDisconnectMs))
        failure.clients.add(interruption);
    this.#deletions.add(failure.data, this.#deletions.since(atMs, 'load'));
  }

  addTraffic(report: TrafficReport): void {
    this.clients.add(report);
    this.losses.addTraffic(report, this.#failures.all().at(-1)?.data);
    this.#deletions.noteTraffic(report.writes);
    const open = this.#failures.open();
    if (open === null) return;
    for (const change of report.logChanges) open.synchronizations.add(report.member, change, report.atMs);
    this.#deletions.follow(open.data, report.writes);
  }

  addEvent(event: EnsembleEvent): void {
    const { kind, atMs, member, facts, finding } = event;
    if (processCause(event)?.kind === 'exit' && member !== null) {
      this.clients.memberExited(member, atMs);
      this.losses.memberExited(member, this.#source.view());
    }
    if (kind === 'workloadStarted') this.#workloadStartedAtMs = atMs;
    if (kind === 'workloadStopped') this.#addVerdict(event);
    if (kind === 'alertRaised' && finding?.kind === 'znodesDeleted')
      this.#deletions.suspect(finding.left, atMs);
    if (kind === 'treeRestored') this.#markRestored(String(facts['path'] ?? '/'));
    const open = this.#failures.open();
    if (open !== null) this.#addRepair(open, event);
  }

  /** A restore that began at `atMs` has replaced the whole tree. */
  addRestore(restore: { readonly atMs: number }): void {
    const failure = this.#failures.addCause({
      kind: 'fault',
      atMs: restore.atMs,
      members: [],
      text: () => messages.restoreCause,
      label: () => timelineMessages.restore,
    });
    failure.data.isRestore = true;
  }

  /** Call after each change of the ensemble's view. */
  update(view: EnsembleView): void {
    const open = this.#failures.open();
    if (open !== null && view.health.level !== 'healthy') this.clients.recovery.markDisturbed();
    closeStoppedApplications(this.clients.sessions, this.#source.workload());
    this.clients.update(view);
    this.#addDeletion(view);
    const latest = this.#failures.all().at(-1);
    latest?.workload.observe(this.#source.workload(), {
      nowMs: this.#source.nowMs(),
      failure: latest,
      sessions: this.clients.sessions,
    });
    if (open !== null) open.clients.hadClients ||= this.clients.sessions.live.some(isListed);
    if (this.isRecovering) return;
    this.losses.update(view, open?.data ?? null, async ([gap]) => {
      if (view.engine === 'zookeeper' && gap !== undefined && open?.data.lost === null)
        await open.synchronizations.readUncommitted(this.#source, gap);
    });
    if (open === null || view.engine !== 'zookeeper' || !this.isSettled(view)) return;
    const serving = view.members.map(({ report }) => report?.serving && [report.life, report.term]).join();
    if (serving === this.#synchronized) return;
    this.#synchronized = serving;
    this.#serverReads += 1;
    this.#source.run(() =>
      open.synchronizations.readServerLogs(this.#source, open.atMs).finally(() => {
        this.#serverReads -= 1;
      }),
    );
  }

  #addRepair({ data, events }: Failure, event: EnsembleEvent): void {
    const { kind, atMs, member, finding } = event;
    const text = repairText(event, this.#source.view().engine);
    if (text !== null) events.add({ kind: 'data', atMs, text });
    if (kind === 'diverged' || finding?.kind === 'diverged' || finding?.kind === 'treesDiffer')
      data.addDivergence(finding?.kind === 'diverged' ? finding.member : kind === 'diverged' ? member : null);
  }

  /** A client can still be without service when the ensemble is healthy again. */
  #failureAt(fromMs: number): Failure | null {
    return this.#failures.all().find(({ endedAtMs }) => endedAtMs === null || fromMs <= endedAtMs) ?? null;
  }

  /** An estimated wait starts at the member's last report, which can precede the end of the previous failure. */
  #failureOf({ fromMs, isUpperBound }: WaitStart): Failure | null {
    return (isUpperBound ? this.#failureAt(fromMs + reportAgeMaxMs) : null) ?? this.#failureAt(fromMs);
  }

  #addInterruption(interruption: Interruption): void {
    const during = this.#failureOf(interruption);
    const failure = during ?? this.#failureOfReturn(interruption);
    if (during !== null && interruption.move !== null)
      this.#returnedAtMs.set(interruption.session, interruption.toMs);
    if (failure !== null) failure.clients.add(interruption);
    else if (this.#unassigned.push(interruption) > unassignedMax)
      this.#unassigned.splice(0, unassignedMax / 2);
  }

  /** A server that has just begun to serve can drop a returning client again, although the ensemble is healthy. */
  #failureOfReturn({ session, fromMs, move }: Interruption): Failure | null {
    const latest = this.#failures.all().at(-1);
    const { openedAtMs } = session.connection;
    if (latest === undefined || move === null || fromMs - openedAtMs > setUpMs) return null;
    const isReturn =
      openedAtMs === this.#returnedAtMs.get(session) || openedAtMs < (latest.endedAtMs ?? 0) + setUpMs;
    return isReturn && openedAtMs > latest.atMs ? latest : null;
  }

  #addExpiries(sessions: readonly ObservedSession[]): void {
    for (const session of sessions) {
      const atMs = session.end?.atMs ?? 0;
      const { unserved } = session;
      const failure =
        (unserved !== null && unserved.fromMs < atMs ? this.#failureOf(unserved) : this.#failureAt(atMs)) ??
        this.#failures.addCause(expiryCause(session));
      failure.clients.addExpiry(session);
    }
  }

  #addDeletion(view: EnsembleView): void {
    const found = this.#deletions.findSuspected(view);
    if (found === null) return;
    const { atMs, deletes } = found;
    const failure = this.#failures.addCause({
      kind: 'fault',
      atMs,
      members: [],
      text: () => messages.deletionCause,
    });
    this.#deletions.add(failure.data, deletes);
  }

  #markRestored(path: string): void {
    for (const deletion of this.#failures.all().flatMap(({ data }) => data.deletions))
      if (isWithin(deletion.writes.path, path)) deletion.state = 'restored';
  }

  /** The lost writes of the workload's clients in the failures since it started. */
  get lostWorkloadWrites(): number {
    return this.#failuresOfWorkload
      .flatMap(({ data }) => data.changes(Number.POSITIVE_INFINITY))
      .flatMap(({ kind, writes }) => (kind === 'lost' ? writes : []))
      .reduce((sum, { role, count }) => sum + (role === 'workload' ? count : 0), 0);
  }

  get #failuresOfWorkload(): readonly Failure[] {
    return this.#failures
      .all()
      .filter(({ endedAtMs }) => endedAtMs === null || endedAtMs >= this.#workloadStartedAtMs);
  }

  /** The workload reads its znodes back, so it also finds a write that the log has and the tree lacks. */
  #addVerdict({ atMs, facts }: EnsembleEvent): void {
    const covered = this.#failuresOfWorkload;
    const isUnexplained = Number(facts['lost'] ?? 0) > 0 && covered.every(({ data }) => data.losses === 0);
    for (const failure of covered) {
      failure.verdict = { atMs, text: verdictText(facts) };
      if (isUnexplained) failure.data.doubt = failure.verdict.text;
    }
  }
}
