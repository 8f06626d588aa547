/**
 * Cuts or delays a share of a member's client connections, so that sessions expire (fault F13, KAFKA-14845).
 * Connections are still accepted, and data stays ordered and intact as over TCP. Four-letter words are
 * unaffected, so the member appears healthy.
 */

import { type ClientFaults, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import type { EndReason } from '#base/request-kinds.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import type { Clock } from '#engine/ports/clock.ts';
import { DelayQueue } from './delay-queue.ts';

export type Accept = (link: ClientLink) => ClientHandler;
export type OnCut = (isCut: boolean) => void;

/** Emulates the TCP window: reading pauses once this many bytes are buffered. */
const windowBytes = 256 * 1024;

/** In a connect request, the session id follows the length, protocol version, last zxid and timeout. */
const sessionIdOffset = 20;

/**
 * Whether an active fault applies to a new connection, given its first bytes and the numbers of connections
 * that are and should be affected. Reconnecting must not avoid the fault, but all clients share one address.
 * So a client that resumes a session is taken to have left a faulty link, and is always affected. For clients
 * that open a new session instead, one connection more than the share may be affected.
 */
export function affectsNewConnection(
  handshake: Uint8Array,
  { affected, wanted }: { readonly affected: number; readonly wanted: number },
): boolean {
  const resumesSession = handshake.subarray(sessionIdOffset, sessionIdOffset + 8).some((byte) => byte !== 0);
  return resumesSession || affected <= wanted;
}

export class FaultyClients {
  readonly #clock: Clock;
  /** In connection order. Includes clients whose disconnect has not reached the member yet. */
  readonly #proxies = new Set<ConnectionProxy>();
  #faults: ClientFaults = noMemberFaults.clients;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `onCut` is told whether the connection is cut, each time that its fault changes. */
  accept(link: ClientLink, serve: Accept, onCut: OnCut): ClientHandler {
    const proxy = new ConnectionProxy(link, {
      clock: this.#clock,
      onCut,
      onHandshake: (bytes) => this.#register(proxy, bytes),
      onClosed: () => this.#proxies.delete(proxy),
    });
    proxy.handler = serve(proxy);
    return proxy;
  }

  /** Applies the fault to the requested share of the existing connections. */
  setFaults(faults: ClientFaults): void {
    this.#faults = faults;
    let affected = 0;
    for (const [index, proxy] of [...this.#proxies].entries()) {
      const isAffected = !proxy.isDisconnected && affected < this.#affectedCount(index + 1);
      if (isAffected) affected += 1;
      proxy.setDelay(isAffected ? faults.delayMs : 0);
    }
  }

  #register(proxy: ConnectionProxy, handshake: Uint8Array): void {
    this.#proxies.add(proxy);
    const { share, delayMs } = this.#faults;
    if (share === 0) return;
    const connected = [...this.#proxies].filter(({ isDisconnected }) => !isDisconnected);
    const affected = connected.filter((other) => other.delayMs !== 0).length;
    if (affectsNewConnection(handshake, { affected, wanted: this.#affectedCount(connected.length) }))
      proxy.setDelay(delayMs);
  }

  #affectedCount(connections: number): number {
    return Math.round(this.#faults.share * connections);
  }
}

/** Sits between a client socket and the member. */
class ConnectionProxy implements ClientLink, ClientHandler {
  /** `send` and `received` bypass the delay queues until the first fault is set. */
  send: ClientLink['send'];
  received: ClientHandler['received'];
  handler: ClientHandler | null = null;
  /** Null means that the link is cut. */
  delayMs: number | null = 0;
  isDisconnected = false;
  readonly #link: ClientLink;
  readonly #clock: Clock;
  readonly #onHandshake: (bytes: Uint8Array) => void;
  readonly #onClosed: () => void;
  readonly #onCut: OnCut;
  /** Created when the first fault is set. */
  #queues: { readonly inbound: DelayQueue; readonly outbound: DelayQueue } | null = null;
  #inboundBytes = 0;
  #outboundBytes = 0;
  /** Whether the member has paused reading. */
  #isPaused = false;
  /** Whether the first bytes are still delayed. */
  #isConnecting = false;

  constructor(
    link: ClientLink,
    host: {
      readonly clock: Clock;
      /** Called if the first bytes start a session handshake. */
      readonly onHandshake: (bytes: Uint8Array) => void;
      /** Called when the disconnect reaches the member. */
      readonly onClosed: () => void;
      readonly onCut: OnCut;
    },
  ) {
    this.#link = link;
    this.#clock = host.clock;
    this.#onHandshake = host.onHandshake;
    this.#onClosed = host.onClosed;
    this.#onCut = host.onCut;
    this.send = (bytes) => link.send(bytes);
    this.received = this.#receiveFirst;
  }

  get remoteAddress(): string {
    return this.#link.remoteAddress;
  }

  get certificateSubject(): string | null {
    return this.#link.certificateSubject;
  }

  get label(): string {
    return this.#link.label;
  }

  get unsentBytes(): number {
    return this.#link.unsentBytes + this.#outboundBytes;
  }

  /** Changing the delay flushes the data in flight. */
  setDelay(delayMs: number | null): void {
    if (delayMs === this.delayMs) return;
    this.delayMs = delayMs;
    this.#onCut(delayMs === null);
    this.#queues ??= { inbound: new DelayQueue(this.#clock), outbound: new DelayQueue(this.#clock) };
    this.send = this.#sendDelayed;
    this.received = this.#receiveDelayed;
    this.#queues.inbound.release();
    this.#queues.outbound.release();
  }

  /** A frame's length prefix starts with a zero byte; a four-letter word starts with a letter. */
  readonly #receiveFirst = (bytes: Uint8Array): void => {
    this.received = (later) => this.handler?.received(later);
    if (bytes[0] === 0) this.#onHandshake(bytes);
    this.#isConnecting = this.delayMs !== 0;
    this.received(bytes);
  };

  readonly #receiveDelayed = (bytes: Uint8Array): void => {
    const queue = this.#queueFor('inbound');
    if (queue === null) {
      this.handler?.received(bytes);
      return;
    }
    this.#inboundBytes += bytes.length;
    if (this.#isFull) this.#link.pauseReading();
    queue.add(this.delayMs, () => {
      this.#isConnecting = false;
      const wasFull = this.#isFull;
      this.#inboundBytes -= bytes.length;
      if (wasFull && !this.#isFull && !this.#isPaused) this.#link.resumeReading();
      this.handler?.received(bytes);
    });
  };

  drained(): void {
    this.handler?.drained();
  }

  /** On a cut link, data in flight is dropped and the member sees the disconnect only after healing. */
  closed(): void {
    this.isDisconnected = true;
    const notifyClosed = (): void => {
      this.#onClosed();
      this.handler?.closed();
    };
    const queue = this.#queueFor('inbound');
    if (queue === null) {
      notifyClosed();
      return;
    }
    // A client that gave up this early would not have completed the TCP handshake. Delivering its connect
    // request would keep its session alive.
    if (this.delayMs === null || this.#isConnecting) queue.drop();
    this.#queues?.outbound.drop();
    queue.add(this.delayMs, notifyClosed);
  }

  readonly #sendDelayed = (bytes: Uint8Array): void => {
    const queue = this.#queueFor('outbound');
    if (queue === null) {
      this.#link.send(bytes);
      return;
    }
    if (this.isDisconnected) return;
    this.#outboundBytes += bytes.length;
    queue.add(this.delayMs, () => {
      this.#outboundBytes -= bytes.length;
      this.#link.send(bytes);
      // The socket emits `drain` only if its own buffer was full.
      if (this.#outboundBytes === 0) this.handler?.drained();
    });
  };

  close(reason: EndReason): void {
    const queue = this.#queueFor('outbound');
    if (queue === null || this.isDisconnected) this.#link.close(reason);
    else queue.add(this.delayMs, () => this.#link.close(reason));
  }

  pauseReading(): void {
    this.#isPaused = true;
    this.#link.pauseReading();
  }

  resumeReading(): void {
    this.#isPaused = false;
    if (!this.#isFull) this.#link.resumeReading();
  }

  get #isFull(): boolean {
    return this.#inboundBytes > windowBytes;
  }

  /** Returns null if data can be delivered immediately. */
  #queueFor(direction: 'inbound' | 'outbound'): DelayQueue | null {
    const queue = this.#queues?.[direction];
    return queue === undefined || (this.delayMs === 0 && queue.isEmpty) ? null : queue;
  }
}
