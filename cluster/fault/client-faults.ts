/**
 * The links of a part of a member's clients, cut or slow: what they send and are sent arrives late or not at
 * all, in order and whole as over TCP, so that sessions expire as they do over a broken link (fault F13,
 * KAFKA-14845). Connections are made and accepted as ever; only what they carry is held back. Four-letter words
 * are answered: the member is well.
 */

import type { ClientHandler, ClientLink } from '../ports/client-link.ts';
import type { Clock } from '../ports/clock.ts';
import { DelayLine } from './delay-line.ts';
import { type ClientFaults, noMemberFaults } from './member-faults.ts';

/** Whoever serves clients: the replica. */
export type Accept = (link: ClientLink) => ClientHandler;

/** A broken link holds so much of what a client sends, then the client notices that nobody reads: TCP's window. */
const windowBytes = 256 * 1024;

export class FaultyClients {
  readonly #clock: Clock;
  /** In the order in which they came; also of clients that left over a broken link, which nobody has heard of yet. */
  readonly #passages = new Set<Passage>();
  #faults: ClientFaults = noMemberFaults.clients;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Serves a client over a link that can be broken. */
  accept(link: ClientLink, serve: Accept): ClientHandler {
    const passage = new Passage(link, {
      clock: this.#clock,
      greets: () => this.#arrived(passage),
      over: () => this.#passages.delete(passage),
    });
    passage.handler = serve(passage);
    return passage;
  }

  /** Strikes the wanted part of the connections there are. */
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
   * Who comes while links are broken mostly left another member over a broken one, and should not be rid of it
   * by that: so one more may be struck here than the part that is wanted.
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

/** One connection, between the socket and the member: each takes it for the other. */
class Passage implements ClientLink, ClientHandler {
  /** Both go straight through until the link is broken for the first time. */
  send: ClientLink['send'];
  received: ClientHandler['received'];
  handler: ClientHandler | null = null;
  /** What is added to everything on its way; null: nothing arrives. */
  delayMs: number | null = 0;
  isGone = false;
  readonly #link: ClientLink;
  readonly #clock: Clock;
  readonly #greets: () => void;
  readonly #over: () => void;
  /** Null: the link was never broken. */
  #lines: { readonly inwards: DelayLine; readonly outwards: DelayLine } | null = null;
  #inwardsBytes = 0;
  #outwardsBytes = 0;
  /** The member does not want to read now. */
  #isPaused = false;

  constructor(
    link: ClientLink,
    host: {
      readonly clock: Clock;
      /** It begins as a client that wants a session does. */
      readonly greets: () => void;
      /** The member has heard that the client left. */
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
    return this.#link.unsentBytes + this.#outwardsBytes;
  }

  /** What is on its way arrives at once when the link works again. */
  setDelay(delayMs: number | null): void {
    if (delayMs === this.delayMs) return;
    this.delayMs = delayMs;
    this.#lines ??= { inwards: new DelayLine(this.#clock), outwards: new DelayLine(this.#clock) };
    this.send = this.#sendLate;
    this.received = this.#receivedLate;
    this.#lines.inwards.release();
    this.#lines.outwards.release();
  }

  /** The first bytes: the length of a frame begins with a nought, a word with a letter. */
  readonly #greeted = (bytes: Uint8Array): void => {
    this.received = (later) => this.handler?.received(later);
    if (bytes[0] === 0) this.#greets();
    this.received(bytes);
  };

  readonly #receivedLate = (bytes: Uint8Array): void => {
    const line = this.#delaying('inwards');
    if (line === null) {
      this.handler?.received(bytes);
      return;
    }
    this.#inwardsBytes += bytes.length;
    if (this.#isFull) this.#link.pauseReading();
    line.add(this.delayMs, () => {
      const wasFull = this.#isFull;
      this.#inwardsBytes -= bytes.length;
      if (wasFull && !this.#isFull && !this.#isPaused) this.#link.resumeReading();
      this.handler?.received(bytes);
    });
  };

  drained(): void {
    this.handler?.drained();
  }

  /** Over a cut link the member does not hear that the client left, and what was on its way is lost. */
  closed(): void {
    this.isGone = true;
    const tell = (): void => {
      this.#over();
      this.handler?.closed();
    };
    const line = this.#delaying('inwards');
    if (line === null) {
      tell();
      return;
    }
    if (this.delayMs === null) line.drop();
    this.#lines?.outwards.drop();
    line.add(this.delayMs, tell);
  }

  readonly #sendLate = (bytes: Uint8Array): void => {
    const line = this.#delaying('outwards');
    if (line === null) {
      this.#link.send(bytes);
      return;
    }
    if (this.isGone) return;
    this.#outwardsBytes += bytes.length;
    line.add(this.delayMs, () => {
      this.#outwardsBytes -= bytes.length;
      this.#link.send(bytes);
      // The socket tells of room only when it had none.
      if (this.#outwardsBytes === 0) this.handler?.drained();
    });
  };

  close(): void {
    const line = this.#delaying('outwards');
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
    return this.#inwardsBytes > windowBytes;
  }

  /** The line to wait in, or null when everything passes at once. */
  #delaying(way: 'inwards' | 'outwards'): DelayLine | null {
    const line = this.#lines?.[way];
    return line === undefined || (this.delayMs === 0 && line.isEmpty) ? null : line;
  }
}
