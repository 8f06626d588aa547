/** Recursive listing and deletion for the shell, limited in size so that no command runs for minutes. */
import { fail, ok, type Result } from '../../../../cluster/base/result.ts';
import { subtreeZnodesMax } from '../../../bridge/operations.ts';
import type { Failure } from '../../../store/failure.ts';
import type { SendRequest } from './shell-command.ts';

const pageSize = 1_000;

/** Lists the subtree breadth-first. `isComplete` is false if it exceeds `subtreeZnodesMax`. */
export async function listSubtree(
  sendCommand: SendRequest,
  root: string,
): Promise<Result<{ readonly paths: readonly string[]; readonly isComplete: boolean }, Failure>> {
  const paths = [root];
  for (let index = 0; index < paths.length; index += 1) {
    const path = paths[index] ?? root;
    for (let offset = 0; ; offset += pageSize) {
      const page = await sendCommand('znode.children', { path, offset, limit: pageSize, detail: 'names' });
      // Tolerate descendants deleted during the walk. A missing root is an error.
      if (!page.ok && page.error.code === 'noNode' && index > 0) break;
      if (!page.ok) return page;
      for (const { name } of page.value.children) paths.push(path === '/' ? `/${name}` : `${path}/${name}`);
      if (paths.length > subtreeZnodesMax)
        return ok({ paths: paths.slice(0, subtreeZnodesMax), isComplete: false });
      if (offset + pageSize >= page.value.total) break;
    }
  }
  return ok({ paths, isComplete: true });
}

/** Deletes a subtree, children first. An oversized subtree is rejected before anything is deleted. */
export async function deleteAll(sendCommand: SendRequest, root: string): Promise<Result<null, Failure>> {
  const subtree = await listSubtree(sendCommand, root);
  if (!subtree.ok) return subtree;
  if (!subtree.value.isComplete) {
    const what = `The subtree at ${root} exceeds ${subtreeZnodesMax} znodes; nothing was deleted.`;
    return fail({ code: 'refused', what });
  }
  for (const path of subtree.value.paths.toReversed()) {
    const deleted = await sendCommand('znode.delete', { path, version: -1 });
    if (!deleted.ok && deleted.error.code !== 'noNode') return deleted;
  }
  return ok(null);
}
