/** Walks a subtree by listing children, using only standard ZooKeeper operations. */

import { childrenPageMax } from '../../cluster/base/limits.ts';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import type { Stop } from '../../cluster/base/scope.ts';
import { childPath } from '../format/znode-path.ts';
import type { Failure } from '../store/failure.ts';
import type { Channel } from './channel.ts';
import { type SubtreeCount, subtreeZnodesMax } from './operations.ts';

/** Breadth-first, so parents precede their children. */
export function countSubtree(channel: Channel, path: string, listener: (count: SubtreeCount) => void): Stop {
  let stopped = false;
  void walk(channel, path, (found) => {
    if (!stopped) listener({ kind: 'counting', found });
    return !stopped;
  }).then((outcome) => {
    if (stopped) return;
    listener(outcome.ok ? { kind: 'counted', ...outcome.value } : { kind: 'failed', failure: outcome.error });
  });
  return () => {
    stopped = true;
  };
}

type WalkResult = Result<{ readonly paths: readonly string[]; readonly complete: boolean }, Failure>;

async function walk(
  channel: Channel,
  root: string,
  shouldContinue: (found: number) => boolean,
): Promise<WalkResult> {
  const paths = [root];
  for (let index = 0; index < paths.length; index += 1) {
    const path = paths[index] ?? root;
    for (let offset = 0, total = 1; offset < total; offset += childrenPageMax) {
      const input = { path, offset, limit: childrenPageMax, detail: 'names' } as const;
      const page = await channel.command('znode.children', input);
      if (!page.ok) {
        if (page.error.code === 'noNode' && path !== root) break;
        return fail(page.error);
      }
      total = page.value.total;
      for (const { name } of page.value.children) paths.push(childPath(path, name));
      if (paths.length > subtreeZnodesMax) return ok({ paths, complete: false });
      if (!shouldContinue(paths.length)) return ok({ paths, complete: false });
    }
  }
  return ok({ paths, complete: true });
}
