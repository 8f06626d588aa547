/** The watches that applications have lost with a session or a connection, until a new watcher replaces each. */

import { parentPath } from '#base/path.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import { ItemTable, type TableHost } from './item-table.ts';
import type { ObservedSession } from './observed-client.ts';
import type { ZnodeRoles } from './recovery-rules.ts';
import { kindsOf, type WatchKind, watchKinds, watchText } from './watch-kinds.ts';
import { isRecursive, WatchSuccessors } from './watch-successors.ts';

const groupOf = (kind: WatchKind, path: string): string => `${kind} ${path}`;
const keyOf = (session: string, group: string): string => `${session} ${group}`;

const pathsPerUpdateMax = 10_000;

/** The watches of one connection. Those before the index `next` have been added to the table. */
interface ConnectionLoss {
  readonly session: string;
  readonly fromMs: number;
  /** The locks and elections in which the session has a place. */
  readonly queues: ReadonlySet<string>;
  readonly advice: DisplayText;
  readonly paths: readonly string[];
  readonly bits: readonly number[];
  next: number;
}

/** Invariant: a watcher replaces at most one lost watch of each kind on each path, and only one that was lost before it began. */
export class LostWatches {
  /** The group of an item is its kind and its path. */
  readonly table: ItemTable;
  readonly #host: TableHost;
  readonly #roles: ZnodeRoles;
  readonly #successors = new WatchSuccessors();
  /** The watchers that have begun since this time may replace a loss with which they have not been compared. */
  #unsearchedFromMs = Number.POSITIVE_INFINITY;
  #backlog: ConnectionLoss[] = [];
  #pathsLeft = pathsPerUpdateMax;

  constructor(host: TableHost, roles: ZnodeRoles) {
    this.#host = host;
    this.#roles = roles;
    this.table = new ItemTable(host);
  }

  /** Some lost watches are not in the table yet. */
  get hasBacklog(): boolean {
    return this.#backlog.length > 0;
  }

  /** The connection or the session has ended. `owned` are the session's ephemeral znodes. */
  lose(
    { id: session, watched, end }: ObservedSession,
    { fromMs, owned }: { readonly fromMs: number; readonly owned: readonly string[] },
  ): void {
    if (watched.size === 0) return;
    const queues = new Set(owned.filter((path) => this.#isQueued(path)).map(parentPath));
    const advice = end === null ? messages.reconnectedWatchAdvice : messages.watchAdvice;
    this.#backlog.push({
      session,
      fromMs,
      queues,
      advice,
      paths: [...watched.keys()],
      bits: [...watched.values()],
      next: 0,
    });
    this.#addFromBacklog();
  }

  /** Call at each update, so that a loss of many watches does not block the event loop. */
  proceed(): void {
    this.#pathsLeft = pathsPerUpdateMax;
    this.#addFromBacklog();
  }

  /** Drops the matching losses that are not in the table yet. */
  discardBacklog(matches: (loss: { readonly session: string; readonly fromMs: number }) => boolean): void {
    this.#backlog = this.#backlog.filter((loss) => !matches(loss));
  }

  #addFromBacklog(): void {
    for (let loss = this.#backlog[0]; loss !== undefined && this.#pathsLeft > 0; loss = this.#backlog[0]) {
      this.#unsearchedFromMs = Math.min(this.#unsearchedFromMs, loss.fromMs);
      for (; loss.next < loss.paths.length && this.#pathsLeft > 0 && !this.table.isFull; loss.next += 1) {
        this.#add(loss, loss.paths[loss.next] ?? '', loss.bits[loss.next] ?? 0);
        this.#pathsLeft -= 1;
      }
      if (loss.next === loss.paths.length || this.table.isFull) this.#backlog.shift();
    }
  }

  #add({ session, fromMs, queues, advice }: ConnectionLoss, path: string, bits: number): void {
    // The watches with which a client waits for a lock are a part of its place in the queue.
    if (this.#isQueued(path) || queues.has(path) || (bits & watchBits.checked) !== 0) return;
    // A client that has waited for a creation or a deletion needs no new watch once that has happened.
    const requiresZnode = bits >= watchBits.persistent ? null : bits !== watchBits.creation;
    for (const kind of kindsOf(bits)) {
      const text = () =>
        messages.watch({
          path,
          watch: watchText(kind),
          client: this.#host.sessions().identify(session).name,
        });
      const group = groupOf(kind, path);
      this.table.add(keyOf(session, group), [group], {
        kind: 'watch',
        path,
        session,
        text,
        advice,
        fromMs,
        requiresZnode,
      });
    }
  }

  #isQueued(path: string): boolean {
    return this.#roles.of(path) !== 'registration';
  }

  /** The watches of the session's previous connection can no longer replace anything. */
  forget(session: string): void {
    this.#successors.forget(session);
  }

  watched(session: ObservedSession, path: string): void {
    const nowMs = this.#host.nowMs();
    this.#successors.add(session, path, nowMs);
    if (this.table.size === 0) return;
    this.#replace(path, session);
    // One search finds the descendants for any number of recursive watches.
    if (isRecursive(session.watched.get(path)))
      this.#unsearchedFromMs = Math.min(this.#unsearchedFromMs, nowMs);
  }

  deleted(path: string): void {
    if (this.table.size === 0) return;
    for (const item of watchKinds.flatMap((kind) => this.table.inGroup(groupOf(kind, path))))
      if (item.loss.requiresZnode) this.table.remove(item, false);
  }

  /** A new watcher can be set before the loss of the old one is found. Each is compared with each loss only once. */
  search(sessions: () => readonly ObservedSession[]): void {
    if (this.hasBacklog) return;
    const fromMs = this.#unsearchedFromMs;
    this.#unsearchedFromMs = Number.POSITIVE_INFINITY;
    if (this.table.size === 0 || fromMs === Number.POSITIVE_INFINITY) return;
    for (const session of sessions()) {
      if (session.connection.closedAtMs !== null) continue;
      const begun = this.#successors.pathsSince(session.id, fromMs);
      const hasRecursive = begun.some((path) => isRecursive(session.watched.get(path)));
      const paths = hasRecursive ? new Set(Array.from(this.table.items, ({ loss }) => loss.path)) : begun;
      for (const path of paths) this.#replace(path, session);
    }
  }

  /** A session's own lost watch is preferred, so that the one that remains names the right session. */
  #replace(path: string, watcher: ObservedSession): void {
    for (const kind of watchKinds) {
      const lost = this.table.inGroup(groupOf(kind, path));
      if (lost.length === 0) continue;
      const own = this.table.get(keyOf(watcher.id, groupOf(kind, path)));
      const replaced = (own === undefined ? lost : [own, ...lost]).find(({ loss: { fromMs } }) =>
        this.#successors.claim(watcher, { kind, path, fromMs }),
      );
      if (replaced !== undefined) this.table.remove(replaced, true);
    }
  }
}
