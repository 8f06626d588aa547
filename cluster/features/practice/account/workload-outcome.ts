/** What the workload's application has experienced during one failure, as one checked sentence. */

import type { FailureSummary } from '#api/history/accounts.ts';
import type { WorkloadProfile, WorkloadView } from '#api/workload/workload.ts';
import { durationText } from '#base/duration-text.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';
import { stalledAfterMs } from '#features/shared/workload/applications/client-output.ts';
import type { DisplayText } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { SessionHistory } from '../client-history/session-history.ts';

type Line = NonNullable<FailureSummary['workload']>;

interface Moment {
  readonly nowMs: number;
  readonly failure: { readonly atMs: number; readonly endedAtMs: number | null };
  readonly sessions: SessionHistory;
}

/** The workload reports once a second, so a failure is followed for this long after its end. */
const trailingMs = 3_000;
/** An application that has not recovered is followed for longer. */
const trailingMsMax = 60_000;

const applicationNames = { kafka: 'Kafka', hdfs: 'HDFS' };

const line = (verdict: Line['verdict'], text: DisplayText): Line => ({ verdict, text });

export class WorkloadOutcome {
  isObserving = false;
  /** The run that was active at the start of the failure. Undefined before the first observation. */
  #request: WorkloadView['request'] | undefined;
  #countedUntilMs = 0;
  #isWaiting = false;
  readonly #requests = { total: 0, failed: 0 };
  readonly #audits = { count: 0, wrong: 0 };
  /** The ephemeral znodes with which the clients have registered, and whether one of the clients is without service. */
  readonly #registered = { before: 0, now: 0, isAtRisk: false };
  /** The records or files of Kafka or HDFS. `pauseMs` is the present time without one. */
  readonly #written = { count: 0, atMs: 0, hasGrown: false, pauseMs: 0, longestPauseMs: 0 };

  observe(view: WorkloadView, { nowMs, failure, sessions }: Moment): void {
    const isFirst = this.#request === undefined;
    if (isFirst) this.#request = view.state === 'running' ? view.request : null;
    else if (!this.isObserving) return;
    this.isObserving = view.state === 'running' && view.request === this.#request;
    this.#isWaiting =
      this.isObserving && sessions.live.some((it) => it.role === 'workload' && sessions.waitOf(it) !== null);
    if (!this.isObserving) return;
    this.#countSeconds(view, failure.atMs);
    const { profile } = view.request ?? {};
    if (profile === 'cloud' || profile === 'iot') this.#countRegistrations(sessions, isFirst);
    if (view.application !== undefined) this.#countWrites(view.application.acknowledged, { nowMs, isFirst });
    const { now, before, isAtRisk } = this.#registered;
    const isRecovering =
      this.#isWaiting || now < before || isAtRisk || this.#written.pauseMs >= stalledAfterMs / 2;
    this.isObserving = nowMs - (failure.endedAtMs ?? nowMs) < (isRecovering ? trailingMsMax : trailingMs);
  }

  /** `ended` are the sessions that the failure has ended. */
  describe(ended: readonly ObservedSession[]): Line | null {
    const lines: Record<WorkloadProfile, () => Line> = {
      mixed: () => this.#requestsLine(),
      finance: () => this.#auditsLine(),
      cloud: () => this.#registrationsLine(messages.instances, ended),
      iot: () => this.#registrationsLine(messages.devices, ended),
      kafka: () => this.#writesLine(applicationNames.kafka),
      hdfs: () => this.#writesLine(applicationNames.hdfs),
    };
    return this.#request ? lines[this.#request.profile]() : null;
  }

  #countSeconds({ seconds }: WorkloadView, failedAtMs: number): void {
    const start = seconds.findLastIndex(({ atMs }) => atMs <= this.#countedUntilMs) + 1;
    for (const { atMs, writes, reads, audits } of seconds.slice(start)) {
      this.#countedUntilMs = atMs;
      if (atMs + 1_000 <= failedAtMs) continue;
      const failed = writes.failed + writes.unknown + reads.failed + reads.unknown;
      this.#requests.failed += failed;
      this.#requests.total += failed + writes.ok + reads.ok;
      // An audit of the second in which the failure began may have preceded it.
      if (atMs < failedAtMs && !audits?.wrong) continue;
      this.#audits.count += audits?.count ?? 0;
      this.#audits.wrong += audits?.wrong ?? 0;
    }
  }

  #countRegistrations(sessions: SessionHistory, isFirst: boolean): void {
    const clients = sessions.live.filter(({ role }) => role === 'workload');
    const now = clients
      .flatMap(({ id }) => sessions.ephemerals.pathsOf(id))
      .filter((path) => !isContender(path)).length;
    const isAtRisk = clients.some(({ connection }) => connection.closedAtMs !== null);
    Object.assign(this.#registered, { now, isAtRisk, ...(isFirst && { before: now }) });
  }

  #countWrites(
    count: number,
    { nowMs, isFirst }: { readonly nowMs: number; readonly isFirst: boolean },
  ): void {
    const written = this.#written;
    if (isFirst || count > written.count) Object.assign(written, { count, atMs: nowMs, hasGrown: !isFirst });
    written.pauseMs = nowMs - written.atMs;
    written.longestPauseMs = Math.max(written.longestPauseMs, written.pauseMs);
  }

  #requestsLine(): Line {
    const { total, failed: count } = this.#requests;
    if (total === 0) return line('unknown', messages.notMeasured);
    if (count === 0 && this.#isWaiting) return line('unknown', messages.requestsWaiting);
    return count === 0
      ? line('ok', messages.requestsServed)
      : line('failed', messages.requestsFailed({ count, total }));
  }

  #auditsLine(): Line {
    const { count: total, wrong: count } = this.#audits;
    if (total === 0) return line('unknown', messages.notAudited);
    return count === 0
      ? line('ok', messages.totalKept)
      : line('failed', messages.totalWrong({ count, total }));
  }

  #registrationsLine(items: DisplayText, ended: readonly ObservedSession[]): Line {
    const { before, now, isAtRisk } = this.#registered;
    const lost = ended
      .flatMap(({ role, end }) => (role === 'workload' ? (end?.loss ?? []) : []))
      .reduce((sum, { ephemerals, locks }) => sum + ephemerals.count - locks.length, 0);
    if (now < before) return line('failed', messages.unregistered({ count: now, total: before, items }));
    if (isAtRisk) return line('unknown', messages.mayBeUnregistered({ items }));
    if (lost > 0) return line('failed', messages.registeredAgain({ count: lost, items }));
    return now === 0
      ? line('unknown', messages.notMeasured)
      : line('ok', messages.stayedRegistered({ total: now, items }));
  }

  #writesLine(application: string): Line {
    const { hasGrown, pauseMs, longestPauseMs } = this.#written;
    if (pauseMs >= stalledAfterMs)
      return line('failed', messages.notWriting({ application, duration: durationText(pauseMs) }));
    if (longestPauseMs >= stalledAfterMs)
      return line('failed', messages.pausedWriting({ application, duration: durationText(longestPauseMs) }));
    return hasGrown
      ? line('ok', messages.keptWriting({ application }))
      : line('unknown', messages.notMeasured);
  }
}
