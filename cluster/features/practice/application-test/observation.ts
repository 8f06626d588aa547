/** Fills the record of a round: the requests as the members report them, and samples while the round waits. */

import type { Outcome } from '#api/errors.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import { sessionsListedMax } from '#api/tree/sessions.ts';
import { isWithin, systemPath } from '#base/path.ts';
import { ok } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { Clock } from './clock.ts';
import { RunRecord, type SessionState } from './rules/run-record.ts';
import type { TestEnsemble } from './test-ensemble.ts';

/** This is no divisor of the usual periods of an application, so the samples meet every phase of its loop. */
const samplePauseMs = 130;
const ephemeralsPerSessionMax = 100_000;

export interface ObservationOptions {
  readonly ensemble: TestEnsemble;
  /** Every wait throws the reason of this signal once it is aborted. */
  readonly signal: AbortSignal;
  readonly clock: Clock;
  /** The sessions that are neither recorded nor affected by a fault. */
  readonly exempt: readonly string[];
  isTested(session: ObservedSession): boolean;
  /** Like `exempt`, for sessions that are opened later. */
  isForeign?: (session: string) => boolean;
}

export class Observation {
  readonly record: RunRecord;
  readonly clock: Clock;
  readonly exempt: readonly string[];
  readonly ensemble: TestEnsemble;
  readonly signal: AbortSignal;
  /** Why the latest sample could not be taken. */
  problem: DisplayText | null = null;
  /** What the round is waiting for. */
  waitingFor: DisplayText | null = null;
  readonly #isTested: ObservationOptions['isTested'];
  readonly #isForeign: ObservationOptions['isForeign'];
  /** When the latest connection of each session was opened. */
  readonly #openedAtMs = new Map<string, number>();
  #stop: Stop | null;

  constructor({ ensemble, signal, clock, exempt, isTested, isForeign }: ObservationOptions) {
    this.record = new RunRecord(clock.nowMs());
    this.clock = clock;
    this.exempt = exempt;
    this.ensemble = ensemble;
    this.signal = signal;
    this.#isTested = isTested;
    this.#isForeign = isForeign;
    for (const { id, connection } of this.#applications) this.#openedAtMs.set(id, connection.openedAtMs);
    this.#stop = ensemble.onTraffic((report) => this.#addTraffic(report));
  }

  /** The tested sessions that have a connection. */
  get connected(): readonly ObservedSession[] {
    return this.#applications.filter((session) => this.#isTested(session) && isConnected(session));
  }

  /** Ends the recording, for example before a probe opens sessions of its own. */
  close(): void {
    this.#stop?.();
    this.#stop = null;
  }

  /** Takes samples until the condition holds. Returns false if it does not within the time. */
  async until(holds: () => boolean, timeoutMs: number): Promise<boolean> {
    for (const untilMs = this.clock.monotonicMs() + timeoutMs; !holds(); await this.next())
      if (this.clock.monotonicMs() >= untilMs) return false;
    return true;
  }

  async wait(durationMs: number): Promise<void> {
    await this.until(() => false, durationMs);
  }

  /** Waits for the next sample, and takes it. */
  async next(): Promise<void> {
    await this.clock.sleep(samplePauseMs, this.signal);
    if (this.#stop === null) return;
    const startedMs = this.clock.monotonicMs();
    const sessions = isEnsembleServing(this.ensemble.view()) ? await this.#readSessions() : null;
    this.problem = sessions?.ok === false ? sessions.error.what : null;
    if (sessions?.ok) this.record.addSample(sessions.value, this.clock.nowMs());
    else this.record.markDisturbed(this.clock.nowMs());
    // The samples of a large application take at most a quarter of the time.
    const restMs = Math.min(3 * (this.clock.monotonicMs() - startedMs) - samplePauseMs, 500);
    if (restMs > 0) await this.clock.sleep(restMs, this.signal);
  }

  get #applications(): readonly ObservedSession[] {
    return this.ensemble.accounts.clients.sessions.live.filter((session) => this.#isRecorded(session));
  }

  #isRecorded({ id, role }: ObservedSession): boolean {
    return role === 'application' && !this.exempt.includes(id) && !this.#isForeign?.(id);
  }

  #addTraffic({ connections, atMs }: TrafficReport): void {
    const { record } = this;
    for (const { session: id, openedAtMs, requests = [] } of connections) {
      const session = this.ensemble.accounts.clients.sessions.get(id);
      if (session === undefined || !this.#isRecorded(session)) continue;
      const isTested = this.#isTested(session);
      const beforeMs = this.#openedAtMs.get(id) ?? openedAtMs;
      this.#openedAtMs.set(id, Math.max(beforeMs, openedAtMs));
      if (isTested && openedAtMs > beforeMs) record.markDisturbed(openedAtMs);
      if (isTested) record.addSession(session.connection, atMs);
      for (const request of requests) record.addRequest(request, { id, isTested }, atMs);
    }
  }

  /** The znodes come from the leader, because a fault can hide the reply to a create or a delete from the observers. */
  async #readSessions(): Outcome<readonly SessionState[]> {
    const only = this.#applications.map(({ id }) => id);
    const states: SessionState[] = [];
    for (let at = 0; at < only.length; at += sessionsListedMax) {
      const page = { after: null, count: sessionsListedMax, only: only.slice(at, at + sessionsListedMax) };
      const listed = await this.ensemble.query(null, { kind: 'listSessions', ...page });
      if (!listed.ok) return listed;
      for (const { id, ephemerals, namingPaths } of listed.value.result.sessions) {
        const shown =
          ephemerals > namingPaths.length
            ? await this.ensemble.query(null, { kind: 'showSession', id, namesMax: ephemeralsPerSessionMax })
            : null;
        if (shown?.ok === false) return shown;
        const session = this.ensemble.accounts.clients.sessions.get(id);
        if (session === undefined) continue;
        states.push({
          id,
          isTested: this.#isTested(session),
          isConnected: isConnected(session),
          timeoutMs: session.connection.timeoutMs,
          ephemerals: shown?.value.result.ephemerals ?? namingPaths,
          watched: new Map([...session.watched].filter(([path]) => !isWithin(path, systemPath))),
        });
      }
    }
    return ok(states);
  }
}

const isConnected = ({ connection, end }: ObservedSession): boolean =>
  connection.closedAtMs === null && end === null;
