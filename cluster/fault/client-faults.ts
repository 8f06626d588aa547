/**
 * Cuts or delays a share of a member's client connections, so that sessions expire (fault F13, KAFKA-14845).
 * Connections are still accepted, and data stays ordered and intact as over TCP. Four-letter words are
 * unaffected, so the member appears healthy.
 */

import type { ClientHandler, ClientLink } from '../ports/client-link.ts';
import type { Clock } from '../ports/clock.ts';
import { DelayLine } from './delay-line.ts';
import { type ClientFaults, noMemberFaults } from './member-faults.ts';

export type Accept = (link: ClientLink) => ClientHandler;

/** Emulates the TCP window: reading pauses once this many bytes are buffered. */
const windowBytes = 256 * 1024;

export class FaultyClients {
  readonly #clock: Clock;
  /** In connection order. Includes clients whose disconnect has not reached the member yet. */
  readonly #passages = new Set<Passage>();
  #faults: ClientFaults = noMemberFaults.clients;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  accept(link: ClientLink, serve: Accept): ClientHandler {
    const passage = new Passage(link, {
      clock: this.#clock,
      greets: () => this.#arrived(passage),
      over: () => this.#passages.delete(passage),
    });
    passage.handler = serve(passage);
    return passage;
  }

  /** Applies the fault to the requested share of the existing connections. */
  setFaults(faults: ClientFaults): void {
    this.#faults = faults;
    let struck = 0;
    for (const [at, passage] of [...this.#passages].entries()) {
      const isStruck = !passage.isGone && struck < this.#part(at + 1);
      if (isStruck) struck += 1;
      passage.setDelay(isStruck ? faults.delayMs : 0);
    }
  }

  /**
   * A client that connects during the fault has usually just left a faulty link to another member. One
   * connection more than the requested share may be affected, so that reconnecting does not avoid the fault.
   */
  #arrived(passage: Passage): void {
    this.#passages.add(passage);
    if (this.#faults.share === 0) return;
    const here = [...this.#passages].filter(({ isGone }) => !isGone);
    const struck = here.filter(({ delayMs }) => delayMs !== 0).length;
    if (struck < this.#part(here.length) + 1) passage.setDelay(this.#faults.delayMs);
  }

  #part(connections: number): number {
    return Math.round(this.#faults.share * connections);
  }
}

/** Sits between a client socket and the member. */
class Passage implements ClientLink, ClientHandler {
  /** `send` and `received` bypass the delay queues until the first fault is set. */
  send: ClientLink['send'];
  received: ClientHandler['received'];
  handler: ClientHandler | null = null;
  /** Null means that the link is cut. */
  delayMs: number | null = 0;
  isGone = false;
  readonly #link: ClientLink;
  readonly #clock: Clock;
  readonly #greets: () => void;
  readonly #over: () => void;
  /** Created when the first fault is set. */
  #lines: { readonly inbound: DelayLine; readonly outbound: DelayLine } | null = null;
  #inboundBytes = 0;
  #outboundBytes = 0;
  /** Whether the member has paused reading. */
  #isPaused = false;

  constructor(
    link: ClientLink,
    host: {
      readonly clock: Clock;
      /** Called if the first bytes start a session handshake. */
      readonly greets: () => void;
      /** Called when the disconnect reaches the member. */
      readonly over: () => void;
    },
  ) {
    this.#link = link;
    this.#clock = host.clock;
    this.#greets = host.greets;
    this.#over = host.over;
    this.send = (bytes) => link.send(bytes);
    this.received = this.#greeted;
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
    this.#lines ??= { inbound: new DelayLine(this.#clock), outbound: new DelayLine(this.#clock) };
    this.send = this.#sendLate;
    this.received = this.#receivedLate;
    this.#lines.inbound.release();
    this.#lines.outbound.release();
  }

  /** A frame's length prefix starts with a zero byte; a four-letter word starts with a letter. */
  readonly #greeted = (bytes: Uint8Array): void => {
    this.received = (later) => this.handler?.received(later);
    if (bytes[0] === 0) this.#greets();
    this.received(bytes);
  };

  readonly #receivedLate = (bytes: Uint8Array): void => {
    const line = this.#delaying('inbound');
    if (line === null) {
      this.handler?.received(bytes);
      return;
    }
    this.#inboundBytes += bytes.length;
    if (this.#isFull) this.#link.pauseReading();
    line.add(this.delayMs, () => {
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
    this.isGone = true;
    const tell = (): void => {
      this.#over();
      this.handler?.closed();
    };
    const line = this.#delaying('inbound');
    if (line === null) {
      tell();
      return;
    }
    if (this.delayMs === null) line.drop();
    this.#lines?.outbound.drop();
    line.add(this.delayMs, tell);
  }

  readonly #sendLate = (bytes: Uint8Array): void => {
    const line = this.#delaying('outbound');
    if (line === null) {
      this.#link.send(bytes);
      return;
    }
    if (this.isGone) return;
    this.#outboundBytes += bytes.length;
    line.add(this.delayMs, () => {
      this.#outboundBytes -= bytes.length;
      this.#link.send(bytes);
      // The socket emits `drain` only if its own buffer was full.
      if (this.#outboundBytes === 0) this.handler?.drained();
    });
  };

  close(): void {
    const line = this.#delaying('outbound');
    if (line === null || this.isGone) this.#link.close();
    else line.add(this.delayMs, () => this.#link.close());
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
  #delaying(way: 'inbound' | 'outbound'): DelayLine | null {
    const line = this.#lines?.[way];
    return line === undefined || (this.delayMs === 0 && line.isEmpty) ? null : line;
  }
}
