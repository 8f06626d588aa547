/**
 * A member's virtual clock. Pausing models SIGSTOP: due callbacks run on resume, and missed periods are
 * skipped. No callback runs after a crash.
 */
import type { Stop } from '../base/scope.ts';
import type { Clock } from '../ports/clock.ts';
import type { Scheduler } from './scheduler.ts';

/** 2026-01-01T00:00:00Z, the wall time at the start of every simulation. */
export const wallEpochMs = 1_767_225_600_000;

/** Thrown at a crash point to abort the running callback. */
export class ProcessCrashed extends Error {}

export class SimClock implements Clock {
  readonly #scheduler: Scheduler;
  readonly #crashed: () => void;
  #state: 'running' | 'paused' | 'dead' = 'running';
  #held: (() => void)[] = [];

  /** `onCrash` is called when a callback throws `ProcessCrashed`. */
  constructor(scheduler: Scheduler, crashed: () => void = () => undefined) {
    this.#scheduler = scheduler;
    this.#crashed = crashed;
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
    const act = () => {
      if (!stopped) callback();
    };
    const stop = this.#scheduler.after(delayMs, () => this.run(act));
    return () => {
      stopped = true;
      stop();
    };
  }

  every(periodMs: number, callback: () => void): Stop {
    let stopped = false;
    let missed = false;
    const beat = () => {
      if (stopped || this.#state === 'dead') return;
      this.#scheduler.after(periodMs, beat);
      if (this.#state === 'running') this.#call(callback);
      else if (!missed) {
        missed = true;
        this.#held.push(() => {
          missed = false;
          if (!stopped) callback();
        });
      }
    };
    this.#scheduler.after(periodMs, beat);
    return () => {
      stopped = true;
    };
  }

  /** Delivers an external event. It is deferred while paused and dropped after a crash. */
  run(callback: () => void): void {
    if (this.#state === 'running') this.#call(callback);
    else if (this.#state === 'paused') this.#held.push(callback);
  }

  pause(): void {
    if (this.#state === 'running') this.#state = 'paused';
  }

  resume(): void {
    if (this.#state !== 'paused') return;
    this.#state = 'running';
    const held = this.#held;
    this.#held = [];
    for (const callback of held) this.soon(callback);
  }

  kill(): void {
    this.#state = 'dead';
    this.#held = [];
  }

  #call(callback: () => void): void {
    try {
      callback();
    } catch (thrown) {
      if (!(thrown instanceof ProcessCrashed)) throw thrown;
      this.#crashed();
    }
  }
}
