/** Finds the locks in which a session that has reconnected waits behind a znode of its own. */

import { contenderKind, sequenceOf } from '../../../base/lock-recipes.ts';
import { nameOf, parentPath } from '../../../base/path.ts';
import type { Ephemeral } from './ephemeral-owners.ts';
import { patternOf, type ZnodeRoles } from './znode-roles.ts';

export interface OwnQueue {
  readonly first: string;
  readonly second: string;
  /** False if neither the names nor the watches show that the parent is a lock. */
  readonly isLock: boolean;
}

/**
 * The threads of a correct client can share a session and wait for each other. So a pair counts only if a reconnection
 * lies between its two creates. `reconnections` are the times of those, and `znodes` belong to one session.
 */
export function findOwnQueues(
  znodes: readonly Ephemeral[],
  { reconnections, roles }: { readonly reconnections: readonly number[]; readonly roles: ZnodeRoles },
): readonly OwnQueue[] {
  const firsts = new Map<string, Ephemeral>();
  const found = new Map<string, OwnQueue>();
  const sequential = znodes.filter(({ path }) => sequenceOf(path) !== null);
  for (const znode of sequential.sort((a, b) => Number(sequenceOf(a.path)) - Number(sequenceOf(b.path)))) {
    const { path } = znode;
    const isLock = ['lock', 'candidate'].includes(roles.of(path));
    const group = isLock ? parentPath(path) : patternOf(path);
    const first = firsts.get(group);
    if (first === undefined) firsts.set(group, znode);
    if (first === undefined || found.has(group)) continue;
    // Readers share a lock, and a writer may take the read lock as well.
    if (contenderKind(parentPath(path), nameOf(path)) === 'reader') continue;
    const isRepeated = isLock && reconnections.some((atMs) => first.atMs < atMs && znode.atMs >= atMs);
    if (!first.isAcknowledged || isRepeated) found.set(group, { first: first.path, second: path, isLock });
  }
  return [...found.values()];
}
