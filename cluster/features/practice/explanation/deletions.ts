/** Follows the clients that delete a subtree, and counts their acknowledged deletes. */

import { parentPath } from '../../../base/path.ts';
import { isContender } from '../../shared/inspect/session-name.ts';
import { deletesIn, type Write } from '../client-history/acknowledged-writes.ts';
import type { ClientService } from '../client-history/client-service.ts';
import type { DataOutcome, Deletion } from './data-outcome.ts';
import type { ExplanationSource } from './explanation-source.ts';
import { indexOfZxid } from './loss-check.ts';
import { topLevelName, WriteGroups } from './write-groups.ts';

const deletionsMax = 20;
/** A client does not announce the end of a recursive delete, so a pause of this length counts as its end. */
const pauseMsMax = 1_000;

export class Deletions {
  readonly #source: ExplanationSource;
  readonly #clients: ClientService;
  #lastAtMs = 0;

  constructor(source: ExplanationSource, clients: ClientService) {
    this.#source = source;
    this.#clients = clients;
  }

  get isInProgress(): boolean {
    return this.#source.nowMs() - this.#lastAtMs < pauseMsMax;
  }

  /** The recent deletes of the applications that have removed a znode together with its children. */
  findRecursive(fromMs: number): readonly Write[] {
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
