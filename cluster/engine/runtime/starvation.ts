/**
 * Starves this process of CPU and memory (fault F04). It blocks for part of every 100 ms, like cgroup
 * throttling, without using CPU that other members need. Memory is written to make it resident, and is capped
 * at half of the machine's free memory.
 */
import { freemem } from 'node:os';
import type { Starvation } from '#api/faults/definition/member-faults.ts';
import type { Clock } from '#engine/ports/clock.ts';

/** The kernel's default quota period (`cpu.cfs_period_us`). */
const periodMs = 100;
const blockBytes = 16 * 1024 * 1024;

export class ResourceStarver {
  readonly #clock: Clock;
  readonly #sleeper = new Int32Array(new SharedArrayBuffer(4));
  #blocks: Uint8Array[] = [];
  #stop: () => void = () => undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Replaces the previous setting and releases any excess memory. */
  set({ cpuShare, memoryBytes }: Starvation): void {
    this.#stop();
    let isStopped = false;
    this.#stop = () => {
      isStopped = true;
    };
    const block = (): void => {
      if (isStopped) return;
      Atomics.wait(this.#sleeper, 0, 0, periodMs * cpuShare);
      this.#clock.after(periodMs * (1 - cpuShare), block);
    };
    if (cpuShare > 0) block();
    this.#blocks = this.#blocks.slice(0, Math.floor(memoryBytes / blockBytes));
    const targetBytes = Math.min(memoryBytes, this.heldBytes + freemem() / 2);
    const fill = (): void => {
      if (isStopped || this.heldBytes >= targetBytes) return;
      const bytes = Math.min(blockBytes, targetBytes - this.heldBytes);
      this.#blocks.push(new Uint8Array(bytes).fill(1));
      this.#clock.after(1, fill);
    };
    fill();
  }

  get heldBytes(): number {
    return this.#blocks.reduce((sum, { length }) => sum + length, 0);
  }
}
