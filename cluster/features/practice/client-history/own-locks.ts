/** The queues in which a session that has reconnected waits behind a znode of its own. */

import { sequenceOf } from '#base/lock-recipes.ts';
import { nameOf, parentPath } from '#base/path.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import type { Ephemeral } from './ephemeral-owners.ts';
import { ItemTable, type TableHost } from './item-table.ts';
import { findOwnQueues, type OwnQueue, type ZnodeRoles } from './recovery-rules.ts';
import type { Interruption } from './session-history.ts';

/** Each create compares this many of the session's znodes. The leader's list covers the others. */
const judgedAtOnceMax = 50;
const reconnectionsKeptMax = 100;

/** Invariant: only a live session that has reconnected has items. */
export class OwnLocks {
  /** The key of an item is the path of the second znode, and its group is its session. */
  readonly table: ItemTable;
  /** The sessions whose znodes must be read from the leader, which also knows those whose reply was lost. */
  readonly unread = new Set<string>();
  readonly #host: TableHost;
  readonly #roles: ZnodeRoles;
  readonly #reconnections = new Map<string, readonly Interruption[]>();

  constructor(host: TableHost, roles: ZnodeRoles) {
    this.#host = host;
    this.#roles = roles;
    this.table = new ItemTable(host);
  }

  reconnected(interruption: Interruption): void {
    const { id } = interruption.session;
    const earlier = this.#reconnections.get(id) ?? [];
    this.#reconnections.set(id, [...earlier, interruption].slice(-reconnectionsKeptMax));
    this.unread.add(id);
  }

  /** Returns whether the session had ever reconnected. */
  ended(session: string): boolean {
    this.unread.delete(session);
    for (const item of this.table.inGroup(session)) this.table.remove(item, false);
    return this.#reconnections.delete(session);
  }

  created({ session, path }: Ephemeral): void {
    if (!this.#reconnections.has(session) || sequenceOf(path) === null) return;
    this.unread.add(session);
    // A check must not pass while the leader's list is being read.
    this.#judge(session, this.#host.sessions().ephemerals.pathsOf(session, judgedAtOnceMax));
  }

  deleted(path: string): void {
    for (const { loss } of this.table.items)
      if (loss.path === parentPath(path)) this.unread.add(loss.session);
  }

  /** Takes the leader's list of a session's ephemeral znodes. */
  read(session: string, paths: readonly string[]): void {
    const waiting = this.#judge(session, paths);
    for (const item of this.table.inGroup(session))
      if (!waiting.includes(item.key)) this.table.remove(item, true);
  }

  /** Adds the items of a session, and returns their keys. */
  #judge(session: string, paths: readonly string[]): readonly string[] {
    const reconnections = this.#reconnections.get(session) ?? [];
    const fromMs = reconnections.at(-1)?.fromMs;
    if (fromMs === undefined) return [];
    return findOwnQueues(paths, this.#roles).flatMap((queue) => {
      const second = this.#findRepetition(queue, reconnections);
      if (second === undefined) return [];
      const path = parentPath(queue.first);
      const named = { path, first: nameOf(queue.first), second: nameOf(second) };
      const text = () =>
        (queue.isLock ? messages.ownLock : messages.duplicate)({
          ...named,
          client: this.#host.sessions().identify(session).name,
        });
      const advice = messages.ownLockAdvice;
      this.table.add(second, [session], {
        kind: 'ownLock',
        path,
        session,
        text,
        advice,
        fromMs,
        requiresZnode: null,
      });
      return second;
    });
  }

  /** Threads can share a session. So a znode counts only after a lost reply, or in a lock after a reconnection. */
  #findRepetition({ first, behind, isLock }: OwnQueue, reconnections: readonly Interruption[]) {
    const { ephemerals } = this.#host.sessions();
    const known = ephemerals.get(first);
    if (known?.isAcknowledged !== true) return behind[0];
    const isLater = (path: string) => {
      const atMs = ephemerals.get(path)?.atMs ?? this.#host.nowMs();
      return reconnections.some(({ toMs }) => known.atMs < toMs && atMs >= toMs);
    };
    return isLock ? behind.find(isLater) : undefined;
  }
}
