/** Loading and invalidation of the pages of a znode's children. */
import type { ChildOrder, ChildrenListing, ListedChild } from '../../cluster/api/tree-listing.ts';
import type { Failure } from './failure.ts';

export const pageSize = 200;

export type PageState =
  | { readonly kind: 'loading' }
  | {
      readonly kind: 'loaded';
      readonly children: readonly ListedChild[];
      /** A stale page stays visible until its replacement arrives. */
      readonly stale: boolean;
      readonly reloading: boolean;
    }
  /** A stale failure is retried. */
  | { readonly kind: 'failed'; readonly failure: Failure; readonly stale: boolean };

/** A znode whose children have been requested. Nullable fields are null before the first response. */
export interface Directory {
  /** Number of children that match the filter. */
  readonly total: number | null;
  /** Number of children without the filter. */
  readonly all: number | null;
  /** Highest known `cversion`; pages with a lower one are stale. The root's starts at -1. */
  readonly cversion: number | null;
  /** The zxid of the latest listing. */
  readonly zxid: string | null;
  /** The order that the server applied. */
  readonly order: ChildOrder | null;
  readonly pages: ReadonlyMap<number, PageState>;
  /** Set while the children cannot be loaded or watched. */
  readonly failure: Failure | null;
}

export const unknownDirectory: Directory = {
  ...{ total: null, all: null, cversion: null, zxid: null, order: null, failure: null },
  pages: new Map(),
};

export function isPageWanted(directory: Directory | undefined, page: number): boolean {
  const known = directory?.pages.get(page);
  if (known === undefined) return true;
  if (known.kind === 'failed') return known.stale;
  return known.kind === 'loaded' && known.stale && !known.reloading;
}

export function loadedChildren(directory: Directory): number {
  let count = 0;
  for (const page of directory.pages.values()) if (page.kind === 'loaded') count += page.children.length;
  return count;
}

export function withPage(
  directory: Directory,
  page: number,
  to: (known: PageState | undefined) => PageState,
): Directory {
  return { ...directory, pages: new Map(directory.pages).set(page, to(directory.pages.get(page))) };
}

export function requested(known: PageState | undefined): PageState {
  if (known?.kind === 'failed') return { ...known, stale: false };
  return known?.kind === 'loaded' ? { ...known, reloading: true } : { kind: 'loading' };
}

/** A previously loaded page stays visible and is requested again when it expires. */
export function failed(directory: Directory, page: number, failure: Failure): Directory {
  const next = withPage(directory, page, (known) =>
    known?.kind === 'loaded'
      ? { ...known, stale: false, reloading: false }
      : { kind: 'failed', failure, stale: false },
  );
  return { ...next, failure };
}

/** An expired page is reloaded when it is next visible. */
export function aged(known: PageState | undefined): PageState {
  return known === undefined || known.kind === 'loading' ? { kind: 'loading' } : { ...known, stale: true };
}

export function loaded(directory: Directory, page: number, content: ChildrenListing): Directory {
  const known = directory.cversion ?? content.stat.cversion;
  const cversion = Math.max(known, content.stat.cversion);
  const stale = content.stat.cversion < known;
  const newer = content.stat.cversion > known;
  const pages = new Map(newer ? staled(directory.pages) : directory.pages);
  pages.set(page, { kind: 'loaded', children: content.children, stale, reloading: false });
  const total = stale ? (directory.total ?? content.total) : content.total;
  const { all, zxid, order } = content;
  const facts = { total, all, cversion, zxid, order, failure: null };
  return { ...directory, ...facts, pages: withinTotal(pages, total) };
}

export function staled(pages: Directory['pages']): Directory['pages'] {
  return new Map(
    [...pages]
      .filter(([, state]) => state.kind !== 'failed')
      .map(([page, state]) => [page, state.kind === 'loaded' ? { ...state, stale: true } : state]),
  );
}

export function withoutFailures(pages: Directory['pages']): Directory['pages'] {
  return new Map([...pages].filter(([, state]) => state.kind !== 'failed'));
}

export function withinTotal(pages: Directory['pages'], total: number): Directory['pages'] {
  return new Map([...pages].filter(([page]) => page === 0 || page * pageSize < total));
}

/** Name-to-index map, cached per page. */
const places = new WeakMap<readonly ListedChild[], ReadonlyMap<string, number>>();

/** Returns null if the child is not on a loaded page. */
export function indexOfChild(directory: Directory, name: string): number | null {
  for (const [page, content] of directory.pages) {
    if (content.kind !== 'loaded') continue;
    const { children } = content;
    let known = places.get(children);
    if (known === undefined) {
      known = new Map(children.map((child, at) => [child.name, at]));
      places.set(children, known);
    }
    const at = known.get(name);
    if (at !== undefined) return page * pageSize + at;
  }
  return null;
}
