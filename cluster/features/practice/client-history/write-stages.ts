/** When each member has appended, stored and committed the writes. An old time is kept only for a listed write. */

import { logStages, stampLength } from '#engine/observation/stage-recorder.ts';

const growthBytes = 8 * 1024 * 1024;
const chunkOverheadBytes = 200;
/** The row of a write can arrive later than its stamps. */
const recentMs = 5_000;

interface Chunk {
  readonly member: number;
  readonly stamps: Float64Array;
}

type Stage = (typeof logStages)[number];

export class WriteStages {
  #chunks: Chunk[] = [];
  #addedBytes = 0;
  readonly #listedZxids: () => readonly number[];

  constructor(listedZxids: () => readonly number[]) {
    this.#listedZxids = listedZxids;
  }

  add(member: number, stamps: Float64Array): void {
    if (stamps.length === 0) return;
    // The received array is a view of a larger buffer.
    this.#chunks.push({ member, stamps: stamps.slice() });
    this.#addedBytes += stamps.byteLength + chunkOverheadBytes;
    if (this.#addedBytes > growthBytes) this.#compact((stamps.at(-1) ?? 0) - recentMs);
  }

  /** The first monotonic time of each stage, by member. */
  of(zxid: number): ReadonlyMap<number, Partial<Record<Stage, number>>> {
    const members = new Map<number, Partial<Record<Stage, number>>>();
    for (const { member, stamps } of this.#chunks)
      for (let at = 0; at < stamps.length; at += stampLength) {
        if (zxid > (stamps[at + 2] ?? 0) || zxid < (stamps[at + 1] ?? 0)) continue;
        const stage = logStages[stamps[at] ?? 0] ?? 'appended';
        const times = members.get(member) ?? {};
        const atMs = stamps[at + 3] ?? 0;
        members.set(member, { ...times, [stage]: Math.min(atMs, times[stage] ?? atMs) });
      }
    return members;
  }

  #compact(recentSinceMs: number): void {
    const zxids = Float64Array.from(this.#listedZxids()).sort();
    const kept = new Map<number, number[]>();
    for (const { member, stamps } of this.#chunks) {
      const numbers = kept.get(member) ?? [];
      kept.set(member, numbers);
      for (let at = 0; at < stamps.length; at += stampLength) {
        const first = stamps[at + 1] ?? 0;
        const last = stamps[at + 2] ?? 0;
        const atMs = stamps[at + 3] ?? 0;
        if (atMs >= recentSinceMs || firstFrom(zxids, first) <= last)
          numbers.push(stamps[at] ?? 0, first, last, atMs);
      }
    }
    this.#chunks = [...kept].map(([member, numbers]) => ({ member, stamps: Float64Array.from(numbers) }));
    this.#addedBytes = 0;
  }
}

/** The lowest of the sorted numbers that is at least `from`. */
function firstFrom(sorted: Float64Array, from: number): number {
  let low = 0;
  for (let high = sorted.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) < from) low = middle + 1;
    else high = middle;
  }
  return sorted[low] ?? Number.POSITIVE_INFINITY;
}
