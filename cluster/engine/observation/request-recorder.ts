/**
 * Records the requests of a member's connections. Each is either listed or counted, exactly once. A connection has an
 * allowance of rows for its successes and another for its failures, so the cost does not grow with the load.
 */

import { int32At } from '#base/frames.ts';
import { isFailure } from '#base/request-kinds.ts';
import { zkErrorCodes } from '#engine/store/errors.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { decodeRequest } from '#engine/store/wire/request.ts';
import {
  describeExchange,
  describeUndecoded,
  type Exchange,
  errorCodeOf,
  hasFailed,
  shortened,
  zxidAt,
} from './exchange.ts';
import type { PendingRequest } from './pending-requests.ts';
import { RepeatedRequest, type RequestRun } from './repeated-request.ts';
import { Tallies, tallyOf } from './tallies.ts';
import type { RequestOrigin, RequestReport } from './traffic-report.ts';
import type { Field } from './write-records.ts';

const rowsPerSecondMax = 100;
/** The connections that are active share this number. */
const memberRowsPerSecond = 1_000;
/** A quiet connection saves its allowance for this long. */
const burstSeconds = 3;
const burstRowsMin = 5;
const repeatedMax = 8;
const runLengthMax = 32;
/** A connection with more counted requests in one report gets this share of its rows for successes. */
const saturation = { requests: 200, share: 0.1 };

interface Run extends RequestRun {
  readonly repeated: RepeatedRequest;
}

/** The frame starts at the field, and is cut at `end` if it is very large. */
export interface Reply extends Field {
  readonly end: number;
  readonly size: number;
}

export class RequestRecorder {
  readonly monotonicMs: () => number;
  rowsPerSecond = rowsPerSecondMax;
  readonly active = new Set<ConnectionRequests>();

  constructor(monotonicMs: () => number) {
    this.monotonicMs = monotonicMs;
  }

  take(): readonly RequestReport[] {
    const reports = [...this.active].map((connection) => connection.take());
    this.active.clear();
    const busy = reports.filter(({ listed, counted }) => listed.length + counted.length > 0);
    this.rowsPerSecond = Math.min(rowsPerSecondMax, memberRowsPerSecond / Math.max(1, busy.length));
    return reports;
  }
}

export class ConnectionRequests {
  readonly #recorder: RequestRecorder;
  readonly #origin: () => RequestOrigin;
  #isActive = false;
  #listed: Exchange[] = [];
  #counted: Tallies | null = null;
  #repeated: RepeatedRequest[] = [];
  #pings = 0;
  /** The rows that are left for successes and for failures, and when they were last replenished. */
  #successRows = Number.POSITIVE_INFINITY;
  #failureRows = Number.POSITIVE_INFINITY;
  #replenishedAtMs = 0;
  /** The last report has counted so many requests that further rows would only be a sample. */
  #isSaturated = false;
  /** The run of counted replies that share a reading of the clock. */
  #run: Run | null = null;

  constructor(recorder: RequestRecorder, origin: () => RequestOrigin) {
    this.#recorder = recorder;
    this.#origin = origin;
  }

  pinged(): void {
    this.#activate();
    this.#pings += 1;
  }

  /** `isNewState` means that the zxid of the reply differs from that of the one before. */
  answered(request: PendingRequest, reply: Reply, isNewState: boolean): void {
    const errorCode = errorCodeOf(reply);
    const run = this.#run;
    // Requests that have arrived together, and are answered from one state of the tree, are answered together.
    const continues =
      run !== null && !isNewState && run.received === request.received && run.count < runLengthMax;
    if (continues && run.repeated.matches(request, errorCode)) {
      run.count += 1;
      run.requestBytes += request.size;
      run.replyBytes += reply.size;
    } else this.#answeredAlone(request, reply, errorCode);
  }

  #answeredAlone(request: PendingRequest, reply: Reply, errorCode: number): void {
    this.#endRun();
    this.#activate();
    const nowMs = this.#recorder.monotonicMs();
    const opcode = int32At(request.bytes, request.start + 4);
    const rowsLeft = hasFailed(opcode, reply) ? this.#failureRows : this.#successRows;
    if (rowsLeft >= 1 || opcode === opcodes.multiRead) {
      this.add(exchangeOf(request, reply, nowMs));
      return;
    }
    for (const repeated of this.#repeated) {
      if (!repeated.matches(request, errorCode)) continue;
      const { received, size } = request;
      this.#run = {
        repeated,
        received,
        answeredMs: nowMs,
        count: 1,
        requestBytes: size,
        replyBytes: reply.size,
      };
      return;
    }
    const exchange = exchangeOf(request, reply, nowMs);
    const repeated =
      this.#repeated.length < repeatedMax ? RepeatedRequest.of(request, exchange, errorCode) : null;
    if (repeated === null) this.add(exchange);
    else this.#repeated.push(repeated);
  }

  #endRun(): void {
    this.#run?.repeated.count(this.#run);
    this.#run = null;
  }

  /** The connection has ended, and the client has no reply. */
  abandoned(request: PendingRequest): void {
    this.add(exchangeOf(request, null, this.#recorder.monotonicMs()));
  }

  add(whole: Exchange): void {
    this.#activate();
    const exchange = shortened(whole);
    const hasFailure = isFailure(exchange.result);
    // A connection has only a few rows about itself, and they explain its other rows.
    const isLifecycle = lifecycle.has(exchange.operation);
    if (!isLifecycle && (hasFailure ? this.#failureRows : this.#successRows) < 1) {
      this.#counted ??= new Tallies();
      this.#counted.add(tallyOf(exchange));
      return;
    }
    const rows = 1 + (exchange.parts?.length ?? 0) / 4;
    if (hasFailure) this.#failureRows -= rows;
    else this.#successRows -= rows;
    this.#listed.push(exchange);
  }

  take(): RequestReport {
    this.#endRun();
    const report = {
      ...this.#origin(),
      listed: this.#listed,
      counted: [...this.#repeated.map(({ tally }) => tally), ...(this.#counted?.all ?? [])],
      pings: this.#pings,
    };
    this.#isSaturated = report.counted.reduce((sum, { count }) => sum + count, 0) > saturation.requests;
    this.#isActive = false;
    this.#listed = [];
    this.#counted = null;
    this.#repeated = [];
    this.#pings = 0;
    return report;
  }

  #activate(): void {
    if (this.#isActive) return;
    this.#isActive = true;
    const { active, monotonicMs, rowsPerSecond } = this.#recorder;
    active.add(this);
    const nowMs = monotonicMs();
    const earned = (rowsPerSecond * (nowMs - this.#replenishedAtMs)) / 1_000;
    const rowsMax = Math.max(
      burstRowsMin,
      burstSeconds * Math.min(rowsPerSecond, memberRowsPerSecond / active.size),
    );
    this.#successRows = Math.min(
      rowsMax,
      this.#successRows + earned * (this.#isSaturated ? saturation.share : 1),
    );
    this.#failureRows = Math.min(rowsMax, this.#failureRows + earned);
    this.#replenishedAtMs = nowMs;
  }
}

const lifecycle: ReadonlySet<Exchange['operation']> = new Set([
  'createSession',
  'reconnect',
  'closeSession',
  'disconnect',
]);

function exchangeOf(request: PendingRequest, reply: Reply | null, nowMs: number): Exchange {
  const { bytes, start, end, received, size } = request;
  const packet = bytes.subarray(start, end);
  // Decoding a malformed request throws, which is too slow for a flood of them.
  const isMalformed = reply !== null && errorCodeOf(reply) === zkErrorCodes.marshallingError;
  const decoded = isMalformed ? null : decodeRequest(packet);
  const response = reply?.bytes.subarray(reply.at, reply.end) ?? null;
  const zxid = reply === null ? 0 : zxidAt(reply.bytes, reply.at + 4);
  const described = decoded?.ok
    ? describeExchange(decoded.value.request, response)
    : describeUndecoded(packet, response);
  // Spreading the description into a literal takes several times as long as decoding the request.
  const exchange = Object.assign(described, {
    atMs: received.atMs,
    durationMs: nowMs - received.atMs,
    requestBytes: size,
    replyBytes: reply?.size ?? 0,
    xid: int32At(bytes, start),
  });
  return zxid > 0 ? Object.assign(exchange, { zxid }) : exchange;
}
