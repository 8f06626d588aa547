/**
 * A simulated client that uses the real wire protocol. It reconnects to random members with its session and
 * watches, and sometimes closes or abandons the session. `ClientChecker` verifies its responses.
 */
import { ByteReader, ByteWriter } from '#base/bytes.ts';
import { createFrameSplitter, type FrameSplitter } from '#base/frames.ts';
import { type SessionId, zxid } from '#base/ids.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import {
  decodeConnectResponse,
  encodeConnectRequest,
  noSession,
  type SessionCredentials,
  sessionIdOf,
} from '#engine/store/wire/connect-client.ts';
import { reservedXids } from '#engine/store/wire/opcodes.ts';
import {
  errorOfCode,
  type ReplyHeader,
  readReplyHeader,
  readResponseBody,
} from '#engine/store/wire/reply-client.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { readWatchEvent } from '#engine/store/wire/watch-event.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import { ClientChecker, type PendingRequest } from './client-checker.ts';
import { ClientNetworkPath, type SimClientListener, type SimConnection } from './client-connection.ts';
import type { ClientOptions } from './client-options.ts';
import { type WorkItem, Workload } from './workload.ts';

const replyTimeoutMs = 5_000;
const pingAfterMs = 1_500;
const reconnectDelayMaxMs = 500;

/** Per-connection state. Callbacks from an earlier connection are ignored. */
interface Link extends SimClientListener {
  connection: SimConnection | null;
  readonly splitter: FrameSplitter;
  state: 'handshake' | 'open' | 'closing';
  thinking: boolean;
}

export class SimClient {
  readonly name: string;
  readonly wire: ClientNetworkPath;
  readonly #options: ClientOptions;
  readonly #checker: ClientChecker;
  readonly #workload: Workload;
  #session: SessionCredentials = noSession;
  #link: Link | null = null;
  #prepared = 0;
  #inFlight: PendingRequest[] = [];
  #ordinal = 0;
  #lastReceivedMs: number;
  #lastSentMs = 0;
  #responses = 0;
  #working = true;

  constructor(options: ClientOptions) {
    this.name = options.name;
    this.#options = options;
    this.wire = new ClientNetworkPath(options.scheduler);
    this.#checker = new ClientChecker(options.name, options.checkers);
    this.#workload = new Workload(options);
    this.#lastReceivedMs = options.scheduler.nowMs;
    this.#connect();
    this.#keepAlive();
  }

  get responses(): number {
    return this.#responses;
  }

  /** True once the final sync has returned. All watch events must have arrived by then. */
  get finished(): boolean {
    return !this.#working && this.#link?.state === 'open' && this.#inFlight.length === 0;
  }

  /** Stops the workload and sends a final sync. */
  finish(): void {
    if (!this.#working) return;
    this.#working = false;
    if (this.#link?.state === 'open') this.#sendBarrier();
  }

  /** Drops the connection and all in-flight requests. */
  disconnect(): void {
    if (this.#link !== null) this.#onDisconnect(this.#link, this.#reconnectDelayMs());
  }

  /** Another client can take this one's locks as soon as the expiry is committed. */
  checkDisconnectedFrom(expired: SessionId): void {
    const link = this.#link;
    if (link === null || link.state === 'handshake' || sessionIdOf(this.#session) !== expired) return;
    if (link.connection?.isReliedOn(this.#options.sessionTimeoutMs))
      throw new Violation(
        'a lock has one holder',
        `${this.name} is connected to its expired session ${expired}`,
      );
  }

  /** Repeats the workload setup, which a forced recovery may have lost. */
  resetWorkload(): void {
    this.#prepared = 0;
    this.#workload.reset();
  }

  #connect(): void {
    if (this.#link !== null) return;
    const host = this.#options.random.pick(this.#options.hosts());
    this.#lastReceivedMs = this.#options.scheduler.nowMs;
    const link: Link = {
      connection: null,
      splitter: createFrameSplitter({ frameBytesMax: clientFrameBytesMax }),
      state: 'handshake',
      thinking: false,
      received: (bytes) => this.#onData(link, bytes),
      broken: () => this.#onDisconnect(link, this.#reconnectDelayMs()),
    };
    link.connection = host.connect(link, this.wire, this.name);
    if (link.connection === null) {
      this.#options.scheduler.after(this.#reconnectDelayMs(), () => this.#connect());
      return;
    }
    this.#link = link;
    this.#log(`connects to ${host.name}`);
    this.#lastSentMs = this.#options.scheduler.nowMs;
    link.connection.send(
      encodeConnectRequest({
        lastZxidSeen: zxid(this.#checker.zxid),
        timeoutMs: this.#options.sessionTimeoutMs,
        session: this.#session,
      }),
    );
  }

  /** The outcome of in-flight requests is unknown. */
  #onDisconnect(link: Link, delayMs: number): void {
    if (link !== this.#link) return;
    this.#log(`disconnected with ${this.#inFlight.length} in flight`);
    for (const pending of this.#inFlight) this.#checker.onUnknownOutcome(pending);
    this.#inFlight = [];
    this.#ordinal = 0;
    this.#link = null;
    this.#checker.onDisconnect();
    this.#options.scheduler.after(delayMs, () => this.#connect());
  }

  #onSessionEnd(link: Link): void {
    this.#session = noSession;
    this.#onDisconnect(link, this.#reconnectDelayMs());
    this.#checker.onSessionEnd();
  }

  #onData(link: Link, bytes: Uint8Array): void {
    if (link !== this.#link) return;
    this.#lastReceivedMs = this.#options.scheduler.nowMs;
    const split = link.splitter.push(bytes);
    if (!split.ok) throw new Violation('protocol', `${this.name}: ${split.error}`);
    for (const frame of split.value) {
      if (link !== this.#link) return;
      if (link.state === 'handshake') this.#onConnectResponse(link, frame);
      else this.#onFrame(link, frame);
    }
    if (link === this.#link && link.state === 'open') this.#scheduleRequests(link);
  }

  #onConnectResponse(link: Link, frame: Uint8Array): void {
    const response = decodeConnectResponse(frame);
    if (!response.ok) throw new Violation('protocol', `${this.name}: ${response.error}`);
    const { session, timeoutMs } = response.value;
    if (timeoutMs <= 0) {
      this.#log('session expired');
      this.#onSessionEnd(link);
      return;
    }
    this.#session = session;
    this.#checker.onConnect(sessionIdOf(session));
    link.state = 'open';
    this.#restoreWatches();
    if (this.#prepared === 0) for (const work of this.#workload.setupRequests()) this.#submit([work]);
    if (!this.#working) this.#sendBarrier();
  }

  /** Must precede all other requests on a new connection. */
  #restoreWatches(): void {
    const lists = this.#checker.watches.startRestore();
    if (Object.values(lists).every((paths) => paths.length === 0)) return;
    this.#send(reservedXids.setWatches, {
      kind: 'setWatches',
      relativeZxid: zxid(this.#checker.zxid),
      ...lists,
    });
  }

  /** Responses that arrive during the think time do not extend it. */
  #scheduleRequests(link: Link): void {
    if (link.thinking) return;
    link.thinking = true;
    const { scheduler, thinkMs, random } = this.#options;
    scheduler.after(thinkMs === 0 ? 0 : random.below(2 * thinkMs), () => {
      link.thinking = false;
      if (link === this.#link && link.state === 'open' && this.#working) this.#fillPipeline(link);
    });
  }

  #fillPipeline(link: Link): void {
    if (this.#prepared === 0) return;
    if (this.#options.random.chance(this.#options.leaves)) {
      this.#leaveSession(link);
      return;
    }
    while (this.#inFlight.length < this.#options.inFlightMax) this.#submit(this.#workload.draw());
  }

  #leaveSession(link: Link): void {
    const { random, sessionTimeoutMs } = this.#options;
    if (random.chance(0.5)) {
      this.#log('closes its session');
      link.state = 'closing';
      this.#submit([{ request: { kind: 'closeSession' }, purpose: { kind: 'barrier' } }]);
      return;
    }
    this.#log('stays away');
    link.connection?.closeByClient();
    this.#onDisconnect(link, random.below(2 * sessionTimeoutMs));
  }

  #sendBarrier(): void {
    this.#submit([{ request: { kind: 'sync', path: '/' }, purpose: { kind: 'barrier' } }]);
  }

  #submit(group: readonly WorkItem[]): void {
    const requests = this.#checker.onSubmit(group, () => {
      this.#ordinal += 1;
      return this.#ordinal;
    });
    for (const pending of requests) {
      this.#inFlight.push(pending);
      this.#send(pending.ordinal, pending.request);
    }
  }

  #send(xid: number, request: ClientRequest): void {
    const writer = new ByteWriter();
    appendRequest(writer, { xid, request });
    this.#lastSentMs = this.#options.scheduler.nowMs;
    this.#link?.connection?.send(writer.finish());
  }

  #onFrame(link: Link, frame: Uint8Array): void {
    const reader = new ByteReader(frame);
    const header = readReplyHeader(reader);
    if (header.xid === reservedXids.watchEvent) this.#checker.onWatchEvent(readWatchEvent(reader));
    else if (header.xid === reservedXids.setWatches) {
      this.#checker.observeZxid(header.zxid);
      this.#checker.watches.finishRestore(header.zxid);
    } else if (header.xid > 0) this.#onResponse(link, header, reader);
  }

  #onResponse(link: Link, { xid, zxid: replyZxid, errorCode }: ReplyHeader, reader: ByteReader): void {
    const pending = this.#inFlight.shift();
    if (pending === undefined || pending.ordinal !== xid) {
      throw new Violation('answers in order', `${this.name}: got ${xid}, expected ${pending?.ordinal}`);
    }
    this.#responses += 1;
    const { request } = pending;
    this.#log(`${request.kind} ${xid} error=${errorCode} zxid=${replyZxid}`);
    this.#checker.onResponse(
      pending,
      replyZxid,
      errorCode === 0
        ? { kind: 'answer', answer: readResponseBody(reader, request) }
        : { kind: 'error', error: errorOfCode(errorCode) },
    );
    if (pending.purpose.kind === 'prepare') this.#prepared += 1;
    if (request.kind === 'closeSession') this.#onSessionEnd(link);
  }

  /** Pings an idle connection and disconnects from an unresponsive member. */
  #keepAlive(): void {
    const { scheduler } = this.#options;
    scheduler.after(pingAfterMs / 3, () => {
      const link = this.#link;
      if (link !== null && scheduler.nowMs - this.#lastReceivedMs > replyTimeoutMs) {
        link.connection?.closeByClient();
        this.#onDisconnect(link, this.#reconnectDelayMs());
      } else if (link?.state === 'open' && scheduler.nowMs - this.#lastSentMs > pingAfterMs) {
        this.#send(reservedXids.ping, { kind: 'ping' });
      }
      this.#keepAlive();
    });
  }

  #reconnectDelayMs(): number {
    return 1 + this.#options.random.below(reconnectDelayMaxMs);
  }

  #log(text: string): void {
    this.#options.trace.log(`${this.name}: ${text}`);
  }
}
