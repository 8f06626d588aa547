/** Finds the new watcher that replaces a lost one. A replica that was already watching the path does not count. */

import { ancestorsOf } from '#base/path.ts';
import { take } from '#base/take.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import type { ObservedSession } from './observed-client.ts';
import { coveredKinds, type WatchKind } from './watch-kinds.ts';

const watchesPerSessionMax = 200_000;

/** When a connection has begun to watch a path with these `watchBits`. The paths of one report share this object. */
interface WatchStart {
  readonly atMs: number;
  readonly bits: number;
  /** The start of the path's watches of other kinds. */
  readonly earlier: WatchStart | undefined;
}

interface Watcher {
  /** A watch that is set again keeps its first start. */
  readonly starts: Map<string, WatchStart>;
  latest: WatchStart | undefined;
  /** The kinds and paths on which each of its watches has replaced a lost one. A recursive watch can have many. */
  readonly claims: Set<string>;
}

function firstStart(start: WatchStart | undefined, kind: WatchKind): WatchStart | undefined {
  if (start === undefined) return undefined;
  return firstStart(start.earlier, kind) ?? (coveredKinds(start.bits).includes(kind) ? start : undefined);
}

export class WatchSuccessors {
  /** The latest connection of each session. */
  readonly #watchers = new Map<string, Watcher>();

  /** A watch that has fired before its report has no bits, and may have been of either one-time kind. */
  add({ id, watched }: ObservedSession, path: string, atMs: number): void {
    const watcher = this.#watchers.get(id) ?? { starts: new Map(), latest: undefined, claims: new Set() };
    this.#watchers.set(id, watcher);
    const { starts, latest } = watcher;
    const earlier = starts.get(path);
    const bits = watched.get(path) ?? (earlier === undefined ? watchBits.change | watchBits.children : 0);
    if (earlier !== undefined && coveredKinds(bits).every((kind) => firstStart(earlier, kind))) return;
    const isShared = latest?.atMs === atMs && latest.bits === bits && latest.earlier === earlier;
    watcher.latest = isShared ? latest : { atMs, bits, earlier };
    starts.set(path, watcher.latest);
    if (starts.size > watchesPerSessionMax)
      for (const oldest of take(starts.keys(), 1)) starts.delete(oldest);
  }

  /** The connection of the session has ended. */
  forget(session: string): void {
    this.#watchers.delete(session);
  }

  /** The paths that the session has begun to watch since that time. */
  pathsSince(session: string, fromMs: number): readonly string[] {
    const watcher = this.#watchers.get(session);
    if (watcher?.latest === undefined || watcher.latest.atMs < fromMs) return [];
    const paths: string[] = [];
    for (const [path, { atMs }] of watcher.starts) if (atMs >= fromMs) paths.push(path);
    return paths;
  }

  /** Returns whether the session has begun to watch the path since the loss. It then replaces no other watch of that kind there. */
  claim(
    { id, watched }: ObservedSession,
    { kind, path, fromMs }: { readonly kind: WatchKind; readonly path: string; readonly fromMs: number },
  ): boolean {
    const watcher = this.#watchers.get(id);
    if (watcher === undefined) return false;
    const covering = [path, ...ancestorsOf(path).filter((ancestor) => isRecursive(watched.get(ancestor)))];
    // An ancestor is a prefix of the path, so its length identifies it.
    const claimOf = (watch: string) => `${kind} ${watch.length} ${path}`;
    const watch = covering.find(
      (it) =>
        (firstStart(watcher.starts.get(it), kind)?.atMs ?? -1) >= fromMs && !watcher.claims.has(claimOf(it)),
    );
    if (watch === undefined) return false;
    watcher.claims.add(claimOf(watch));
    if (watcher.claims.size > watchesPerSessionMax)
      for (const oldest of take(watcher.claims, 1)) watcher.claims.delete(oldest);
    return true;
  }
}

export const isRecursive = (bits = 0): boolean => (bits & watchBits.persistentRecursive) !== 0;
