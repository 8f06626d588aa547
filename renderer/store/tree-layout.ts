/**
 * Maps row numbers to znodes without materializing every row. The layout stores ranges of siblings between
 * expanded znodes, so its size does not depend on the number of children.
 */

import type { ZnodeDifference, ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeStat } from '#api/tree/znode.ts';
import { parentPath } from '#base/path.ts';
import { baseName, childPath } from '#renderer/format/znode-path.ts';
import type { Failure } from './failure.ts';
import type { TreeState } from './tree.ts';
import { type Mark, markOf } from './tree-marks.ts';
import { indexOfChild, pageSize } from './tree-pages.ts';

export type TreeRow =
  | {
      readonly kind: 'znode';
      readonly path: string;
      readonly name: string;
      /** 1 for the root. */
      readonly level: number;
      /** Null when the children were read without their stats. */
      readonly stat: ZnodeStat | null;
      readonly nature: ZnodeLifetime | null;
      readonly mark: Mark | null;
      readonly difference?: ZnodeDifference | undefined;
      readonly expanded: boolean;
      /** 1-based position among its siblings. */
      readonly position: number;
      readonly siblings: number;
    }
  | {
      readonly kind: 'unloaded';
      readonly parent: string;
      readonly page: number;
      readonly level: number;
      readonly position: number;
      readonly siblings: number;
      readonly failure: Failure | null;
    }
  /** Placeholder for children whose count is not yet known. */
  | {
      readonly kind: 'pending';
      readonly parent: string;
      readonly level: number;
      readonly failure: Failure | null;
    };

type Segment =
  | { readonly kind: 'root'; readonly start: number; readonly count: 1 }
  | {
      readonly kind: 'pending';
      readonly start: number;
      readonly count: 1;
      readonly parent: string;
      readonly level: number;
    }
  | {
      readonly kind: 'children';
      readonly start: number;
      readonly count: number;
      readonly parent: string;
      /** Index of the segment's first child. */
      readonly from: number;
      readonly level: number;
    };

export interface TreeLayout {
  readonly rows: number;
  readonly segments: readonly Segment[];
}

export function layoutTree(tree: TreeState): TreeLayout {
  const segments: Segment[] = [{ kind: 'root', start: 0, count: 1 }];
  const open = openChildren(tree);
  let start = 1;

  function emit(parent: string, level: number): void {
    const directory = tree.directories.get(parent);
    if (directory === undefined || directory.total === null) {
      segments.push({ kind: 'pending', start, count: 1, parent, level });
      start += 1;
      return;
    }
    let from = 0;
    const run = (to: number) => {
      if (to <= from) return;
      segments.push({ kind: 'children', start, count: to - from, parent, from, level });
      start += to - from;
      from = to;
    };
    for (const { index, path } of open.get(parent) ?? []) {
      if (index >= directory.total) continue;
      run(index + 1);
      emit(path, level + 1);
    }
    run(directory.total);
  }

  if (tree.expanded.has('/')) emit('/', 2);
  return { rows: start, segments };
}

export function rowAt(tree: TreeState, layout: TreeLayout, position: number): TreeRow | null {
  const segment = segmentAt(layout.segments, position);
  if (segment === null) return null;
  switch (segment.kind) {
    case 'root':
      return rootRow(tree);
    case 'pending':
      return {
        ...segment,
        failure: tree.directories.get(segment.parent)?.failure ?? firstFailure(tree, segment.parent),
      };
    case 'children':
      return childRow(tree, { ...segment, index: segment.from + position - segment.start });
  }
}

/** Returns null if an ancestor is collapsed or the znode's page is not loaded. */
export function positionOf(tree: TreeState, layout: TreeLayout, path: string): number | null {
  if (path === '/') return 0;
  const parent = parentPath(path);
  const directory = tree.directories.get(parent);
  const index = directory === undefined ? null : indexOfChild(directory, baseName(path));
  if (index === null) return null;
  for (const segment of layout.segments) {
    if (segment.kind !== 'children' || segment.parent !== parent) continue;
    if (index >= segment.from && index < segment.from + segment.count)
      return segment.start + index - segment.from;
  }
  return null;
}

/** Expanded znodes grouped by parent, in row order. */
function openChildren(tree: TreeState): ReadonlyMap<string, readonly { index: number; path: string }[]> {
  const open = new Map<string, { index: number; path: string }[]>();
  for (const path of tree.expanded) {
    if (path === '/') continue;
    const parent = parentPath(path);
    const directory = tree.directories.get(parent);
    const index = directory === undefined ? null : indexOfChild(directory, baseName(path));
    if (index === null) continue;
    open.set(parent, [...(open.get(parent) ?? []), { index, path }]);
  }
  for (const children of open.values()) children.sort((a, b) => a.index - b.index);
  return open;
}

function segmentAt(segments: readonly Segment[], position: number): Segment | null {
  let low = 0;
  let high = segments.length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const segment = segments[middle];
    if (segment === undefined) return null;
    if (position < segment.start) high = middle - 1;
    else if (position >= segment.start + segment.count) low = middle + 1;
    else return segment;
  }
  return null;
}

function rootRow(tree: TreeState): TreeRow {
  return {
    kind: 'znode',
    path: '/',
    name: '/',
    level: 1,
    stat: null,
    nature: null,
    mark: null,
    expanded: tree.expanded.has('/'),
    position: 1,
    siblings: 1,
  };
}

function childRow(
  tree: TreeState,
  slot: { readonly parent: string; readonly index: number; readonly level: number },
): TreeRow {
  const { parent, index, level } = slot;
  const directory = tree.directories.get(parent);
  const page = Math.floor(index / pageSize);
  const content = directory?.pages.get(page);
  const child = content?.kind === 'loaded' ? content.children[index % pageSize] : undefined;
  const position = index + 1;
  const siblings = directory?.total ?? position;
  if (child === undefined) {
    const failure = content?.kind === 'failed' ? content.failure : null;
    return { kind: 'unloaded', parent, page, level, position, siblings, failure };
  }
  const path = childPath(parent, child.name);
  const expanded = tree.expanded.has(path);
  const { name, stat, nature, difference } = child;
  const mark = tree.past === null ? markOf(tree.marks, { path, parent, stat }) : null;
  return { kind: 'znode', path, name, level, stat, nature, mark, difference, expanded, position, siblings };
}

function firstFailure(tree: TreeState, parent: string): Failure | null {
  const first = tree.directories.get(parent)?.pages.get(0);
  return first?.kind === 'failed' ? first.failure : null;
}
