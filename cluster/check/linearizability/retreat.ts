/**
 * Backtracking for a search that reaches a dead end after dropping configurations. Each retry starts further
 * back with a larger width, up to the last exhaustive checkpoint, from which a dead end can be conclusive.
 */
import type { Moment } from './frontier.ts';

/** Each retry multiplies both the width and the backtracking distance by `growthFactor`. */
const widthFirst = 12;
const widening = 4;
const returnsBackFirst = 24;

/** Above this count, older checkpoints are thinned out. */
const momentsMax = 4_096;

export interface Passed {
  /** Index of the event that follows. */
  readonly event: number;
  readonly moment: Moment;
}

export class Retreat {
  readonly #widthMax: number;
  #attempt = 0;
  /** The furthest event at which the search got stuck. The width is reset after `#untilEvent`. */
  #obstacle = -1;
  #untilEvent = -1;
  #isCertain = true;
  /** The first entry is the last exhaustive checkpoint. */
  #moments: Passed[] = [];

  constructor(widthMax: number) {
    this.#widthMax = widthMax;
  }

  /** Number of retries at the current dead end. */
  get attempt(): number {
    return this.#attempt;
  }

  get width(): number {
    return Math.min(widthFirst * widening ** this.#attempt, this.#widthMax);
  }

  /** Whether no configuration has been dropped so far. */
  get isCertain(): boolean {
    return this.#isCertain;
  }

  gaveUpSome(): void {
    this.#isCertain = false;
  }

  passed(passed: Passed): void {
    if (this.#isCertain) this.#moments.length = 0;
    this.#moments.push(passed);
    if (this.#moments.length > momentsMax) this.#thinOut();
    if (passed.event > this.#untilEvent) this.#attempt = 0;
  }

  /** Returns the checkpoint to resume from, or null if the width limit has been reached. */
  from(event: number): Passed | null {
    const wasWidest = this.width >= this.#widthMax;
    if (event > this.#untilEvent) this.#attempt = 0;
    this.#obstacle = Math.max(this.#obstacle, event);
    this.#attempt += 1;
    const back = returnsBackFirst * widening ** (this.#attempt - 1);
    const index = Math.max(0, this.#moments.length - back);
    if (index === 0 && wasWidest) return null;
    const found = this.#moments[index] as Passed;
    this.#untilEvent = this.#obstacle + (this.#obstacle - found.event);
    this.#moments.length = index + 1;
    if (index === 0) this.#isCertain = true;
    return found;
  }

  #thinOut(): void {
    const half = this.#moments.length >> 1;
    this.#moments = this.#moments.filter((_, at) => at === 0 || at >= half || at % 2 === 1);
  }
}
