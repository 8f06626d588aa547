/** Follows the clients that delete a subtree, and counts their acknowledged deletes. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { parentPath } from '#base/path.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';
import { deletesIn, type Write } from '../client-history/acknowledged-writes.ts';
import type { ClientService } from '../client-history/client-service.ts';
import { deletedMin, deletionWindowMs } from '../health/deletions.ts';
import type { AccountSource } from './account-source.ts';
import type { DataOutcome, Deletion } from './data-outcome.ts';
import { indexOfZxid } from './loss-check.ts';
import { topLevelName, WriteGroups } from './write-groups.ts';

const deletionsMax = 20;
/** A client does not announce the end of a recursive delete, so a pause of this length counts as its end. */
const pauseMsMax = 1_000;

export class Deletions {
  readonly #source: AccountSource;
  readonly #clients: ClientService;
  #lastAtMs = 0;
  /** The last time at which the tree was seen to shrink, and its size then. */
  #suspicion: { readonly atMs: number; readonly left: number } | null = null;
  /** Deletes have been reported since the last search. */
  #hasNews = false;

  constructor(source: AccountSource, clients: ClientService) {
    this.#source = source;
    this.#clients = clients;
  }

  get isInProgress(): boolean {
    return this.#source.nowMs() - this.#lastAtMs < pauseMsMax;
  }

  /** The health rule has found that only `left` znodes are left. */
  suspect(left: number, atMs: number): void {
    this.#suspicion = { atMs, left };
    this.#hasNews = true;
  }

  noteTraffic(writes: Uint8Array): void {
    this.#hasNews ||=
      this.#source.nowMs() - (this.#suspicion?.atMs ?? 0) <= deletionWindowMs && deletesIn(writes).length > 0;
  }

  /**
   * The deletes can be reported after the tree has shrunk, so the search is repeated for a while. The finding lasts
   * for minutes, and a further deletion in that time only lowers its count.
   */
  findSuspected({
    health,
  }: EnsembleView): { readonly atMs: number; readonly deletes: readonly Write[] } | null {
    const nowMs = this.#source.nowMs();
    const left = health.reasons.find((finding) => finding.kind === 'znodesDeleted')?.left;
    if (left !== undefined && left <= (this.#suspicion?.left ?? 0) - deletedMin) this.suspect(left, nowMs);
    if (this.#suspicion === null || !this.#hasNews) return null;
    const { atMs } = this.#suspicion;
    this.#hasNews = false;
    const deletes = this.#findRecursive(atMs - deletionWindowMs);
    return deletes.length === 0 ? null : { atMs, deletes };
  }

  /** The recent deletes of the applications that have removed a znode together with its children. */
  #findRecursive(fromMs: number): readonly Write[] {
    const deletes = this.since(Math.max(fromMs, this.#lastAtMs + 1), 'application').filter(
      ({ path }) => !isContender(path),
    );
    const parents = new Set(deletes.map(({ session, path }) => `${session} ${parentPath(path)}`));
    const subtrees = new Set(
      deletes.filter(({ session, path }) => parents.has(`${session} ${path}`)).map(keyOf),
    );
    return deletes.filter((write) => subtrees.has(keyOf(write)));
  }

  since(fromMs: number, role: 'application' | 'load'): readonly Write[] {
    const { writes, sessions } = this.#clients;
    return writes
      .since(fromMs)
      .flatMap(deletesIn)
      .filter(({ session }) => sessions.get(session)?.role === role);
  }

  /** Adds the deletes of a load, and those with which an application continues a deletion. */
  follow(data: DataOutcome, writes: Uint8Array): void {
    const isRelevant = (write: Write) =>
      this.#clients.sessions.get(write.session)?.role === 'load' ||
      (find(data, write) !== undefined && !isContender(write.path));
    this.add(data, deletesIn(writes).filter(isRelevant));
  }

  add(data: DataOutcome, deletes: readonly Write[]): void {
    if (deletes.length > 0) this.#lastAtMs = this.#source.nowMs();
    for (const write of deletes) (find(data, write) ?? this.#begin(data, write))?.writes.add([write]);
  }

  #begin(data: DataOutcome, { session, zxid, path }: Write): Deletion | null {
    if (data.deletions.length >= deletionsMax) return null;
    const writes = new WriteGroups(this.#clients.sessions.identify);
    const deletion: Deletion = { session, firstZxid: zxid, writes, index: null, state: 'unknown' };
    data.deletions.push(deletion);
    this.#source.run(async () => {
      const isRestorable = await this.#source.hasPastZnode(path, zxid - 1);
      deletion.index = await indexOfZxid(this.#source, zxid);
      if (deletion.state === 'unknown') deletion.state = isRestorable ? 'restorable' : 'unrestorable';
    });
    return deletion;
  }
}

const keyOf = ({ session, path }: Omit<Write, 'zxid'>) => `${session} ${topLevelName(path)}`;

function find({ deletions }: DataOutcome, write: Write): Deletion | undefined {
  return deletions.find(
    ({ session, writes: { path }, state }) =>
      state !== 'restored' && keyOf({ session, path }) === keyOf(write),
  );
}
