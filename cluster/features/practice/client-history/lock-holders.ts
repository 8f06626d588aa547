/** Follows the queues of the locks, and tells which lock each session holds or waits for. */

import { lockQueue } from '#base/lock-recipes.ts';
import { nameOf, parentPath } from '#base/path.ts';
import { notableWaitMs } from '#engine/observation/traffic-report.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';

/** Sorting a longer queue at each of its changes would delay the supervisor, so that waits for the next `flush`. */
const promptContendersMax = 16;

export interface LockPlace {
  readonly path: string;
  /** The session is first in the queue. */
  readonly isHeld: boolean;
  /** The time at which its predecessor left the queue. The client learns of that from a later response. */
  readonly promotedAtMs: number | null;
}

/** Whether the session reached the head of the queue while its client had no service. Both times come from reports. */
export const hasMissedPromotion = (promotedAtMs: number | null, unservedFromMs: number): boolean =>
  promotedAtMs !== null && promotedAtMs > unservedFromMs + notableWaitMs;

interface Contender {
  readonly session: string;
  readonly sinceMs: number;
}

export class LockHolders {
  /** The contenders, by the lock's path and the znode's name. `EphemeralOwners` limits their number. */
  readonly #queues = new Map<string, Map<string, Contender>>();
  /** The places of each session, by the lock's path. */
  readonly #locks = new Map<string, Map<string, LockPlace>>();
  /** The time of the last change of each queue that has not been evaluated, and the sessions that have left it. */
  readonly #changed = new Map<string, { readonly atMs: number; readonly left: Set<string> }>();
  readonly #onChange: (session: string, lock: LockPlace | null, atMs: number) => void;

  constructor(onChange: (session: string, lock: LockPlace | null, atMs: number) => void) {
    this.#onChange = onChange;
  }

  /** `session` is null if the znode was deleted. */
  set(path: string, session: string | null, atMs: number): void {
    const lock = parentPath(path);
    const known = this.#queues.get(lock);
    const previous = known?.get(nameOf(path))?.session;
    if (session === null ? previous === undefined : !isContender(path)) return;
    const queue = known ?? new Map<string, Contender>();
    this.#queues.set(lock, queue);
    if (session === null) queue.delete(nameOf(path));
    else queue.set(nameOf(path), { session, sinceMs: atMs });
    const left = this.#changed.get(lock)?.left ?? new Set();
    if (previous !== undefined) left.add(previous);
    this.#changed.set(lock, { atMs, left });
    if (queue.size <= promptContendersMax) this.#evaluate(lock);
  }

  /** After a recovery, a new session can have created the same znode before the end of the old one is found. */
  release(path: string, session: string, atMs: number): void {
    if (this.#queues.get(parentPath(path))?.get(nameOf(path))?.session === session)
      this.set(path, null, atMs);
  }

  promotedAtMs(session: string, lock: string): number | null {
    if (this.#changed.has(lock)) this.#evaluate(lock);
    return this.#locks.get(session)?.get(lock)?.promotedAtMs ?? null;
  }

  flush(): void {
    for (const lock of this.#changed.keys()) this.#evaluate(lock);
  }

  #evaluate(lock: string): void {
    const { atMs: changedAtMs = 0, left = [] } = this.#changed.get(lock) ?? {};
    const queue = this.#queues.get(lock) ?? new Map<string, Contender>();
    this.#changed.delete(lock);
    if (queue.size === 0) this.#queues.delete(lock);
    const order = lockQueue(lock, [...queue.keys()]);
    const holders = new Set(
      order?.contenders.slice(0, order.holders).map((name) => queue.get(name)?.session),
    );
    const queued = new Map([...queue.values()].map(({ session, sinceMs }) => [session, sinceMs]));
    for (const session of new Set([...left, ...queued.keys()])) {
      // The end of a predecessor can be dated before the session has joined the queue.
      const atMs = Math.max(changedAtMs, queued.get(session) ?? 0);
      const locks = this.#locks.get(session) ?? new Map<string, LockPlace>();
      const isHeld = queued.has(session) ? holders.has(session) : undefined;
      if (locks.get(lock)?.isHeld === isHeld) continue;
      if (isHeld === undefined) locks.delete(lock);
      else locks.set(lock, { path: lock, isHeld, promotedAtMs: isHeld && locks.has(lock) ? atMs : null });
      if (locks.size === 0) this.#locks.delete(session);
      else this.#locks.set(session, locks);
      const places = [...locks.values()];
      this.#onChange(session, places.find((it) => it.isHeld) ?? places[0] ?? null, atMs);
    }
  }
}
