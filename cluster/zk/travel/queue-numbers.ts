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

export class QueueNumbers {
  readonly #source: Part;
  readonly #into: Part;
  readonly #counted = new Set<string>();
  /** Shared by all empty znodes: a tree may have thousands of locks. */
  #emptyBudget = countedMax;

  constructor({ source, into }: { readonly source: Part; readonly into: Part }) {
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
    if (!numbered.test(path) || this.#counted.has(parent)) return;
    this.#counted.add(parent);
    const model = this.#source.tree.get(parentPath(placeOf(this.#source, below)));
    if (model === undefined) return;
    const created = this.#into.tree.get(parent)?.childrenCreated ?? 0;
    yield* this.#advance(parent, model, nextNumber(model, created) - created);
  }

  /** The same for a drained queue or a lock: it has no persistent child whose creation would advance the counter. */
  *ofEmpty(below: string): Generator<TreeWrite, void> {
    const { tree } = this.#source;
    const [from, path] = [placeOf(this.#source, below), placeOf(this.#into, below)];
    const model = tree.get(from);
    if (model === undefined || isSpecialPath(path) || path === rootPath) return;
    const missing = model.childrenCreated - (this.#into.tree.get(path)?.childrenCreated ?? 0);
    if (missing <= 0 || missing > this.#emptyBudget) return;
    const children = model.childNames().map((name) => tree.get(childPathOf(from, name)));
    if (children.some((child) => child !== undefined && !isSession(child.owner))) return;
    this.#emptyBudget -= missing;
    yield* this.#advance(path, model, missing);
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
