/**
 * One direction of a faulty peer link: drops, delays, duplicates, reorders or throttles frames (faults F06 to
 * F12).
 */

import { healthyLink, type LinkFault } from '#api/faults/definition/member-faults.ts';
import { peerUnsentBytesMax } from '#base/limits.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Random } from '#engine/ports/random.ts';
import { DelayQueue } from './delay-queue.ts';

export interface LinkDependencies {
  readonly clock: Clock;
  readonly random: Random;
}

export type LinkEffects = Omit<LinkFault, 'peer' | 'direction'>;

/** Long enough for several heartbeats to overtake a reordered frame. */
const reorderDelayMs = 200;
/** A throttled link drops frames once its backlog exceeds this, like a router with a full queue. */
const queueMaxMs = 5_000;

export class FaultyLink {
  readonly #effects: LinkEffects;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #queue: DelayQueue;
  /** When the throttled backlog will have drained. */
  #freeAtMs = 0;
  /** Incremented on each reset, to discard reordered frames of the previous connection. */
  #connection = 0;

  constructor(faults: readonly LinkFault[], { clock, random }: LinkDependencies) {
    this.#effects = faults.reduce<LinkEffects>(combineEffects, healthyLink);
    this.#clock = clock;
    this.#random = random;
    this.#queue = new DelayQueue(clock);
  }

  get isCut(): boolean {
    return this.#effects.cut;
  }

  get resetEveryMs(): number | null {
    return this.#effects.resetEveryMs;
  }

  /** Calls `deliver` zero, one or two times, possibly synchronously. */
  transmit(frameBytes: number, deliver: () => void): void {
    const { cut, loss, duplicate } = this.#effects;
    if (cut || this.#chance(loss)) return;
    const waitMs = this.#queueMs(frameBytes);
    if (waitMs === null) return;
    this.#scheduleDelivery(waitMs, deliver);
    if (this.#chance(duplicate)) this.#scheduleDelivery(waitMs, deliver);
  }

  /** Drops all frames in flight. */
  breakConnection(): void {
    this.#connection += 1;
    this.#queue.drop();
    this.#freeAtMs = 0;
  }

  #scheduleDelivery(waitMs: number, deliver: () => void): void {
    const { delayMs, jitterMs, reorder } = this.#effects;
    const totalDelayMs = waitMs + delayMs + this.#random.below(jitterMs + 1);
    if (this.#chance(reorder)) {
      const connection = this.#connection;
      this.#clock.after(totalDelayMs + reorderDelayMs, () => {
        if (connection === this.#connection) deliver();
      });
    } else if (totalDelayMs === 0 && this.#queue.isEmpty) deliver();
    else this.#queue.add(totalDelayMs, deliver);
  }

  /** Queueing plus transmission time on a throttled link, or null if the queue is full. */
  #queueMs(frameBytes: number): number | null {
    const { bytesPerSecond } = this.#effects;
    if (bytesPerSecond === null) return 0;
    const nowMs = this.#clock.monotonicMs();
    const backlogMs = Math.max(0, this.#freeAtMs - nowMs);
    const backlogBytes = (backlogMs * bytesPerSecond) / 1_000;
    if (backlogMs > queueMaxMs || backlogBytes > peerUnsentBytesMax) return null;
    this.#freeAtMs = nowMs + backlogMs + (frameBytes * 1_000) / bytesPerSecond;
    return this.#freeAtMs - nowMs;
  }

  #chance(probability: number): boolean {
    return probability > 0 && this.#random.below(1_000_000) < probability * 1_000_000;
  }
}

export function combineEffects(left: LinkEffects, right: LinkEffects): LinkEffects {
  const either = (first: number, second: number): number => 1 - (1 - first) * (1 - second);
  return {
    cut: left.cut || right.cut,
    delayMs: left.delayMs + right.delayMs,
    jitterMs: left.jitterMs + right.jitterMs,
    loss: either(left.loss, right.loss),
    duplicate: either(left.duplicate, right.duplicate),
    reorder: either(left.reorder, right.reorder),
    bytesPerSecond: minLimit(left.bytesPerSecond, right.bytesPerSecond),
    resetEveryMs: minLimit(left.resetEveryMs, right.resetEveryMs),
  };
}

/** Null means unlimited. */
export function minLimit(left: number | null, right: number | null): number | null {
  if (left === null || right === null) return left ?? right;
  return Math.min(left, right);
}
