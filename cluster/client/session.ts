/**
 * One ZooKeeper session: server selection, reconnects, keepalive and state changes.
 *
 * Timing follows `ClientCnxn`: ping after a third of the session timeout without traffic, and switch servers
 * after two thirds without a response.
 */

import type { SessionProblem } from '#api/remote/session-problem.ts';
import { formatServer, type ServerAddress } from '#base/connect-string.ts';
import { type SessionId, zxid } from '#base/ids.ts';
import type { Stop } from '#base/scope.ts';
import {
  encodeConnectRequest,
  exactSessionIdOf,
  newSessionFor,
  noSession,
  type ServerHello,
  type SessionCredentials,
  sessionIdOf,
} from '#engine/store/wire/connect-client.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { clientMessages } from '#i18n/messages/client.en.ts';
import type { Call } from './calls.ts';
import { Chroot } from './chroot.ts';
import { type ConnectionFailure, combineFailures } from './connection-failure.ts';
import { HandshakeTimeout } from './handshake-timeout.ts';
import { onMonitoringTick } from './monitoring-tick.ts';
import { ReadOnlyAttempts } from './read-only-attempts.ts';
import { ReconnectPolicy } from './reconnect-policy.ts';
import { RequestPipeline } from './request-pipeline.ts';
import { openServerConnection, type ServerConnection } from './server-connection.ts';
import type { SessionOptions } from './session-options.ts';

export type ClientState =
  /** `reason` gives the last error of each server, and `cause` classifies it. Initially there is neither. */
  | { readonly kind: 'disconnected'; readonly reason: DisplayText | null; readonly cause?: SessionProblem }
  /** `isReadOnly`: the server has no quorum and serves only reads. */
  | { readonly kind: 'connected'; readonly server: ServerAddress; readonly isReadOnly?: true }
  /** Followed by `disconnected` if `onExpiry` is `renew`. */
  | { readonly kind: 'expired' }
  /** `ended`: the server confirmed the close. Otherwise the session remains until it expires. */
  | { readonly kind: 'closed'; readonly ended: boolean };

const tickMs = 50;

export class Session {
  readonly #options: SessionOptions;
  readonly #policy: ReconnectPolicy;
  readonly #handshakeTimeout: HandshakeTimeout;
  readonly #pipeline: RequestPipeline;
  readonly #listeners = new Set<(state: ClientState) => void>();
  #state: ClientState = { kind: 'disconnected', reason: null };
  #credentials: SessionCredentials = noSession;
  #timeoutMs: number;
  #connection: ServerConnection | null = null;
  /** The servers that have granted a session. */
  readonly #servedBy = new Set<string>();
  /** The last failure of each server since the session was last connected. */
  readonly #failures = new Map<string, ConnectionFailure>();
  #servingServers: string | undefined;
  #connectedAtMs = 0;
  readonly #readOnlyAttempts: ReadOnlyAttempts;
  #retryTimer: NodeJS.Timeout | null = null;
  #stopTicking: Stop | null = null;
  #closing = false;
  #resolveClose: (() => void) | null = null;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#readOnlyAttempts = new ReadOnlyAttempts(options.outage);
    this.#pipeline = new RequestPipeline(new Chroot(options.chroot));
    this.#policy = new ReconnectPolicy(options);
    this.#handshakeTimeout = new HandshakeTimeout(options);
    this.#servingServers = options.outage?.servingServers?.();
    this.#timeoutMs = options.sessionTimeoutMs;
  }

  get state(): ClientState {
    return this.#state;
  }

  /** 0 before the first connection. */
  get id(): SessionId {
    return sessionIdOf(this.#credentials);
  }

  get exactId(): bigint {
    return exactSessionIdOf(this.#credentials);
  }

  /** The negotiated timeout. */
  get timeoutMs(): number {
    return this.#timeoutMs;
  }

  get waiting(): number {
    return this.#pipeline.waiting;
  }

  /** The error for new requests, or null while the session is usable. */
  get terminalError(): 'sessionExpired' | 'clientClosed' | null {
    if (this.#closing || this.#state.kind === 'closed') return 'clientClosed';
    return this.#state.kind === 'expired' && this.#options.onExpiry === 'stop' ? 'sessionExpired' : null;
  }

  start(): void {
    const isMonitored = this.#options.outage?.servingServers !== undefined;
    if (isMonitored) {
      this.#stopTicking = onMonitoringTick(() => this.#tick());
    } else {
      const timer = setInterval(() => this.#tick(), tickMs);
      this.#stopTicking = () => clearInterval(timer);
    }
    this.#connect();
  }

  /** Keeps the current connection. `servers` must not be empty. */
  setServers(servers: readonly ServerAddress[]): void {
    this.#policy.setServers(servers);
    this.#failures.clear();
  }

  forgetZxid(): void {
    this.#pipeline.forgetZxid();
  }

  onState(listener: (state: ClientState) => void): Stop {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  submit(call: Call): void {
    const isPaused = this.#connection === null && this.#policy.isPaused(performance.now());
    if (call.request.kind !== 'auth') {
      this.#pipeline.submit(call);
      if (isPaused) this.#pipeline.rejectUnauthenticated();
      return;
    }
    this.#pipeline.submitCredential(call);
    // The server may require this scheme rather than SASL.
    if (isPaused) {
      this.#policy.resetDrops();
      this.#reschedule();
    }
  }

  /** Reconnects, because a server keeps identities for the lifetime of the connection. */
  forgetCredentials(): void {
    if (this.#pipeline.forgetCredentials() && this.#state.kind === 'connected')
      this.#leave(clientMessages.clearingCredentials);
  }

  /** If connected, sends `closeSession` after all pending requests. */
  close(deadlineMs: number): Promise<void> {
    if (this.#closing || this.#state.kind === 'closed') return Promise.resolve();
    this.#closing = true;
    const closed = new Promise<void>((resolve) => {
      this.#resolveClose = resolve;
    });
    if (this.#state.kind === 'connected') {
      const done: Call['done'] = ({ ok }) => this.#finish(ok ? 'ended' : 'left');
      this.#pipeline.submit({ request: { kind: 'closeSession' }, watcher: null, deadlineMs, xid: 0, done });
    } else {
      this.#finish();
    }
    return closed;
  }

  #connect(): void {
    const { hasTriedAll } = this.#policy;
    const server = this.#policy.begin(performance.now());
    if (server === undefined) return;
    // Every server is first tried for a read-write session.
    const readOnly = hasTriedAll && this.#readOnlyAttempts.begin(server);
    // A read-only server cannot resume a session of the ensemble.
    const session = readOnly ? noSession : this.#credentials;
    const connection: ServerConnection = openServerConnection({
      server,
      security: this.#options.security,
      hello: encodeConnectRequest({
        lastZxidSeen: readOnly ? zxid(0) : this.#pipeline.lastZxid,
        timeoutMs: this.#options.sessionTimeoutMs,
        session: session === noSession ? newSessionFor(this.#options.role) : session,
        readOnly,
      }),
      connectTimeoutMs: this.#handshakeTimeout.currentMs,
      events: {
        opened: (hello) => this.#onOpened(connection, hello, exactSessionIdOf(session)),
        received: (frame) => {
          const failure = this.#pipeline.receive(frame);
          if (failure === null) return;
          const message = concatText`${formatServer(server)}: ${failure.message}`;
          this.#onLost(connection, { ...failure, message });
        },
        drained: () => this.#pipeline.onDrain(),
        lost: (failure) => this.#onLost(connection, failure),
      },
    });
    this.#connection = connection;
  }

  #onOpened(connection: ServerConnection, hello: ServerHello, requestedId: bigint): void {
    // ClickHouse Keeper never resumes a session. It grants a new one instead.
    const isReplaced = requestedId !== 0n && exactSessionIdOf(hello.session) !== requestedId;
    if (!connection.isGranted || isReplaced) {
      if (!connection.isGranted || this.#options.onExpiry === 'stop') this.#closeConnection();
      this.#expire();
      if (this.#connection === null) return;
    }
    // A read-only session is valid only on its connection, so the previous one is kept for when quorum returns.
    if (!hello.readOnly) this.#credentials = hello.session;
    this.#timeoutMs = hello.timeoutMs;
    this.#policy.resetAttempts();
    this.#failures.clear();
    this.#servedBy.add(formatServer(connection.server));
    this.#readOnlyAttempts.reset();
    this.#handshakeTimeout.reset();
    this.#pipeline.attach(connection, { sync: this.#options.syncsOnConnect && !hello.readOnly });
    this.#setState({
      kind: 'connected',
      server: connection.server,
      ...(hello.readOnly && { isReadOnly: true }),
    });
  }

  #onLost(connection: ServerConnection, failure: ConnectionFailure): void {
    const { server, isGranted } = connection;
    if (this.#state.kind === 'connected' && this.#pipeline.hasSucceeded) this.#policy.resetDrops();
    // Waiting for an unresponsive server has already taken most of a session timeout.
    else if (isGranted && failure.problem !== 'silent') this.#policy.onDropped(server);
    // A port that has granted a session is a client port, whatever answers there while its server is down.
    const isMisleading = failure.problem === 'notZooKeeper' && this.#servedBy.has(formatServer(server));
    this.#failures.set(formatServer(server), isMisleading ? { ...failure, problem: 'other' } : failure);
    if (failure.problem === 'silent') this.#handshakeTimeout.onTimeout();
    if (failure.problem === 'authenticationRequired') {
      this.#policy.pause(performance.now());
      this.#pipeline.rejectUnauthenticated();
    }
    this.#disconnect(combineFailures([...this.#failures.values()]));
  }

  /** Ends a working connection, so the server is not counted as having failed. */
  #leave(message: DisplayText): void {
    this.#disconnect({ problem: 'other', message });
  }

  #disconnect(failure: ConnectionFailure): void {
    this.#closeConnection();
    if (this.#closing) {
      this.#finish();
      return;
    }
    this.#setState({ kind: 'disconnected', reason: failure.message, cause: failure.problem });
    this.#pipeline.detach(failure);
    this.#retry();
  }

  #closeConnection(): void {
    this.#connection?.close();
    this.#connection = null;
  }

  #reschedule(): void {
    if (this.#retryTimer === null) return;
    clearTimeout(this.#retryTimer);
    this.#retryTimer = null;
    this.#retry();
  }

  #retry(): void {
    // A listener may have closed the client.
    if (this.#closing || this.#retryTimer !== null || this.#connection !== null) return;
    const delayMs = this.#policy.delayMs(performance.now());
    this.#retryTimer = setTimeout(() => {
      this.#retryTimer = null;
      this.#connect();
    }, delayMs);
  }

  #expire(): void {
    this.#credentials = noSession;
    const reason = clientMessages.expired;
    if (this.#closing) {
      this.#finish();
      return;
    }
    if (this.#options.onExpiry === 'stop') {
      this.#stopTimers();
      this.#setState({ kind: 'expired' });
      this.#pipeline.failAll('sessionExpired', reason);
      return;
    }
    this.#setState({ kind: 'expired' });
    this.#pipeline.renew(reason);
    this.#setState({ kind: 'disconnected', reason });
    this.#retry();
  }

  #finish(session: 'ended' | 'left' = 'left'): void {
    if (this.#state.kind === 'closed') return;
    this.#stopTimers();
    this.#closeConnection();
    this.#setState({ kind: 'closed', ended: session === 'ended' });
    this.#pipeline.failAll('clientClosed', clientMessages.closed);
    this.#resolveClose?.();
  }

  #tick(): void {
    const nowMs = performance.now();
    const { reason = null, cause = 'other' } = this.#state.kind === 'disconnected' ? this.#state : {};
    this.#pipeline.expireCalls(nowMs, reason === null ? null : { problem: cause, message: reason });
    this.#followMonitor();
    const { outage } = this.#options;
    if (this.#state.kind !== 'connected' || this.#connection === null) {
      if (outage !== null && nowMs - this.#connectedAtMs > this.#timeoutMs) this.#pipeline.forgetZxid();
      return;
    }
    this.#connectedAtMs = nowMs;
    const { sentMs, receivedMs } = this.#pipeline.idleTimes(nowMs);
    if (receivedMs > (this.#timeoutMs * 2) / 3) {
      const server = formatServer(this.#state.server);
      const message = clientMessages.serverUnresponsive({ server, idleMs: Math.round(receivedMs) });
      this.#onLost(this.#connection, { problem: 'silent', message });
    } else if (this.#state.isReadOnly && outage?.acceptsReadOnly(this.#state.server) === false) {
      this.#leave(clientMessages.leavingReadOnly);
    } else if (sentMs > this.#timeoutMs / 3) {
      this.#pipeline.ping();
    }
  }

  /** Ends a long backoff when a server starts to serve. */
  #followMonitor(): void {
    const serving = this.#options.outage?.servingServers?.();
    if (serving === this.#servingServers) return;
    this.#servingServers = serving;
    if (serving === '') return;
    this.#handshakeTimeout.reset();
    this.#policy.resetAttempts();
    this.#reschedule();
  }

  /** Notifies listeners only if the state's kind changes. */
  #setState(state: ClientState): void {
    const before = this.#state.kind;
    this.#state = state;
    if (state.kind === before) return;
    for (const listener of this.#listeners) listener(state);
  }

  #stopTimers(): void {
    this.#stopTicking?.();
    if (this.#retryTimer !== null) clearTimeout(this.#retryTimer);
    this.#stopTicking = null;
    this.#retryTimer = null;
  }
}
