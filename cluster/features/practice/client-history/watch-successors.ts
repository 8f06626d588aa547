/** Finds the new watcher that replaces a lost one. A replica that was already watching the path does not count. */

import { ancestorsOf } from '#base/path.ts';
import { take } from '#base/take.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import type { ObservedSession } from './session-history.ts';
import { coveredKinds, type WatchKind, watchKinds } from './watch-kinds.ts';

const watchesPerSessionMax = 200_000;

interface WatchStart {
  readonly atMs: number;
  /** The paths on which it has replaced a lost watch. A recursive watch can replace one on each. */
  replaced: Set<string> | null;
}

const keyOf = (kind: WatchKind, path: string): string => `${kind} ${path}`;

export class WatchSuccessors {
  /** When the latest connection of each session first watched a path for each kind of change. A watch that is set again keeps that time. */
  readonly #starts = new Map<string, Map<string, WatchStart>>();

  /** A watch that has fired before its report has no bits, and may have been of either one-time kind. */
  add({ id: session, watched }: ObservedSession, path: string, atMs: number): void {
    const starts = this.#starts.get(session) ?? new Map<string, WatchStart>();
    this.#starts.set(session, starts);
    const isKnown = watchKinds.some((kind) => starts.has(keyOf(kind, path)));
    const bits = watched.get(path) ?? (isKnown ? 0 : watchBits.change | watchBits.children);
    for (const key of coveredKinds(bits).map((kind) => keyOf(kind, path)))
      if (!starts.has(key)) starts.set(key, { atMs, replaced: null });
    for (const oldest of take(starts.keys(), starts.size - watchesPerSessionMax)) starts.delete(oldest);
  }

  /** The connection of the session has ended. */
  forget(session: string): void {
    this.#starts.delete(session);
  }

  /** Returns whether the session has begun to watch the path since the loss. It then replaces no other watch of that kind there. */
  claim(
    { id, watched }: ObservedSession,
    { kind, path, fromMs }: { readonly kind: WatchKind; readonly path: string; readonly fromMs: number },
  ): boolean {
    const covering = [path, ...ancestorsOf(path).filter((ancestor) => isRecursive(watched.get(ancestor)))];
    const start = covering
      .map((it) => this.#starts.get(id)?.get(keyOf(kind, it)))
      .find((it) => it !== undefined && it.atMs >= fromMs && !it.replaced?.has(path));
    if (start !== undefined) start.replaced = (start.replaced ?? new Set<string>()).add(path);
    return start !== undefined;
  }
}

export const isRecursive = (bits = 0): boolean => (bits & watchBits.persistentRecursive) !== 0;
