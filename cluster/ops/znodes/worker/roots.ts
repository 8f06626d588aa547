/** Subtrees that were chosen together. */
import { rootPath, systemPath } from '../../../base/path.ts';

/** Without those that lie in another one, and each once; by name. */
export function outermost(paths: readonly string[]): readonly string[] {
  const chosen = new Set(paths);
  const isInside = (path: string): boolean => {
    for (let at = path.lastIndexOf('/'); at > 0; at = path.lastIndexOf('/', at - 1))
      if (chosen.has(path.slice(0, at))) return true;
    return path !== rootPath && chosen.has(rootPath);
  };
  return [...chosen].filter((path) => !isInside(path)).sort();
}

/** What belongs to the store: it stays, whoever asks. */
export function isReserved(path: string): boolean {
  return path === rootPath || path === systemPath || path.startsWith(`${systemPath}/`);
}
