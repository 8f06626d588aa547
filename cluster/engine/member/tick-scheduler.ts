/**
 * Delivers a member's ticks. An idle process spends most of its CPU time on waking up, so an idle member runs its
 * ticks in batches: the leader on a slower timer, a follower when the leader's heartbeat arrives. The number of ticks
 * per second stays the same, and a missing heartbeat ends idle mode before any election timeout, so failover is not
 * delayed.
 */
import type { Stop } from '../../base/scope.ts';
import type { Clock } from '../ports/clock.ts';

/** A member is idle when its activity has not changed for this long. */
const idleAfterMs = 3_000;
/**
 * An idle leader sends one heartbeat per batch. A batch also lasts at most half the minimum election timeout, so no
 * election starts within two batches of a heartbeat. The next two constants rely on that.
 */
const batchMsMax = 120;
/**
 * An idle follower waits this many batches for a heartbeat before it leaves idle mode. The wait must exceed one
 * batch, or a punctual heartbeat would be overdue. It must be less than two, so that the follower is ticking normally
 * again before its election timeout. The midpoint leaves the same margin on both sides.
 */
const heartbeatWaitBatches = 1.5;
/**
 * A gap between ticks that exceeds this many batches is taken as a suspension of the process. The limit must exceed
 * the follower's wait, or ticks of real silence would be skipped and failover delayed. It must be less than two
 * batches, so that the ticks of one gap cannot add up to an election timeout. This is again the midpoint, 1.75.
 */
const suspensionBatches = (heartbeatWaitBatches + 2) / 2;

export interface TickSchedulerOptions {
  readonly clock: Pick<Clock, 'monotonicMs' | 'after' | 'every'>;
  readonly tickMs: number;
  readonly electionMinMs: number;
  /** `state` changes whenever the member does any work. Null: it must not become idle. */
  readonly activity: () => { readonly isLeader: boolean; readonly state: string } | null;
  /** Called after each tick or batch. */
  readonly ticked: (isIdle: boolean) => void;
}

export class TickScheduler {
  readonly #options: TickSchedulerOptions;
  readonly #batchMs: number;
  #tick: (count: number, isIdle: boolean) => void = () => undefined;
  #stopTimer: Stop = () => undefined;
  #mode: 'stopped' | 'active' | 'idleLeader' | 'idleFollower' = 'stopped';
  /** The time up to which ticks have been delivered. */
  #tickedMs = 0;
  #state: string | null = null;
  #changedMs = 0;
  /** Any time after this counts as lag until the timer is rescheduled. */
  #timerDueMs = Number.POSITIVE_INFINITY;
  #lagMs = 0;

  constructor(options: TickSchedulerOptions) {
    this.#options = options;
    this.#batchMs = Math.min(batchMsMax, options.electionMinMs / 2);
  }

  start(tick: (count: number, isIdle: boolean) => void): Stop {
    this.#tick = tick;
    this.#activate();
    return () => {
      this.#mode = 'stopped';
      this.#stopTimer();
    };
  }

  /** Handles a peer's message after the ticks that precede it; otherwise they would count as silence after it. */
  receive(handle: () => void): void {
    if (!this.#isIdle) return handle();
    const isBatch = this.#mode === 'idleFollower' && this.#catchUp();
    handle();
    if (this.#hasChanged()) this.wake();
    else if (isBatch) this.#finishBatch();
  }

  /** Returns to one tick per timer event. */
  wake(): void {
    if (!this.#isIdle) return;
    this.#catchUp();
    this.#activate();
    this.#options.ticked(false);
  }

  /** The longest event loop delay since the last call, in milliseconds, including that of an overdue timer. */
  takeMaxLagMs(): number {
    const nowMs = this.#options.clock.monotonicMs();
    this.#recordLag(nowMs, Math.max(nowMs, this.#timerDueMs));
    const lagMs = this.#lagMs;
    this.#lagMs = 0;
    return lagMs;
  }

  get #isIdle(): boolean {
    return this.#mode === 'idleLeader' || this.#mode === 'idleFollower';
  }

  #activate(): void {
    const { clock, tickMs, activity, ticked } = this.#options;
    this.#mode = 'active';
    this.#tickedMs = clock.monotonicMs();
    this.#changedMs = this.#tickedMs;
    this.#recordLag(this.#tickedMs, this.#tickedMs + tickMs);
    this.#stopTimer();
    this.#stopTimer = clock.every(tickMs, () => {
      const nowMs = clock.monotonicMs();
      this.#recordLag(nowMs, nowMs + tickMs);
      this.#tickedMs = nowMs;
      this.#tick(1, false);
      if (this.#hasChanged()) this.#changedMs = nowMs;
      if (nowMs - this.#changedMs < idleAfterMs) return ticked(false);
      this.#mode = activity()?.isLeader ? 'idleLeader' : 'idleFollower';
      this.#finishBatch();
    });
  }

  #finishBatch(): void {
    const { clock, ticked } = this.#options;
    const isLeader = this.#mode === 'idleLeader';
    // A follower's timer fires only if the heartbeat is overdue.
    const delayMs = isLeader ? this.#batchMs : heartbeatWaitBatches * this.#batchMs;
    const nowMs = clock.monotonicMs();
    this.#recordLag(nowMs, nowMs + delayMs);
    this.#stopTimer();
    this.#stopTimer = clock.after(delayMs, () => {
      if (isLeader && this.#catchUp() && !this.#hasChanged()) this.#finishBatch();
      else this.wake();
    });
    ticked(true);
  }

  /** Called whenever the timer is rescheduled, because a message can cancel an overdue timer before it fires. */
  #recordLag(nowMs: number, nextDueMs: number): void {
    this.#lagMs = Math.max(this.#lagMs, nowMs - this.#timerDueMs);
    this.#timerDueMs = nextDueMs;
  }

  /** Runs the ticks that are due; false if there were none. Time in which the process was suspended is skipped. */
  #catchUp(): boolean {
    const { clock, tickMs } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#tickedMs > suspensionBatches * this.#batchMs) this.#tickedMs = nowMs - this.#batchMs;
    const due = Math.floor((nowMs - this.#tickedMs) / tickMs);
    this.#tickedMs += due * tickMs;
    if (due > 0) this.#tick(due, true);
    return due > 0;
  }

  #hasChanged(): boolean {
    const before = this.#state;
    this.#state = this.#options.activity()?.state ?? null;
    return this.#state === null || this.#state !== before;
  }
}
