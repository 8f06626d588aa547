/**
 * Tracks the possible configurations event by event. To keep them few, an operation is applied only when a
 * return requires it (just-in-time linearization; Lowe, "Testing for linearizability", 2017).
 */

import { anyState, impossible, type Traits } from '../models/model.ts';
import { Antichain } from './antichain.ts';
import { type Configuration, countUsed, hasBit, withoutClasses } from './configuration.ts';
import type { Lookahead } from './lookahead.ts';
import { type Move, Moves } from './moves.ts';
import { OpenOperations, type OpenState } from './open-operations.ts';
import type { Problem } from './problem.ts';

export interface FrontierLimits {
  /** Configurations kept after an event. */
  readonly widthMax: number;
  /** Configurations visited per event. */
  readonly visitedMax: number;
}

/** Cost relative to a required operation. It is higher because optional operations may be needed later. */
const optionalCost = 2;

/** Depth and width limits of the greedy search. */
const greedyDepthMax = 12;
const greedyWidthMax = 24;

/** Caps one read's contribution to the ranking, because its distance is only an estimate. */
const readDistanceMax = 4;

/** The full search is skipped once the greedy search has filled this fraction of the width. */
const greedyFillRatio = 0.35;

export interface FrontierOptions {
  readonly lookahead: Lookahead;
  readonly limits: FrontierLimits;
  /** Whether to prune configurations that cannot satisfy later operations. */
  readonly prune: boolean;
}

export interface FrontierState {
  readonly configurations: readonly Configuration[];
  readonly open: OpenState;
}

/** The result of processing a return event. */
export interface ReturnResult {
  /** Number of configurations visited. */
  readonly visited: number;
  /** Whether a limit caused configurations to be dropped. */
  readonly truncated: boolean;
  /** The configuration with the longest linearization among those in which the operation was pending. */
  readonly furthest: Configuration | null;
}

interface SearchNode {
  readonly from: Configuration;
  readonly unobserved: boolean;
  /** Total cost of the operations applied to reach it. */
  readonly spent: number;
}

/** `done` collects the configurations in which the operation has taken effect. */
interface Exploration {
  readonly starts: readonly SearchNode[];
  readonly done: Configuration[];
}

export class Frontier {
  readonly #problem: Problem;
  readonly #lookahead: Lookahead;
  readonly #moves: Moves;
  readonly #open: OpenOperations;
  #configurations: readonly Configuration[];
  #calledSince: number[] = [];
  limits: FrontierLimits;

  constructor(problem: Problem, { lookahead, limits, prune }: FrontierOptions) {
    this.#problem = problem;
    this.#lookahead = lookahead;
    this.limits = limits;
    this.#moves = new Moves(problem, { lookahead, prune });
    this.#open = new OpenOperations(problem, lookahead);
    const none = this.#open.state.reads;
    this.#configurations = [...new Set(problem.initials)].map((state) => {
      return { state, pending: none, covered: none, used: [], trail: null };
    });
  }

  get configurations(): readonly Configuration[] {
    return this.#configurations;
  }

  get isQuiescent(): boolean {
    return this.#open.state.operationAt.size === 0;
  }

  /** Valid only if no call has been processed since the last return. */
  save(): FrontierState {
    return { configurations: this.#configurations, open: this.#open.state };
  }

  restore({ configurations, open }: FrontierState): void {
    this.#configurations = configurations;
    this.#open.restore(open);
    this.#calledSince = [];
  }

  called(operation: number, at: number): void {
    this.#open.called(operation, at);
    if (!this.#problem.optional[operation]) this.#calledSince.push(operation);
  }

  returned(operation: number, at: number): ReturnResult {
    const open = this.#open.state;
    const slot = this.#lookahead.slotOf[operation] as number;
    const started = this.#withCalls(open, at);
    this.#configurations = started;
    const done: Configuration[] = [];
    const waiting: SearchNode[] = [];
    for (const current of started) {
      if (!hasBit(current.pending, slot)) {
        done.push(current);
        continue;
      }
      const isCovered = hasBit(current.covered, slot);
      const settled = isCovered ? this.#moves.resolveCovered(current, operation, open, at) : null;
      if (settled !== null) done.push(settled);
      if (!isCovered || this.#lookahead.isObservable(operation, at))
        waiting.push({ from: current, unobserved: false, spent: 0 });
    }
    const explored = this.#explore({ starts: waiting, done }, operation, at);
    this.#open.returned(operation);
    const width = this.#trim(done, at);
    return { ...explored, truncated: explored.truncated || width.truncated };
  }

  /** Marks the operations called since the last return as pending. */
  #withCalls(open: OpenState, at: number): readonly Configuration[] {
    const called = this.#calledSince;
    if (called.length === 0) return this.#configurations;
    this.#calledSince = [];
    const slots = called.map((operation) => this.#lookahead.slotOf[operation] as number);
    return this.#configurations.map((current) => {
      const pending = current.pending.slice();
      for (const slot of slots) pending[slot >> 5] = (pending[slot >> 5] as number) | (1 << (slot & 31));
      return this.#moves.applyReads({ ...current, pending }, open, at);
    });
  }

  /** Best-first search for sequences of operations that end with `target`. Exhaustive within the limits. */
  #explore({ starts, done }: Exploration, target: number, at: number): ReturnResult {
    const { automaton } = this.#problem;
    const slot = this.#lookahead.slotOf[target] as number;
    const { visitedMax, widthMax } = this.limits;
    for (const start of starts) this.#searchGreedily(start.from, target, at, done);
    const furthest = furthestOf(starts);
    if (starts.length > 0 && done.length >= widthMax * greedyFillRatio)
      return { visited: starts.length, truncated: true, furthest };
    const seen = new Antichain(this.#open.state);
    const seenUnobserved = new Antichain(this.#open.state);
    const byCost: SearchNode[][] = [[...starts]];
    let visited = 0;
    for (let cost = 0; cost < byCost.length; cost += 1) {
      for (const node of byCost[cost] ?? []) {
        if (visited >= visitedMax || done.length >= widthMax) return { visited, truncated: true, furthest };
        visited += 1;
        for (const { to, unobserved } of this.#movesFrom(node, target, at)) {
          if (!hasBit(to.pending, slot)) done.push(to);
          else if ((unobserved ? seenUnobserved : seen).add(to)) {
            const spent = node.spent + (to.used === node.from.used ? 1 : optionalCost);
            const next = Math.max(cost, spent + automaton.distance(to.state, target));
            for (let level = byCost.length; level <= next; level += 1) byCost.push([]);
            byCost[next]?.push({ from: to, unobserved, spent });
          }
        }
      }
    }
    return { visited, truncated: false, furthest };
  }

  /** Applies `target` as soon as possible, taking only steps that reduce the distance to it. */
  #searchGreedily(from: Configuration, target: number, at: number, done: Configuration[]): void {
    const { automaton } = this.#problem;
    const slot = this.#lookahead.slotOf[target] as number;
    let reached: readonly Configuration[] = [from];
    for (let steps = 0; steps <= greedyDepthMax && reached.length > 0; steps += 1) {
      const next: Configuration[] = [];
      for (const current of reached) {
        if (!hasBit(current.pending, slot)) done.push(current);
        else if (automaton.step(current.state, target) !== impossible) {
          const move = this.#moves.apply(current, target, this.#open.state, at);
          if (move !== null) done.push(move.to);
        } else {
          const distance = automaton.distance(current.state, target);
          for (const { to } of this.#movesFrom(
            { from: current, unobserved: false, spent: 0 },
            target,
            at,
            distance,
          ))
            next.push(to);
        }
      }
      reached = this.#best(next, greedyWidthMax, at);
    }
  }

  /** Prefers few optional operations used, few pending reads, and a state that a later operation requires. */
  #best(all: Configuration[], count: number, at: number): Configuration[] {
    if (all.length <= count) return all;
    const penalties = new Map<Configuration, number>();
    for (const current of all) {
      const isAwaited = this.#lookahead.isNeededAfter(current.state, at);
      penalties.set(
        current,
        4 * countUsed(current.used) + 2 * this.#readDistance(current) - (isAwaited ? 1 : 0),
      );
    }
    const penalty = (current: Configuration): number => penalties.get(current) ?? 0;
    return all.sort((a, b) => penalty(a) - penalty(b)).slice(0, count);
  }

  /** Yields the useful moves that end less than `distance` away from `target`. */
  *#movesFrom(
    { from, unobserved }: SearchNode,
    target: number,
    at: number,
    distance: number = Number.POSITIVE_INFINITY,
  ): Iterable<Move> {
    const open = this.#open.state;
    const { automaton } = this.#problem;
    const { traits } = automaton;
    const isUseless = ({ requires, blind }: Traits, operation: number): boolean => {
      if ((requires !== anyState && requires !== from.state) || (unobserved && blind)) return true;
      if (distance === Number.POSITIVE_INFINITY) return false;
      const next = automaton.step(from.state, operation);
      return next === impossible || automaton.distance(next, target) >= distance;
    };
    for (const [slot, operation] of open.operationAt) {
      const trait = traits[operation];
      if (trait === undefined || trait.readOnly || !hasBit(from.pending, slot) || isUseless(trait, operation))
        continue;
      if (trait.blind && operation !== target && !this.#lookahead.isObservable(operation, at)) continue;
      const move = this.#moves.apply(from, operation, open, at);
      if (move !== null) yield move;
    }
    for (const [classId, operations] of open.optional) {
      const trait = traits[operations[0] as number];
      if (trait === undefined || trait.produces === from.state) continue;
      if (isUseless(trait, operations[0] as number)) continue;
      const operation = this.#moves.nextUnused(classId, from, open);
      const move = operation === null ? null : this.#moves.apply(from, operation, open, at);
      if (move !== null && move.to.state !== from.state) yield move;
    }
  }

  /** Estimated total distance to the states that pending reads require. */
  #readDistance({ state, pending }: Configuration): number {
    const { reads, operationAt } = this.#open.state;
    const { automaton } = this.#problem;
    let sum = 0;
    for (const [slot, operation] of operationAt)
      if (hasBit(reads, slot) && hasBit(pending, slot))
        sum += Math.min(automaton.distance(state, operation), readDistanceMax);
    return sum;
  }

  /** Drops dominated configurations and keeps the best `widthMax` of the rest. */
  #trim(done: readonly Configuration[], at: number): { readonly truncated: boolean } {
    const retired = this.#open.retire(at);
    const chain = new Antichain(this.#open.state);
    for (const current of done) chain.add(retired.length === 0 ? current : dropClasses(current, retired));
    const undominated = [...chain];
    this.#configurations = this.#best(undominated, this.limits.widthMax, at);
    return { truncated: this.#configurations.length < undominated.length };
  }
}

function furthestOf(starts: readonly SearchNode[]): Configuration | null {
  let furthest: Configuration | null = null;
  for (const { from } of starts)
    if ((from.trail?.depth ?? 0) >= (furthest?.trail?.depth ?? 0)) furthest = from;
  return furthest;
}

function dropClasses(current: Configuration, classIds: readonly number[]): Configuration {
  const used = withoutClasses(current.used, classIds);
  return used === current.used ? current : { ...current, used };
}
