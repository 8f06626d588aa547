/**
 * New children of a queue have to get numbers behind those that come back: the server counts what was ever created
 * below a znode, and never tries another number when the next one is taken.
 */

import { childPathOf, isSpecialPath, parentPath, rootPath } from '../../base/path.ts';
import { isSession } from '../owner.ts';
import type { TreeWrite } from '../requests.ts';
import type { Znode } from '../znode.ts';
import { type Part, placeOf } from './compare-trees.ts';
import { plainCreation } from './znode-writes.ts';

/** Beyond this the next numbers stay too low: counting takes two small writes each. */
const countedMax = 1_000_000;
/** Names may end in other numbers, such as a time: by names alone nobody counts that far. */
const countedByNamesMax = 100_000;
/** As servers number the children of a queue. */
const numbered = /[0-9]{10}$/;
/** Comes and goes, and is counted. */
const countedName = 'muster-restore';

export class SequenceCounters {
  readonly #source: Part;
  readonly #into: Part;
  readonly #counted = new Set<string>();
  /** Writes that wait for a first child, by parent: an empty container would be deleted. */
  readonly #deferred = new Map<string, Iterable<TreeWrite>>();
  /** Shared by all znodes without numbered children: a tree may have thousands of locks. */
  #sharedBudget = countedMax;
  readonly #onCounterLost: (path: string) => void;

  constructor(source: Part, into: Part, onCounterLost: (path: string) => void) {
    this.#onCounterLost = onCounterLost;
    this.#source = source;
    this.#into = into;
  }

  /**
   * What makes its parent count on, to follow the creation of a child: a container without one may be cleared away.
   * Nothing if it is no child of a queue, or if another one has done it.
   */
  *after(below: string): Generator<TreeWrite, void> {
    const path = placeOf(this.#into, below);
    const parent = parentPath(path);
    yield* this.#deferred.get(parent) ?? [];
    this.#deferred.delete(parent);
    if (!numbered.test(path) || this.#counted.has(parent)) return;
    this.#counted.add(parent);
    const model = this.#source.tree.get(parentPath(placeOf(this.#source, below)));
    if (model === undefined) return;
    const created = this.#into.tree.get(parent)?.childrenCreated ?? 0;
    const next = nextNumber(model, created);
    if (next < (model.childrenCreated || counterByNames(model))) this.#onCounterLost(parent);
    yield* this.#advance(parent, model, next - created);
  }

  /** The same for a znode that gets no numbered child, such as a drained queue or a lock. */
  *ofParent(below: string): Generator<TreeWrite, void> {
    const { tree } = this.#source;
    const [from, path] = [placeOf(this.#source, below), placeOf(this.#into, below)];
    const model = tree.get(from);
    if (model === undefined || isSpecialPath(path) || path === rootPath) return;
    const missing = model.childrenCreated - (this.#into.tree.get(path)?.childrenCreated ?? 0);
    if (missing <= 0) return;
    const added = model.childNames().filter((name) => {
      const child = tree.get(childPathOf(from, name));
      return (
        child !== undefined &&
        !isSession(child.owner) &&
        this.#into.tree.get(childPathOf(path, name)) === undefined
      );
    });
    const count = missing - added.length;
    if (count <= 0 || added.some((name) => numbered.test(name))) return;
    if (count > this.#sharedBudget) return this.#onCounterLost(path);
    this.#sharedBudget -= count;
    const writes = this.#advance(path, model, count);
    if (added.length === 0) yield* writes;
    else this.#deferred.set(path, writes);
  }

  *#advance(parent: string, model: Znode, count: number): Generator<TreeWrite, void> {
    const live = this.#into.tree.get(parent);
    const name = freeName([...model.childNames(), ...(live?.childNames() ?? [])]);
    const child = childPathOf(parent, name);
    const [made, gone] = [plainCreation(child), { kind: 'delete', path: child, version: -1 } as const];
    for (let left = count; left > 0; left -= 1) {
      yield made;
      yield gone;
    }
  }
}

/** Somebody may have a znode of this name. */
function freeName(taken: readonly string[]): string {
  let name = countedName;
  while (taken.includes(name)) name += '-';
  return name;
}

/** By its own count, or by its children where nobody knows that. */
function nextNumber(queue: Znode, created: number): number {
  let next = queue.childrenCreated - created <= countedMax ? queue.childrenCreated : 0;
  for (const name of queue.childNames()) {
    const number = numbered.test(name) ? Number(name.slice(-10)) + 1 : 0;
    if (number - created <= countedByNamesMax) next = Math.max(next, number);
  }
  return next;
}

/** For sources without counters. A suffix without a leading zero is more likely a timestamp. */
function counterByNames(queue: Znode): number {
  const names = queue.childNames().filter((name) => /(?<![0-9])0[0-9]{9}$/.test(name));
  return names.reduce((next, name) => Math.max(next, Number(name.slice(-10)) + 1), 0);
}
