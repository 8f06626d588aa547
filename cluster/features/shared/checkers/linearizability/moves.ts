/** Applies an open operation to a configuration and prunes dead ends. */
import { anyState, impossible } from '../models/model.ts';
import {
  type Configuration,
  countClass,
  hasBit,
  incrementClass,
  intersection,
  withoutBit,
} from './configuration.ts';
import type { Lookahead } from './lookahead.ts';
import type { OpenState } from './open-operations.ts';
import type { Problem } from './problem.ts';
import { extendTrail } from './trail.ts';

export interface Move {
  readonly to: Configuration;
  /** A blind write that no open read observed. Following it with another one is redundant; see `covered`. */
  readonly unobserved: boolean;
}

export class Moves {
  readonly #problem: Problem;
  readonly #lookahead: Lookahead;
  readonly #prune: boolean;

  constructor(problem: Problem, options: { readonly lookahead: Lookahead; readonly prune: boolean }) {
    this.#problem = problem;
    this.#lookahead = options.lookahead;
    this.#prune = options.prune;
  }

  /** Returns null if the operation is impossible or makes a required state unreachable. */
  apply(from: Configuration, operation: number, open: OpenState, at: number): Move | null {
    const { automaton, optional } = this.#problem;
    const traits = automaton.traits[operation] as (typeof automaton.traits)[number];
    const state = automaton.step(from.state, operation);
    if (state === impossible) return null;
    const pending = optional[operation]
      ? from.pending
      : withoutBit(from.pending, this.#lookahead.slotOf[operation] as number);
    const used = optional[operation] ? incrementClass(from.used, traits.classId) : from.used;
    const covered = intersection(pending, traits.blind ? open.blind : from.covered);
    const trail = extendTrail(from.trail, { operation, at, covered: false });
    const moved = { state, pending, covered, used, trail };
    if (state === from.state) return { to: moved, unobserved: traits.blind };
    if (this.#isDeadEnd(from.state, moved, open, at)) return null;
    const to = this.applyReads(moved, open, at);
    return { to, unobserved: traits.blind && to === moved };
  }

  /** Treats a covered write as overwritten. Returns null if another operation still depends on its value. */
  resolveCovered(from: Configuration, operation: number, open: OpenState, at: number): Configuration | null {
    const slot = this.#lookahead.slotOf[operation] as number;
    const to: Configuration = {
      ...from,
      pending: withoutBit(from.pending, slot),
      covered: withoutBit(from.covered, slot),
      trail: extendTrail(from.trail, { operation, at, covered: true }),
    };
    const produces = this.#problem.automaton.traits[operation]?.produces ?? anyState;
    return produces !== anyState && produces !== to.state && this.#isDeadEnd(produces, to, open, at)
      ? null
      : to;
  }

  /** Applies every pending read that matches the state. Deferring such a read never helps. */
  applyReads(from: Configuration, open: OpenState, at: number): Configuration {
    let { pending, trail } = from;
    for (let word = 0; word < pending.length; word += 1) {
      let waiting = (from.pending[word] as number) & (open.reads[word] as number);
      for (; waiting !== 0; waiting &= waiting - 1) {
        const slot = word * 32 + lowestBit(waiting);
        const operation = open.operationAt.get(slot) as number;
        if (this.#problem.automaton.step(from.state, operation) === impossible) continue;
        pending = withoutBit(pending, slot);
        trail = extendTrail(trail, { operation, at, covered: false });
      }
    }
    return pending === from.pending ? from : { ...from, pending, trail };
  }

  /** The earliest unused optional operation in the class. */
  nextUnused(classId: number, { used }: Configuration, open: OpenState): number | null {
    return open.optional.get(classId)?.[countClass(used, classId)] ?? null;
  }

  /** Whether the overwritten `state` is still required although no remaining operation can produce it. */
  #isDeadEnd(state: number, after: Configuration, open: OpenState, at: number): boolean {
    if (!this.#prune || this.#lookahead.isProducedAfter(state, at)) return false;
    if (!this.#isNeeded(state, after, open, at)) return false;
    const { automaton } = this.#problem;
    for (const [slot, operation] of open.operationAt) {
      if (!hasBit(after.pending, slot) || automaton.traits[operation]?.readOnly) continue;
      if (automaton.mayProduce(operation, state)) return false;
    }
    for (const classId of open.optional.keys()) {
      const operation = this.nextUnused(classId, after, open);
      if (operation !== null && automaton.mayProduce(operation, state)) return false;
    }
    return true;
  }

  #isNeeded(state: number, after: Configuration, open: OpenState, at: number): boolean {
    if (this.#lookahead.isNeededAfter(state, at)) return true;
    for (const [slot, operation] of open.operationAt)
      if (hasBit(after.pending, slot) && this.#problem.automaton.traits[operation]?.requires === state)
        return true;
    return false;
  }
}

function lowestBit(word: number): number {
  return 31 - Math.clz32(word & -word);
}
