/**
 * The test oracle: a store that applies each entry as it commits, and never crashes or loads a snapshot.
 * Member digests and client responses are compared with its history.
 */
import type { Entry } from '#base/entry.ts';
import type { LogIndex, SessionId, Zxid } from '#base/ids.ts';
import type { Membership } from '#base/membership.ts';
import { decodeUtf8 } from '#base/utf8.ts';
import type { WatchEvent } from '#engine/store/records.ts';
import { type Applied, createStore } from '#engine/store/store.ts';
import type { ZnodeValue } from '#features/shared/checkers/committed-only.ts';
import type { LoggedEvent } from '#features/shared/checkers/persistent-watches.ts';
import type { Change, WatchTableName } from '#features/shared/checkers/watches.ts';

interface Revision {
  readonly zxid: Zxid;
  readonly state: ZnodeValue;
}

export class ReferenceStore {
  readonly #store = createStore();
  /** Indexed by log index minus one. */
  readonly #digests: string[] = [];
  readonly #changes = new Map<string, Change[]>();
  readonly #revisions = new Map<string, Revision[]>();
  readonly #events: LoggedEvent[] = [];

  /** Zxid of the newest committed entry. */
  get zxid(): Zxid {
    return this.#store.zxid;
  }

  get index(): LogIndex {
    return this.#store.appliedIndex;
  }

  apply(entry: Entry): Applied {
    const applied = this.#store.apply(entry);
    this.#digests.push(this.#store.digest());
    for (const event of applied.events) this.#recordEvent(event, applied.zxid);
    return applied;
  }

  /** All watch events so far, in order. The array is appended to in place. */
  get events(): readonly LoggedEvent[] {
    return this.#events;
  }

  get membership(): Membership {
    return this.#store.membership;
  }

  timeoutMs(session: SessionId): number {
    return this.#store.session(session)?.timeoutMs ?? 0;
  }

  /** Returns null if `index` is not committed. */
  digestAt(index: LogIndex): string | null {
    return this.#digests[index - 1] ?? null;
  }

  stateAt(path: string, zxid: number): ZnodeValue {
    return lastUpTo(this.#revisions.get(path) ?? [], zxid)?.state ?? null;
  }

  /** The first change after the given zxid that would trigger the watch. */
  firstChange(table: WatchTableName, path: string, after: number): Change | null {
    const changes = this.#changes.get(`${table} ${path}`);
    if (changes === undefined || (changes.at(-1)?.zxid ?? 0) <= after) return null;
    return changes[firstAbove(changes, after)] ?? null;
  }

  /** Maps each child path to its data. */
  children(path: string): ReadonlyMap<string, string> {
    const listed = this.#store.read({ kind: 'getChildren', path, watch: false, withStat: false }, []);
    const names = listed.kind === 'children' ? listed.names : [];
    return new Map(names.map((name) => [`${path}/${name}`, this.#dataOf(`${path}/${name}`)?.data ?? '']));
  }

  /** Maps each ephemeral child to its owner. */
  ephemeralsUnder(path: string): ReadonlyMap<string, SessionId> {
    const owners = new Map<string, SessionId>();
    for (const child of this.children(path).keys()) {
      const owner = this.#store.stat(child)?.ephemeralOwner;
      if (owner !== undefined && owner !== 0) owners.set(child, owner);
    }
    return owners;
  }

  sessions(): ReadonlySet<SessionId> {
    return new Set([...this.#store.sessions()].map(({ id }) => id));
  }

  #recordEvent({ kind, path }: WatchEvent, zxid: Zxid): void {
    this.#events.push({ zxid, kind, path });
    if (kind === 'nodeChildrenChanged') {
      this.#addChange(`child ${path}`, { zxid, kind });
      return;
    }
    this.#addChange(`data ${path}`, { zxid, kind });
    if (kind === 'nodeDeleted') this.#addChange(`child ${path}`, { zxid, kind });
    const revision = { zxid, state: this.#dataOf(path) };
    const revisions = this.#revisions.get(path);
    if (revisions === undefined) this.#revisions.set(path, [revision]);
    else revisions.push(revision);
  }

  #addChange(name: string, change: Change): void {
    const changes = this.#changes.get(name);
    if (changes === undefined) this.#changes.set(name, [change]);
    else changes.push(change);
  }

  #dataOf(path: string): ZnodeValue {
    const read = this.#store.read({ kind: 'getData', path, watch: false }, []);
    return read.kind === 'data' ? { data: decodeUtf8(read.data), version: read.stat.version } : null;
  }
}

/** Position of the first item above `zxid` in a list ordered by zxid. */
function firstAbove(items: readonly { readonly zxid: number }[], zxid: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.zxid ?? 0) <= zxid) low = middle + 1;
    else high = middle;
  }
  return low;
}

function lastUpTo<Item extends { readonly zxid: number }>(
  items: readonly Item[],
  zxid: number,
): Item | undefined {
  return items[firstAbove(items, zxid) - 1];
}
