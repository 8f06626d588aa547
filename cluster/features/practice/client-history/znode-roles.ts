/** Tells the ephemeral znodes with which clients register from those with which they queue for a lock. */

import { contenderKind, isLease, sequenceOf } from '../../../base/lock-recipes.ts';
import { childPathOf, nameOf, parentPath } from '../../../base/path.ts';
import { take } from '../../../base/take.ts';

const queuesMax = 10_000;
/** This matches a UUID, or a long number such as a sequence number, a session id or a timestamp. */
export const generatedPart = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=[a-f]*\d)[\da-f]{6,}/gi;

/** The path without the parts of its name that a client generates anew for each znode. */
export function patternOf(path: string): string {
  const name = nameOf(path).replace(/\d{10}$/, '');
  return childPathOf(parentPath(path), name.replace(generatedPart, '*'));
}

export class ZnodeRoles {
  /** The parents whose children have unknown names, but are used as the lock recipe prescribes. */
  readonly #queues = new Set<string>();

  /** A client that waits in a queue watches a sibling before its own znode, and not the list of all siblings. */
  addWatch(
    path: string,
    client: { readonly watched: ReadonlyMap<string, number>; owned(): readonly string[] },
  ): void {
    const sequence = sequenceOf(path);
    const parent = parentPath(path);
    if (sequence === null || this.of(path) !== 'registration' || client.watched.has(parent)) return;
    if (client.owned().some((own) => parentPath(own) === parent && (sequenceOf(own) ?? 0) > sequence))
      this.#queues.add(parent);
    if (this.#queues.size > queuesMax)
      for (const oldest of take(this.#queues, 1)) this.#queues.delete(oldest);
  }

  of(path: string): 'lock' | 'lease' | 'candidate' | 'registration' {
    if (isLease(path)) return 'lease';
    const parent = parentPath(path);
    const kind = contenderKind(parent, nameOf(path));
    // Curator's LeaderSelector and kazoo's Election are built on a lock, and have its names.
    if (kind === 'candidate' || (kind !== null && contenderKind(parent, '0'.repeat(10)) === 'candidate'))
      return 'candidate';
    return kind !== null || (this.#queues.has(parent) && sequenceOf(path) !== null) ? 'lock' : 'registration';
  }
}
