/**
 * One direction of a faulty peer link: drops, delays, duplicates, reorders or throttles frames (faults F06 to
 * F12).
 */
import { peerUnsentBytesMax } from '../base/limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Random } from '../ports/random.ts';
import { DelayLine } from './delay-line.ts';
import { type LinkFault, soundLink } from './member-faults.ts';

export interface FaultWorld {
  readonly clock: Clock;
  readonly random: Random;
}

type Passage = Omit<LinkFault, 'peer' | 'direction'>;

/** Long enough for several heartbeats to overtake a reordered frame. */
const overtakenByMs = 200;
/** A throttled link drops frames once its backlog exceeds this, like a router with a full queue. */
const queueMaxMs = 5_000;

export class FaultyLink {
  readonly #passage: Passage;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #line: DelayLine;
  /** When the throttled backlog will have drained. */
  #freeAtMs = 0;
  /** Incremented on each reset, to discard reordered frames of the previous connection. */
  #connection = 0;

  constructor(faults: readonly LinkFault[], { clock, random }: FaultWorld) {
    this.#passage = faults.reduce<Passage>(together, soundLink);
    this.#clock = clock;
    this.#random = random;
    this.#line = new DelayLine(clock);
  }

  get isCut(): boolean {
    return this.#passage.cut;
  }

  get resetEveryMs(): number | null {
    return this.#passage.resetEveryMs;
  }

  /** Calls `deliver` zero, one or two times, possibly synchronously. */
  pass(frameBytes: number, deliver: () => void): void {
    const { cut, loss, duplicate } = this.#passage;
    if (cut || this.#chance(loss)) return;
    const waitMs = this.#queueMs(frameBytes);
    if (waitMs === null) return;
    this.#carry(waitMs, deliver);
    if (this.#chance(duplicate)) this.#carry(waitMs, deliver);
  }

  /** Drops all frames in flight. */
  breakConnection(): void {
    this.#connection += 1;
    this.#line.drop();
    this.#freeAtMs = 0;
  }

  #carry(waitMs: number, deliver: () => void): void {
    const { delayMs, jitterMs, reorder } = this.#passage;
    const lateMs = waitMs + delayMs + this.#random.below(jitterMs + 1);
    if (this.#chance(reorder)) {
      const connection = this.#connection;
      this.#clock.after(lateMs + overtakenByMs, () => {
        if (connection === this.#connection) deliver();
      });
    } else if (lateMs === 0 && this.#line.isEmpty) deliver();
    else this.#line.add(lateMs, deliver);
  }

  /** Queueing plus transmission time on a throttled link, or null if the queue is full. */
  #queueMs(frameBytes: number): number | null {
    const { bytesPerSecond } = this.#passage;
    if (bytesPerSecond === null) return 0;
    const nowMs = this.#clock.monotonicMs();
    const aheadMs = Math.max(0, this.#freeAtMs - nowMs);
    const aheadBytes = (aheadMs * bytesPerSecond) / 1_000;
    if (aheadMs > queueMaxMs || aheadBytes > peerUnsentBytesMax) return null;
    this.#freeAtMs = nowMs + aheadMs + (frameBytes * 1_000) / bytesPerSecond;
    return this.#freeAtMs - nowMs;
  }

  #chance(probability: number): boolean {
    return probability > 0 && this.#random.below(1_000_000) < probability * 1_000_000;
  }
}

function together(one: Passage, other: Passage): Passage {
  const either = (first: number, second: number): number => 1 - (1 - first) * (1 - second);
  return {
    cut: one.cut || other.cut,
    delayMs: one.delayMs + other.delayMs,
    jitterMs: one.jitterMs + other.jitterMs,
    loss: either(one.loss, other.loss),
    duplicate: either(one.duplicate, other.duplicate),
    reorder: either(one.reorder, other.reorder),
    bytesPerSecond: least(one.bytesPerSecond, other.bytesPerSecond),
    resetEveryMs: least(one.resetEveryMs, other.resetEveryMs),
  };
}

/** Null means unlimited. */
export function least(one: number | null, other: number | null): number | null {
  if (one === null || other === null) return one ?? other;
  return Math.min(one, other);
}
