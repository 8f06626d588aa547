/**
 * The ephemeral znodes and watches that applications have lost, until they come back, and the queues in which a session
 * waits for itself. One new znode or watcher of any session replaces one lost item, so the numbers are compared without
 * attributing a session to a program.
 */

import type { OutstandingItem } from '../../../api/history/observed-sessions.ts';
import { hexId } from '../../../base/ids.ts';
import { sequenceOf } from '../../../base/lock-recipes.ts';
import { isWithin, nameOf, parentPath } from '../../../base/path.ts';
import { watchBits } from '../../../engine/observation/watched-paths.ts';
import { clientRecoveryMessages as messages } from '../../../i18n/messages/client-recovery.en.ts';
import type { Ephemeral } from './ephemeral-owners.ts';
import { findOwnQueues } from './own-queue.ts';
import type { HoldingsListener, Interruption, ObservedSession, SessionHistory } from './session-history.ts';
import { UsedPaths } from './used-paths.ts';
import { isRecursive, WatchSuccessors } from './watch-successors.ts';
import { patternOf, ZnodeRoles } from './znode-roles.ts';

export const missingItemsMax = 100_000;
/** Each create compares this many of the session's znodes. The leader's list covers the others. */
const judgedAtOnceMax = 50;
const reconnectionsKeptMax = 100;

export interface MissingItem {
  readonly description: OutstandingItem;
  /** The start of the interruption that has caused it. */
  readonly fromMs: number;
  /** The item is obsolete unless the znode exists (true) or is absent (false). Null if that does not matter. */
  readonly requiresZnode: boolean | null;
  /** Since when its client has been able to react. */
  waitedFromMs: number;
  /** The client has had its time, and the leader has confirmed the state. */
  isOutstanding: boolean;
}

interface Source {
  nowMs(): number;
  sessions(): SessionHistory;
  /** An outstanding item no longer applies. */
  removed(item: MissingItem, hasReturned: boolean): void;
}

export class MissingItems implements HoldingsListener {
  /** The reconnected sessions whose znodes must be read from the leader. */
  readonly unread = new Set<string>();
  /** Some losses were not recorded because of `missingItemsMax`. */
  isIncomplete = false;
  readonly used = new UsedPaths();
  /** The locks that have lost more contenders than have joined since, each with the times of those losses. */
  readonly leftLocks = new Map<string, readonly number[]>();
  readonly #source: Source;
  readonly #watchers = new WatchSuccessors();
  /** The keys of the lost watches, by their path. */
  readonly #unwatched = new Map<string, Set<string>>();
  readonly #roles = new ZnodeRoles();
  /** The keys are paths. That of an `ownLock` is its second znode, and that of a watch starts with its session. */
  readonly #items = {
    ephemeral: new Map<string, MissingItem>(),
    watch: new Map<string, MissingItem>(),
    ownLock: new Map<string, MissingItem>(),
  };
  /** The paths of the lost ephemeral znodes, by the key that they share with a possible successor. */
  readonly #awaited = new Map<string, Set<string>>();
  readonly #reconnections = new Map<string, readonly Interruption[]>();

  constructor(source: Source) {
    this.#source = source;
  }

  get all(): readonly MissingItem[] {
    return Object.values(this.#items).flatMap((items) => [...items.values()]);
  }

  created(znode: Ephemeral): void {
    if (this.#source.sessions().get(znode.session)?.role === 'application') this.used.add(znode.path);
    if (this.leftLocks.size > 0) this.#rejoin(znode);
    if (this.#reconnections.has(znode.session) && sequenceOf(znode.path) !== null) {
      this.unread.add(znode.session);
      // A check must not pass while the leader's list is being read.
      this.#addQueues(
        znode.session,
        this.#source.sessions().ephemerals.pathsOf(znode.session, judgedAtOnceMax),
      );
    }
    if (this.#items.ephemeral.size > 0) this.#replaceWith([znode]);
  }

  deleted(path: string): void {
    for (const key of this.#unwatched.get(path) ?? [])
      if (this.#items.watch.get(key)?.requiresZnode) this.#remove('watch', key, false);
    for (const { description } of this.#items.ownLock.values())
      if (description.path === parentPath(path)) this.unread.add(description.session);
  }

  watched(session: ObservedSession, path: string): void {
    const { id, watched } = session;
    this.used.add(path);
    this.#roles.addWatch(path, { watched, owned: () => this.#source.sessions().ephemerals.pathsOf(id) });
    this.#watchers.add(id, path, this.#source.nowMs());
    const covered = isRecursive(watched.get(path))
      ? [...this.#unwatched.keys()].filter((it) => isWithin(it, path))
      : [path];
    for (const it of covered) this.#replaceWatch(it, session);
  }

  /** A session's own lost watch is preferred, so that the one that remains names the right session. */
  #replaceWatch(path: string, watcher: ObservedSession): void {
    const keys = this.#unwatched.get(path);
    if (keys === undefined) return;
    const replaced = [`${watcher.id} ${path}`, ...keys].find((key) => {
      const fromMs = this.#items.watch.get(key)?.fromMs;
      return fromMs !== undefined && this.#watchers.claim(watcher, { path, fromMs });
    });
    if (replaced !== undefined) this.#remove('watch', replaced, true);
  }

  reconnected(interruption: Interruption): void {
    const { session, fromMs } = interruption;
    if (session.role !== 'application') return;
    this.#reconnections.set(
      session.id,
      [...(this.#reconnections.get(session.id) ?? []), interruption].slice(-reconnectionsKeptMax),
    );
    this.unread.add(session.id);
    this.#watchers.forget(session.id);
    this.#loseWatches(session, { fromMs, owned: this.#source.sessions().ephemerals.pathsOf(session.id) });
  }

  ended(sessions: ReadonlyMap<ObservedSession, readonly string[]>): void {
    for (const [session, owned] of sessions) {
      const { id, role, end, unserved } = session;
      this.unread.delete(id);
      if (this.#reconnections.delete(id))
        this.discard(
          ({ description }) =>
            description.session === id && (end?.kind === 'closed' || description.kind === 'ownLock'),
        );
      this.#watchers.forget(id);
      if (role !== 'application' || end === null || end.kind === 'closed') continue;
      const fromMs = Math.min(end.atMs, unserved?.fromMs ?? end.atMs);
      this.#loseWatches(session, { fromMs, owned });
      // A lock or a lease may pass to another client, or stay free.
      for (const path of owned)
        if (!['lock', 'lease'].includes(this.#roles.of(path)))
          this.#loseEphemeral(path, { session: id, fromMs });
        else if (this.leftLocks.size < missingItemsMax)
          this.leftLocks.set(
            parentPath(path),
            [...(this.leftLocks.get(parentPath(path)) ?? []), fromMs].slice(-judgedAtOnceMax),
          );
    }
    // A successor can be created before the expiry is found.
    if ([...sessions].every(([{ end }, owned]) => end?.kind === 'closed' || owned.length === 0)) return;
    const znodes = [...this.#source.sessions().ephemerals.all];
    this.#replaceWith(znodes);
    for (const znode of znodes) this.#rejoin(znode);
  }

  #rejoin(znode: Ephemeral): void {
    const lock = parentPath(znode.path);
    const [first, ...others] = this.leftLocks.get(lock) ?? [];
    if (first === undefined || znode.isSuccessor || znode.atMs < first) return;
    znode.isSuccessor = true;
    if (others.length === 0) this.leftLocks.delete(lock);
    else this.leftLocks.set(lock, others);
  }

  /** Takes the leader's list of a session's ephemeral znodes, which includes those whose reply was lost. */
  read(session: string, paths: readonly string[]): void {
    for (const path of paths) this.used.add(path);
    const waiting = this.#addQueues(session, paths);
    for (const [key, { description }] of this.#items.ownLock)
      if (description.session === session && !waiting.includes(key)) this.#remove('ownLock', key, true);
  }

  /** Returns the znodes with which the session waits for itself. */
  #addQueues(session: string, paths: readonly string[]): readonly string[] {
    const moves = this.#reconnections.get(session);
    if (moves === undefined) return [];
    const { ephemerals } = this.#source.sessions();
    const znodes = paths.map(
      (path) => ephemerals.get(path) ?? { path, session, atMs: this.#source.nowMs(), isAcknowledged: false },
    );
    const queues = findOwnQueues(znodes, {
      reconnections: moves.map(({ toMs }) => toMs),
      roles: this.#roles,
    });
    for (const { first, second, isLock } of queues) {
      const path = parentPath(first);
      const text = (isLock ? messages.ownLock : messages.duplicate)({
        session: hexId(session),
        path,
        first: nameOf(first),
        second: nameOf(second),
      });
      this.#add(second, {
        description: { kind: 'ownLock', path, session, text, advice: messages.ownLockAdvice },
        fromMs: moves.at(-1)?.fromMs ?? 0,
        requiresZnode: null,
      });
    }
    return queues.map(({ second }) => second);
  }

  /** A new watcher can be set before the loss of the old one is found. */
  replaceWatches(): void {
    if (this.#unwatched.size === 0) return;
    for (const session of this.#source.sessions().live) {
      if (session.connection.closedAtMs !== null) continue;
      const hasRecursive = [...session.watched.values()].some(isRecursive);
      for (const path of hasRecursive ? this.#unwatched.keys() : session.watched.keys())
        this.#replaceWatch(path, session);
    }
  }

  discard(matches: (item: MissingItem) => boolean): void {
    for (const items of Object.values(this.#items))
      for (const [key, item] of items) if (matches(item)) this.#remove(item.description.kind, key, false);
  }

  #loseEphemeral(
    path: string,
    { session, fromMs }: { readonly session: string; readonly fromMs: number },
  ): void {
    const text = messages.ephemeral({ path, session: hexId(session) });
    const description = { kind: 'ephemeral', path, session, text, advice: messages.ephemeralAdvice } as const;
    if (!this.#add(path, { description, fromMs, requiresZnode: false })) return;
    const key = this.#successorKey(path);
    this.#awaited.set(key, (this.#awaited.get(key) ?? new Set<string>()).add(path));
  }

  #loseWatches(
    { id: session, watched, end }: ObservedSession,
    { fromMs, owned }: { readonly fromMs: number; readonly owned: readonly string[] },
  ): void {
    const isQueued = (path: string) => this.#roles.of(path) !== 'registration';
    const queues = new Set(owned.filter(isQueued).map(parentPath));
    const advice = end === null ? messages.reconnectedWatchAdvice : messages.watchAdvice;
    for (const [path, bits] of watched) {
      // The watches with which a client waits for a lock are a part of its place in the queue.
      if (isQueued(path) || queues.has(path) || (bits & watchBits.checked) !== 0) continue;
      const text = messages.watch({ path, session: hexId(session) });
      // A client that has waited for a creation or a deletion needs no new watch once that has happened.
      const requiresZnode = bits >= watchBits.persistent ? null : bits !== watchBits.creation;
      const key = `${session} ${path}`;
      if (
        this.#add(key, { description: { kind: 'watch', path, session, text, advice }, fromMs, requiresZnode })
      )
        this.#unwatched.set(path, (this.#unwatched.get(path) ?? new Set<string>()).add(key));
    }
  }

  /** A znode with the same path is preferred, so that a similar one does not take its place. */
  #replaceWith(znodes: readonly Ephemeral[]): void {
    for (const znode of znodes) if (this.#remove('ephemeral', znode.path, true)) znode.isSuccessor = true;
    for (const znode of znodes) {
      const lost = [...(this.#awaited.get(this.#successorKey(znode.path)) ?? [])];
      if (znode.isSuccessor) continue;
      const replaced = lost.findLast((path) => Number(this.#items.ephemeral.get(path)?.fromMs) <= znode.atMs);
      if (replaced !== undefined && this.#remove('ephemeral', replaced, true)) znode.isSuccessor = true;
    }
  }

  /** A candidate can return under any name. */
  #successorKey(path: string): string {
    return this.#roles.of(path) === 'candidate' ? `${parentPath(path)}/` : patternOf(path);
  }

  #add(key: string, item: Pick<MissingItem, 'description' | 'fromMs' | 'requiresZnode'>): boolean {
    const items = this.#items[item.description.kind];
    if (items.size >= missingItemsMax) this.isIncomplete = true;
    else if (!items.has(key))
      items.set(key, { ...item, waitedFromMs: this.#source.nowMs(), isOutstanding: false });
    return items.has(key);
  }

  #remove(kind: OutstandingItem['kind'], key: string, hasReturned: boolean): boolean {
    const item = this.#items[kind].get(key);
    if (item === undefined) return false;
    this.#items[kind].delete(key);
    const awaited = kind === 'ephemeral' ? this.#awaited.get(this.#successorKey(key)) : undefined;
    if (awaited?.delete(key) && awaited.size === 0) this.#awaited.delete(this.#successorKey(key));
    const { path } = item.description;
    if (kind === 'watch' && this.#unwatched.get(path)?.delete(key) && this.#unwatched.get(path)?.size === 0)
      this.#unwatched.delete(path);
    if (item.isOutstanding) this.#source.removed(item, hasReturned);
    return true;
  }
}
