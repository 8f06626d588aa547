/** Tracks a member's client connections and their watches. */
import type { SessionId, Zxid } from '../../base/ids.ts';
import type { ClientHandler, ClientLink } from '../../ports/client-link.ts';
import { permits } from '../../zk/acl.ts';
import type { ClientFacts, WatchFacts } from '../../zk/admin/server-facts.ts';
import { type AuthId, permissions, type TreeEvent } from '../../zk/records.ts';
import { createWatchTable, type WatchTable } from '../../zk/watch-table.ts';
import { encodeWatchEvent } from '../../zk/wire/watch-event.ts';
import { Distribution } from '../distribution.ts';
import { ClientConnection } from './client-connection.ts';
import type { ConnectionHost, SessionConnection, Watcher } from './connection-host.ts';
import { type Demand, demandOf, noDemand } from './demand.ts';
import { watchFacts } from './watch-facts.ts';

const nobody: readonly AuthId[] = [];

export class Clients {
  readonly watches: WatchTable<Watcher> = createWatchTable<Watcher>();
  readonly #connections = new Set<SessionConnection>();
  readonly #bySession = new Map<SessionId, SessionConnection>();
  /** Connections whose session was resumed on another member. */
  readonly #superseded = new WeakSet<SessionConnection>();
  /** Watches triggered per event. */
  readonly triggeredWatches: Readonly<Record<TreeEvent['kind'], Distribution>> = {
    nodeCreated: new Distribution(),
    nodeDeleted: new Distribution(),
    nodeDataChanged: new Distribution(),
    nodeChildrenChanged: new Distribution(),
  };
  #heard = new Set<SessionId>();
  #demand = noDemand;
  #awayTicks = 0;

  get count(): number {
    return this.#connections.size;
  }

  /** True while the member is draining clients. Expires even if the requester never cancels it. */
  get away(): boolean {
    return this.#awayTicks > 0;
  }

  sendAway(ticks: number): void {
    this.#awayTicks = ticks;
  }

  tick(): void {
    this.#awayTicks = Math.max(0, this.#awayTicks - 1);
  }

  get demand(): Demand {
    return this.#demand;
  }

  /** Must be called once per second. */
  measureDemand(): void {
    this.#demand = demandOf(this.#connections);
  }

  get unsentBytes(): number {
    let bytes = 0;
    for (const connection of this.#connections) bytes += connection.unsentBytes;
    return bytes;
  }

  facts(wallAheadMs: number): readonly ClientFacts[] {
    return [...this.#connections].map((connection) => connection.facts(wallAheadMs));
  }

  get watchFacts(): WatchFacts {
    return watchFacts(this.watches.data);
  }

  resetStats(): void {
    for (const connection of this.#connections) connection.resetStats();
  }

  accept(link: ClientLink, host: ConnectionHost): ClientHandler {
    const connection = new ClientConnection(link, host);
    this.#connections.add(connection);
    return connection;
  }

  /** Closes the session's previous connection, if any. */
  joined(session: SessionId, connection: SessionConnection): void {
    const previous = this.#bySession.get(session);
    this.#bySession.set(session, connection);
    if (previous !== undefined && previous !== connection) previous.end();
  }

  left(connection: SessionConnection): void {
    this.#connections.delete(connection);
    this.watches.removeAll(connection);
    if (this.#bySession.get(connection.session) === connection) this.#bySession.delete(connection.session);
  }

  of(session: SessionId): SessionConnection | undefined {
    const connection = this.#bySession.get(session);
    return connection === undefined || this.#superseded.has(connection) ? undefined : connection;
  }

  heard(session: SessionId): void {
    this.#heard.add(session);
  }

  /** Sessions that were active since the last call or are being resumed. */
  takeHeard(): readonly SessionId[] {
    const heard = this.#heard;
    for (const { returningTo } of this.#connections) if (returningTo !== 0) heard.add(returningTo);
    if (heard.size === 0) return [];
    this.#heard = new Set();
    return [...heard];
  }

  /** Triggers watches. Each event is encoded once for all of its watchers. */
  fire(events: readonly TreeEvent[], zxid: Zxid): void {
    for (const event of events) {
      const watchers = this.watches.fire(event);
      if (watchers.length === 0) continue;
      this.triggeredWatches[event.kind].add(watchers.length);
      const packet = encodeWatchEvent(event, zxid);
      const open = permits(event.acl, permissions.read, nobody);
      for (const watcher of watchers) if (open || watcher.mayRead(event.acl)) watcher.notify(packet);
    }
  }

  /**
   * As in ZooKeeper, the old connection stays open until it writes or times out. Closing it now would make
   * its client reconnect and take the session back from the new connection.
   */
  sessionMoved(session: SessionId): void {
    const connection = this.#bySession.get(session);
    if (connection !== undefined) this.#superseded.add(connection);
  }

  sessionGone(session: SessionId): void {
    this.#bySession.get(session)?.sessionGone();
  }

  /** Resumes throttled connections after forwarded commands have been applied. */
  resume(): void {
    for (const connection of this.#connections) connection.resume();
  }

  endAll(): void {
    for (const connection of this.#connections) connection.end();
  }

  /** Called when quorum returns, so that read-only clients reconnect in read-write mode. */
  endReadOnly(): void {
    for (const connection of this.#connections) if (connection.readOnly) connection.end();
  }

  /** Closes timed-out connections that no session expiry would close. Returns their number. */
  endOverdue(nowMs: number): number {
    const before = this.count;
    for (const connection of this.#connections) {
      const ownsSession = connection.session !== 0 && !this.#superseded.has(connection);
      if (!ownsSession && connection.overdue(nowMs)) connection.end();
    }
    return before - this.count;
  }
}
