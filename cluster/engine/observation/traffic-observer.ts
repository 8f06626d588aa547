/**
 * Collects what the clients of one member experience, and reports it. Under a light load, a write is reported before
 * its acknowledgement leaves the process. Under a heavier load, the reports are batched. It has no timer of its own.
 */

import type { EndReason } from '#base/request-kinds.ts';
import { take } from '#base/take.ts';
import { ConnectionObserver, type ObserverHost } from './connection-observer.ts';
import { eventExchange } from './exchange.ts';
import { ConnectionRequests, RequestRecorder } from './request-recorder.ts';
import { StageRecorder } from './stage-recorder.ts';
import {
  type ConnectionReport,
  type LogChange,
  recordPeriodMsMax,
  type TrafficReport,
  type WaitStart,
} from './traffic-report.ts';
import { WriteRecorder } from './write-records.ts';

const batchMs = 200;
/** Reports are batched while a period of `batchMs` has more changes than this. */
const promptChangesMax = 60;
/** After a suspension, the process reads what has arrived meanwhile within this many ticks. */
const backlogTicks = 5;

interface TrafficOptions {
  readonly member: number;
  nowMs(): number;
  /** The clock that all processes of the machine share. */
  monotonicMs(): number;
  send(report: TrafficReport): void;
  /** Calls back once the present replies have left the process. A process that outlives its server omits this. */
  afterReplies?(task: () => void): void;
}

export class TrafficObserver implements ObserverHost {
  readonly writes = new WriteRecorder();
  readonly requests: RequestRecorder;
  readonly stages: StageRecorder;
  readonly nowMs: () => number;
  readonly #options: TrafficOptions;
  readonly #active = new Set<ConnectionObserver>();
  readonly #deferred = new Set<ConnectionObserver>();
  #logChanges: LogChange[] = [];
  #unconfirmed: ConnectionReport[] = [];
  #periodStartMs = 0;
  #changes = 0;
  #isBatching = false;
  #wasBatching = false;
  #isScheduled = false;
  /** The epoch of the latest write. Null after a whole period without one. */
  #epoch: number | null = null;
  /** The time of a write that ends a stop, until it is reported. A proxy forwards the reply before it reports. */
  #resumedAtMs: number | null = null;
  #hasWritten = false;
  #recordedAtMs = 0;
  #tickedAtMs = 0;
  #tickDueMs = Number.POSITIVE_INFINITY;
  #suspendedAtMs = 0;
  #backlogTicksLeft = 0;

  constructor(options: TrafficOptions) {
    this.#options = options;
    this.nowMs = options.nowMs;
    this.requests = new RequestRecorder(options.monotonicMs);
    this.stages = new StageRecorder(options.monotonicMs);
  }

  observe(address: string): ConnectionObserver {
    return new ConnectionObserver(address, this);
  }

  /** Call periodically. If the next call does not come within `nextWithinMs`, the process was not running. */
  tick(nextWithinMs = Number.POSITIVE_INFINITY): void {
    const nowMs = this.nowMs();
    if (this.#backlogTicksLeft > 0) this.#backlogTicksLeft -= 1;
    else if (nowMs > this.#tickDueMs) {
      this.#suspendedAtMs = this.#tickedAtMs;
      this.#backlogTicksLeft = backlogTicks;
    }
    this.#tickedAtMs = nowMs;
    this.#tickDueMs = nowMs + nextWithinMs;
    if (Math.abs(nowMs - this.#periodStartMs) < batchMs) return;
    this.#periodStartMs = nowMs;
    this.#isBatching = this.#changes > promptChangesMax;
    this.#changes = 0;
    if (!this.#hasWritten) this.#epoch = null;
    this.#hasWritten = false;
    const isCrowded = this.requests.active.size > promptChangesMax;
    const isDue = !isCrowded || Math.abs(nowMs - this.#recordedAtMs) >= recordPeriodMsMax - batchMs;
    if (isDue) this.#recordedAtMs = nowMs;
    this.flush(isDue ? this.#takeRecord(false) : undefined);
  }

  /** Returns the last report. Call when the member has closed its connections for good. */
  finish(): TrafficReport {
    return this.#report(this.#takeRecord(true));
  }

  /** A connection was closed before a connect request was read. */
  refused(address: string, reason: EndReason): void {
    const connection = new ConnectionRequests(this.requests, () => ({
      session: null,
      role: 'application',
      address,
    }));
    const atMs = this.requests.monotonicMs();
    connection.add({ ...eventExchange('createSession', 'refused', atMs), reason });
  }

  #takeRecord(isLast: boolean): TrafficReport['record'] {
    const [requests, stamps] = [this.requests.take(), this.stages.take()];
    return requests.length + stamps.length > 0 || isLast ? { requests, stamps, isLast } : undefined;
  }

  arrival(): WaitStart {
    const nowMs = this.nowMs();
    if (this.#backlogTicksLeft > 0) return { fromMs: this.#suspendedAtMs, isUpperBound: true };
    const isUpperBound = nowMs > this.#tickDueMs;
    return { fromMs: isUpperBound ? this.#tickedAtMs : nowMs, isUpperBound };
  }

  /** This report is never batched, so that it is not lost if the member is killed. */
  addUnconfirmed(connection: ConnectionReport): void {
    this.#unconfirmed.push(connection);
    this.#reportNow();
  }

  activate(connection: ConnectionObserver): void {
    this.#active.add(connection);
  }

  defer(connection: ConnectionObserver): void {
    this.#deferred.add(connection);
    this.reportSoon();
  }

  /** The first write after an election or a pause dates the end of a stop, so it never waits for a batch. */
  acknowledged(epoch: number): void {
    this.#hasWritten = true;
    if (epoch === this.#epoch) return;
    this.#epoch = epoch;
    this.#resumedAtMs = this.nowMs();
    this.#reportNow();
  }

  reportSoon(): void {
    this.#changes += 1;
    if (!this.#isBatching) this.#reportNow();
  }

  #reportNow(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    // A member writes to its sockets at the end of the event loop turn, which is later than this.
    void Promise.resolve().then(() => {
      this.#isScheduled = false;
      this.#isBatching ||= this.#changes > promptChangesMax;
      this.flush();
    });
  }

  readonly logChanged = (change: LogChange): void => {
    const last = this.#logChanges.at(-1);
    if (last?.kind === 'received' && change.kind === 'received' && change.from === last.to + 1)
      this.#logChanges.splice(-1, 1, { ...last, to: change.to });
    else this.#logChanges.push(change);
    this.reportSoon();
  };

  /** Call before a status report, so that a member is not seen to have caught up before its entries are counted. */
  flushLogChanges(): void {
    if (this.#logChanges.length > 0) this.flush();
  }

  flush(record?: TrafficReport['record']): void {
    const report = this.#report(record);
    const count = report.connections.length + report.logChanges.length + report.writes.length;
    const isEmpty = count === 0 && record === undefined && report.unconfirmed === undefined;
    if (isEmpty && report.isBatching === this.#wasBatching) return;
    this.#wasBatching = report.isBatching;
    const { send, afterReplies } = this.#options;
    if (afterReplies === undefined || report.writes.length === 0) {
      send(report);
      return;
    }
    send({ ...report, replies: 'unsent' });
    const nothing = { member: report.member, connections: [], writes: new Uint8Array(), logChanges: [] };
    afterReplies(() =>
      send({ ...nothing, atMs: this.nowMs(), isBatching: this.#wasBatching, replies: 'sent' }),
    );
  }

  #report(record: TrafficReport['record']): TrafficReport {
    const nowMs = this.nowMs();
    const atMs = this.#resumedAtMs ?? nowMs;
    this.#resumedAtMs = null;
    for (const connection of take(this.#deferred, promptChangesMax)) {
      this.#deferred.delete(connection);
      connection.markChanged();
    }
    const connections = [...this.#active].flatMap((connection) => {
      if (!connection.isAwaiting) this.#active.delete(connection);
      const report = connection.takeReport(nowMs);
      if (report !== null) this.#deferred.delete(connection);
      return report ?? [];
    });
    return {
      member: this.#options.member,
      atMs,
      connections,
      ...(this.#unconfirmed.length > 0 && { unconfirmed: this.#unconfirmed.splice(0) }),
      writes: this.writes.take(),
      logChanges: this.#logChanges.splice(0),
      isBatching: this.#isBatching,
      ...(record && { record }),
    };
  }
}
