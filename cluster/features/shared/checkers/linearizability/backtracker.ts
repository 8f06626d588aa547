/**
 * Backtracking for a search that reaches a dead end after dropping configurations. Each retry starts further
 * back with a larger width, up to the last exhaustive checkpoint, from which a dead end can be conclusive.
 */
import type { FrontierState } from './frontier.ts';

/** Each retry multiplies both the width and the backtracking distance by `growthFactor`. */
const initialWidth = 12;
const growthFactor = 4;
const initialDistance = 24;

/** Above this count, older checkpoints are thinned out. */
const checkpointsMax = 4_096;

export interface Checkpoint {
  /** Index of the event that follows. */
  readonly event: number;
  readonly state: FrontierState;
}

export class Backtracker {
  readonly #widthMax: number;
  #attempt = 0;
  /** The furthest event at which the search got stuck. The width is reset after `#untilEvent`. */
  #deadEnd = -1;
  #untilEvent = -1;
  #isExhaustive = true;
  /** The first entry is the last exhaustive checkpoint. */
  #checkpoints: Checkpoint[] = [];

  constructor(widthMax: number) {
    this.#widthMax = widthMax;
  }

  /** Number of retries at the current dead end. */
  get attempt(): number {
    return this.#attempt;
  }

  get width(): number {
    return Math.min(initialWidth * growthFactor ** this.#attempt, this.#widthMax);
  }

  /** Whether no configuration has been dropped so far. */
  get isExhaustive(): boolean {
    return this.#isExhaustive;
  }

  markTruncated(): void {
    this.#isExhaustive = false;
  }

  addCheckpoint(checkpoint: Checkpoint): void {
    if (this.#isExhaustive) this.#checkpoints.length = 0;
    this.#checkpoints.push(checkpoint);
    if (this.#checkpoints.length > checkpointsMax) this.#thinOut();
    if (checkpoint.event > this.#untilEvent) this.#attempt = 0;
  }

  /** Returns the checkpoint to resume from, or null if the width limit has been reached. */
  backtrack(event: number): Checkpoint | null {
    const wasWidest = this.width >= this.#widthMax;
    if (event > this.#untilEvent) this.#attempt = 0;
    this.#deadEnd = Math.max(this.#deadEnd, event);
    this.#attempt += 1;
    const distance = initialDistance * growthFactor ** (this.#attempt - 1);
    const index = Math.max(0, this.#checkpoints.length - distance);
    if (index === 0 && wasWidest) return null;
    const checkpoint = this.#checkpoints[index] as Checkpoint;
    this.#untilEvent = this.#deadEnd + (this.#deadEnd - checkpoint.event);
    this.#checkpoints.length = index + 1;
    if (index === 0) this.#isExhaustive = true;
    return checkpoint;
  }

  #thinOut(): void {
    const half = this.#checkpoints.length >> 1;
    this.#checkpoints = this.#checkpoints.filter((_, at) => at === 0 || at >= half || at % 2 === 1);
  }
}
