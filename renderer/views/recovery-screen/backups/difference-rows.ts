/** Flattens a tree diff into rows, adding the ancestors of each changed znode. */
import type { TreeDifference } from '#api/recovery/backups.ts';

type ChangeType = TreeDifference['listed'][number]['what'];

export interface DifferenceRow {
  readonly path: string;
  readonly name: string;
  /** The root has level 1. */
  readonly level: number;
  readonly position: number;
  readonly siblings: number;
  /** Null for an unchanged ancestor. */
  readonly what: ChangeType | null;
  /** Null for a leaf. */
  readonly expanded: boolean | null;
}

export function differenceRows(
  listed: TreeDifference['listed'],
  collapsed: ReadonlySet<string>,
): readonly DifferenceRow[] {
  const changeByPath = new Map<string, ChangeType>(listed.map(({ path, what }) => [path, what]));
  const childrenByPath = new Map<string, Set<string>>();
  for (const { path } of listed) {
    for (let child = path; child !== '/'; ) {
      const parent = parentOf(child);
      const siblings = childrenByPath.get(parent) ?? new Set();
      if (siblings.has(child)) break;
      childrenByPath.set(parent, siblings.add(child));
      child = parent;
    }
  }
  const rows: DifferenceRow[] = [];
  const add = (path: string, placement: Pick<DifferenceRow, 'level' | 'position' | 'siblings'>): void => {
    const children = [...(childrenByPath.get(path) ?? [])].sort();
    const expanded = children.length === 0 ? null : !collapsed.has(path);
    const name = path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
    rows.push({ path, name, ...placement, what: changeByPath.get(path) ?? null, expanded });
    if (expanded !== true) return;
    children.forEach((child, index) => {
      add(child, { level: placement.level + 1, position: index + 1, siblings: children.length });
    });
  };
  if (listed.length > 0) add('/', { level: 1, position: 1, siblings: 1 });
  return rows;
}

function parentOf(path: string): string {
  const lastSlash = path.lastIndexOf('/');
  return lastSlash <= 0 ? '/' : path.slice(0, lastSlash);
}
