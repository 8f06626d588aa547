/** Watches indexed by path and by watcher (`WatchManager`, `WatchStats`). */

import { parentPath, rootPath } from '#base/path.ts';

/** A watcher can watch the same path in several modes. */
export const watchModes = { standard: 1, persistent: 2, recursive: 4 } as const;
/** Bit set of `watchModes`. */
export type WatchModes = number;

/** Read-only view for monitoring. */
export interface WatchListing<Watcher> {
  readonly count: number;
  readonly byPath: ReadonlyMap<string, ReadonlyMap<Watcher, WatchModes>>;
  readonly byWatcher: ReadonlyMap<Watcher, ReadonlySet<string>>;
}

/** The measured resident memory of a watch without the text of its path, and that of each watched path. */
const watchBytes = 100;
const pathBytes = 380;

const none: readonly never[] = [];

export class WatchIndex<Watcher> implements WatchListing<Watcher> {
  readonly #byPath = new Map<string, Map<Watcher, WatchModes>>();
  readonly #byWatcher = new Map<Watcher, Set<string>>();
  #count = 0;
  #bytes = 0;
  #recursive = 0;

  /** Number of (path, watcher) pairs. */
  get count(): number {
    return this.#count;
  }

  /** Estimated memory use. */
  get bytes(): number {
    return this.#bytes + pathBytes * this.#byPath.size;
  }

  get byPath(): ReadonlyMap<string, ReadonlyMap<Watcher, WatchModes>> {
    return this.#byPath;
  }

  get byWatcher(): ReadonlyMap<Watcher, ReadonlySet<string>> {
    return this.#byWatcher;
  }

  add(path: string, watcher: Watcher, mode: WatchModes): void {
    let watchers = this.#byPath.get(path);
    if (watchers === undefined) {
      watchers = new Map();
      this.#byPath.set(path, watchers);
    }
    const before = watchers.get(watcher) ?? 0;
    if ((before & mode) !== 0) return;
    watchers.set(watcher, before | mode);
    if (mode === watchModes.recursive) this.#recursive += 1;
    if (before !== 0) return;
    this.#count += 1;
    this.#bytes += watchBytes + path.length;
    const paths = this.#byWatcher.get(watcher);
    if (paths === undefined) this.#byWatcher.set(watcher, new Set([path]));
    else paths.add(path);
  }

  /** Whether a watcher watches a path in one of these modes. */
  has(path: string, watcher: Watcher, modes: WatchModes): boolean {
    return ((this.#byPath.get(path)?.get(watcher) ?? 0) & modes) !== 0;
  }

  /** Returns false if no watch matched. */
  remove(path: string, watcher: Watcher, modes: WatchModes): boolean {
    const watchers = this.#byPath.get(path);
    const before = watchers?.get(watcher) ?? 0;
    if (watchers === undefined || (before & modes) === 0) return false;
    if ((before & modes & watchModes.recursive) !== 0) this.#recursive -= 1;
    const remaining = before & ~modes;
    if (remaining !== 0) {
      watchers.set(watcher, remaining);
      return true;
    }
    watchers.delete(watcher);
    if (watchers.size === 0) this.#byPath.delete(path);
    this.#unindex(path, watcher);
    return true;
  }

  removeAll(watcher: Watcher): void {
    for (const path of this.#byWatcher.get(watcher) ?? none) {
      const watchers = this.#byPath.get(path);
      if (this.has(path, watcher, watchModes.recursive)) this.#recursive -= 1;
      watchers?.delete(watcher);
      if (watchers?.size === 0) this.#byPath.delete(path);
      this.#count -= 1;
      this.#bytes -= watchBytes + path.length;
    }
    this.#byWatcher.delete(watcher);
  }

  /**
   * Returns the distinct watchers of the path, including recursive watchers of its ancestors. Removes the
   * path's one-time watches.
   */
  fire(path: string): readonly Watcher[] {
    // Fast path: hashing a freshly decoded path for the lookup is the main cost.
    if (this.#count === 0) return none;
    const direct = this.#triggerPath(path);
    return this.#recursive === 0 ? direct : union(direct, this.#recursiveWatchers(path));
  }

  #triggerPath(path: string): readonly Watcher[] {
    const watchers = this.#byPath.get(path);
    if (watchers === undefined) return none;
    let persistent: Map<Watcher, WatchModes> | null = null;
    for (const [watcher, modes] of watchers) {
      const remaining = modes & ~watchModes.standard;
      if (remaining === 0) this.#unindex(path, watcher);
      else persistent = (persistent ?? new Map()).set(watcher, remaining);
    }
    if (persistent === null) this.#byPath.delete(path);
    else this.#byPath.set(path, persistent);
    return [...watchers.keys()];
  }

  #recursiveWatchers(path: string): readonly Watcher[] {
    const found: Watcher[] = [];
    for (let ancestor = path; ancestor !== rootPath; ) {
      ancestor = parentPath(ancestor);
      for (const [watcher, modes] of this.#byPath.get(ancestor) ?? none) {
        if ((modes & watchModes.recursive) !== 0) found.push(watcher);
      }
    }
    return found;
  }

  #unindex(path: string, watcher: Watcher): void {
    this.#count -= 1;
    this.#bytes -= watchBytes + path.length;
    const paths = this.#byWatcher.get(watcher);
    paths?.delete(path);
    if (paths?.size === 0) this.#byWatcher.delete(watcher);
  }
}

export function union<Item>(first: readonly Item[], second: readonly Item[]): readonly Item[] {
  if (second.length === 0) return first;
  if (first.length === 0 && second.length === 1) return second;
  return [...new Set([...first, ...second])];
}
