/**
 * Processes a session's requests, like FinalRequestProcessor and CommitProcessor. Reads use the local store,
 * writes go to the leader and complete when applied locally, and `sync` awaits a read barrier.
 */
import { unreachable } from '#base/assert.ts';
import { hex, type SessionId, zxid as toZxid, type Zxid } from '#base/ids.ts';
import type { ClientLink } from '#engine/ports/client-link.ts';
import { permits } from '#engine/store/acl.ts';
import type { ClientSessionInfo } from '#engine/store/admin/server-info.ts';
import { admit } from '#engine/store/admit.ts';
import { isWriteResponse } from '#engine/store/apply-command.ts';
import { maskIdentity } from '#engine/store/digest-auth.ts';
import type { ReconfigRequest } from '#engine/store/reconfig.ts';
import { type Acl, permissions } from '#engine/store/records.ts';
import type {
  ClientRequest,
  ConnectionRequest,
  ReadRequest,
  WatchRequest,
  WriteRequest,
} from '#engine/store/requests.ts';
import { reservedXids } from '#engine/store/wire/opcodes.ts';
import { DelayedWriteReply, encodeReply, type ResponseBody } from '#engine/store/wire/reply.ts';
import { decodeRequest, type MalformedRequest } from '#engine/store/wire/request.ts';
import { failures } from '#engine/store/write-context.ts';
import type { ConnectionHost, SessionConnection } from './connection-host.ts';
import { type AuthRequest, Identities } from './identities.ts';
import { readOnlyResponse } from './read-only.ts';
import { ResponseQueue } from './response-queue.ts';
import { SessionStats } from './session-stats.ts';
import { changeWatches, registerWatch } from './session-watches.ts';

const noZxid = toZxid(0);

export class SessionRequests {
  readonly #connection: SessionConnection;
  readonly #host: ConnectionHost;
  readonly #session: SessionId;
  readonly #responses: ResponseQueue;
  readonly #identities: Identities;
  readonly stats: SessionStats;
  readonly readOnly: boolean;
  /** Selects the latency metric for the response being sent. */
  #responseKind: 'read' | 'update' = 'read';
  #closing = false;
  #lastSentZxid = noZxid;

  constructor(options: {
    readonly connection: SessionConnection;
    readonly host: ConnectionHost;
    readonly session: SessionId;
    readonly link: ClientLink;
    readonly readOnly: boolean;
  }) {
    this.readOnly = options.readOnly;
    this.#connection = options.connection;
    this.#host = options.host;
    this.#session = options.session;
    this.stats = new SessionStats(this.#host.clock.monotonicMs());
    this.#identities = new Identities(this.#host, options.link);
    this.#responses = new ResponseQueue({
      counter: this.#host.vitals,
      responded: (arrivedMs) => {
        const nowMs = this.#host.clock.monotonicMs();
        this.#host.vitals.recordLatency(nowMs - arrivedMs, this.#responseKind);
        this.stats.recordResponse(arrivedMs, nowMs);
        this.#responseKind = 'read';
        this.#connection.resume();
      },
      canRespond: () => !this.#connection.congested,
    });
  }

  get outstanding(): number {
    return this.#responses.length;
  }

  get closing(): boolean {
    return this.#closing;
  }

  /** As in ZooKeeper's `shouldThrottle`, a session with no outstanding request is never throttled. */
  get full(): boolean {
    const { length } = this.#responses;
    const { limits, vitals } = this.#host;
    return length >= limits.requestsPerSessionMax || (length > 0 && vitals.unanswered >= limits.requestsMax);
  }

  dropPending(): void {
    this.#responses.clear();
  }

  facts(connection: { readonly timeoutMs: number; readonly wallOffsetMs: number }): ClientSessionInfo {
    const { list: identities } = this.#identities;
    return { ...this.stats.facts(connection), id: this.#session, identities };
  }

  mayRead(acl: readonly Acl[]): boolean {
    return permits(acl, permissions.read, this.#identities.list);
  }

  drained(): void {
    this.#responses.resume();
  }

  receive(frame: Uint8Array): void {
    const decoded = decodeRequest(frame);
    if (!decoded.ok) {
      this.#rejectMalformed(decoded.error);
      return;
    }
    const { xid, request } = decoded.value;
    this.stats.recordRequest(xid, request.kind);
    const refusal = this.readOnly ? readOnlyResponse(request, this.#session) : null;
    if (refusal === null) this.#handle(xid, request);
    else this.#enqueue(() => this.#reply(xid, refusal));
  }

  /** As in ZooKeeper, a malformed body gets an error and a malformed header closes the connection. */
  #rejectMalformed({ xid, reason }: MalformedRequest): void {
    this.#host.trace.emit('debug', 'requestRefused', { session: hex(this.#session), reason });
    if (xid === null) this.#connection.end();
    else this.#enqueue(() => this.#reply(xid, { kind: 'error', error: 'marshallingError' }));
  }

  #handle(xid: number, request: ClientRequest): void {
    switch (request.kind) {
      case 'create':
      case 'delete':
      case 'setData':
      case 'setAcl':
      case 'check':
      case 'multi':
        this.#write(xid, request);
        break;
      case 'exists':
      case 'getData':
      case 'getAcl':
      case 'getChildren':
      case 'getAllChildrenNumber':
      case 'multiRead':
        this.#read(xid, request);
        break;
      default:
        this.#control(xid, request);
    }
  }

  #write(xid: number, request: WriteRequest): void {
    const admitted = admit(request, this.#identities.list);
    const slot = this.#responses.reserve(this.#host.clock.monotonicMs());
    if (!admitted.ok) {
      this.#responses.complete(slot, () => this.#reply(xid, { kind: 'error', error: admitted.error }));
      return;
    }
    const { list: auth } = this.#identities;
    const ignoresQuotas = this.#host.limits.quotas === 'off';
    this.#host.forwarder.submit(
      { kind: 'write', session: this.#session, auth, ignoresQuotas, request: admitted.value },
      (applied) => {
        const response = applied.command?.response;
        if (response === undefined || !isWriteResponse(response)) return;
        this.#responses.complete(slot, () => {
          this.#responseKind = 'update';
          // The client must reconnect to own its session again (ZOOKEEPER-710).
          if (response === failures.sessionMoved) this.#connection.end('sessionMoved');
          else this.#reply(xid, response, applied.zxid);
        });
      },
    );
  }

  /** Uses the identities at arrival, ignoring any added while the read is queued. */
  #read(xid: number, request: ReadRequest): void {
    const auth = this.#identities.list;
    this.#scheduleRead(() => {
      // A watch registered after the connection closed would leak.
      if (!this.#connection.isOpen) return;
      const response = this.#host.store.read(request, auth);
      this.#host.vitals.namespaces.read(request, response);
      registerWatch(this.#host, this.#connection, { request, answer: response });
      this.#reply(xid, response);
    });
  }

  #control(xid: number, request: ConnectionRequest): void {
    switch (request.kind) {
      case 'ping':
        // Pings bypass the queue so that a stalled leader does not make this member appear dead.
        this.#reply(reservedXids.ping, { kind: 'empty' });
        this.stats.recordPing(this.#host.clock.monotonicMs());
        break;
      case 'auth':
      case 'sasl':
        this.#authenticate(xid, request);
        break;
      case 'sync':
        this.#awaitBarrier(() => this.#reply(xid, { kind: 'synced', path: request.path }));
        break;
      case 'closeSession':
        this.#close(xid);
        break;
      case 'setWatches':
      case 'addWatch':
      case 'checkWatches':
      case 'removeWatches':
        this.#enqueue(() => this.#changeWatches(xid, request));
        break;
      case 'whoAmI': {
        const identities = this.#identities.list.map(maskIdentity);
        this.#enqueue(() => this.#reply(xid, { kind: 'identities', identities }));
        break;
      }
      case 'reconfig':
        this.#reconfigure(xid, request);
        break;
      case 'getEphemerals':
        this.#scheduleRead(() =>
          this.#reply(xid, this.#host.store.ephemeralsOf(this.#session, request.prefix)),
        );
        break;
      case 'unsupported':
        this.#enqueue(() => {
          this.#reply(xid, failures.unimplemented);
          this.#connection.end();
        });
        break;
      default:
        unreachable(request);
    }
  }

  /** Bypasses the queue and disconnects the client on failure (`processPacket`). */
  #authenticate(xid: number, request: AuthRequest): void {
    const response = this.#identities.authenticate(request);
    // An out-of-order response must not advance the client's last seen zxid.
    this.#connection.send(encodeReply({ xid, zxid: noZxid, response }));
    if (response.kind === 'error' || response.kind === 'saslRefused') this.#connection.end();
  }

  #close(xid: number): void {
    this.#closing = true;
    const slot = this.#responses.reserve(this.#host.clock.monotonicMs());
    this.#host.forwarder.submit({ kind: 'closeSession', session: this.#session }, (applied) => {
      this.#responses.complete(slot, () => {
        this.#reply(xid, { kind: 'empty' }, applied.zxid);
        this.#connection.end();
      });
    });
  }

  #reconfigure(xid: number, request: ReconfigRequest): void {
    const slot = this.#responses.reserve(this.#host.clock.monotonicMs());
    this.#host.reconfiguration.request(request, this.#identities.list, (response) =>
      this.#responses.complete(slot, () => this.#reply(xid, response)),
    );
  }

  #changeWatches(xid: number, request: WatchRequest): void {
    // A watch registered after the connection closed would leak.
    if (this.#connection.isOpen) this.#reply(xid, changeWatches(this.#host, this.#connection, request));
  }

  #scheduleRead(respond: () => void): void {
    if (this.#host.reads === 'linearizable' && !this.readOnly) this.#awaitBarrier(respond);
    else this.#enqueue(respond);
  }

  #awaitBarrier(respond: () => void): void {
    const slot = this.#responses.reserve(this.#host.clock.monotonicMs());
    this.#host.barriers.wait(() => this.#responses.complete(slot, respond));
  }

  #enqueue(respond: () => void): void {
    this.#responses.enqueue(this.#host.clock.monotonicMs(), respond);
  }

  /** Clients track the zxid of each response, so it must not decrease when a barrier delays a write. */
  #reply(xid: number, response: ResponseBody, zxid: Zxid = this.#host.store.zxid): void {
    if (zxid > this.#lastSentZxid) this.#lastSentZxid = zxid;
    this.stats.lastZxid = this.#lastSentZxid;
    const reply = { xid, zxid: this.#lastSentZxid, response };
    this.#connection.send(zxid < reply.zxid ? DelayedWriteReply.encode(reply, zxid) : encodeReply(reply));
  }
}
