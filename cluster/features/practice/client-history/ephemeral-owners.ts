/** The ephemeral znodes of the live sessions, and the locks that they stand for. */

import type { SessionLoss } from '#api/history/observed-sessions.ts';
import { namingPathsMax } from '#api/tree/sessions.ts';
import { lockQueue } from '#base/lock-recipes.ts';
import { childPathOf, nameOf, parentPath } from '#base/path.ts';
import { take } from '#base/take.ts';
import { isContender, sessionName } from '#features/shared/inspect/session-name.ts';
import type { DisplayText } from '#i18n/message.ts';

const ephemeralsMax = 1_000_000;
const pathsListedMax = 20;

export interface Ephemeral {
  readonly path: string;
  readonly session: string;
  /** When Muster learned of the znode. */
  readonly atMs: number;
  /** Its client has received the reply to the create. */
  readonly isAcknowledged: boolean;
  /** It has taken the place of a lost znode, so it cannot replace another one. */
  isSuccessor?: true;
}

export class EphemeralOwners {
  readonly #owners = new Map<string, Ephemeral>();
  readonly #bySession = new Map<string, Set<string>>();
  readonly #onAdded: (znode: Ephemeral) => void;

  constructor(onAdded: (znode: Ephemeral) => void) {
    this.#onAdded = onAdded;
  }

  get all(): Iterable<Ephemeral> {
    return this.#owners.values();
  }

  get(path: string): Ephemeral | undefined {
    return this.#owners.get(path);
  }

  pathsOf(session: string, countMax = ephemeralsMax): readonly string[] {
    return take(this.#bySession.get(session) ?? [], countMax);
  }

  countOf(session: string): number {
    return this.#bySession.get(session)?.size ?? 0;
  }

  add(znode: Ephemeral): void {
    const { path, session } = znode;
    const previous = this.#owners.get(path)?.session;
    if ((!znode.isAcknowledged && previous === session) || this.#owners.size >= ephemeralsMax) return;
    // A previous owner has ended. It keeps the path in its own list until that end is found.
    if (previous !== undefined && previous !== session) znode.isSuccessor = true;
    this.#owners.set(path, znode);
    this.#bySession.set(session, (this.#bySession.get(session) ?? new Set<string>()).add(path));
    this.#onAdded(znode);
  }

  delete(path: string): void {
    this.#bySession.get(this.#owners.get(path)?.session ?? '')?.delete(path);
    this.#owners.delete(path);
  }

  removeAll(session: string): void {
    for (const path of this.#bySession.get(session) ?? [])
      if (this.#owners.get(path)?.session === session) this.#owners.delete(path);
    this.#bySession.delete(session);
  }

  /** Names a session after a znode with which it has registered. */
  nameOf(session: string): DisplayText | null {
    const paths = this.pathsOf(session, namingPathsMax);
    return sessionName(
      paths.filter((path) => !isContender(path)),
      [],
    );
  }

  /** Returns a function that says what a session would lose now. It reads the queues of the locks at most once. */
  losses(): (session: string, watches: SessionLoss['watches']) => SessionLoss {
    let holders: ReadonlySet<string> | undefined;
    return (session, watches) => {
      const paths = this.pathsOf(session).toSorted();
      // A contender that still watches its predecessor has not learned that it is first.
      const awaited = watches.paths
        .filter((path) => isContender(path) && !paths.includes(path))
        .map(parentPath);
      const locks = paths
        .filter(isContender)
        .slice(0, pathsListedMax)
        .map((znode) => {
          holders ??= this.#holders();
          const path = parentPath(znode);
          return { path, wasHeld: holders.has(znode) && !awaited.includes(path) };
        });
      return { ephemerals: { count: paths.length, paths: paths.slice(0, pathsListedMax) }, locks, watches };
    };
  }

  #holders(): ReadonlySet<string> {
    const queues = new Map<string, string[]>();
    for (const path of [...this.#owners.keys()].filter(isContender)) {
      const names = queues.get(parentPath(path)) ?? [];
      names.push(nameOf(path));
      queues.set(parentPath(path), names);
    }
    return new Set(
      [...queues].flatMap(([lock, names]) => {
        const queue = lockQueue(lock, names);
        return queue?.contenders.slice(0, queue.holders).map((name) => childPathOf(lock, name)) ?? [];
      }),
    );
  }
}
