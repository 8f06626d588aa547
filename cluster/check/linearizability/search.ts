/**
 * Beam search for a linearization. It starts narrow, which suffices for most valid histories, then backtracks
 * and widens until the result is conclusive or a limit is reached.
 */
import type { Configuration } from './configuration.ts';
import { Frontier } from './frontier.ts';
import { Outlook } from './outlook.ts';
import { isReturn, operationOf, type Problem, returnsAfter, returnsBefore } from './problem.ts';
import { Retreat } from './retreat.ts';
import { windowFromAnywhere } from './window.ts';

/** This many configurations take a few hundred megabytes. */
const widthMost = 131_072;
const lookedAtPerWidth = 8;

export interface SearchBounds {
  readonly isOver: () => boolean;
  readonly widthMax?: number;
  /** Whether to try proving a violation from a window when the full history is too wide. Defaults to true. */
  readonly partsToo?: boolean;
  /** If false, the search stops only at the first non-linearizable prefix, never in anticipation of it. */
  readonly prune?: boolean;
}

/** A point at which no required operation is open, with the possible states there. */
export interface QuietPoint {
  /** Index of the first event after it. */
  readonly event: number;
  readonly states: readonly number[];
}

export type Finding =
  | { readonly kind: 'linearizable'; readonly cost: number }
  | {
      readonly kind: 'stuck';
      /** Index of the event at which the search stopped. Without lookahead, this is the violating return. */
      readonly event: number;
      /** The configurations just before that event. */
      readonly before: readonly Configuration[];
      readonly furthest: Configuration | null;
      readonly quiet: readonly QuietPoint[];
      readonly cost: number;
    }
  | { readonly kind: 'undecided'; readonly reason: 'time' | 'memory'; readonly cost: number };

export type Stuck = Finding & { readonly kind: 'stuck' };

/** Radius, in returns, of the first window tried as a proof. Radius and width grow with each retry. */
const partReturns = 12;
const partWidthMax = 768;

/** The most recent quiescent points are kept for shrinking. */
const quietPointsKept = 64;
const quietStatesMax = 64;

export function search(problem: Problem, bounds: SearchBounds): Finding {
  return new Search(problem, bounds).run();
}

class Search {
  readonly #problem: Problem;
  readonly #bounds: SearchBounds;
  readonly #frontier: Frontier;
  readonly #retreat: Retreat;
  #cost = 0;
  #quiet: QuietPoint[] = [];

  constructor(problem: Problem, bounds: SearchBounds) {
    this.#problem = problem;
    this.#bounds = bounds;
    this.#retreat = new Retreat(bounds.widthMax ?? widthMost);
    this.#frontier = new Frontier(problem, {
      outlook: new Outlook(problem),
      limits: limitsOf(this.#retreat.width),
      prune: bounds.prune ?? true,
    });
  }

  run(): Finding {
    const { events } = this.#problem;
    this.#retreat.passed({ event: 0, moment: this.#frontier.moment() });
    for (let at = 0; at < events.length; at += 1) {
      const event = events[at] as number;
      if (!isReturn(event)) {
        this.#frontier.called(event, at);
        continue;
      }
      const before = this.#frontier.configurations;
      this.#frontier.limits = limitsOf(this.#retreat.width);
      const { lookedAt, truncated, furthest } = this.#frontier.returned(operationOf(event), at);
      this.#cost += lookedAt + before.length;
      // Checked on every return, because one can be slow when many operations are open.
      if (this.#bounds.isOver()) return { kind: 'undecided', reason: 'time', cost: this.#cost };
      if (truncated) this.#retreat.gaveUpSome();
      if (this.#frontier.configurations.length > 0) {
        this.#retreat.passed({ event: at + 1, moment: this.#frontier.moment() });
        if (this.#frontier.isQuiet) this.#rememberQuiet(at + 1);
        continue;
      }
      if (this.#retreat.isCertain) return this.#stuck(at, before, furthest);
      if (this.#isProvedNearby(at)) return this.#stuck(at, before, furthest);
      const back = this.#retreat.from(at);
      if (back === null) return { kind: 'undecided', reason: 'memory', cost: this.#cost };
      this.#frontier.restore(back.moment);
      at = back.event - 1;
    }
    return { kind: 'linearizable', cost: this.#cost };
  }

  #rememberQuiet(event: number): void {
    if (!this.#retreat.isCertain) return;
    const states = [...new Set(this.#frontier.configurations.map(({ state }) => state))];
    if (states.length > quietStatesMax) return;
    if (this.#quiet.at(-1)?.event === event) return;
    this.#quiet.push({ event, states });
    if (this.#quiet.length > quietPointsKept) this.#quiet.shift();
  }

  /** Whether a window around the event is non-linearizable from every initial state. */
  #isProvedNearby(at: number): boolean {
    if (this.#bounds.partsToo === false) return false;
    const { events } = this.#problem;
    const count = partReturns * 4 ** this.#retreat.attempt;
    const window = windowFromAnywhere(this.#problem, {
      start: returnsBefore(events, at, count),
      end: returnsAfter(events, at, count),
    });
    if (window === null) return false;
    const finding = search(window.problem, {
      isOver: this.#bounds.isOver,
      widthMax: partWidthMax * 4 ** this.#retreat.attempt,
      partsToo: false,
    });
    this.#cost += finding.cost;
    return finding.kind === 'stuck';
  }

  #stuck(at: number, before: readonly Configuration[], furthest: Configuration | null): Stuck {
    return {
      kind: 'stuck',
      event: at,
      before,
      furthest: furthest ?? before[0] ?? null,
      quiet: this.#quiet,
      cost: this.#cost,
    };
  }
}

const limitsOf = (width: number) => ({ widthMax: width, lookedAtMax: width * lookedAtPerWidth });
