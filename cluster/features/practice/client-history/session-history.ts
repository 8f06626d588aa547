/** Follows each session across its connections: its member, its times without service, and what it holds. */

import type { SessionEnd } from '#api/history/observed-sessions.ts';
import { hexId } from '#base/ids.ts';
import { take } from '#base/take.ts';
import type { ConnectionReport, TrafficReport, WaitStart } from '#engine/observation/traffic-report.ts';
import { WriteCursor, writeKinds } from '#engine/observation/write-records.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import type { ClientDirectory } from './client-directory.ts';
import { type Ephemeral, EphemeralOwners } from './ephemeral-owners.ts';
import { FiredWatches } from './fired-watches.ts';
import { hasMissedPromotion } from './lock-holders.ts';
import type { ObservedSession } from './observed-client.ts';
import { UnconfirmedConnections } from './unconfirmed-connections.ts';

/** The limit applies to the expired and to the closed sessions separately, so that neither displaces the other. */
export const endedSessionsMax = 1_000;

/** A time without service that has ended. */
export interface Interruption extends WaitStart {
  readonly session: ObservedSession;
  readonly toMs: number;
  /** The members before and after a reconnection. Null if only a request has waited, or the session has ended. */
  readonly move: { readonly from: number; readonly to: number } | null;
}

export type IdentifySession = (id: string) => Pick<ObservedSession, 'name' | 'role'>;

/** Receives the changes of what the sessions own and watch. */
export interface HoldingsListener {
  created(znode: Ephemeral): void;
  deleted(path: string, atMs: number): void;
  /** The session has set a watch on the path, or that watch has fired. */
  watched(session: ObservedSession, path: string): void;
  /** The session still has the watches of its previous connection during this call. */
  reconnected(interruption: Interruption): void;
  /** The sessions still have their watches during this call. Each comes with the ephemeral znodes that it had. */
  ended(sessions: ReadonlyMap<ObservedSession, readonly string[]>): void;
}

interface HistoryOptions {
  readonly holdings: HoldingsListener;
  readonly directory: ClientDirectory;
  /** Whether the program of a disconnected session has exited while nothing was wrong. */
  hasQuit(session: ObservedSession): boolean;
  /** `zxid` is the transaction that has ended the session and deleted its znodes, if that is known. */
  ended(
    session: ObservedSession,
    deleted: { readonly zxid: number | undefined; readonly paths: readonly string[] },
  ): void;
  /** The time of the last report of a member that has stopped responding, or null. */
  silentSinceMs(member: number): number | null;
  /** When the session has become the first in the queue of the lock, after it had waited there. */
  promotedAtMs(session: string, lock: string): number | null;
  /** The session has a new connection. */
  connected(session: ObservedSession): void;
  interrupted(interruption: Interruption): void;
}

export class SessionHistory {
  readonly ephemerals = new EphemeralOwners((znode) => this.#options.holdings.created(znode));
  readonly #options: HistoryOptions;
  readonly #live = new Map<string, ObservedSession>();
  readonly #closed = new Map<string, ObservedSession>();
  readonly #expired = new Map<string, ObservedSession>();
  readonly #unconfirmed = new UnconfirmedConnections();

  constructor(options: HistoryOptions) {
    this.#options = options;
  }

  get live(): readonly ObservedSession[] {
    return [...this.#live.values()];
  }

  get liveCount(): number {
    return this.#live.size;
  }

  get(id: string): ObservedSession | undefined {
    return this.#live.get(id) ?? this.#expired.get(id) ?? this.#closed.get(id);
  }

  /** The live sessions, and the ended ones that are still remembered. */
  get all(): readonly ObservedSession[] {
    return [...this.#live.values(), ...this.#expired.values(), ...this.#closed.values()];
  }

  readonly identify: IdentifySession = (id) =>
    this.get(id) ?? { name: messages.application({ id: hexId(id) }), role: 'application' };

  add(report: TrafficReport): void {
    const { member, atMs, connections, writes } = report;
    this.#unconfirmed.add(report);
    const sessions = connections.map((connection) => {
      for (const earlier of this.#unconfirmed.takeBefore(member, connection))
        this.#update(earlier.connection, earlier);
      return this.#update(connection, { member, atMs });
    });
    this.#applyWrites(writes, { atMs, isAcknowledged: true });
    for (const { lostReply } of connections)
      if (lostReply !== null) this.#applyWrites(lostReply, { atMs, isAcknowledged: false });
    for (const session of sessions) {
      const { isClosing, closedAtMs, closingZxid: zxid, label } = session.connection;
      if (session.role === 'application' || session.role === 'example') {
        const text = label ?? (session.client.ownName === null ? this.ephemerals.nameOf(session.id) : null);
        if (text !== null && session.end === null)
          this.#options.directory.named(session, { text, isLabel: label !== null });
      }
      if (isClosing && closedAtMs !== null) this.end([{ session, kind: 'closed', atMs: closedAtMs, zxid }]);
    }
  }

  #applyWrites(writes: Uint8Array, origin: Pick<Ephemeral, 'atMs' | 'isAcknowledged'>): void {
    for (const write = new WriteCursor(writes); write.next(); ) {
      if (write.kind === writeKinds.delete) {
        const { path } = write;
        this.ephemerals.delete(path);
        this.#options.holdings.deleted(path, origin.atMs);
      } else if (write.kind === writeKinds.createEphemeral && this.#live.has(write.session))
        this.ephemerals.add({ session: write.session, path: write.path, ...origin });
    }
  }

  /** Returns the start of the session's wait. For an unresponsive member, it is the time of the last report. */
  waitOf(session: ObservedSession): WaitStart | null {
    return sinceCut(session, session.unserved ?? this.#silenceOf(session.member));
  }

  /** A fault has cut the session off from every member. */
  cut(id: string, atMs: number): void {
    const session = this.#live.get(id);
    if (session === undefined) return;
    session.cutAtMs ??= atMs;
    session.unserved = sinceCut(session, session.unserved);
  }

  /** A connection that has outlived its cut is served again at once. Any other client must reconnect first. */
  restore(id: string, toMs: number): void {
    const session = this.#live.get(id);
    if (session === undefined || session.cutAtMs === null || session.connection.closedAtMs !== null) return;
    this.#options.interrupted({ session, fromMs: session.cutAtMs, toMs, isUpperBound: false, move: null });
    session.cutAtMs = null;
    session.unserved = session.connection.waiting;
  }

  /** Call when the member can no longer confirm its reconnections. */
  confirmAll(member: number): void {
    for (const it of this.#unconfirmed.takeOf(member)) this.#update(it.connection, it);
  }

  /** A process that was killed cannot report that its connections have closed. */
  memberExited(member: number, atMs: number): void {
    for (const session of this.#live.values()) {
      if (session.member !== member || session.connection.closedAtMs !== null) continue;
      session.connection = { ...session.connection, closedAtMs: atMs };
      session.unserved ??= this.#silenceOf(member) ?? { fromMs: atMs, isUpperBound: false };
      noteLost(session, session.connection);
      session.unserved = sinceCut(session, session.unserved);
    }
  }

  /** Returns the sessions that have ended without a request of their client. */
  end(
    ends: readonly (Omit<SessionEnd, 'loss'> & {
      readonly session: ObservedSession;
      readonly zxid?: number | undefined;
    })[],
  ): readonly ObservedSession[] {
    const open = ends.filter(({ session }) => session.end === null);
    // The locks are judged before any znode is removed, because a contender that expires with the holder never held it.
    const lossOf = this.ephemerals.losses();
    for (const { session, kind, atMs } of open) {
      if (kind === 'closed' || session.connection.isClosing) {
        session.end = { kind: 'closed', atMs, loss: null };
        continue;
      }
      noteLost(session, session.connection);
      session.hasQuit = kind === 'expired' && this.#options.hasQuit(session);
      const silence = kind === 'expired' ? silenceOf(session, atMs) : null;
      session.isSilent = silence !== null;
      session.unserved = silence ?? this.waitOf(session);
      const loss = lossOf(session.id, session.connection.watches);
      const hasLearned = (lock: string) =>
        !hasMissedPromotion(this.#options.promotedAtMs(session.id, lock), session.unserved?.fromMs ?? atMs);
      const locks = loss.locks.map(({ path, wasHeld }) => ({ path, wasHeld: wasHeld && hasLearned(path) }));
      session.end = { kind, atMs, loss: { ...loss, locks } };
    }
    const owned = new Map(open.map(({ session }) => [session, this.ephemerals.pathsOf(session.id)]));
    for (const { session } of open) {
      this.#live.delete(session.id);
      this.ephemerals.removeAll(session.id);
      const kept = session.end?.kind === 'closed' ? this.#closed : this.#expired;
      kept.set(session.id, session);
      if (kept.size > endedSessionsMax) for (const oldest of take(kept.keys(), 1)) kept.delete(oldest);
    }
    this.#options.holdings.ended(owned);
    for (const { session, zxid } of open) {
      session.watched.clear();
      session.fired = null;
      this.#options.ended(session, { zxid, paths: owned.get(session) ?? [] });
      this.#options.directory.ended(session);
    }
    return open.flatMap(({ session }) => (session.end?.kind === 'closed' || session.hasQuit ? [] : session));
  }

  #update(
    connection: ConnectionReport,
    { member, atMs }: Pick<TrafficReport, 'member' | 'atMs'>,
  ): ObservedSession {
    const { waited, waiting, closedAtMs, openedAtMs, address } = connection;
    const known = this.get(connection.session);
    // A rebuilt ensemble can assign an id again.
    const isNew = known === undefined || (known.end !== null && openedAtMs > known.end.atMs);
    const session = isNew ? this.#open(member, connection) : known;
    const current = session.connection;
    const start = waiting ?? (closedAtMs === null ? null : { fromMs: closedAtMs, isUpperBound: false });
    session.writes += connection.writes;
    if (session.end !== null) return session;
    if (openedAtMs < current.openedAtMs) {
      // The members report independently, so the end of a connection can be reported after its successor.
      if (start !== null && !start.isUpperBound && start.fromMs < current.openedAtMs)
        this.#options.interrupted({ ...start, session, toMs: current.openedAtMs, move: null });
      return session;
    }
    // The system can give a new connection the port of an earlier one.
    const hasMoved =
      member !== session.member || address !== current.address || openedAtMs > current.openedAtMs;
    if (hasMoved) {
      noteLost(session, current);
      const since = this.waitOf(session) ?? { fromMs: openedAtMs, isUpperBound: false };
      const interruption = {
        ...since,
        session,
        toMs: openedAtMs,
        move: { from: session.member, to: member },
      };
      this.#options.interrupted(interruption);
      this.#options.holdings.reconnected(interruption);
      session.watched.clear();
      session.cutAtMs = null;
    }
    if (closedAtMs !== null && !connection.isClosing) noteLost(session, connection);
    this.#applyWatches(session, connection.watchChanges);
    if (connection.fired !== undefined) session.fired ??= new FiredWatches();
    session.fired?.add(connection, atMs);
    if (waited !== null) this.#options.interrupted({ ...waited, session, move: null });
    session.member = member;
    session.connection = {
      ...connection,
      label: connection.label ?? current.label,
      password: current.password,
      watchChanges: [],
      fired: [],
      lostReply: null,
    };
    session.unserved = sinceCut(session, start);
    if (hasMoved) this.#options.connected(session);
    return session;
  }

  #applyWatches(session: ObservedSession, changes: ConnectionReport['watchChanges']): void {
    for (const [path, bits] of changes) {
      if (bits === 0) session.watched.delete(path);
      else session.watched.set(path, bits);
    }
    for (const [path] of changes) this.#options.holdings.watched(session, path);
  }

  #silenceOf(member: number): WaitStart | null {
    const fromMs = this.#options.silentSinceMs(member);
    return fromMs === null ? null : { fromMs, isUpperBound: true };
  }

  #open(member: number, report: ConnectionReport): ObservedSession {
    // The received array is a view of a larger buffer.
    const connection = { ...report, password: new Uint8Array(report.password) };
    const { session: id, role } = connection;
    const { directory } = this.#options;
    const client = directory.create(role, id, connection.openedAtMs);
    const session: ObservedSession = {
      id,
      role,
      client,
      get name() {
        return client.name;
      },
      openedAtMs: connection.openedAtMs,
      fired: null,
      hasQuit: false,
      connection,
      member,
      writes: 0,
      watched: new Map(),
      unserved: null,
      cutAtMs: null,
      isSilent: false,
      end: null,
    };
    this.#live.set(id, session);
    directory.opened(session);
    this.#options.connected(session);
    return session;
  }
}

/** A cut of a member's client links counts only once the connection is lost, because an idle client may not notice it. */
function noteLost(session: ObservedSession, { cutAtMs }: ConnectionReport): void {
  session.cutAtMs ??= cutAtMs;
}

/** A time without service counts from the cut, unless it has begun earlier. */
function sinceCut({ cutAtMs }: ObservedSession, start: WaitStart | null): WaitStart | null {
  return cutAtMs === null || (start !== null && start.fromMs <= cutAtMs)
    ? start
    : { fromMs: cutAtMs, isUpperBound: false };
}

/** A client sends a heartbeat after a third of its timeout, and gives up a connection after two thirds. */
const silentShareMin = 0.75;

function silenceOf(
  { connection, cutAtMs, unserved }: ObservedSession,
  expiredAtMs: number,
): WaitStart | null {
  const { heardAtMs, closedAtMs, timeoutMs } = connection;
  // A client that is cut off, or that waits for a response, is not silent by itself.
  if (heardAtMs === undefined || closedAtMs === null || cutAtMs !== null || unserved?.isUpperBound)
    return null;
  if (unserved !== null && unserved.fromMs <= heardAtMs) return null;
  const silentMs = Math.min(closedAtMs, expiredAtMs) - heardAtMs;
  return silentMs >= silentShareMin * timeoutMs ? { fromMs: heardAtMs, isUpperBound: false } : null;
}

/** It has lost its connection, or a fault has cut it. Any other wait is only for a response. */
export const isDisconnected = ({ connection, cutAtMs }: ObservedSession): boolean =>
  connection.closedAtMs !== null || cutAtMs !== null;

/** It lost its connection long before its end. A session that is ended on request loses both at once. */
export const hasTimedOutDisconnected = ({
  connection: { closedAtMs, timeoutMs },
  end,
}: ObservedSession): boolean => closedAtMs !== null && end !== null && end.atMs - closedAtMs >= timeoutMs / 4;
