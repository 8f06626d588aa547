/** Compares two subtrees znode by znode, parents first. */

import { configPath, quotaPath, rootPath } from '../../base/path.ts';
import { isSession } from '../owner.ts';
import type { Tree } from '../tree.ts';
import type { Znode } from '../znode.ts';

/**
 * `changed`: the data or ACL differs; versions and timestamps are ignored.
 * `skipped`: the znode is ephemeral in either tree.
 */
export type Comparison = 'added' | 'changed' | 'removed' | 'unchanged' | 'skipped';

export interface ComparedZnode {
  /** Path relative to the subtree root: empty or starting with a slash. */
  readonly below: string;
  readonly what: Comparison;
  readonly before: Znode | undefined;
  readonly after: Znode | undefined;
}

export interface Part {
  readonly tree: Tree;
  /** Root of the subtree. */
  readonly path: string;
}

/** The yielded znodes are valid until either tree changes. */
export function* compareTrees(before: Part, after: Part): Generator<ComparedZnode, void> {
  const left = [''];
  for (let below = left.pop(); below !== undefined; below = left.pop()) {
    if (isOwnBusiness(placeOf(before, below)) || isOwnBusiness(placeOf(after, below))) continue;
    const one = before.tree.get(placeOf(before, below));
    const other = after.tree.get(placeOf(after, below));
    if (one === undefined && other === undefined) continue;
    yield { below, what: judge(one, other), before: one, after: other };
    const names = new Set([...(one?.childNames() ?? []), ...(other?.childNames() ?? [])]);
    // Push in reverse so that names are popped in sorted order.
    for (const name of [...names].sort().reverse()) left.push(`${below}/${name}`);
  }
}

function judge(before: Znode | undefined, after: Znode | undefined): Comparison {
  if (isEphemeral(before) || isEphemeral(after)) return 'skipped';
  if (before === undefined) return 'added';
  if (after === undefined) return 'removed';
  return before.acl.key === after.acl.key && hasSameData(before, after) ? 'unchanged' : 'changed';
}

function isEphemeral(znode: Znode | undefined): boolean {
  return znode !== undefined && isSession(znode.owner);
}

export function hasSameData(one: Znode, other: Znode): boolean {
  if (one.dataLength !== other.dataLength) return false;
  const [left, right] = [one.data, other.data];
  if (left === null || right === null) return left === right;
  return left.every((byte, at) => byte === right[at]);
}

export function placeOf({ path }: Pick<Part, 'path'>, below: string): string {
  if (below === '') return path;
  return path === rootPath ? below : path + below;
}

/** The server maintains the ensemble configuration and quota usage itself. */
function isOwnBusiness(path: string): boolean {
  return path === configPath || (path.startsWith(`${quotaPath}/`) && path.endsWith('/zookeeper_stats'));
}
