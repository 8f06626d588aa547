/** Recursive listing and deletion for the shell, limited in size so that no command runs for minutes. */
import { fail, ok, type Result } from '../../../../cluster/base/result.ts';
import { type Operations, subtreeZnodesMax } from '../../../bridge/operations.ts';
import type { Failure } from '../../../store/failure.ts';

type Ask = Operations['ask'];

const pageSize = 1_000;

/** Lists the subtree breadth-first. `isComplete` is false if it exceeds `subtreeZnodesMax`. */
export async function walk(
  ask: Ask,
  root: string,
): Promise<Result<{ readonly paths: readonly string[]; readonly isWhole: boolean }, Failure>> {
  const paths = [root];
  for (let at = 0; at < paths.length; at += 1) {
    const path = paths[at] ?? root;
    for (let offset = 0; ; offset += pageSize) {
      const page = await ask('znode.children', { path, offset, limit: pageSize, detail: 'names' });
      // Tolerate descendants deleted during the walk. A missing root is an error.
      if (!page.ok && page.error.code === 'noNode' && at > 0) break;
      if (!page.ok) return page;
      for (const { name } of page.value.children) paths.push(path === '/' ? `/${name}` : `${path}/${name}`);
      if (paths.length > subtreeZnodesMax)
        return ok({ paths: paths.slice(0, subtreeZnodesMax), isWhole: false });
      if (offset + pageSize >= page.value.total) break;
    }
  }
  return ok({ paths, isWhole: true });
}

/** Deletes a subtree, children first. An oversized subtree is rejected before anything is deleted. */
export async function deleteAll(ask: Ask, root: string): Promise<Result<null, Failure>> {
  const found = await walk(ask, root);
  if (!found.ok) return found;
  if (!found.value.isWhole) {
    const what = `The subtree at ${root} exceeds ${subtreeZnodesMax} znodes; nothing was deleted.`;
    return fail({ code: 'refused', what });
  }
  for (const path of found.value.paths.toReversed()) {
    const gone = await ask('znode.delete', { path, version: -1 });
    if (!gone.ok && gone.error.code !== 'noNode') return gone;
  }
  return ok(null);
}
