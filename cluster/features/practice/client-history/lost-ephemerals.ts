/** The ephemeral znodes that applications have lost with their sessions, until a successor replaces each. */

import { nameOf, parentPath } from '#base/path.ts';
import { generalize, withoutIds } from '#base/path-pattern.ts';
import { take } from '#base/take.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import type { Ephemeral } from './ephemeral-owners.ts';
import { ItemTable, type MissingItem, missingItemsMax, type TableHost } from './item-table.ts';
import { ephemeralKey, successorKeys, type ZnodeRoles } from './recovery-rules.ts';

const lossesPerLockMax = 50;

/** Among the possible successors, the same or a similar name goes first. That leaves the instance that has not returned. */
const groupsOf = (path: string): readonly string[] => [
  path,
  `${ephemeralKey(path)} ${generalize(path)}`,
  ...successorKeys(ephemeralKey(path)),
];
const similarGroups = 2;
const outlineOf = (path: string): string => generalize(`${path.split('/')[1]} ${nameOf(path)}`);

/** Invariant: a znode replaces at most one lost znode, and `isSuccessor` records that it has. */
export class LostEphemerals {
  /** The key of an item is its path, and its groups are those of `groupsOf`. */
  readonly table: ItemTable;
  /** The locks that have lost more contenders than have joined since, each with the times of those losses. */
  readonly leftLocks = new Map<string, readonly number[]>();
  /** The lost paths for which a znode with another name has appeared. Nothing shows that it serves the same purpose. */
  readonly replacements = new Map<string, { readonly successor: string; readonly fromMs: number }>();
  /** When an application first had a znode with each key. */
  readonly #usedSinceMs = new Map<string, number>();
  readonly #host: TableHost;
  readonly #roles: ZnodeRoles;

  constructor(host: TableHost, roles: ZnodeRoles) {
    this.#host = host;
    this.#roles = roles;
    this.table = new ItemTable(host);
  }

  lose(path: string, { session, fromMs }: { readonly session: string; readonly fromMs: number }): void {
    // A lock or a lease may pass to another client, or stay free.
    if (['lock', 'lease'].includes(this.#roles.of(path))) {
      const lock = parentPath(path);
      if (this.leftLocks.size < missingItemsMax)
        this.leftLocks.set(lock, [...(this.leftLocks.get(lock) ?? []), fromMs].slice(-lossesPerLockMax));
      return;
    }
    const text = () => messages.ephemeral({ path, client: this.#host.sessions().identify(session).name });
    const advice = messages.ephemeralAdvice;
    this.table.add(path, groupsOf(path), {
      kind: 'ephemeral',
      path,
      session,
      text,
      advice,
      fromMs,
      requiresZnode: false,
    });
  }

  /** An application has created this znode. */
  noteUse({ path, atMs }: Ephemeral): void {
    const key = ephemeralKey(path);
    if (!this.#usedSinceMs.has(key) && this.#usedSinceMs.size < missingItemsMax)
      this.#usedSinceMs.set(key, atMs);
  }

  replaceWith(znodes: readonly Ephemeral[]): void {
    const successors = this.table.size === 0 ? [] : znodes.map((it) => [it, groupsOf(it.path)] as const);
    for (let rank = 0; successors.some(([, groups]) => rank < groups.length); rank += 1)
      for (const [znode, { [rank]: group = '' }] of successors) {
        const replaced = this.table
          .inGroup(group)
          .findLast(
            ({ loss }) =>
              loss.path === znode.path || this.#mayReplace(znode, loss, rank < similarGroups ? null : group),
          );
        if (replaced === undefined) continue;
        znode.isSuccessor = true;
        this.#remove(replaced, znode.path);
      }
    if (this.leftLocks.size > 0) for (const znode of znodes) this.#rejoinLock(znode);
  }

  #remove(item: MissingItem, successor: string): void {
    const { path, fromMs } = item.loss;
    // The candidates of an election are equal, whatever their names.
    const isCandidate = parentPath(path) === parentPath(successor) && this.#roles.of(path) === 'candidate';
    const hasReturned = isCandidate || withoutIds(path) === withoutIds(successor);
    this.table.remove(item, hasReturned);
    if (hasReturned) return;
    this.replacements.set(path, { successor, fromMs });
    for (const oldest of take(this.replacements.keys(), this.replacements.size - missingItemsMax))
      this.replacements.delete(oldest);
    this.#host.replaced(item, successor);
  }

  /** `sharedKey` is null if the znode has the name of the lost one, apart from its numbers. */
  #mayReplace(
    { path, session, atMs, isSuccessor }: Ephemeral,
    { path: lost, fromMs }: { readonly path: string; readonly fromMs: number },
    sharedKey: string | null,
  ): boolean {
    if (isSuccessor || atMs < fromMs) return false;
    if (sharedKey === null) return true;
    const key = ephemeralKey(path);
    const wasInUse = (this.#usedSinceMs.get(key) ?? atMs) < fromMs;
    if (!successorKeys(key, { wasInUse }).includes(sharedKey)) return false;
    if (sharedKey === key && this.#roles.of(path) !== 'registration') return true;
    // Unlike a test, this also sees other applications. So another name needs a new connection, and another parent
    // also needs the same name in the same top-level znode.
    if (sharedKey !== key && outlineOf(path) !== outlineOf(lost)) return false;
    const owner = this.#host.sessions().get(session);
    return owner?.role === 'application' && owner.connection.openedAtMs >= fromMs;
  }

  #rejoinLock(znode: Ephemeral): void {
    const lock = parentPath(znode.path);
    const [first, ...others] = this.leftLocks.get(lock) ?? [];
    if (first === undefined || znode.isSuccessor || znode.atMs < first) return;
    znode.isSuccessor = true;
    if (others.length === 0) this.leftLocks.delete(lock);
    else this.leftLocks.set(lock, others);
  }
}
