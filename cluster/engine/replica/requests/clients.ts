/** Tracks a member's client connections and their watches. */
import { assert } from '#base/assert.ts';
import type { SessionId, Zxid } from '#base/ids.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import { permits } from '#engine/store/acl.ts';
import type { ClientConnectionInfo, DataWatchInfo } from '#engine/store/admin/server-info.ts';
import { type AuthId, permissions, type TreeEvent } from '#engine/store/records.ts';
import type { WatchListing } from '#engine/store/watch-index.ts';
import { createWatchTable, type WatchTable } from '#engine/store/watch-table.ts';
import { encodeWatchEvent } from '#engine/store/wire/watch-event.ts';
import { Distribution } from '../distribution.ts';
import { ClientConnection } from './client-connection.ts';
import type { ConnectionHost, SessionConnection, Watcher } from './connection-host.ts';
import { measureRequestRates, noRequests, type RequestRates } from './request-rates.ts';

const anonymous: readonly AuthId[] = [];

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
  /** Sessions whose connection has closed before the leader confirmed its last request. */
  readonly #departed = new Set<SessionId>();
  #requestRates = noRequests;
  #drainTicks = 0;

  get count(): number {
    return this.#connections.size;
  }

  /** True while the member is draining clients. Expires even if the requester never cancels it. */
  get draining(): boolean {
    return this.#drainTicks > 0;
  }

  drain(ticks: number): void {
    this.#drainTicks = ticks;
  }

  tick(): void {
    this.#drainTicks = Math.max(0, this.#drainTicks - 1);
  }

  get requestRates(): RequestRates {
    return this.#requestRates;
  }

  /** Must be called once per second. */
  updateRequestRates(): void {
    this.#requestRates = measureRequestRates(this.#connections);
  }

  get unsentBytes(): number {
    let bytes = 0;
    for (const connection of this.#connections) bytes += connection.unsentBytes;
    return bytes;
  }

  facts(wallOffsetMs: number): readonly ClientConnectionInfo[] {
    return [...this.#connections].map((connection) => connection.facts(wallOffsetMs));
  }

  get watchFacts(): DataWatchInfo {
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
  attach(session: SessionId, connection: SessionConnection): void {
    const previous = this.#bySession.get(session);
    this.#bySession.set(session, connection);
    if (previous !== undefined && previous !== connection) previous.end('sessionMoved');
  }

  detach(connection: SessionConnection): void {
    this.#connections.delete(connection);
    this.watches.removeAll(connection);
    if (connection.lease?.hasUnconfirmedActivity) this.#departed.add(connection.lease.session);
    if (this.#bySession.get(connection.session) === connection) this.#bySession.delete(connection.session);
  }

  connectionFor(session: SessionId): SessionConnection | undefined {
    const connection = this.#bySession.get(session);
    return connection === undefined || this.#superseded.has(connection) ? undefined : connection;
  }

  /** Closes the connections whose lease has lapsed, and returns the sessions that the leader must touch. */
  checkLeases(nowMs: number): readonly SessionId[] {
    const touched = new Set<SessionId>();
    for (const connection of this.#connections) {
      const session = connection.checkLease(nowMs);
      if (session !== null) touched.add(session);
    }
    for (const session of this.#departed) touched.add(session);
    this.#departed.clear();
    return [...touched];
  }

  confirmLeases(touch: { readonly sentAtMs: number; readonly sessions: readonly SessionId[] }): void {
    const confirmed = new Set(touch.sessions);
    for (const { lease } of this.#connections)
      if (lease !== null && confirmed.has(lease.session)) lease.confirm(touch.sentAtMs);
  }

  /** Triggers watches. Each event is encoded once for all of its watchers. */
  fire(events: readonly TreeEvent[], zxid: Zxid): void {
    for (const event of events) {
      const watchers = this.watches.fire(event);
      if (watchers.length === 0) continue;
      this.triggeredWatches[event.kind].add(watchers.length);
      const packet = encodeWatchEvent(event, zxid);
      const isPublic = permits(event.acl, permissions.read, anonymous);
      for (const watcher of watchers) if (isPublic || watcher.mayRead(event.acl)) watcher.notify(packet);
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

  sessionClosed(session: SessionId): void {
    this.#bySession.get(session)?.sessionClosed();
  }

  /** Resumes throttled connections after forwarded commands have been applied. */
  resume(): void {
    for (const connection of this.#connections) connection.resume();
  }

  /** A miscount of `unanswered` would throttle every client. Only the simulator calls this. */
  checkInvariants(unanswered: number): void {
    const queued = this.facts(0).reduce((sum, { queued }) => sum + queued, 0);
    assert(unanswered === queued, 'outstanding requests miscounted', { unanswered, queued });
    for (const [session, connection] of this.#bySession)
      assert(this.#connections.has(connection), 'a session has a closed connection', { session });
  }

  closeAll(): void {
    for (const connection of this.#connections) connection.end('closedAll');
  }

  /** Called when quorum returns, so that read-only clients reconnect in read-write mode. */
  closeReadOnly(): void {
    for (const connection of this.#connections) if (connection.readOnly) connection.end();
  }

  /** Closes timed-out connections that no session expiry would close. Returns their number. */
  closeTimedOut(nowMs: number): number {
    const before = this.count;
    for (const connection of this.#connections) {
      const ownsSession = connection.session !== 0 && !this.#superseded.has(connection);
      if (!ownsSession && connection.isTimedOut(nowMs)) connection.end();
    }
    return before - this.count;
  }
}

/** Lists a member's watches by path and by session for `wchp`, `wchc` and `wchs`. */
function watchFacts(watches: WatchListing<Watcher>): DataWatchInfo {
  return {
    count: watches.count,
    pathCount: watches.byPath.size,
    watcherCount: watches.byWatcher.size,
    *byPath() {
      for (const [path, watchers] of watches.byPath) yield [path, sessionsOf(watchers.keys())];
    },
    *bySession() {
      for (const [{ session }, paths] of watches.byWatcher) yield [session, paths];
    },
  };
}

function* sessionsOf(watchers: Iterable<Watcher>): Iterable<SessionId> {
  for (const { session } of watchers) yield session;
}
