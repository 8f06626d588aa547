/**
 * Advances sequence counters during a merge by creating and deleting a temporary child. Otherwise a
 * sequential create could collide with a restored child, and the server does not try another number.
 */

import { childPathOf, isSpecialPath, parentPath, rootPath } from '../../base/path.ts';
import { isSession } from '../owner.ts';
import type { TreeWrite } from '../requests.ts';
import type { Znode } from '../znode.ts';
import { type Part, placeOf } from './compare-trees.ts';
import { plainCreation } from './znode-writes.ts';

/** Limit on counter increments, each of which costs two writes. A counter further behind stays too low. */
const countedMax = 1_000_000;
/** Lower limit for counters inferred from names, because a suffix may be a timestamp. */
const countedByNamesMax = 100_000;
const numbered = /[0-9]{10}$/;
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
   * Writes that advance the parent's counter, at most once per parent. They follow a child's creation because
   * an empty container could be deleted.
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

  /** Advances the counter of a znode that gets no sequential child, such as a drained queue or a lock. */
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

function freeName(taken: readonly string[]): string {
  let name = countedName;
  while (taken.includes(name)) name += '-';
  return name;
}

/** The target counter value, from the source's counter or its children's names. */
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
