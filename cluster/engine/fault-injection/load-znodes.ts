/** The znodes that the clients of a load fault (F25) create. */
import type { LoadFault } from '#api/faults/kinds/load.ts';

const numbered = (prefix: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}-${index + 1}`);

/** Names relative to the load's path. */
const childNames: Readonly<Record<LoadFault['mode'], readonly string[]>> = {
  retryStorm: numbered('cart', 16),
  /** All clients watch this one znode. */
  watchStorm: ['feed'],
  largeZnodes: numbered('blob', 8),
  growTree: numbered('result', 60),
  publish: ['table', 'status'],
  deleteTree: [],
  holdConnections: [],
};

/** Parent first. The parent may also have unrelated children. */
export function znodesOfLoad({ mode, path }: Pick<LoadFault, 'mode' | 'path'>): readonly string[] {
  const names = childNames[mode];
  const parent = path === '/' ? '' : path;
  return names.length === 0 ? [] : [path, ...names.map((name) => `${parent}/${name}`)];
}
