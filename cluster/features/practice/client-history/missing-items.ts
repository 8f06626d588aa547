/**
 * The ephemeral znodes and watches that applications have lost, until they come back, and the queues in which a session
 * waits for itself. An item is about a path: any session can bring it back, so no session is attributed to a program.
 */

import type { OutstandingItem } from '../../../api/history/observed-sessions.ts';
import { hexId } from '../../../base/ids.ts';
import { sequenceOf } from '../../../base/lock-recipes.ts';
import { ancestorsOf, isWithin, nameOf, parentPath } from '../../../base/path.ts';
import { watchBits } from '../../../engine/observation/watched-paths.ts';
import { clientRecoveryMessages as messages } from '../../../i18n/messages/client-recovery.en.ts';
import type { Ephemeral } from './ephemeral-owners.ts';
import { findOwnQueues } from './own-queue.ts';
import type { HoldingsListener, Interruption, ObservedSession, SessionHistory } from './session-history.ts';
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
  readonly #source: Source;
  readonly #roles = new ZnodeRoles();
  /** The keys are paths. That of an `ownLock` is its second znode. */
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
    if (this.#items.watch.get(path)?.requiresZnode) this.#remove('watch', path, false);
    for (const { description } of this.#items.ownLock.values())
      if (description.path === parentPath(path)) this.unread.add(description.session);
  }

  watched({ id, watched }: ObservedSession, path: string): void {
    this.#roles.addWatch(path, { watched, owned: () => this.#source.sessions().ephemerals.pathsOf(id) });
    const covered = isRecursive(watched.get(path))
      ? [...this.#items.watch.keys()].filter((it) => isWithin(it, path))
      : [path];
    for (const key of covered) this.#remove('watch', key, true);
  }

  reconnected(interruption: Interruption): void {
    const { session, fromMs } = interruption;
    if (session.role !== 'application') return;
    this.#reconnections.set(
      session.id,
      [...(this.#reconnections.get(session.id) ?? []), interruption].slice(-reconnectionsKeptMax),
    );
    this.unread.add(session.id);
    this.#loseWatches(session, { fromMs, owned: this.#source.sessions().ephemerals.pathsOf(session.id) });
  }

  ended(sessions: ReadonlyMap<ObservedSession, readonly string[]>): void {
    const before = this.#items.ephemeral.size;
    for (const [session, owned] of sessions) {
      const { id, role, end, unserved } = session;
      this.unread.delete(id);
      if (this.#reconnections.delete(id))
        this.discard(
          ({ description }) =>
            description.session === id && (end?.kind === 'closed' || description.kind === 'ownLock'),
        );
      if (role !== 'application' || end === null || end.kind === 'closed') continue;
      const fromMs = Math.min(end.atMs, unserved?.fromMs ?? end.atMs);
      this.#loseWatches(session, { fromMs, owned });
      // A lock or a lease may pass to another client, or stay free.
      for (const path of owned)
        if (!['lock', 'lease'].includes(this.#roles.of(path)))
          this.#loseEphemeral(path, { session: id, fromMs });
    }
    // A successor can be created before the expiry is found.
    if (this.#items.ephemeral.size > before) this.#replaceWith([...this.#source.sessions().ephemerals.all]);
  }

  /** Takes the leader's list of a session's ephemeral znodes, which includes those whose reply was lost. */
  read(session: string, paths: readonly string[]): void {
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

  /** Removes the lost watches on paths that another connected client has been watching all along. */
  discardWatched(): void {
    const watched = new Map<string, number>();
    for (const session of this.#source.sessions().live)
      if (session.connection.closedAtMs === null)
        for (const [path, bits] of session.watched) watched.set(path, bits | (watched.get(path) ?? 0));
    for (const path of this.#items.watch.keys())
      if (watched.has(path) || ancestorsOf(path).some((ancestor) => isRecursive(watched.get(ancestor))))
        this.#remove('watch', path, true);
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
      if (isQueued(path) || queues.has(path)) continue;
      const text = messages.watch({ path, session: hexId(session) });
      // A client that has waited for a creation or a deletion needs no new watch once that has happened.
      const requiresZnode = bits >= watchBits.persistent ? null : bits !== watchBits.creation;
      this.#add(path, { description: { kind: 'watch', path, session, text, advice }, fromMs, requiresZnode });
    }
  }

  /** A znode with the same path is preferred, so that a similar one does not take its place. */
  #replaceWith(znodes: readonly Ephemeral[]): void {
    for (const znode of znodes) if (this.#remove('ephemeral', znode.path, true)) znode.isSuccessor = true;
    for (const znode of znodes) {
      const lost = [...(this.#awaited.get(this.#successorKey(znode.path)) ?? [])];
      if (this.#roles.of(znode.path) === 'candidate')
        for (const path of lost) this.#remove('ephemeral', path, true);
      else if (!znode.isSuccessor) {
        const replaced = lost.findLast(
          (path) => Number(this.#items.ephemeral.get(path)?.fromMs) <= znode.atMs,
        );
        if (replaced !== undefined && this.#remove('ephemeral', replaced, true)) znode.isSuccessor = true;
      }
    }
  }

  /** An election continues with any candidate. */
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
    if (item.isOutstanding) this.#source.removed(item, hasReturned);
    return true;
  }
}

const isRecursive = (bits = 0): boolean => (bits & watchBits.persistentRecursive) !== 0;
