/**
 * Follows the packets of one client connection, on the client's side of any injected fault. It changes nothing, but finds
 * the reply that a fault is to discard. It leaves a malformed packet to the server, which rejects it.
 */

import { int32At } from '../../base/frames.ts';
import { contenderKind } from '../../base/lock-recipes.ts';
import { isWithin, nameOf, parentPath } from '../../base/path.ts';
import { decodeUtf8 } from '../../base/utf8.ts';
import { permits } from '../store/acl.ts';
import { zkErrorCodes } from '../store/errors.ts';
import { permissions } from '../store/records.ts';
import { decodeConnectRequest } from '../store/wire/connect.ts';
import {
  type ClientRole,
  decodeConnectResponse,
  exactSessionIdOf,
  resumedSessionId,
  roleOf,
} from '../store/wire/connect-client.ts';
import { opcodes, reservedXids } from '../store/wire/opcodes.ts';
import { decodeFrame } from '../store/wire/packet.ts';
import { decodeRequest } from '../store/wire/request.ts';
import { readWatchEvent } from '../store/wire/watch-event.ts';
import { FrameScanner } from './frame-scanner.ts';
import { type TracedRequest, traceRequest } from './traced-requests.ts';
import { type ConnectionReport, notableWaitMs, type WaitStart } from './traffic-report.ts';
import { WatchedPaths } from './watched-paths.ts';
import { recordWrite, replyHeaderBytes } from './write-packets.ts';
import { type Field, WriteCursor, WriteRecorder, writeKinds } from './write-records.ts';

export interface ObserverHost {
  readonly writes: WriteRecorder;
  nowMs(): number;
  /** When the bytes that are being read now have arrived. */
  arrival(): WaitStart;
  /** The connection has a request outstanding, or something to report. */
  activate(connection: ConnectionObserver): void;
  /** The watches or the number of writes of the connection have changed. Under load, that is reported later. */
  defer(connection: ConnectionObserver): void;
  /** Something has happened that must not be lost if the process is killed. */
  reportSoon(): void;
}

interface PendingRequest {
  readonly arrival: WaitStart;
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
  next: PendingRequest | null;
}

/** A client's name is looked for in this many of its ephemeral znodes. */
const labelAttemptsMax = 8;
/** A client waits for each server for an equal share of its session timeout, which can be 4 s for seven members. */
const slowHandshakeMs = 500;
const requestBytesMax = 16 * 1024 * 1024;
const replyBytesMax = 1024 * 1024;
const tracedPerReportMax = 50_000;

export class ConnectionObserver {
  /** The decimal id of the session that the client has, or has asked to resume. */
  sessionId: string | null = null;
  /** The client does not receive the reply to its next successful write in this subtree, nor any later packet. */
  losesReplyIn: string | null = null;
  /** The requests of an application are reported one by one. */
  isTraced = false;
  /** Like `losesReplyIn`, for the next answered request of this kind. It needs `isTraced`. */
  losesReplyTo: string | null = null;
  readonly #host: ObserverHost;
  readonly #address: string;
  readonly #requests = new FrameScanner(requestBytesMax, (bytes, start, end) =>
    this.#request(bytes, start, end),
  );
  readonly #replies = new FrameScanner(replyBytesMax, (bytes, start, end) => this.#reply(bytes, start, end));
  readonly #watches = new WatchedPaths();
  #phase: 'fresh' | 'observed' | 'ignored' = 'fresh';
  #role: ClientRole | null = null;
  #session:
    | (Field & {
        readonly id: string;
        readonly password: Uint8Array;
        readonly openedAtMs: number;
        readonly timeoutMs: number;
      })
    | null = null;
  /** The requests without a response, as a linked list. Flow control limits their number. */
  #oldest: PendingRequest | null = null;
  #newest: PendingRequest | null = null;
  #arrival: WaitStart = { fromMs: 0, isUpperBound: false };
  #waited: ConnectionReport['waited'] = null;
  #reportedWaiting: WaitStart | null = null;
  #lostReply: Uint8Array | null = null;
  readonly #traced: TracedRequest[] = [];
  /** The number of bytes of the current chunk that precede the discarded reply. */
  #bytesBeforeLoss: number | null = null;
  #label: string | null = null;
  #labelAttempts = 0;
  #writes = 0;
  #closedAtMs: number | null = null;
  #isClosing = false;
  /** The client may have given up a slow handshake, so that connection counts only once the client uses it. */
  #isUnconfirmed = false;
  #hasChanged = false;

  constructor(address: string, host: ObserverHost) {
    this.#address = address;
    this.#host = host;
  }

  get hasPendingRequests(): boolean {
    return this.#oldest !== null && this.#phase === 'observed';
  }

  /** False until the handshake has shown who the client is. */
  get isApplication(): boolean {
    return this.#role === 'application';
  }

  fromClient(bytes: Uint8Array): void {
    // A frame's length prefix starts with a zero byte; a four-letter word and a TLS handshake do not.
    if (this.#phase === 'fresh') this.#phase = bytes[0] === 0 ? 'observed' : 'ignored';
    if (this.#phase === 'ignored') return;
    this.#arrival = this.#host.arrival();
    this.#requests.push(bytes);
  }

  /** Returns the number of bytes that the client receives. It is less than the chunk only because of a fault. */
  toClient(bytes: Uint8Array): number {
    if (this.#bytesBeforeLoss !== null) return 0;
    if (this.#phase === 'observed') this.#replies.push(bytes);
    return this.#bytesBeforeLoss ?? bytes.length;
  }

  closed(): void {
    this.#phase = 'ignored';
    if (this.#session === null || this.#closedAtMs !== null) return;
    this.#closedAtMs = this.#host.nowMs();
    this.#arrival = this.#host.arrival();
    this.#changed();
  }

  /** Makes the next report include the deferred changes. */
  markChanged(): void {
    this.#host.activate(this);
    this.#hasChanged = true;
  }

  /** Returns null if nothing has changed since the last report. */
  takeReport(nowMs: number): ConnectionReport | null {
    const oldest = this.#oldest?.arrival ?? (this.#closedAtMs === null ? null : this.#arrival);
    const isNotable =
      oldest !== null && (this.#closedAtMs !== null || nowMs - oldest.fromMs >= notableWaitMs);
    const waiting = isNotable ? oldest : null;
    if (this.#session === null || (!this.#hasChanged && waiting === this.#reportedWaiting)) return null;
    const watchChanges = this.#watches.takeChanges();
    const report = {
      session: this.#session.id,
      password: this.#session.password,
      address: this.#address,
      role: this.#role ?? 'application',
      label: this.#label || null,
      openedAtMs: this.#session.openedAtMs,
      timeoutMs: this.#session.timeoutMs,
      closedAtMs: this.#closedAtMs,
      isClosing: this.#isClosing,
      waiting,
      waited: this.#waited,
      writes: this.#writes,
      watches: this.#watches.summary,
      watchChanges: this.#role === 'application' ? watchChanges : [],
      lostReply: this.#lostReply,
      ...(this.#traced.length > 0 && { requests: this.#traced.splice(0) }),
    };
    this.#lostReply = null;
    this.#reportedWaiting = waiting;
    this.#waited = null;
    this.#writes = 0;
    this.#hasChanged = false;
    return report;
  }

  #changed(): void {
    if (this.#isUnconfirmed) return;
    this.markChanged();
    this.#host.reportSoon();
  }

  #request(bytes: Uint8Array, start: number, end: number): void {
    if (this.#role === null) {
      const hello = decodeConnectRequest(bytes.subarray(start, end));
      this.#role = hello.ok ? roleOf(hello.value.password) : 'application';
      if (hello.ok) this.sessionId = resumedSessionId(bytes.subarray(start, end));
      return;
    }
    if (this.#isUnconfirmed) {
      this.#isUnconfirmed = false;
      this.#changed();
    }
    const opcode = int32At(bytes, start + 4);
    // The responses to these requests can overtake others. A client that only sends pings waits for nothing.
    if (opcode === opcodes.ping || opcode === opcodes.auth || opcode === opcodes.sasl) return;
    const request = { arrival: this.#arrival, bytes, start, end, next: null };
    if (this.#newest === null) {
      this.#oldest = request;
      this.#host.activate(this);
    } else this.#newest.next = request;
    this.#newest = request;
    // Restored watches can fire before the response.
    if (opcode === opcodes.setWatches || opcode === opcodes.setWatches2) this.#changeWatches(request);
    if (opcode !== opcodes.closeSession) return;
    this.#isClosing = true;
    this.#changed();
  }

  #reply(bytes: Uint8Array, start: number, end: number): void {
    if (this.#bytesBeforeLoss !== null) return;
    const xid = int32At(bytes, start);
    const request = this.#oldest;
    if (this.#session === null) this.#open(bytes.subarray(start, end));
    else if (request !== null && xid === int32At(request.bytes, request.start)) {
      const error = int32At(bytes, start + replyHeaderBytes - 4);
      if (
        this.losesReplyIn !== null &&
        error === zkErrorCodes.ok &&
        this.#loseReply(request, { bytes, at: start })
      )
        return;
      if (this.isTraced && this.#trace(request, bytes.subarray(start, end))) return;
      this.#oldest = request.next;
      if (request.next === null) this.#newest = null;
      // Of the requests that arrived together, the last one has waited longest.
      if (request.next?.arrival !== request.arrival) this.#measure(request.arrival);
      // A finished request in the old generation would otherwise keep all later ones alive until a full collection.
      request.next = null;
      if (error === zkErrorCodes.ok) this.#succeeded(request, bytes, start);
      else if (
        error === zkErrorCodes.noNode &&
        int32At(request.bytes, request.start + 4) === opcodes.exists &&
        setsWatch(request)
      )
        this.#changeWatches(request, true);
    } else if (xid === reservedXids.watchEvent) {
      const event = decodeFrame(bytes.subarray(start + replyHeaderBytes, end), readWatchEvent);
      if (event.ok) this.#watches.fired(event.value);
      if (!this.#isUnconfirmed) this.#host.defer(this);
    }
  }

  /** Returns whether the reply was discarded. */
  #trace(pending: PendingRequest, reply: Uint8Array): boolean {
    const traced = traceRequest(pending.bytes.subarray(pending.start, pending.end), reply);
    if (traced === null) return false;
    if (traced.kind !== this.losesReplyTo || traced.outcome !== 'answered') {
      if (this.#traced.length < tracedPerReportMax) this.#traced.push(traced);
      this.#host.defer(this);
      return false;
    }
    this.#traced.push({ ...traced, outcome: 'lost' });
    this.#discard(this.#writesOf(pending, { bytes: reply, at: 0 }));
    return true;
  }

  /** Returns whether the reply is the one to discard. */
  #loseReply(pending: PendingRequest, reply: Field): boolean {
    const records = this.#writesOf(pending, reply);
    for (const write = new WriteCursor(records); write.next(); ) {
      if (this.losesReplyIn === null || !isWithin(write.path, this.losesReplyIn)) continue;
      this.#discard(records);
      return true;
    }
    return false;
  }

  /** The request of a discarded reply stays outstanding. */
  #discard(writes: Uint8Array): void {
    this.#lostReply = writes;
    this.#bytesBeforeLoss = Math.max(0, this.#replies.frameAt);
    this.#changed();
  }

  #writesOf(pending: PendingRequest, reply: Field): Uint8Array {
    if (this.#session === null) return new Uint8Array();
    const recorder = new WriteRecorder();
    recordWrite(recorder, {
      request: { bytes: pending.bytes, at: pending.start },
      reply,
      session: this.#session,
    });
    return recorder.take();
  }

  #open(frame: Uint8Array): void {
    const hello = decodeConnectResponse(frame);
    // A read-only connection neither opens nor renews a session of the ensemble.
    if (!hello.ok || hello.value.timeoutMs <= 0 || hello.value.readOnly) {
      this.#phase = 'ignored';
      return;
    }
    const { session } = hello.value;
    const id = String(exactSessionIdOf(session));
    this.sessionId = id;
    this.#session = {
      id,
      password: Uint8Array.from(session.password),
      bytes: Uint8Array.from(session.id),
      at: 0,
      openedAtMs: this.#host.nowMs(),
      timeoutMs: hello.value.timeoutMs,
    };
    this.#isUnconfirmed =
      this.#oldest === null && this.#session.openedAtMs - this.#arrival.fromMs >= slowHandshakeMs;
    this.#changed();
  }

  #measure(arrival: WaitStart): void {
    const toMs = this.#host.nowMs();
    const longestMs = this.#waited === null ? notableWaitMs : this.#waited.toMs - this.#waited.fromMs;
    if (toMs - arrival.fromMs < longestMs) return;
    this.#waited = { ...arrival, toMs };
    this.#changed();
  }

  #succeeded(request: PendingRequest, bytes: Uint8Array, start: number): void {
    const opcode = int32At(request.bytes, request.start + 4);
    switch (opcode) {
      case opcodes.exists:
      case opcodes.getData:
      case opcodes.getChildren:
      case opcodes.getChildren2:
        if (setsWatch(request)) this.#changeWatches(request);
        return;
      case opcodes.addWatch:
      case opcodes.checkWatches:
      case opcodes.removeWatches:
        this.#changeWatches(request);
        return;
      default:
        this.#recordWrite(request, { bytes, at: start });
    }
  }

  #recordWrite(pending: PendingRequest, reply: Field): void {
    const session = this.#session;
    const request = { bytes: pending.bytes, at: pending.start };
    const kind = session && recordWrite(this.#host.writes, { request, reply, session });
    if (kind === null) return;
    if (
      kind === writeKinds.createEphemeral &&
      this.#label === null &&
      this.#labelAttempts < labelAttemptsMax
    ) {
      this.#labelAttempts += 1;
      this.#label = lockIdentifier(pending);
    }
    this.#writes += 1;
    this.#host.defer(this);
  }

  #changeWatches({ bytes, start, end }: PendingRequest, isMissing = false): void {
    const decoded = decodeRequest(bytes.subarray(start, end));
    if (decoded.ok) this.#watches.apply(decoded.value.request, isMissing);
    this.#host.defer(this);
  }
}

/** The watch flag is the last field of a read. */
const setsWatch = ({ bytes, end }: PendingRequest): boolean => bytes[end - 1] !== 0;

/** Null unless the request joins a lock or an election. The result is empty if its data is no short public text. */
function lockIdentifier({ bytes, start, end }: PendingRequest): string | null {
  const decoded = decodeRequest(bytes.subarray(start, end));
  if (!decoded.ok || decoded.value.request.kind !== 'create') return null;
  const { path, data, acl } = decoded.value.request;
  if (contenderKind(parentPath(path), `${nameOf(path)}0000000000`) === null) return null;
  const text = permits(acl, permissions.read, []) ? decodeUtf8(data) : '';
  return /^[^\p{C}\ufffd]{1,80}$/u.test(text) ? text : '';
}
