/**
 * The simulated peer network. Frames can be delayed, lost, duplicated and reordered, and links can be cut,
 * slowed or reset. A process exit triggers `peerGone`; a reset triggers it as a false positive.
 */
import type { Incarnation, MemberId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { Network, NetworkListener } from '#engine/ports/network.ts';
import type { SimClock } from './clock.ts';
import type { Scheduler } from './scheduler.ts';

export interface NetworkOptions {
  readonly delayMinMs: number;
  readonly delayMaxMs: number;
  /** Probabilities per frame, 0 to 1. */
  readonly loss: number;
  readonly duplication: number;
}

/** Frame counters for the run report. */
export interface NetworkCounts {
  delivered: number;
  lost: number;
  doubled: number;
  cut: number;
  /** Arrived after a frame that was sent later on the same link. */
  reordered: number;
}

interface Endpoint {
  readonly incarnation: Incarnation;
  readonly clock: SimClock;
  readonly listener: NetworkListener;
}

/** One direction between two members. */
interface Link {
  /** Number of active faults that cut this link. */
  cuts: number;
  slowMs: number;
  /** Incremented on reset, which drops the frames in flight. */
  connection: number;
  sent: number;
  newestArrived: number;
}

export type Direction = readonly [from: MemberId, to: MemberId];

export class SimNetwork {
  readonly counts: NetworkCounts = { delivered: 0, lost: 0, doubled: 0, cut: 0, reordered: 0 };
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #defaults: NetworkOptions;
  #options: NetworkOptions;
  readonly #observe: (from: MemberIdentity, to: MemberId, frame: Uint8Array) => void;
  readonly #endpoints = new Map<MemberId, Endpoint>();
  readonly #links = new Map<number, Link>();

  constructor(options: {
    readonly scheduler: Scheduler;
    readonly random: SeededRandom;
    readonly behaviour: NetworkOptions;
    /** Called for every frame sent, even if it is then dropped. */
    readonly observe: (from: MemberIdentity, to: MemberId, frame: Uint8Array) => void;
  }) {
    this.#scheduler = options.scheduler;
    this.#random = options.random;
    this.#defaults = options.behaviour;
    this.#options = options.behaviour;
    this.#observe = options.observe;
  }

  /** Creates the `Network` port for one process. */
  attach(self: MemberIdentity, clock: SimClock): Network {
    return {
      send: (to, frame) => this.#send(self, to, frame),
      reply: (to, frame) => {
        if (this.#endpoints.get(to.id)?.incarnation === to.incarnation) this.#send(self, to.id, frame);
      },
      listen: (listener) => {
        const endpoint = { incarnation: self.incarnation, clock, listener };
        this.#endpoints.set(self.id, endpoint);
        return () => {
          if (this.#endpoints.get(self.id) === endpoint) this.#endpoints.delete(self.id);
        };
      },
    };
  }

  /** Reports `peerGone` to every peer whose links to the member are up. */
  processGone(member: MemberId): void {
    this.#endpoints.delete(member);
    for (const peer of this.#endpoints.keys()) this.#notifyPeerGone(peer, member);
  }

  /** Cuts links until the returned function is called. Several faults may cut the same link. */
  cut(links: readonly Direction[]): () => void {
    const affected = links.map(([from, to]) => this.#link(from, to));
    for (const link of affected) link.cuts += 1;
    return () => {
      for (const link of affected) link.cuts -= 1;
    };
  }

  /** Adds latency until the returned function is called. */
  slow(links: readonly Direction[], delayMs: number): () => void {
    const affected = links.map(([from, to]) => this.#link(from, to));
    for (const link of affected) link.slowMs += delayMs;
    return () => {
      for (const link of affected) link.slowMs -= delayMs;
    };
  }

  /** Drops in-flight frames and reports `peerGone` to both members, although both are running. */
  reset(first: MemberId, second: MemberId): void {
    this.#link(first, second).connection += 1;
    this.#link(second, first).connection += 1;
    this.#notifyPeerGone(first, second);
    this.#notifyPeerGone(second, first);
  }

  /** Overrides the loss and duplication rates until the returned function is called. */
  flaky(rates: { readonly loss: number; readonly duplication: number }): () => void {
    this.#options = { ...this.#defaults, ...rates };
    return () => {
      this.#options = this.#defaults;
    };
  }

  /** Stops loss and duplication. Cut links must be healed separately. */
  heal(): void {
    this.#options = { ...this.#defaults, loss: 0, duplication: 0 };
  }

  #notifyPeerGone(to: MemberId, gone: MemberId): void {
    const endpoint = this.#endpoints.get(to);
    if (endpoint === undefined || this.#link(gone, to).cuts > 0 || this.#link(to, gone).cuts > 0) return;
    this.#scheduler.after(this.#delayMs(), () => endpoint.clock.run(() => endpoint.listener.peerGone(gone)));
  }

  #send(from: MemberIdentity, to: MemberId, frame: Uint8Array): void {
    this.#observe(from, to, frame);
    const link = this.#link(from.id, to);
    if (link.cuts > 0) {
      this.counts.cut += 1;
      return;
    }
    link.sent += 1;
    if (this.#random.chance(this.#options.loss)) {
      this.counts.lost += 1;
      return;
    }
    this.#deliver(from, to, { link, frame, number: link.sent });
    if (this.#random.chance(this.#options.duplication)) {
      this.counts.doubled += 1;
      this.#deliver(from, to, { link, frame, number: link.sent });
    }
  }

  /** A frame is also dropped if its link is cut or reset while it is in flight. */
  #deliver(
    from: MemberIdentity,
    to: MemberId,
    { link, frame, number }: { readonly link: Link; readonly frame: Uint8Array; readonly number: number },
  ): void {
    const { connection } = link;
    this.#scheduler.after(this.#delayMs() + link.slowMs, () => {
      const endpoint = this.#endpoints.get(to);
      if (endpoint === undefined || link.cuts > 0 || link.connection !== connection) return;
      this.counts.delivered += 1;
      if (number < link.newestArrived) this.counts.reordered += 1;
      else link.newestArrived = number;
      endpoint.clock.run(() => endpoint.listener.received(from.id, from.incarnation, frame));
    });
  }

  #delayMs(): number {
    return this.#random.between({ min: this.#options.delayMinMs, max: this.#options.delayMaxMs });
  }

  /** Member ids are below 256, so a pair fits in one numeric key. */
  #link(from: MemberId, to: MemberId): Link {
    const key = from * 256 + to;
    let link = this.#links.get(key);
    if (link === undefined) {
      link = { cuts: 0, slowMs: 0, connection: 0, sent: 0, newestArrived: 0 };
      this.#links.set(key, link);
    }
    return link;
  }
}
