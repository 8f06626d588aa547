/**
 * Processes a session's requests, like FinalRequestProcessor and CommitProcessor. Reads use the local store,
 * writes go to the leader and complete when applied locally, and `sync` awaits a read barrier.
 */
import { unreachable } from '../../base/assert.ts';
import { hex, type SessionId, zxid as toZxid, type Zxid } from '../../base/ids.ts';
import type { ClientLink } from '../../ports/client-link.ts';
import { permits } from '../../zk/acl.ts';
import type { ClientSessionFacts } from '../../zk/admin/server-facts.ts';
import { admit } from '../../zk/admit.ts';
import { isWriteAnswer } from '../../zk/apply-command.ts';
import { shownIdentity } from '../../zk/digest-auth.ts';
import type { ReconfigRequest } from '../../zk/reconfig.ts';
import { type Acl, permissions } from '../../zk/records.ts';
import type {
  ClientRequest,
  ConnectionRequest,
  ReadRequest,
  WatchRequest,
  WriteRequest,
} from '../../zk/requests.ts';
import { reservedXids } from '../../zk/wire/opcodes.ts';
import { encodeReply, type ReplyAnswer } from '../../zk/wire/reply.ts';
import { decodeRequest, type MalformedRequest } from '../../zk/wire/request.ts';
import { failures } from '../../zk/write-context.ts';
import { AnswerQueue } from './answer-queue.ts';
import type { ConnectionHost, SessionConnection } from './connection-host.ts';
import { Identities, type Proof } from './identities.ts';
import { answerReadOnly } from './read-only.ts';
import { SessionStats } from './session-stats.ts';
import { changeWatches, leaveWatch } from './session-watches.ts';

const zxidOfNothing = toZxid(0);

export class SessionRequests {
  readonly #connection: SessionConnection;
  readonly #host: ConnectionHost;
  readonly #session: SessionId;
  readonly #answers: AnswerQueue;
  readonly #identities: Identities;
  readonly stats: SessionStats;
  readonly readOnly: boolean;
  /** Selects the latency metric for the response being sent. */
  #answering: 'read' | 'update' = 'read';
  #closing = false;
  #zxidTold = zxidOfNothing;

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
    this.#answers = new AnswerQueue({
      counter: this.#host.vitals,
      answered: (arrivedMs) => {
        const nowMs = this.#host.clock.monotonicMs();
        this.#host.vitals.answered(nowMs - arrivedMs, this.#answering);
        this.stats.answered(arrivedMs, nowMs);
        this.#answering = 'read';
        this.#connection.resume();
      },
      mayAnswer: () => !this.#connection.congested,
    });
  }

  get waiting(): number {
    return this.#answers.length;
  }

  get closing(): boolean {
    return this.#closing;
  }

  /** As in ZooKeeper's `shouldThrottle`, a session with no outstanding request is never throttled. */
  get full(): boolean {
    const { length } = this.#answers;
    const { limits, vitals } = this.#host;
    return length >= limits.requestsPerSessionMax || (length > 0 && vitals.unanswered >= limits.requestsMax);
  }

  forget(): void {
    this.#answers.forget();
  }

  facts(connection: { readonly timeoutMs: number; readonly wallAheadMs: number }): ClientSessionFacts {
    const { list: identities } = this.#identities;
    return { ...this.stats.facts(connection), id: this.#session, identities };
  }

  mayRead(acl: readonly Acl[]): boolean {
    return permits(acl, permissions.read, this.#identities.list);
  }

  drained(): void {
    this.#answers.resume();
  }

  receive(frame: Uint8Array): void {
    if (!this.readOnly) this.#host.heard(this.#session);
    const decoded = decodeRequest(frame);
    if (!decoded.ok) {
      this.#refuse(decoded.error);
      return;
    }
    const { xid, request } = decoded.value;
    this.stats.requested(xid, request.kind);
    const refusal = this.readOnly ? answerReadOnly(request, this.#session) : null;
    if (refusal === null) this.#handle(xid, request);
    else this.#inTurn(() => this.#reply(xid, refusal));
  }

  /** As in ZooKeeper, a malformed body gets an error and a malformed header closes the connection. */
  #refuse({ xid, reason }: MalformedRequest): void {
    this.#host.trace.emit('debug', 'requestRefused', { session: hex(this.#session), reason });
    if (xid === null) this.#connection.end();
    else this.#inTurn(() => this.#reply(xid, { kind: 'error', error: 'marshallingError' }));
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
    const waiting = this.#answers.await(this.#host.clock.monotonicMs());
    if (!admitted.ok) {
      this.#answers.complete(waiting, () => this.#reply(xid, { kind: 'error', error: admitted.error }));
      return;
    }
    const { list: auth } = this.#identities;
    const ignoresQuotas = this.#host.limits.quotas === 'off';
    this.#host.forwarder.submit(
      { kind: 'write', session: this.#session, auth, ignoresQuotas, request: admitted.value },
      (applied) => {
        const answer = applied.command?.answer;
        if (answer === undefined || !isWriteAnswer(answer)) return;
        this.#answers.complete(waiting, () => {
          this.#answering = 'update';
          // The client must reconnect to own its session again (ZOOKEEPER-710).
          if (answer === failures.sessionMoved) this.#connection.end();
          else this.#reply(xid, answer, applied.zxid);
        });
      },
    );
  }

  /** Uses the identities at arrival, ignoring any added while the read is queued. */
  #read(xid: number, request: ReadRequest): void {
    const auth = this.#identities.list;
    this.#afterBarrier(() => {
      // A watch registered after the connection closed would leak.
      if (!this.#connection.isOpen) return;
      const answer = this.#host.store.read(request, auth);
      this.#host.vitals.namespaces.read(request, answer);
      leaveWatch(this.#host, this.#connection, { request, answer });
      this.#reply(xid, answer);
    });
  }

  #control(xid: number, request: ConnectionRequest): void {
    switch (request.kind) {
      case 'ping':
        // Pings bypass the queue so that a stalled leader does not make this member appear dead.
        this.#reply(reservedXids.ping, { kind: 'empty' });
        this.stats.heard(this.#host.clock.monotonicMs());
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
        this.#inTurn(() => this.#changeWatches(xid, request));
        break;
      case 'whoAmI': {
        const identities = this.#identities.list.map(shownIdentity);
        this.#inTurn(() => this.#reply(xid, { kind: 'identities', identities }));
        break;
      }
      case 'reconfig':
        this.#reconfigure(xid, request);
        break;
      case 'getEphemerals':
        this.#afterBarrier(() =>
          this.#reply(xid, this.#host.store.ephemeralsOf(this.#session, request.prefix)),
        );
        break;
      case 'unsupported':
        this.#inTurn(() => {
          this.#reply(xid, failures.unimplemented);
          this.#connection.end();
        });
        break;
      default:
        unreachable(request);
    }
  }

  /** Bypasses the queue and disconnects the client on failure (`processPacket`). */
  #authenticate(xid: number, proof: Proof): void {
    const answer = this.#identities.take(proof);
    // An out-of-order response must not advance the client's last seen zxid.
    this.#connection.send(encodeReply({ xid, zxid: zxidOfNothing, answer }));
    if (answer.kind === 'error' || answer.kind === 'saslRefused') this.#connection.end();
  }

  #close(xid: number): void {
    this.#closing = true;
    const waiting = this.#answers.await(this.#host.clock.monotonicMs());
    this.#host.forwarder.submit({ kind: 'closeSession', session: this.#session }, (applied) => {
      this.#answers.complete(waiting, () => {
        this.#reply(xid, { kind: 'empty' }, applied.zxid);
        this.#connection.end();
      });
    });
  }

  #reconfigure(xid: number, request: ReconfigRequest): void {
    const waiting = this.#answers.await(this.#host.clock.monotonicMs());
    this.#host.reconfiguration.request(request, this.#identities.list, (answer) =>
      this.#answers.complete(waiting, () => this.#reply(xid, answer)),
    );
  }

  #changeWatches(xid: number, request: WatchRequest): void {
    // A watch registered after the connection closed would leak.
    if (this.#connection.isOpen) this.#reply(xid, changeWatches(this.#host, this.#connection, request));
  }

  #afterBarrier(answer: () => void): void {
    if (this.#host.reads === 'linearizable' && !this.readOnly) this.#awaitBarrier(answer);
    else this.#inTurn(answer);
  }

  #awaitBarrier(answer: () => void): void {
    const waiting = this.#answers.await(this.#host.clock.monotonicMs());
    this.#host.barriers.wait(() => this.#answers.complete(waiting, answer));
  }

  #inTurn(answer: () => void): void {
    this.#answers.answerInTurn(this.#host.clock.monotonicMs(), answer);
  }

  /** Clients track the zxid of each response, so it must not decrease when a barrier delays a write. */
  #reply(xid: number, answer: ReplyAnswer, zxid: Zxid = this.#host.store.zxid): void {
    if (zxid > this.#zxidTold) this.#zxidTold = zxid;
    this.stats.lastZxid = this.#zxidTold;
    this.#connection.send(encodeReply({ xid, zxid: this.#zxidTold, answer }));
  }
}
