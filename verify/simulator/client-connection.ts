/**
 * A simulated TCP connection between a client and a member. It breaks when either process exits. Data sent
 * while the link is cut arrives after it heals, as with retransmission.
 */
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import type { Replica } from '#engine/replica/replica.ts';
import type { SimClock } from './clock.ts';
import type { Scheduler } from './scheduler.ts';

export interface SimClientListener {
  received(bytes: Uint8Array): void;
  broken(): void;
}

const delayMs = 1;

/** A client's network path, shared by its successive connections. */
export class ClientNetworkPath {
  readonly #scheduler: Scheduler;
  #state: { readonly kind: 'open'; readonly slowMs: number } | { readonly kind: 'cut' } = {
    kind: 'open',
    slowMs: 0,
  };
  #pending: (() => void)[] = [];
  #lastArrivalMs = 0;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Preserves send order even if the delay changes. */
  transmit(deliver: () => void): void {
    if (this.#state.kind === 'cut') {
      this.#pending.push(deliver);
      return;
    }
    const arrivalMs = this.#scheduler.nowMs + delayMs + this.#state.slowMs;
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, arrivalMs);
    this.#scheduler.after(this.#lastArrivalMs - this.#scheduler.nowMs, deliver);
  }

  cut(): void {
    this.#state = { kind: 'cut' };
  }

  slow(slowMs: number): void {
    if (this.#state.kind === 'open') this.#state = { kind: 'open', slowMs };
  }

  heal(): void {
    this.#state = { kind: 'open', slowMs: 0 };
    const pending = this.#pending;
    this.#pending = [];
    for (const deliver of pending) this.transmit(deliver);
  }
}

export class SimConnection {
  readonly #wire: ClientNetworkPath;
  readonly #memberClock: SimClock;
  readonly #client: SimClientListener;
  readonly #handler: ClientHandler;
  #open = true;
  #heardAtMs: number;
  #longestSilenceMs = 0;

  constructor(options: {
    readonly wire: ClientNetworkPath;
    readonly memberClock: SimClock;
    readonly replica: Replica;
    readonly client: SimClientListener;
    readonly label: string;
  }) {
    this.#wire = options.wire;
    this.#memberClock = options.memberClock;
    this.#client = options.client;
    this.#heardAtMs = options.memberClock.monotonicMs();
    this.#handler = options.replica.accept(this.#createLink(options.label));
  }

  /**
   * Whether a ZooKeeper client would rely on this connection, and its member could have closed it. Such a client
   * gives up after a silence of two thirds of its timeout, and a paused member can close nothing.
   */
  isReliedOn(timeoutMs: number): boolean {
    return (
      this.#open && this.#silenceMs < (timeoutMs * 2) / 3 && this.#memberClock.uninterruptedMs > timeoutMs
    );
  }

  get #silenceMs(): number {
    return Math.max(this.#longestSilenceMs, this.#memberClock.monotonicMs() - this.#heardAtMs);
  }

  /** Sends to the member. A paused member receives the bytes when it resumes. */
  send(bytes: Uint8Array): void {
    this.#wire.transmit(() =>
      this.#memberClock.run(() => {
        if (!this.#open) return;
        this.#longestSilenceMs = this.#silenceMs;
        this.#heardAtMs = this.#memberClock.monotonicMs();
        this.#handler.received(bytes);
      }),
    );
  }

  closeByClient(): void {
    if (!this.#open) return;
    this.#wire.transmit(() => {
      if (!this.#open) return;
      this.#open = false;
      this.#memberClock.run(() => this.#handler.closed());
    });
  }

  /** Data that was already sent still reaches the client. */
  closeByMember(): void {
    if (!this.#open) return;
    this.#open = false;
    this.#wire.transmit(() => this.#client.broken());
  }

  #createLink(label: string): ClientLink {
    return {
      remoteAddress: '127.0.0.1',
      certificateSubject: null,
      label,
      unsentBytes: 0,
      send: (bytes) => this.#wire.transmit(() => this.#client.received(bytes)),
      pauseReading: () => undefined,
      resumeReading: () => undefined,
      close: () => this.closeByMember(),
    };
  }
}
