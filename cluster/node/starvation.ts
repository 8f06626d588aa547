/**
 * Takes processor time and memory from its own process (fault F04). The process stands still for a part of
 * every tenth of a second, as the kernel does it to one that has used up its quota, and burns nothing
 * meanwhile: the other members, which share the machine, are not slowed down. The memory is written to, so
 * that it is really held, and never more than half of what the machine had free.
 */
import { freemem } from 'node:os';
import type { Starvation } from '../fault/member-faults.ts';
import type { Clock } from '../ports/clock.ts';

/** Period of the kernel's quotas (`cpu.cfs_period_us`). */
const periodMs = 100;
const blockBytes = 16 * 1024 * 1024;

export class Starving {
  readonly #clock: Clock;
  readonly #sleeper = new Int32Array(new SharedArrayBuffer(4));
  #held: Uint8Array[] = [];
  #stop: () => void = () => undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** From now on; what was taken before and is not any more is given back. */
  set({ cpuShare, memoryBytes }: Starvation): void {
    this.#stop();
    let isOver = false;
    this.#stop = () => {
      isOver = true;
    };
    const standStill = (): void => {
      if (isOver) return;
      Atomics.wait(this.#sleeper, 0, 0, periodMs * cpuShare);
      this.#clock.after(periodMs * (1 - cpuShare), standStill);
    };
    if (cpuShare > 0) standStill();
    this.#held = this.#held.slice(0, Math.floor(memoryBytes / blockBytes));
    const wantedBytes = Math.min(memoryBytes, this.heldBytes + freemem() / 2);
    const fill = (): void => {
      if (isOver || this.heldBytes >= wantedBytes) return;
      const bytes = Math.min(blockBytes, wantedBytes - this.heldBytes);
      this.#held.push(new Uint8Array(bytes).fill(1));
      this.#clock.after(1, fill);
    };
    fill();
  }

  get heldBytes(): number {
    return this.#held.reduce((sum, { length }) => sum + length, 0);
  }
}
