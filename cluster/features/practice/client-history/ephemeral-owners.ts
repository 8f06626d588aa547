/** The ephemeral znodes of the live sessions, and the locks that they stand for. */

import type { SessionLoss } from '../../../api/history/observed-sessions.ts';
import { namingPathsMax } from '../../../api/tree/sessions.ts';
import { lockQueue } from '../../../base/lock-recipes.ts';
import { childPathOf, nameOf, parentPath } from '../../../base/path.ts';
import { take } from '../../../base/take.ts';
import type { DisplayText } from '../../../i18n/message.ts';
import { isContender, sessionName } from '../../shared/inspect/session-name.ts';

const ephemeralsMax = 1_000_000;
const pathsListedMax = 20;

export class EphemeralOwners {
  readonly #owners = new Map<string, string>();
  readonly #bySession = new Map<string, Set<string>>();

  add(session: string, path: string): void {
    // A previous owner has ended. It keeps the path in its own list until that end is found.
    if (this.#owners.size >= ephemeralsMax) return;
    this.#owners.set(path, session);
    this.#bySession.set(session, (this.#bySession.get(session) ?? new Set<string>()).add(path));
  }

  delete(path: string): void {
    this.#bySession.get(this.#owners.get(path) ?? '')?.delete(path);
    this.#owners.delete(path);
  }

  removeAll(session: string): void {
    for (const path of this.#bySession.get(session) ?? [])
      if (this.#owners.get(path) === session) this.#owners.delete(path);
    this.#bySession.delete(session);
  }

  /** Names a session after a znode with which it has registered. */
  nameOf(session: string): DisplayText | null {
    const paths = take(this.#bySession.get(session) ?? [], namingPathsMax);
    return sessionName(
      paths.filter((path) => !isContender(path)),
      [],
    );
  }

  /** Returns a function that says what a session would lose now. It reads the queues of the locks at most once. */
  losses(): (session: string, watches: SessionLoss['watches']) => SessionLoss {
    let holders: ReadonlySet<string> | undefined;
    return (session, watches) => {
      const paths = [...(this.#bySession.get(session) ?? [])].sort();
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
