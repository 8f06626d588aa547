/** Turns the handshake, the logins, the notifications and the end of one connection into rows of the record. */

import { int32At } from '#base/frames.ts';
import type { EndReason } from '#base/request-kinds.ts';
import type { WatchEvent } from '#engine/store/records.ts';
import { resumedSessionId, type ServerHello } from '#engine/store/wire/connect-client.ts';
import { reservedXids } from '#engine/store/wire/opcodes.ts';
import { type Exchange, eventExchange, zxidAt } from './exchange.ts';
import type { PendingRequest } from './pending-requests.ts';
import { ConnectionRequests, type Reply, type RequestRecorder } from './request-recorder.ts';
import type { RequestOrigin } from './traffic-report.ts';

const loginsMax = 1_000;

export class ConnectionRecord {
  /** When the latest bytes of the client have arrived. */
  received = { atMs: 0 };
  /** The highest zxid that the client has seen. */
  seenZxid = 0;
  readonly #requests: ConnectionRequests;
  readonly #monotonicMs: () => number;
  /** The connect request, until it has its response. */
  #handshake: Exchange | null = null;
  /** The halves of the zxid of the latest reply. */
  #epoch = -1;
  #counter = -1;
  readonly #logins: PendingRequest[] = [];

  constructor(recorder: RequestRecorder, origin: () => RequestOrigin) {
    this.#requests = new ConnectionRequests(recorder, origin);
    this.#monotonicMs = recorder.monotonicMs;
  }

  arrived(): void {
    this.received = { atMs: this.#monotonicMs() };
  }

  connecting(frame: Uint8Array): void {
    const operation = resumedSessionId(frame) === null ? 'createSession' : 'reconnect';
    this.#handshake = {
      ...eventExchange(operation, 'refused', this.received.atMs),
      requestBytes: frame.length,
    };
    // The zxid follows the version of the protocol.
    this.seenZxid = zxidAt(frame, 4);
  }

  /** `hello` is null if the response is malformed. */
  connected(hello: ServerHello | null, replyBytes: number): void {
    const result = hello === null ? 'refused' : hello.timeoutMs > 0 ? 'ok' : 'sessionExpired';
    this.#endHandshake({ result, replyBytes, ...(hello?.readOnly && { detail: 'readOnly' }) });
  }

  loggingIn(request: PendingRequest): void {
    if (this.#logins.length < loginsMax) this.#logins.push(request);
  }

  answered(request: PendingRequest, reply: Reply): void {
    const epoch = int32At(reply.bytes, reply.at + 4);
    const counter = int32At(reply.bytes, reply.at + 8);
    const isNewState = counter !== this.#counter || epoch !== this.#epoch;
    // Restored watches can still fire for changes that the reply to `setWatches` includes.
    if (isNewState && int32At(reply.bytes, reply.at) !== reservedXids.setWatches) {
      this.#epoch = epoch;
      this.#counter = counter;
      this.seenZxid = Math.max(this.seenZxid, zxidAt(reply.bytes, reply.at + 4));
    }
    this.#requests.answered(request, reply, isNewState);
  }

  /** The reply to a ping or a login. */
  answeredOutOfOrder(xid: number, reply: Reply): void {
    if (xid === reservedXids.ping) this.#requests.pinged();
    const index = this.#logins.findIndex(({ bytes, start }) => int32At(bytes, start) === xid);
    for (const login of index < 0 ? [] : this.#logins.splice(index, 1))
      this.#requests.answered(login, reply, true);
  }

  notified({ kind, path }: WatchEvent, reply: Reply): void {
    const zxid = zxidAt(reply.bytes, reply.at + 4);
    this.#requests.add({
      operation: 'notification',
      path,
      watch: false,
      result: kind,
      atMs: this.#monotonicMs(),
      durationMs: 0,
      requestBytes: 0,
      replyBytes: reply.size,
      ...(zxid > 0 ? { zxid } : { afterZxid: this.seenZxid }),
    });
  }

  /** `unanswered` are the requests without a reply. A connection that its client has asked to close has no reason. */
  closed(unanswered: Iterable<PendingRequest>, reason: EndReason | null): void {
    const wasOpen = this.#handshake === null;
    this.#endHandshake(reason === null ? {} : { reason });
    for (const request of [...this.#logins.splice(0), ...unanswered]) this.#requests.abandoned(request);
    if (wasOpen && reason !== null)
      this.#requests.add({ ...eventExchange('disconnect', 'dropped', this.#monotonicMs()), reason });
  }

  #endHandshake(outcome: Partial<Exchange>): void {
    if (this.#handshake === null) return;
    const durationMs = this.#monotonicMs() - this.#handshake.atMs;
    this.#requests.add({ ...this.#handshake, durationMs, ...outcome });
    this.#handshake = null;
  }
}
