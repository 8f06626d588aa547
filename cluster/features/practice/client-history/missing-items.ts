/**
 * Passes the changes of the sessions to the three kinds of missing items: ephemeral znodes, watches, and queues in which
 * a session waits for itself. A session is never attributed to a program, so any session can bring an item back.
 */

import type { Ephemeral } from './ephemeral-owners.ts';
import type { ItemTable, MissingItem, TableHost } from './item-table.ts';
import { LostEphemerals } from './lost-ephemerals.ts';
import { LostWatches } from './lost-watches.ts';
import type { ObservedSession } from './observed-client.ts';
import { OwnLocks } from './own-locks.ts';
import { ZnodeRoles } from './recovery-rules.ts';
import type { HoldingsListener, Interruption } from './session-history.ts';
import { UsedPaths } from './used-paths.ts';

export type { MissingItem };

export class MissingItems implements HoldingsListener {
  readonly used = new UsedPaths();
  readonly #host: TableHost;
  readonly #roles = new ZnodeRoles();
  readonly #ephemerals: LostEphemerals;
  readonly #watches: LostWatches;
  readonly #ownLocks: OwnLocks;
  readonly #tables: readonly ItemTable[];

  constructor(host: TableHost) {
    this.#host = host;
    this.#ephemerals = new LostEphemerals(host, this.#roles);
    this.#watches = new LostWatches(host, this.#roles);
    this.#ownLocks = new OwnLocks(host, this.#roles);
    this.#tables = [this.#ephemerals.table, this.#watches.table, this.#ownLocks.table];
  }

  get all(): readonly MissingItem[] {
    return this.#tables.reduce<MissingItem[]>((all, { items }) => all.concat([...items]), []);
  }

  get size(): number {
    return this.#tables.reduce((sum, { size }) => sum + size, 0);
  }

  /** The items that are not outstanding yet. */
  get pending(): readonly MissingItem[] {
    return this.#tables.reduce<MissingItem[]>((all, { pending }) => all.concat([...pending]), []);
  }

  /** Further items may become outstanding. */
  get hasPending(): boolean {
    return this.hasBacklog || this.#tables.some(({ pending }) => pending.size > 0);
  }

  /** Some losses are not among the items yet. */
  get hasBacklog(): boolean {
    return this.#watches.hasBacklog;
  }

  /** Call at each update. */
  proceed(): void {
    this.#watches.proceed();
  }

  isPending(item: MissingItem): boolean {
    return this.#tables.some(({ pending }) => pending.has(item));
  }

  /** Drops an obsolete item, or else makes it outstanding. Returns whether it has become outstanding. */
  settle(item: MissingItem, { isObsolete }: { readonly isObsolete: boolean }): boolean {
    const table = this.#tables.find(({ pending }) => pending.has(item));
    if (isObsolete) table?.remove(item, false);
    return table?.pending.delete(item) ?? false;
  }

  get unread(): Set<string> {
    return this.#ownLocks.unread;
  }

  get leftLocks(): Map<string, readonly number[]> {
    return this.#ephemerals.leftLocks;
  }

  get replacements(): LostEphemerals['replacements'] {
    return this.#ephemerals.replacements;
  }

  /** Some losses were not recorded, because a table was full. */
  get isIncomplete(): boolean {
    return this.#tables.some(({ hasOverflowed }) => hasOverflowed);
  }

  set isIncomplete(value: boolean) {
    for (const table of this.#tables) table.hasOverflowed = value;
  }

  created(znode: Ephemeral): void {
    if (this.#host.sessions().get(znode.session)?.role === 'application') {
      this.used.add(znode.path);
      this.#ephemerals.noteUse(znode);
    }
    this.#ownLocks.created(znode);
    this.#ephemerals.replaceWith([znode]);
  }

  deleted(path: string): void {
    this.#watches.deleted(path);
    this.#ownLocks.deleted(path);
  }

  watched(session: ObservedSession, path: string): void {
    const { id, watched } = session;
    this.used.add(path);
    const { ephemerals } = this.#host.sessions();
    // Only a client with a znode of its own can wait in a queue.
    if (ephemerals.pathsOf(id, 1).length > 0)
      this.#roles.addWatch(path, { watched, owned: () => ephemerals.pathsOf(id) });
    this.#watches.watched(session, path);
  }

  reconnected(interruption: Interruption): void {
    const { session, fromMs } = interruption;
    if (session.role !== 'application') return;
    this.#ownLocks.reconnected(interruption);
    this.#watches.forget(session.id);
    this.#watches.lose(session, { fromMs, owned: this.#host.sessions().ephemerals.pathsOf(session.id) });
  }

  ended(sessions: ReadonlyMap<ObservedSession, readonly string[]>): void {
    let hasLostZnodes = false;
    for (const [session, owned] of sessions) {
      const { id, role, end, unserved } = session;
      const hasReconnected = this.#ownLocks.ended(id);
      this.#watches.forget(id);
      // A client that closes its session has no use for the watches that it has lost with an earlier connection.
      if (hasReconnected && end?.kind === 'closed') this.discard(({ session }) => session === id);
      if (role !== 'application' || end === null || end.kind === 'closed' || session.hasQuit) continue;
      const fromMs = Math.min(end.atMs, unserved?.fromMs ?? end.atMs);
      this.#watches.lose(session, { fromMs, owned });
      for (const path of owned) this.#ephemerals.lose(path, { session: id, fromMs });
      hasLostZnodes ||= owned.length > 0;
    }
    // A successor can be created before the expiry is found.
    if (hasLostZnodes) this.#ephemerals.replaceWith([...this.#host.sessions().ephemerals.all]);
  }

  /** Takes the leader's list of a session's ephemeral znodes, which includes those whose reply was lost. */
  read(session: string, paths: readonly string[]): void {
    for (const path of paths) this.used.add(path);
    this.#ownLocks.read(session, paths);
  }

  replaceWatches(): void {
    this.#watches.search(() => this.#host.sessions().live);
  }

  discard(
    matches: (loss: Pick<MissingItem['loss'], 'session' | 'fromMs'>, item?: MissingItem) => boolean,
  ): void {
    this.#watches.discardBacklog(matches);
    for (const table of this.#tables) table.discard((item) => matches(item.loss, item));
  }
}
