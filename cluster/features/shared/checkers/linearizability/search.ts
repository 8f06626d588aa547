/**
 * Beam search for a linearization. It starts narrow, which suffices for most valid histories, then backtracks
 * and widens until the result is conclusive or a limit is reached.
 */

import { Backtracker } from './backtracker.ts';
import type { Configuration } from './configuration.ts';
import { Frontier } from './frontier.ts';
import { Lookahead } from './lookahead.ts';
import { isReturn, operationOf, type Problem, returnsAfter, returnsBefore } from './problem.ts';
import { windowFromAnyState } from './window.ts';

/** This many configurations take a few hundred megabytes. */
const defaultWidthMax = 131_072;
const visitsPerWidth = 8;

export interface SearchOptions {
  readonly isTimedOut: () => boolean;
  readonly widthMax?: number;
  /** Whether to try proving a violation from a window when the full history is too wide. Defaults to true. */
  readonly tryWindows?: boolean;
  /** If false, the search stops only at the first non-linearizable prefix, never in anticipation of it. */
  readonly prune?: boolean;
}

/** A point at which no required operation is open, with the possible states there. */
export interface QuiescentPoint {
  /** Index of the first event after it. */
  readonly event: number;
  readonly states: readonly number[];
}

export type SearchResult =
  | { readonly kind: 'linearizable'; readonly cost: number }
  | {
      readonly kind: 'stuck';
      /** Index of the event at which the search stopped. Without lookahead, this is the violating return. */
      readonly event: number;
      /** The configurations just before that event. */
      readonly before: readonly Configuration[];
      readonly furthest: Configuration | null;
      readonly quiescentPoints: readonly QuiescentPoint[];
      readonly cost: number;
    }
  | { readonly kind: 'undecided'; readonly reason: 'time' | 'memory'; readonly cost: number };

export type Stuck = SearchResult & { readonly kind: 'stuck' };

/** Radius, in returns, of the first window tried as a proof. Radius and width grow with each retry. */
const windowRadius = 12;
const windowWidthMax = 768;

/** The most recent quiescent points are kept for shrinking. */
const quiescentPointsMax = 64;
const quiescentStatesMax = 64;

export function search(problem: Problem, options: SearchOptions): SearchResult {
  return new Search(problem, options).run();
}

class Search {
  readonly #problem: Problem;
  readonly #options: SearchOptions;
  readonly #frontier: Frontier;
  readonly #backtracker: Backtracker;
  #cost = 0;
  #quiescentPoints: QuiescentPoint[] = [];

  constructor(problem: Problem, options: SearchOptions) {
    this.#problem = problem;
    this.#options = options;
    this.#backtracker = new Backtracker(options.widthMax ?? defaultWidthMax);
    this.#frontier = new Frontier(problem, {
      lookahead: new Lookahead(problem),
      limits: limitsOf(this.#backtracker.width),
      prune: options.prune ?? true,
    });
  }

  run(): SearchResult {
    const { events } = this.#problem;
    this.#backtracker.addCheckpoint({ event: 0, state: this.#frontier.save() });
    for (let at = 0; at < events.length; at += 1) {
      const event = events[at] as number;
      if (!isReturn(event)) {
        this.#frontier.called(event, at);
        continue;
      }
      const before = this.#frontier.configurations;
      this.#frontier.limits = limitsOf(this.#backtracker.width);
      const { visited, truncated, furthest } = this.#frontier.returned(operationOf(event), at);
      this.#cost += visited + before.length;
      // Checked on every return, because one can be slow when many operations are open.
      if (this.#options.isTimedOut()) return { kind: 'undecided', reason: 'time', cost: this.#cost };
      if (truncated) this.#backtracker.markTruncated();
      if (this.#frontier.configurations.length > 0) {
        this.#backtracker.addCheckpoint({ event: at + 1, state: this.#frontier.save() });
        if (this.#frontier.isQuiescent) this.#recordQuiescentPoint(at + 1);
        continue;
      }
      if (this.#backtracker.isExhaustive) return this.#stuck(at, before, furthest);
      if (this.#hasLocalViolation(at)) return this.#stuck(at, before, furthest);
      const checkpoint = this.#backtracker.backtrack(at);
      if (checkpoint === null) return { kind: 'undecided', reason: 'memory', cost: this.#cost };
      this.#frontier.restore(checkpoint.state);
      at = checkpoint.event - 1;
    }
    return { kind: 'linearizable', cost: this.#cost };
  }

  #recordQuiescentPoint(event: number): void {
    if (!this.#backtracker.isExhaustive) return;
    const states = [...new Set(this.#frontier.configurations.map(({ state }) => state))];
    if (states.length > quiescentStatesMax) return;
    if (this.#quiescentPoints.at(-1)?.event === event) return;
    this.#quiescentPoints.push({ event, states });
    if (this.#quiescentPoints.length > quiescentPointsMax) this.#quiescentPoints.shift();
  }

  /** Whether a window around the event is non-linearizable from every initial state. */
  #hasLocalViolation(at: number): boolean {
    if (this.#options.tryWindows === false) return false;
    const { events } = this.#problem;
    const count = windowRadius * 4 ** this.#backtracker.attempt;
    const window = windowFromAnyState(this.#problem, {
      start: returnsBefore(events, at, count),
      end: returnsAfter(events, at, count),
    });
    if (window === null) return false;
    const result = search(window.problem, {
      isTimedOut: this.#options.isTimedOut,
      widthMax: windowWidthMax * 4 ** this.#backtracker.attempt,
      tryWindows: false,
    });
    this.#cost += result.cost;
    return result.kind === 'stuck';
  }

  #stuck(at: number, before: readonly Configuration[], furthest: Configuration | null): Stuck {
    return {
      kind: 'stuck',
      event: at,
      before,
      furthest: furthest ?? before[0] ?? null,
      quiescentPoints: this.#quiescentPoints,
      cost: this.#cost,
    };
  }
}

const limitsOf = (width: number) => ({ widthMax: width, visitedMax: width * visitsPerWidth });
