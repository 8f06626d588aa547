/**
 * A client connection: either a four-letter word, or a handshake followed by requests, which
 * `SessionRequests` handles. Modelled on ZooKeeper's NIOServerCnxn.
 */

import { createFrameSplitter, type FrameSplitter } from '#base/frames.ts';
import { hex, type SessionId, sessionId } from '#base/ids.ts';
import { clientsUnsentBytesMax, clientUnsentBytesForPause, clientUnsentBytesMax } from '#base/limits.ts';
import type { EndReason } from '#base/request-kinds.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import type { FourLetterRequest } from '#engine/store/admin/four-letter-words.ts';
import { type ConnectionPrefix, parseConnectionPrefix } from '#engine/store/admin/four-letter-words.ts';
import type { ClientConnectionInfo } from '#engine/store/admin/server-info.ts';
import { textBlocks } from '#engine/store/admin/text-blocks.ts';
import type { Acl } from '#engine/store/records.ts';
import type { ConnectResponse } from '#engine/store/requests.ts';
import { decodeConnectRequest, encodeConnectResponse } from '#engine/store/wire/connect.ts';
import { SessionLease } from '../sessions/session-lease.ts';
import type { ConnectionHost, SessionConnection } from './connection-host.ts';
import { type ConnectResult, expiredResponse, processConnect } from './handshake.ts';
import { SessionRequests } from './session-requests.ts';

const unsentBytesMax = 64 * 1024;

/** Streams the response to a four-letter word with backpressure, because it can be large. */
class TextResponse {
  readonly #link: ClientLink;
  readonly #blocks: Iterator<string>;

  constructor(link: ClientLink, text: Iterable<string>) {
    this.#link = link;
    this.#blocks = textBlocks(text)[Symbol.iterator]();
  }

  /** Sends until the buffer is full. Returns true when the response is complete. */
  send(): boolean {
    while (this.#link.unsentBytes < unsentBytesMax) {
      const block = this.#blocks.next();
      if (block.done === true) return true;
      this.#link.send(encodeUtf8(block.value));
    }
    return false;
  }
}

/** Buffers a connection's first bytes until they identify a four-letter word or a frame. */
class FirstBytes {
  #bytes = new Uint8Array(0);

  get bytes(): Uint8Array {
    return this.#bytes;
  }

  push(bytes: Uint8Array): ConnectionPrefix {
    const joined = new Uint8Array(this.#bytes.length + bytes.length);
    joined.set(this.#bytes);
    joined.set(bytes, this.#bytes.length);
    this.#bytes = joined;
    return parseConnectionPrefix(joined);
  }
}

/** Also limits the time to read the response to a four-letter word. */
export const handshakeTimeoutMs = 10_000;

const noSession = sessionId(0);

type Phase =
  /** Too few bytes have arrived to distinguish a four-letter word from a frame. */
  | { readonly kind: 'fresh'; readonly first: FirstBytes }
  | { readonly kind: 'word'; readonly response: TextResponse }
  | { readonly kind: 'handshake' }
  /** Waiting for the entry that creates or resumes the session to be applied. */
  | { readonly kind: 'joining'; readonly session: SessionId; readonly submittedAtMs: number }
  | { readonly kind: 'open'; readonly requests: SessionRequests }
  | { readonly kind: 'closed' };

export class ClientConnection implements ClientHandler, SessionConnection {
  readonly #link: ClientLink;
  readonly #host: ConnectionHost;
  readonly #splitter: FrameSplitter;
  readonly #openedMs: number;
  #phase: Phase = { kind: 'fresh', first: new FirstBytes() };
  #session: SessionId = noSession;
  #timeoutMs = 0;
  #lease: SessionLease | null = null;
  #frames: Uint8Array[] = [];
  #nextFrame = 0;
  #paused = false;
  #processing = false;
  #received = 0;
  #receivedSincePoll = 0;
  #sent = 0;
  #unsentBytesMax = clientUnsentBytesMax;

  constructor(link: ClientLink, host: ConnectionHost) {
    this.#link = link;
    this.#host = host;
    this.#splitter = createFrameSplitter({ frameBytesMax: host.limits.packetBytesMax });
    this.#openedMs = host.clock.monotonicMs();
    if (link.certificateSubject === null) host.vitals.plainConnections += 1;
  }

  get session(): SessionId {
    return this.#session;
  }

  get lease(): SessionLease | null {
    return this.#lease;
  }

  /** A session must not expire while the entry that resumes it is being committed. */
  checkLease(nowMs: number): SessionId | null {
    if (this.#phase.kind === 'joining') return this.#phase.session === noSession ? null : this.#phase.session;
    const state = this.#lease?.check(nowMs);
    if (state === 'lapsed') this.#drop('leaseLapsed', this.#timeoutMs);
    return state === 'renew' ? this.#session : null;
  }

  get isOpen(): boolean {
    return this.#phase.kind !== 'closed';
  }

  get readOnly(): boolean {
    return this.#phase.kind === 'open' && this.#phase.requests.readOnly;
  }

  get congested(): boolean {
    return this.#link.unsentBytes >= clientUnsentBytesForPause;
  }

  get unsentBytes(): number {
    return this.#link.unsentBytes;
  }

  takeReceived(): number {
    const received = this.#receivedSincePoll;
    this.#receivedSincePoll = 0;
    return received;
  }

  isTimedOut(nowMs: number): boolean {
    if (this.#phase.kind === 'open')
      return nowMs - this.#phase.requests.stats.lastArrivalMs > this.#timeoutMs;
    const hasNoSession = ['fresh', 'word', 'handshake'].includes(this.#phase.kind);
    return hasNoSession && nowMs - this.#openedMs > handshakeTimeoutMs;
  }

  facts(wallOffsetMs: number): ClientConnectionInfo {
    const requests = this.#phase.kind === 'open' ? this.#phase.requests : null;
    return {
      label: this.#link.label,
      encrypted: this.#link.certificateSubject !== null,
      reading: !this.#paused && this.#phase.kind !== 'word',
      received: this.#received,
      sent: this.#sent,
      openedMs: Math.round(this.#openedMs + wallOffsetMs),
      queued: requests?.outstanding ?? 0,
      session: requests?.facts({ timeoutMs: this.#timeoutMs, wallOffsetMs }) ?? null,
    };
  }

  resetStats(): void {
    this.#received = 0;
    this.#sent = 0;
    if (this.#phase.kind === 'open') this.#phase.requests.stats.reset();
  }

  received(bytes: Uint8Array): void {
    const phase = this.#phase;
    if (phase.kind === 'closed' || phase.kind === 'word') return;
    if (phase.kind !== 'fresh') {
      this.#split(bytes);
      return;
    }
    const opening = phase.first.push(bytes);
    if (opening.kind === 'word') this.#runFourLetterWord(opening.asked);
    if (opening.kind !== 'frame') return;
    this.#phase = { kind: 'handshake' };
    this.#split(phase.first.bytes);
  }

  drained(): void {
    if (this.#phase.kind === 'word' && this.#phase.response.send()) this.end();
    if (this.#phase.kind === 'open') this.#phase.requests.drained();
    this.resume();
  }

  /** The session stays valid until it expires, so the client can reconnect. */
  closed(byPeer = true): void {
    if (this.#phase.kind === 'closed') return;
    if (byPeer) this.#host.vitals.connectionsDropped += 1;
    if (byPeer && this.#phase.kind === 'open') this.#log('info', 'clientDisconnected');
    if (this.#phase.kind === 'open') this.#phase.requests.dropPending();
    this.#phase = { kind: 'closed' };
    this.#frames = [];
    this.#host.detach(this);
  }

  end(reason: EndReason = 'closedByServer'): void {
    if (this.#phase.kind === 'closed') return;
    this.#link.close(reason);
    this.closed(false);
  }

  /** If the client requested the close, the connection stays open for the response. */
  sessionClosed(): void {
    if (this.#phase.kind === 'open' && this.#phase.requests.closing) return;
    this.end('sessionEnded');
  }

  notify(packet: Uint8Array): void {
    if (this.#phase.kind === 'open') this.send(packet);
  }

  mayRead(acl: readonly Acl[]): boolean {
    return this.#phase.kind === 'open' && this.#phase.requests.mayRead(acl);
  }

  /** Disconnects a client whose send buffer exceeds the limit. */
  send(packet: Uint8Array): void {
    if (this.#phase.kind === 'closed') return;
    this.#sent += 1;
    this.#host.vitals.sentPacket(packet.length);
    this.#link.send(packet);
    if (packet.length > clientUnsentBytesForPause) this.#allowLargeResponse(packet.length);
    if (this.#link.unsentBytes > this.#unsentBytesMax) this.#drop('clientTooSlow', this.#link.unsentBytes);
  }

  /** One large response does not indicate a slow client, and backpressure prevents a second one. */
  #allowLargeResponse(packetBytes: number): void {
    if (this.#host.unsentBytes > clientsUnsentBytesMax) return;
    this.#unsentBytesMax = clientUnsentBytesMax + packetBytes;
  }

  resume(): void {
    if (!this.#paused || this.#processing) return;
    this.#processFrames();
    if (!this.#paused || this.#phase.kind === 'closed') return;
    if (this.#nextFrame === this.#frames.length) {
      this.#paused = false;
      this.#link.resumeReading();
    }
  }

  #runFourLetterWord(command: FourLetterRequest): void {
    this.#received += 1;
    this.#host.vitals.received += 1;
    const response = new TextResponse(this.#link, this.#host.runFourLetterWord(command));
    this.#phase = { kind: 'word', response };
    if (response.send()) this.end();
  }

  #split(bytes: Uint8Array): void {
    const split = this.#splitter.push(bytes);
    if (!split.ok) {
      this.#reject('clientFrameRefused', split.error);
      return;
    }
    for (const frame of split.value) this.#frames.push(frame);
    this.#processFrames();
    if (this.#nextFrame < this.#frames.length && !this.#paused) {
      this.#paused = true;
      this.#link.pauseReading();
    }
  }

  /** Sending a response calls `resume`; `#processing` keeps it from re-entering this loop. */
  #processFrames(): void {
    this.#processing = true;
    while (this.#nextFrame < this.#frames.length && !this.#blocked()) {
      const frame = this.#frames[this.#nextFrame];
      this.#nextFrame += 1;
      if (frame === undefined) break;
      this.#received += 1;
      this.#receivedSincePoll += 1;
      this.#host.vitals.receivedPacket(frame.length);
      this.#lease?.markActive();
      if (this.#phase.kind === 'open') this.#phase.requests.receive(frame);
      else if (this.#phase.kind === 'handshake') this.#connect(frame);
    }
    this.#processing = false;
    if (this.#nextFrame === this.#frames.length) {
      this.#frames = [];
      this.#nextFrame = 0;
    }
  }

  #blocked(): boolean {
    switch (this.#phase.kind) {
      case 'open':
        return this.#phase.requests.full || this.#host.forwarder.full || this.congested;
      case 'handshake':
        return this.#host.forwarder.full;
      default:
        return true;
    }
  }

  #connect(frame: Uint8Array): void {
    const decoded = decodeConnectRequest(frame);
    if (!decoded.ok) {
      this.#reject('connectRefused', decoded.error);
      return;
    }
    this.#host.vitals.connectRequests += 1;
    const submittedAtMs = this.#host.clock.monotonicMs();
    this.#phase = { kind: 'joining', session: decoded.value.sessionId, submittedAtMs };
    processConnect(this.#host, decoded.value, (result) =>
      this.#finishConnect(result, decoded.value.readOnly !== null),
    );
  }

  #finishConnect(result: ConnectResult, hasReadOnly: boolean): void {
    if (this.#phase.kind !== 'joining') return;
    if (result.kind === 'accepted') {
      this.#open(result.response, hasReadOnly, this.#phase);
    } else if (result.kind === 'expired') {
      this.send(encodeConnectResponse(expiredResponse, hasReadOnly));
      this.end();
    } else {
      this.#reject('connectRefused', result.reason);
    }
  }

  #open(
    response: ConnectResponse,
    hasReadOnly: boolean,
    joining: Phase & { readonly kind: 'joining' },
  ): void {
    this.#session = response.sessionId;
    this.#timeoutMs = response.timeoutMs;
    const requests = new SessionRequests({
      connection: this,
      host: this.#host,
      session: response.sessionId,
      link: this.#link,
      readOnly: response.readOnly,
    });
    if (!response.readOnly) {
      const { submittedAtMs } = joining;
      this.#lease = new SessionLease({ session: this.#session, timeoutMs: this.#timeoutMs, submittedAtMs });
      // The client counts its timeouts from this response, which can be much later than its request.
      this.#lease.markActive();
    }
    if (joining.session === noSession) requests.stats.created(this.#host.store.zxid);
    this.#phase = { kind: 'open', requests };
    this.#host.attach(response.sessionId, this);
    this.#log('info', 'sessionConnected', { timeoutMs: response.timeoutMs });
    this.send(encodeConnectResponse(response, hasReadOnly));
    this.resume();
  }

  #reject(event: 'clientFrameRefused' | 'connectRefused', words: string): void {
    this.#log('warn', event, { reason: words });
    this.end({ words });
  }

  #drop(event: 'leaseLapsed' | 'clientTooSlow', figure: number): void {
    this.#log('warn', event, { reason: figure });
    this.end(event);
  }

  #log(level: 'info' | 'warn', event: string, more: Record<string, string | number> = {}): void {
    this.#host.trace.emit(level, event, { client: this.#link.label, session: hex(this.#session), ...more });
  }
}
