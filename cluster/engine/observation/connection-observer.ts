/**
 * Follows the packets of one client connection, on the client's side of any injected fault, so it reports what the
 * client has received. It changes nothing, and leaves a malformed packet to the server, which rejects it.
 */

import { int32At } from '#base/frames.ts';
import type { EndReason } from '#base/request-kinds.ts';
import { zkErrorCodes } from '#engine/store/errors.ts';
import { decodeConnectRequest } from '#engine/store/wire/connect.ts';
import {
  type ClientRole,
  decodeConnectResponse,
  exactSessionIdOf,
  renewalTimeoutMs,
  resumedSessionId,
  roleOf,
} from '#engine/store/wire/connect-client.ts';
import { opcodes, reservedXids } from '#engine/store/wire/opcodes.ts';
import { decodeFrame } from '#engine/store/wire/packet.ts';
import { DelayedWriteReply } from '#engine/store/wire/reply.ts';
import { decodeRequest } from '#engine/store/wire/request.ts';
import { readWatchEvent } from '#engine/store/wire/watch-event.ts';
import { ClientLabel } from './client-label.ts';
import { ConnectionRecord } from './connection-record.ts';
import { errorCodeOf, replyHeaderBytes } from './exchange.ts';
import { FrameScanner, frameSize } from './frame-scanner.ts';
import { type PendingRequest, PendingRequests } from './pending-requests.ts';
import type { Reply, RequestRecorder } from './request-recorder.ts';
import { countOverlaps, type TracedRequest, traceRequest } from './traced-requests.ts';
import { type ConnectionReport, notableWaitMs, type WaitStart } from './traffic-report.ts';
import { WatchedPaths } from './watched-paths.ts';
import { recordWrite } from './write-packets.ts';
import { type Field, WriteCursor, WriteRecorder, writeKinds } from './write-records.ts';

export interface ObserverHost {
  readonly writes: WriteRecorder;
  readonly requests: RequestRecorder;
  nowMs(): number;
  /** When the bytes that are being read now have arrived. */
  arrival(): WaitStart;
  /** The connection has a request outstanding, or something to report. */
  activate(connection: ConnectionObserver): void;
  /** The watches or the number of writes of the connection have changed. Under load, that is reported later. */
  defer(connection: ConnectionObserver): void;
  refused(address: string, reason: EndReason): void;
  addUnconfirmed(connection: ConnectionReport): void;
  /** A write of this epoch is being acknowledged. */
  acknowledged(epoch: number): void;
  /** Something has happened that must not be lost if the process is killed. */
  reportSoon(): void;
}

/** Lets a test or a fault see each reply before the client does. */
interface ReplyGate {
  /** The requests are classified, and reported one by one. */
  readonly isTraced: boolean;
  /** Whether the client receives neither this reply nor any later packet. `answered` needs `isTraced`. */
  withholds(reply: {
    readonly answered: Pick<TracedRequest, 'kind' | 'path'> | null;
    readonly writtenPaths: readonly string[];
  }): boolean;
}

interface Client {
  readonly role: ClientRole;
  /** The decimal id of the session that it has, or has asked to resume. */
  readonly sessionId: string | null;
  readonly requestedTimeoutMs: number;
}

/** The field is the id as the server encodes it. */
interface Session extends Client, Field {
  readonly sessionId: string;
  readonly password: Uint8Array;
  readonly openedAtMs: number;
  readonly timeoutMs: number;
}

/** A connection only moves down this list. Only an `open` or a `closed` one is reported. */
type Phase =
  /** No byte has arrived, and then no complete connect request. */
  | { readonly kind: 'new' | 'framed'; readonly client: null }
  | { readonly kind: 'connecting'; readonly client: Client }
  /** The client may have abandoned the handshake. The first request, or `confirmationMs` without a close, confirms it. */
  | { readonly kind: 'unconfirmed'; readonly client: Session; readonly isSlow: boolean }
  | { readonly kind: 'open'; readonly client: Session }
  /** It has no session of the ensemble, so only its requests are recorded. */
  | { readonly kind: 'readOnly'; readonly client: Client }
  | { readonly kind: 'closed'; readonly client: Session; readonly atMs: number; readonly heardAtMs: number }
  /** It has begun a TLS handshake, and the server has not answered. */
  | { readonly kind: 'tls'; readonly client: null }
  /** A four-letter word, TLS, a refused session, or a connection that ended before it was `open`. */
  | { readonly kind: 'ignored'; readonly client: Client | null };

/** What the next report adds. Each item is reported exactly once. */
interface Unreported {
  hasChanged: boolean;
  /** The acknowledged writes. Their records are in the host's recorder, which the same report empties. */
  writes: number;
  /** The records of the writes of a withheld reply, which do not count as acknowledged. */
  lostReply: Uint8Array | null;
  readonly requests: TracedRequest[];
}

const nothingUnreported = (): Unreported => ({ hasChanged: false, writes: 0, lostReply: null, requests: [] });

/** A client waits for each server for an equal share of its session timeout, which can be 4 s for seven members. */
const slowHandshakeMs = 500;
/** The close of a connection that its client has given up is read within this time after the handshake. */
const confirmationMs = 1_000;
const requestHeaderBytes = 8;
const tlsHandshakeByte = 0x16;
const requestBytesMax = 16 * 1024 * 1024;
const replyBytesMax = 1024 * 1024;
const tracedPerReportMax = 50_000;
/** A traced request is compared with this many of the unanswered requests that follow it. */
const overlapsMax = 4;

export class ConnectionObserver {
  gate: ReplyGate | null = null;
  readonly #host: ObserverHost;
  readonly #address: string;
  readonly #requests = new FrameScanner(requestBytesMax, (bytes, start, end) =>
    this.#request(bytes, start, end),
  );
  readonly #replies = new FrameScanner(replyBytesMax, (bytes, start, end) => this.#reply(bytes, start, end));
  /** While it has a request, the host keeps this connection active, and so asks it for reports. */
  readonly #pending = new PendingRequests();
  readonly #watches = new WatchedPaths();
  readonly #label = new ClientLabel();
  readonly #record: ConnectionRecord;
  #phase: Phase = { kind: 'new', client: null };
  #unreported = nothingUnreported();
  /** When the last bytes of the client, or its close, arrived. */
  #arrival: WaitStart = { fromMs: 0, isUpperBound: false };
  /** The `waiting` of the last report. */
  #reportedWaiting: WaitStart | null = null;
  /** The client has asked to end its session. It is never reset. */
  #isClosing = false;
  #closingZxid: number | null = null;
  #cutAtMs: number | null = null;
  /** Once a reply is withheld: how many bytes of its chunk precede it. Its request stays pending for good. */
  #bytesBeforeWithheld: number | null = null;

  constructor(address: string, host: ObserverHost) {
    this.#address = address;
    this.#host = host;
    this.#record = new ConnectionRecord(host.requests, () => ({
      session: this.sessionId,
      role: this.#phase.client?.role ?? 'application',
      address,
    }));
  }

  get sessionId(): string | null {
    return this.#phase.client?.sessionId ?? null;
  }

  /** False until the handshake has shown who the client is. */
  get isApplication(): boolean {
    return this.#phase.client?.role === 'application';
  }

  /** Time alone can give it something to report. */
  get isAwaiting(): boolean {
    return this.#phase.kind === 'unconfirmed' || (this.#pending.oldest !== null && this.#isFollowed);
  }

  get #isFollowed(): boolean {
    const { kind } = this.#phase;
    return kind !== 'ignored' && kind !== 'closed' && kind !== 'tls';
  }

  fromClient(bytes: Uint8Array): void {
    // A frame's length prefix starts with a zero byte; a four-letter word and a TLS handshake do not.
    if (this.#phase.kind === 'new')
      this.#phase = {
        kind: bytes[0] === 0 ? 'framed' : bytes[0] === tlsHandshakeByte ? 'tls' : 'ignored',
        client: null,
      };
    if (!this.#isFollowed) return;
    this.#arrival = this.#host.arrival();
    this.#record.arrived();
    this.#requests.push(bytes);
  }

  /** Returns the number of bytes that the client receives. It is less than the chunk only because of the gate. */
  toClient(bytes: Uint8Array): number {
    if (this.#bytesBeforeWithheld !== null) return 0;
    if (this.#phase.kind === 'tls') this.#phase = { kind: 'ignored', client: null };
    if (this.#isFollowed) this.#replies.push(bytes instanceof DelayedWriteReply ? bytes.withOwnZxid : bytes);
    return this.#bytesBeforeWithheld ?? bytes.length;
  }

  closed(reason: EndReason): void {
    const phase = this.#phase;
    if (phase.kind === 'tls') this.#host.refused(this.#address, 'tls');
    if (this.#isFollowed && phase.client !== null && phase.client.requestedTimeoutMs !== renewalTimeoutMs)
      this.#record.closed(this.#unanswered(), this.#isClosing ? null : reason);
    // If the server closes the connection after a fast handshake, the client is assumed to have received the response.
    const wasUsable = phase.kind === 'unconfirmed' && !phase.isSlow && reason !== 'closedByClient';
    if (phase.kind === 'unconfirmed' && !wasUsable)
      this.#host.addUnconfirmed({ ...this.#describe(phase.client), closedAtMs: this.#host.nowMs() });
    if (phase.kind === 'open' || wasUsable) {
      this.#phase = {
        kind: 'closed',
        client: phase.client,
        atMs: this.#host.nowMs(),
        heardAtMs: this.#arrival.fromMs,
      };
      this.#arrival = this.#host.arrival();
      this.#changed();
    } else if (phase.kind !== 'closed') this.#phase = { kind: 'ignored', client: phase.client };
  }

  *#unanswered(): Iterable<PendingRequest> {
    for (let request = this.#pending.oldest; request !== null; request = request.next) yield request;
    // A server closes the connection as soon as it has read the length of a request that is too large.
    const { unfinished } = this.#requests;
    if (unfinished !== null && unfinished.length >= requestHeaderBytes)
      yield this.#pendingOf(unfinished, 0, unfinished.length);
  }

  #pendingOf(bytes: Uint8Array, start: number, end: number): PendingRequest {
    const { received } = this.#record;
    return {
      arrival: this.#arrival,
      received,
      size: frameSize(bytes, start, end),
      bytes,
      start,
      end,
      next: null,
    };
  }

  /** A fault of the member's client links has cut this connection, or no longer does. */
  setCut(isCut: boolean): void {
    if (isCut === (this.#cutAtMs !== null) || !this.#isFollowed) return;
    this.#cutAtMs = isCut ? this.#host.nowMs() : null;
    this.#changed();
  }

  /** Makes the next report include the deferred changes. */
  markChanged(): void {
    this.#host.activate(this);
    this.#unreported.hasChanged = true;
  }

  /** Returns null if nothing has changed since the last report. */
  takeReport(nowMs: number): ConnectionReport | null {
    if (this.#phase.kind === 'unconfirmed' && nowMs - this.#phase.client.openedAtMs >= confirmationMs) {
      this.#phase = { kind: 'open', client: this.#phase.client };
      this.#unreported.hasChanged = true;
    }
    const phase = this.#phase;
    if (phase.kind !== 'open' && phase.kind !== 'closed') return null;
    const oldest = this.#pending.oldest?.arrival ?? null;
    const overdue = oldest !== null && nowMs - oldest.fromMs >= notableWaitMs ? oldest : null;
    const waiting = phase.kind === 'closed' ? (oldest ?? this.#arrival) : overdue;
    const { hasChanged, writes, lostReply, requests } = this.#unreported;
    if (!hasChanged && waiting === this.#reportedWaiting) return null;
    this.#unreported = nothingUnreported();
    this.#reportedWaiting = waiting;
    const watchChanges = this.#watches.takeChanges();
    const fired = this.#watches.takeFired();
    return {
      ...this.#describe(phase.client),
      ...(phase.kind === 'closed' && { closedAtMs: phase.atMs, heardAtMs: phase.heardAtMs }),
      waiting,
      waited: this.#pending.takeWait(),
      writes,
      watchChanges: phase.client.role === 'application' ? watchChanges : [],
      ...(fired.length > 0 && { fired }),
      ...(this.#closingZxid !== null && { closingZxid: this.#closingZxid }),
      lostReply,
      ...(requests.length > 0 && { requests }),
    };
  }

  /** The report of an open connection on which nothing has happened. */
  #describe({
    sessionId,
    password,
    role,
    openedAtMs,
    timeoutMs,
    requestedTimeoutMs,
  }: Session): ConnectionReport {
    return {
      session: sessionId,
      password,
      address: this.#address,
      role,
      label: this.#label.text,
      openedAtMs,
      timeoutMs,
      ...(requestedTimeoutMs > timeoutMs && { requestedTimeoutMs }),
      closedAtMs: null,
      cutAtMs: this.#cutAtMs,
      isClosing: this.#isClosing,
      waiting: null,
      waited: null,
      writes: 0,
      watches: this.#watches.summary,
      watchChanges: [],
      lostReply: null,
    };
  }

  #changed(): void {
    this.markChanged();
    this.#host.reportSoon();
  }

  #request(bytes: Uint8Array, start: number, end: number): void {
    const phase = this.#phase;
    if (phase.kind === 'framed') {
      this.#phase = { kind: 'connecting', client: clientOf(bytes.subarray(start, end)) };
      this.#record.connecting(bytes.subarray(start, end));
      return;
    }
    if (phase.kind === 'unconfirmed') {
      this.#phase = { kind: 'open', client: phase.client };
      this.#changed();
    }
    const opcode = int32At(bytes, start + 4);
    if (opcode === opcodes.ping) return;
    const request = this.#pendingOf(bytes, start, end);
    // The responses to these requests can overtake others.
    if (opcode === opcodes.auth || opcode === opcodes.sasl) {
      this.#record.loggingIn(request);
      return;
    }
    if (this.#pending.oldest === null) this.#host.activate(this);
    this.#pending.add(request);
    // Restored watches can fire before the response.
    if (opcode === opcodes.setWatches || opcode === opcodes.setWatches2) this.#changeWatches(request);
    if (opcode !== opcodes.closeSession) return;
    this.#isClosing = true;
    this.#changed();
  }

  #reply(bytes: Uint8Array, start: number, end: number): void {
    const phase = this.#phase;
    if (phase.kind === 'connecting') this.#open(bytes.subarray(start, end), phase.client);
    if ((phase.kind !== 'open' && phase.kind !== 'readOnly') || this.#bytesBeforeWithheld !== null) return;
    const xid = int32At(bytes, start);
    const request = this.#pending.oldest;
    const reply = { bytes, at: start, end, size: frameSize(bytes, start, end) };
    if (request !== null && xid === int32At(request.bytes, request.start)) {
      const { gate } = this;
      const session = phase.kind === 'open' ? phase.client : null;
      if (
        gate !== null &&
        session !== null &&
        this.#isWithheld(gate, { request, reply: bytes.subarray(start, end) }, session)
      )
        return;
      if (this.#pending.answer(request, this.#host)) this.#changed();
      this.#record.answered(request, reply);
      if (session !== null) this.#answered(request, reply, session);
    } else if (xid === reservedXids.watchEvent) this.#notified(reply);
    else this.#record.answeredOutOfOrder(xid, reply);
  }

  #notified(reply: Reply): void {
    const event = decodeFrame(reply.bytes.subarray(reply.at + replyHeaderBytes, reply.end), readWatchEvent);
    if (!event.ok) return;
    const afterZxid = this.#record.seenZxid;
    this.#record.notified(event.value, reply);
    this.#watches.fired(event.value, this.isApplication ? { atMs: this.#host.nowMs(), afterZxid } : null);
    this.#host.defer(this);
  }

  #open(frame: Uint8Array, client: Client): void {
    const hello = decodeConnectResponse(frame);
    const isRenewal = client.requestedTimeoutMs === renewalTimeoutMs;
    const isGranted = hello.ok && hello.value.timeoutMs > 0;
    if (!isRenewal) this.#record.connected(hello.ok ? hello.value : null, frame.length);
    if (!hello.ok || !isGranted || isRenewal) {
      this.#phase = { kind: 'ignored', client };
      return;
    }
    if (hello.value.readOnly) {
      this.#phase = { kind: 'readOnly', client };
      return;
    }
    const { session, timeoutMs } = hello.value;
    const openedAtMs = this.#host.nowMs();
    const opened = {
      role: client.role,
      requestedTimeoutMs: client.requestedTimeoutMs,
      sessionId: String(exactSessionIdOf(session)),
      password: Uint8Array.from(session.password),
      bytes: Uint8Array.from(session.id),
      at: 0,
      openedAtMs,
      timeoutMs,
    };
    const isSlow = openedAtMs - this.#arrival.fromMs >= slowHandshakeMs;
    const isResumed = client.sessionId !== null;
    const isUnconfirmed = this.#pending.oldest === null && (isSlow || isResumed);
    this.#phase = isUnconfirmed
      ? { kind: 'unconfirmed', client: opened, isSlow }
      : { kind: 'open', client: opened };
    this.#host.activate(this);
    if (isResumed) this.#host.addUnconfirmed(this.#describe(opened));
    if (!isUnconfirmed) this.#changed();
  }

  #isWithheld(
    gate: ReplyGate,
    { request, reply }: { readonly request: PendingRequest; readonly reply: Uint8Array },
    session: Session,
  ): boolean {
    const traced = gate.isTraced ? traceRequest(packetOf(request), reply) : null;
    const recorder = new WriteRecorder();
    if (errorCodeOf({ bytes: reply, at: 0 }) === zkErrorCodes.ok)
      recordWrite(recorder, { request: fieldOf(request), reply: { bytes: reply, at: 0 }, session });
    const records = recorder.take();
    const writtenPaths: string[] = [];
    for (const write = new WriteCursor(records); write.next(); ) writtenPaths.push(write.path);
    const answered = traced?.outcome === 'answered' ? traced : null;
    const { requests } = this.#unreported;
    if (!gate.withholds({ answered, writtenPaths })) {
      if (traced === null) return false;
      const overlaps = countOverlaps(packetOf(request), packetsAfter(request));
      if (requests.length < tracedPerReportMax)
        requests.push(overlaps > 0 ? { ...traced, overlaps } : traced);
      this.#host.defer(this);
      return false;
    }
    if (traced !== null) requests.push({ ...traced, outcome: 'lost' });
    this.#unreported.lostReply = records;
    this.#bytesBeforeWithheld = Math.max(0, this.#replies.frameAt);
    this.#changed();
    return true;
  }

  #answered(request: PendingRequest, reply: Field, session: Session): void {
    const opcode = int32At(request.bytes, request.start + 4);
    const error = errorCodeOf(reply);
    if (error !== zkErrorCodes.ok) {
      if (error === zkErrorCodes.noNode && opcode === opcodes.exists && setsWatch(request))
        this.#changeWatches(request, true);
      return;
    }
    switch (opcode) {
      case opcodes.exists:
      case opcodes.getData:
      case opcodes.getChildren:
      case opcodes.getChildren2:
        if (setsWatch(request)) this.#changeWatches(request);
        return;
      case opcodes.closeSession:
        this.#closingZxid = this.#record.seenZxid;
        return;
      case opcodes.addWatch:
      case opcodes.checkWatches:
      case opcodes.removeWatches:
        this.#changeWatches(request);
        return;
      default: {
        const kind = recordWrite(this.#host.writes, { request: fieldOf(request), reply, session });
        if (kind === null) return;
        if (kind === writeKinds.createEphemeral) this.#label.inspect(packetOf(request));
        this.#unreported.writes += 1;
        this.#host.defer(this);
        this.#host.acknowledged(int32At(reply.bytes, reply.at + 4));
      }
    }
  }

  #changeWatches(request: PendingRequest, isMissing = false): void {
    const decoded = decodeRequest(packetOf(request));
    if (decoded.ok) this.#watches.apply(decoded.value.request, isMissing);
    this.#host.defer(this);
  }
}

const packetOf = ({ bytes, start, end }: PendingRequest): Uint8Array => bytes.subarray(start, end);
const packetsAfter = ({ next }: PendingRequest, count = overlapsMax): readonly Uint8Array[] =>
  next === null || count === 0 ? [] : [packetOf(next), ...packetsAfter(next, count - 1)];
const fieldOf = ({ bytes, start }: PendingRequest): Field => ({ bytes, at: start });

/** The watch flag is the last field of a read. */
const setsWatch = ({ bytes, end }: PendingRequest): boolean => bytes[end - 1] !== 0;

function clientOf(frame: Uint8Array): Client {
  const hello = decodeConnectRequest(frame);
  return hello.ok
    ? {
        role: roleOf(hello.value.password),
        sessionId: resumedSessionId(frame),
        requestedTimeoutMs: hello.value.timeoutMs,
      }
    : { role: 'application', sessionId: null, requestedTimeoutMs: 0 };
}
