/** State of the znode tree: loaded children, expansion, ordering, filter and multi-selection. */
import type { ChildOrder } from '../../cluster/api/tree-listing.ts';
import type { ChildrenWatch, ZnodeWatch } from '../../cluster/api/znode.ts';
import { ancestry, baseName, parentPath } from '../format/znode-path.ts';
import type { Action } from './action.ts';
import type { TreeFilter } from './tree-filter.ts';
import { caughtUp, lookedAt, type Marks, noMarks, shown } from './tree-marks.ts';
import {
  aged,
  type Directory,
  failed,
  indexOfChild,
  loaded,
  pageSize,
  requested,
  staled,
  unknownDirectory,
  withinTotal,
  withoutFailures,
  withPage,
} from './tree-pages.ts';

export interface TreeState {
  readonly directories: ReadonlyMap<string, Directory>;
  readonly expanded: ReadonlySet<string>;
  readonly order: ChildOrder;
  readonly filter: TreeFilter | null;
  /** Paths selected for a bulk action. */
  readonly chosen: ReadonlySet<string>;
  readonly marks: Marks;
}

const none: ReadonlySet<string> = new Set();

export const initialTree: TreeState = {
  directories: new Map(),
  expanded: new Set(['/']),
  order: 'name',
  filter: null,
  chosen: none,
  marks: noMarks,
};

export function reduceTree(state: TreeState, action: Action): TreeState {
  switch (action.kind) {
    case 'route.changed':
      return action.route.screen === 'znodes' ? reveal(state, action.route.path) : state;
    case 'connection.opened':
      return { ...state, directories: new Map([...state.directories].map(retried)) };
    case 'directory.expanded':
      return { ...state, expanded: new Set(state.expanded).add(action.path) };
    case 'directory.collapsed':
      return collapse(state, action.path);
    case 'directory.refreshed':
      return change(state, action.path, (directory) => ({ ...directory, pages: staled(directory.pages) }));
    case 'directory.watched':
      return watched(state, action.watch);
    case 'directory.failed':
      return change(state, action.path, (directory) => ({ ...directory, failure: action.failure }));
    case 'directory.caughtUp': {
      const zxid = state.directories.get(action.path)?.zxid ?? null;
      return zxid === null ? state : { ...state, marks: caughtUp(state.marks, action.path, zxid) };
    }
    case 'tree.ordered':
      return { ...state, order: action.order, directories: rearranged(state.directories) };
    case 'tree.filtered':
      return filtered(state, action.filter);
    case 'tree.chosen':
      return { ...state, chosen: action.paths.size === 0 ? none : action.paths };
    case 'page.aged':
      return change(state, action.path, (directory) => withPage(directory, action.page, aged));
    case 'page.requested':
      return change(state, action.path, (directory) => withPage(directory, action.page, requested));
    case 'page.loaded':
      return pageLoaded(state, action);
    case 'page.failed':
      return change(state, action.path, (directory) => failed(directory, action.page, action.failure));
    case 'znode.updated':
      return refreshChild(state, action.znode);
    default:
      return state;
  }
}

export function filterOf({ filter }: Pick<TreeState, 'filter'>, path: string): string {
  return filter?.path === path ? filter.text : '';
}

function change(state: TreeState, path: string, to: (directory: Directory) => Directory): TreeState {
  const directories = new Map(state.directories);
  directories.set(path, to(state.directories.get(path) ?? unknownDirectory));
  return { ...state, directories };
}

function pageLoaded(state: TreeState, action: Extract<Action, { readonly kind: 'page.loaded' }>): TreeState {
  const { content, page, order, filter } = action;
  const { path, zxid } = content;
  if (order !== state.order || filter !== filterOf(state, path)) return state;
  const next = change(state, path, (directory) => loaded(directory, page, content));
  return { ...next, marks: lookedAt(state.marks, path, zxid) };
}

/** Expands all ancestors of `path`. */
function reveal(state: TreeState, path: string): TreeState {
  const above = path === '/' ? ['/'] : ancestry(parentPath(path));
  if (above.every((ancestor) => state.expanded.has(ancestor))) return state;
  return { ...state, expanded: new Set([...state.expanded, ...above]) };
}

/** Drops the children, which are no longer watched, but keeps a baseline zxid for change marks. */
function collapse(state: TreeState, path: string): TreeState {
  const expanded = new Set(state.expanded);
  expanded.delete(path);
  const directories = new Map(state.directories);
  const zxid = directories.get(path)?.zxid ?? null;
  directories.delete(path);
  const marks = zxid === null ? state.marks : caughtUp(state.marks, path, zxid);
  return {
    ...state,
    directories,
    expanded,
    marks,
    filter: state.filter?.path === path ? null : state.filter,
  };
}

function filtered(state: TreeState, filter: TreeFilter | null): TreeState {
  const touched = [state.filter?.path, filter?.path].filter((path) => path !== undefined);
  const directories = new Map(state.directories);
  for (const path of touched) {
    const directory = directories.get(path);
    if (directory !== undefined) directories.set(path, { ...directory, pages: new Map() });
  }
  const expanded = filter === null ? state.expanded : new Set(state.expanded).add(filter.path);
  return { ...state, filter, directories, expanded };
}

function rearranged(directories: TreeState['directories']): TreeState['directories'] {
  return new Map([...directories].map(([path, directory]) => [path, { ...directory, pages: new Map() }]));
}

function watched(state: TreeState, watch: ChildrenWatch): TreeState {
  if (watch.kind === 'absent') return collapse(state, watch.path);
  const isFiltered = filterOf(state, watch.path) !== '';
  return change(state, watch.path, (directory) => {
    const total = isFiltered ? directory.total : watch.total;
    const current = { ...directory, failure: null, total, all: watch.total };
    const known = withoutFailures(directory.pages);
    if (watch.stat.cversion === directory.cversion) return { ...current, pages: known };
    const pages = directory.cversion === null ? known : staled(known);
    return { ...current, cversion: watch.stat.cversion, pages: withinTotal(pages, watch.total) };
  });
}

function retried([path, directory]: [string, Directory]): [string, Directory] {
  return [path, { ...directory, pages: staled(directory.pages) }];
}

/** A watched znode's stat is newer than the copy in its parent's page. */
function refreshChild(state: TreeState, znode: ZnodeWatch): TreeState {
  if (znode.kind === 'absent') return state;
  const { path, stat } = znode.value;
  const marks = shown(state.marks, path, stat);
  const next = marks === state.marks ? state : { ...state, marks };
  const parent = state.directories.get(parentPath(path));
  if (parent === undefined || path === '/') return next;
  const index = indexOfChild(parent, baseName(path));
  if (index === null) return next;
  return change(next, parentPath(path), (directory) =>
    withPage(directory, Math.floor(index / pageSize), (content) => {
      if (content?.kind !== 'loaded') return content ?? { kind: 'loading' };
      const at = index % pageSize;
      const child = content.children[at];
      if (child === undefined) return content;
      return { ...content, children: content.children.with(at, { ...child, stat }) };
    }),
  );
}
