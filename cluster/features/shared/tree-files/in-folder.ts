/** Tests whether a path is in a folder, after following symbolic links. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';

/** Neither needs to exist. A folder is in itself. */
export function isInFolder(path: string, folder: string): boolean {
  return join(resolveLinks(path), sep).startsWith(join(resolveLinks(folder), sep));
}

function resolveLinks(path: string): string {
  const parent = dirname(path);
  if (existsSync(path)) return realpathSync(path);
  return parent === path ? path : join(resolveLinks(parent), basename(path));
}
