/**
 * A member's virtual clock. Pausing models SIGSTOP: due callbacks run on resume, and missed periods are
 * skipped. No callback runs after a crash.
 */
import type { Stop } from '#base/scope.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Scheduler } from './scheduler.ts';

/** 2026-01-01T00:00:00Z, the wall time at the start of every simulation. */
export const wallEpochMs = 1_767_225_600_000;

/** Thrown at a crash point to abort the running callback. */
export class ProcessCrashed extends Error {}

export class SimClock implements Clock {
  /** Lengthens every period, while messages are still handled at once. */
  lateMs = 0;
  readonly #scheduler: Scheduler;
  readonly #onCrash: () => void;
  #state: 'running' | 'paused' | 'dead' = 'running';
  #deferred: (() => void)[] = [];
  #resumedAtMs = Number.NEGATIVE_INFINITY;

  /** `onCrash` is called when a callback throws `ProcessCrashed`. */
  constructor(scheduler: Scheduler, onCrash: () => void = () => undefined) {
    this.#scheduler = scheduler;
    this.#onCrash = onCrash;
  }

  /** The time since the process was last paused. */
  get uninterruptedMs(): number {
    return this.#state === 'running' ? this.#scheduler.nowMs - this.#resumedAtMs : 0;
  }

  monotonicMs(): number {
    return this.#scheduler.nowMs;
  }

  wallMs(): number {
    return wallEpochMs + Math.floor(this.#scheduler.nowMs);
  }

  soon(callback: () => void): void {
    this.#scheduler.after(0, () => this.run(callback));
  }

  after(delayMs: number, callback: () => void): Stop {
    let stopped = false;
    // A timer deferred by a pause can still be cancelled.
    const fire = () => {
      if (!stopped) callback();
    };
    const stop = this.#scheduler.after(delayMs, () => this.run(fire));
    return () => {
      stopped = true;
      stop();
    };
  }

  every(periodMs: number, callback: () => void): Stop {
    let stopped = false;
    let missed = false;
    const tick = () => {
      if (stopped || this.#state === 'dead') return;
      this.#scheduler.after(periodMs + this.lateMs, tick);
      if (this.#state === 'running') this.#call(callback);
      else if (!missed) {
        missed = true;
        this.#deferred.push(() => {
          missed = false;
          if (!stopped) callback();
        });
      }
    };
    this.#scheduler.after(periodMs, tick);
    return () => {
      stopped = true;
    };
  }

  /** Delivers an external event. It is deferred while paused and dropped after a crash. */
  run(callback: () => void): void {
    if (this.#state === 'running') this.#call(callback);
    else if (this.#state === 'paused') this.#deferred.push(callback);
  }

  pause(): void {
    if (this.#state === 'running') this.#state = 'paused';
  }

  resume(): void {
    if (this.#state !== 'paused') return;
    this.#state = 'running';
    this.#resumedAtMs = this.#scheduler.nowMs;
    const deferred = this.#deferred;
    this.#deferred = [];
    for (const callback of deferred) this.soon(callback);
  }

  kill(): void {
    this.#state = 'dead';
    this.#deferred = [];
  }

  #call(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      if (!(error instanceof ProcessCrashed)) throw error;
      this.#onCrash();
    }
  }
}
