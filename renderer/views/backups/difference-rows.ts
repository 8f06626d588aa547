/** Flattens a tree diff into rows, adding the ancestors of each changed znode. */
import type { TreeDifference } from '../../../cluster/api/backups.ts';

type What = TreeDifference['listed'][number]['what'];

export interface DifferenceRow {
  readonly path: string;
  readonly name: string;
  /** The root has level 1. */
  readonly level: number;
  readonly position: number;
  readonly siblings: number;
  /** Null for an unchanged ancestor. */
  readonly what: What | null;
  /** Null for a leaf. */
  readonly expanded: boolean | null;
}

export function differenceRows(
  listed: TreeDifference['listed'],
  collapsed: ReadonlySet<string>,
): readonly DifferenceRow[] {
  const whats = new Map<string, What>(listed.map(({ path, what }) => [path, what]));
  const below = new Map<string, Set<string>>();
  for (const { path } of listed) {
    for (let child = path; child !== '/'; ) {
      const parent = parentOf(child);
      const siblings = below.get(parent) ?? new Set();
      if (siblings.has(child)) break;
      below.set(parent, siblings.add(child));
      child = parent;
    }
  }
  const rows: DifferenceRow[] = [];
  const add = (path: string, place: Pick<DifferenceRow, 'level' | 'position' | 'siblings'>): void => {
    const children = [...(below.get(path) ?? [])].sort();
    const expanded = children.length === 0 ? null : !collapsed.has(path);
    const name = path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
    rows.push({ path, name, ...place, what: whats.get(path) ?? null, expanded });
    if (expanded !== true) return;
    children.forEach((child, at) => {
      add(child, { level: place.level + 1, position: at + 1, siblings: children.length });
    });
  };
  if (listed.length > 0) add('/', { level: 1, position: 1, siblings: 1 });
  return rows;
}

function parentOf(path: string): string {
  const cut = path.lastIndexOf('/');
  return cut <= 0 ? '/' : path.slice(0, cut);
}
