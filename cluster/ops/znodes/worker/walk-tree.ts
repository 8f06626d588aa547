/** Pre-order traversal of a subtree, with children sorted by name. */

import { childPathOf } from '../../../base/path.ts';
import { isSession, nobody, ttlOf } from '../../../zk/owner.ts';
import type { Tree } from '../../../zk/tree.ts';
import type { Znode } from '../../../zk/znode.ts';

export interface Walked {
  readonly path: string;
  readonly znode: Znode;
}

/** The yielded znodes are valid until the tree changes. */
export function* walkTree(tree: Tree, top: string): Generator<Walked, void> {
  const left = [top];
  for (let path = left.pop(); path !== undefined; path = left.pop()) {
    const znode = tree.get(path);
    if (znode === undefined) continue;
    yield { path, znode };
    if (znode.childCount === 0) continue;
    // Push in reverse, so that the stack pops them in name order.
    const names = [...znode.childNames()].sort();
    for (let at = names.length - 1; at >= 0; at -= 1) left.push(childPathOf(path, names[at] ?? ''));
  }
}

export function kindOf({ owner }: Pick<Znode, 'owner'>): 'persistent' | 'ephemeral' | 'container' | 'ttl' {
  if (owner === nobody) return 'persistent';
  if (isSession(owner)) return 'ephemeral';
  return ttlOf(owner) === null ? 'container' : 'ttl';
}
