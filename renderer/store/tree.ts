/** State of the znode tree: loaded children, expansion, ordering, filter and multi-selection. */

import type { ChildOrder } from '#api/tree/tree-listing.ts';
import type { ChildrenWatch, ZnodeWatch } from '#api/tree/znode.ts';
import { parentPath } from '#base/path.ts';
import { ancestry, baseName } from '#renderer/format/znode-path.ts';
import type { Action, TreeFilter } from './action.ts';
import { type PastRoute, pastKey } from './past-route.ts';
import { initBaseline, type Marks, markViewed, noMarks, resetBaseline } from './tree-marks.ts';
import {
  applyPage,
  applyPageFailure,
  type Directory,
  expirePage,
  indexOfChild,
  markRequested,
  markStale,
  pageSize,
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
  readonly selected: ReadonlySet<string>;
  readonly marks: Marks;
  /** The moment that the Znodes screen shows. Null is the present. */
  readonly past: PastRoute | null;
}

const none: ReadonlySet<string> = new Set();

export const initialTree: TreeState = {
  directories: new Map(),
  expanded: new Set(['/']),
  order: 'name',
  filter: null,
  selected: none,
  marks: noMarks,
  past: null,
};

export function reduceTree(state: TreeState, action: Action): TreeState {
  switch (action.kind) {
    case 'route.changed':
      return action.route.screen === 'znodes'
        ? reveal(moveTo(state, action.route.past), action.route.path)
        : moveTo(state, null);
    case 'connection.opened':
      return { ...state, directories: new Map([...state.directories].map(invalidate)) };
    case 'directory.expanded':
      return { ...state, expanded: new Set(state.expanded).add(action.path) };
    case 'directory.collapsed':
      return collapse(state, action.path);
    case 'directory.refreshed':
      return updateDirectory(state, action.path, (directory) => ({
        ...directory,
        pages: markStale(directory.pages),
      }));
    case 'directory.watched':
      return state.past === null ? applyWatch(state, action.watch) : state;
    case 'directory.failed':
      return updateDirectory(state, action.path, (directory) => ({ ...directory, failure: action.failure }));
    case 'directory.marksCleared': {
      const zxid = state.directories.get(action.path)?.zxid ?? null;
      return zxid === null ? state : { ...state, marks: resetBaseline(state.marks, action.path, zxid) };
    }
    case 'tree.ordered':
      return { ...state, order: action.order, directories: clearPages(state.directories) };
    case 'tree.filtered':
      return applyFilter(state, action.filter);
    case 'tree.chosen':
      return { ...state, selected: action.paths.size === 0 ? none : action.paths };
    case 'page.expired':
      return updateDirectory(state, action.path, (directory) => withPage(directory, action.page, expirePage));
    case 'page.requested':
      return updateDirectory(state, action.path, (directory) =>
        withPage(directory, action.page, markRequested),
      );
    case 'page.loaded':
      return pageLoaded(state, action);
    case 'page.failed':
      if ((action.moment ?? '') !== pastKey(state.past)) return state;
      return updateDirectory(state, action.path, (directory) =>
        applyPageFailure(directory, action.page, action.failure),
      );
    case 'znode.updated':
      return state.past === null ? refreshChild(state, action.znode) : state;
    default:
      return state;
  }
}

export function filterText({ filter }: Pick<TreeState, 'filter'>, path: string): string {
  return filter?.path === path ? filter.text : '';
}

function updateDirectory(
  state: TreeState,
  path: string,
  update: (directory: Directory) => Directory,
): TreeState {
  const directories = new Map(state.directories);
  directories.set(path, update(state.directories.get(path) ?? unknownDirectory));
  return { ...state, directories };
}

function pageLoaded(state: TreeState, action: Extract<Action, { readonly kind: 'page.loaded' }>): TreeState {
  const { content, page, order, filter, moment = '' } = action;
  const { path, zxid } = content;
  if (order !== state.order || filter !== filterText(state, path) || moment !== pastKey(state.past))
    return state;
  const next = updateDirectory(state, path, (directory) => applyPage(directory, page, content));
  return state.past === null ? { ...next, marks: initBaseline(state.marks, path, zxid) } : next;
}

/** The loaded pages stay visible until those of the other moment arrive. Their `cversion` can be lower. */
function moveTo(state: TreeState, past: PastRoute | null | undefined): TreeState {
  if (past === undefined || past === state.past) return state;
  if (pastKey(past) === pastKey(state.past)) return { ...state, past };
  const directories = [...state.directories].map(([path, directory]): [string, Directory] => {
    const pages = [...directory.pages].flatMap(([page, content]) =>
      content.kind === 'loaded' ? [[page, { ...content, stale: true, reloading: false }] as const] : [],
    );
    return [path, { ...directory, cversion: null, zxid: null, failure: null, pages: new Map(pages) }];
  });
  return { ...state, past, directories: new Map(directories), selected: none };
}

/** Expands all ancestors of `path`. */
function reveal(state: TreeState, path: string): TreeState {
  const ancestors = path === '/' ? ['/'] : ancestry(parentPath(path));
  if (ancestors.every((ancestor) => state.expanded.has(ancestor))) return state;
  return { ...state, expanded: new Set([...state.expanded, ...ancestors]) };
}

/** Drops the children, which are no longer watched, but keeps a baseline zxid for change marks. */
function collapse(state: TreeState, path: string): TreeState {
  const expanded = new Set(state.expanded);
  expanded.delete(path);
  const directories = new Map(state.directories);
  const zxid = directories.get(path)?.zxid ?? null;
  directories.delete(path);
  const marks = zxid === null || state.past !== null ? state.marks : resetBaseline(state.marks, path, zxid);
  return {
    ...state,
    directories,
    expanded,
    marks,
    filter: state.filter?.path === path ? null : state.filter,
  };
}

function applyFilter(state: TreeState, filter: TreeFilter | null): TreeState {
  const touched = [state.filter?.path, filter?.path].filter((path) => path !== undefined);
  const directories = new Map(state.directories);
  for (const path of touched) {
    const directory = directories.get(path);
    if (directory !== undefined) directories.set(path, { ...directory, pages: new Map() });
  }
  const expanded = filter === null ? state.expanded : new Set(state.expanded).add(filter.path);
  return { ...state, filter, directories, expanded };
}

function clearPages(directories: TreeState['directories']): TreeState['directories'] {
  return new Map([...directories].map(([path, directory]) => [path, { ...directory, pages: new Map() }]));
}

function applyWatch(state: TreeState, watch: ChildrenWatch): TreeState {
  if (watch.kind === 'absent') return collapse(state, watch.path);
  const isFiltered = filterText(state, watch.path) !== '';
  return updateDirectory(state, watch.path, (directory) => {
    const total = isFiltered ? directory.total : watch.total;
    const current = { ...directory, failure: null, total, all: watch.total };
    const usable = withoutFailures(directory.pages);
    if (watch.stat.cversion === directory.cversion) return { ...current, pages: usable };
    const pages = directory.cversion === null ? usable : markStale(usable);
    return { ...current, cversion: watch.stat.cversion, pages: withinTotal(pages, watch.total) };
  });
}

function invalidate([path, directory]: [string, Directory]): [string, Directory] {
  return [path, { ...directory, pages: markStale(directory.pages) }];
}

/** A watched znode's stat is newer than the copy in its parent's page. */
function refreshChild(state: TreeState, znode: ZnodeWatch): TreeState {
  if (znode.kind === 'absent') return state;
  const { path, stat } = znode.value;
  const marks = markViewed(state.marks, path, stat);
  const next = marks === state.marks ? state : { ...state, marks };
  const parent = state.directories.get(parentPath(path));
  if (parent === undefined || path === '/') return next;
  const index = indexOfChild(parent, baseName(path));
  if (index === null) return next;
  return updateDirectory(next, parentPath(path), (directory) =>
    withPage(directory, Math.floor(index / pageSize), (content) => {
      if (content?.kind !== 'loaded') return content ?? { kind: 'loading' };
      const at = index % pageSize;
      const child = content.children[at];
      if (child === undefined) return content;
      return { ...content, children: content.children.with(at, { ...child, stat }) };
    }),
  );
}
