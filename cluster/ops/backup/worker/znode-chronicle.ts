/** Collects the most recent changes to one znode during log replay, with a size limit on their values. */
import { historyDataBytesMax, type PastChange, type ZnodeHistory } from '../../../api/znode-commands.ts';
import type { Entry } from '../../../base/entry.ts';
import { viewOfEntry } from '../../../replica/log-reader.ts';
import type { Applied } from '../../../zk/store.ts';
import type { StoreState } from '../../../zk/store-state.ts';
import type { Znode } from '../../../zk/znode.ts';

/** The stat fields used to detect and describe a change. */
type Marks = Pick<Znode, 'czxid' | 'mzxid' | 'version' | 'aversion' | 'dataLength'>;

/** Base64 encoding is deferred, because most changes are evicted. */
type Noted = Omit<PastChange, 'data'> & { readonly data: Buffer | null };

export class ZnodeChronicle {
  readonly #path: string;
  readonly #countMax: number;
  #changes: Noted[] = [];
  #dropped = 0;
  #dataBytes = 0;
  #before: Marks | null = null;
  #reach: ZnodeHistory['reach'] = { index: 0, zxid: '0' };

  constructor(path: string, countMax: number) {
    this.#path = path;
    this.#countMax = countMax;
  }

  begin({ tree, appliedIndex, zxid }: StoreState): void {
    this.#reach = { index: appliedIndex, zxid: String(zxid) };
    this.#before = marksOf(tree.get(this.#path));
  }

  /** Call with the state after the entry was applied. */
  applied(
    { tree }: StoreState,
    { entry, applied }: { readonly entry: Entry; readonly applied: Applied },
  ): void {
    const znode = tree.get(this.#path);
    const before = this.#before;
    if (before === null && znode === undefined) return;
    if (before !== null && znode !== undefined && isSame(before, znode)) return;
    this.#before = marksOf(znode);
    for (const what of whatChanged(before, znode)) this.#note(what, { entry, applied, znode, before });
  }

  /** Call with the final state of the replay. */
  history({ zxid }: Pick<StoreState, 'zxid'>): ZnodeHistory {
    return {
      path: this.#path,
      changes: this.#changes.toReversed().map(({ data, ...change }) => ({
        ...change,
        data: data === null ? null : { base64: data.toString('base64'), length: data.length },
      })),
      more: this.#dropped,
      reach: this.#reach,
      upTo: String(zxid),
    };
  }

  #note(
    what: PastChange['what'],
    at: {
      readonly entry: Entry;
      readonly applied: Applied;
      readonly znode: Znode | undefined;
      readonly before: Marks | null;
    },
  ): void {
    const { entry, znode, before } = at;
    const zxid = String(at.applied.zxid);
    const { operation, session, timeMs, origin } = viewOfEntry(entry, zxid);
    const marks = what === 'deleted' ? before : znode;
    const data = what === 'deleted' ? null : Buffer.from(znode?.data ?? []);
    this.#dataBytes += data?.length ?? 0;
    this.#changes.push({
      what,
      zxid,
      index: entry.index,
      term: entry.term,
      atMs: timeMs ?? 0,
      operation,
      session,
      origin: origin ?? 0,
      version: marks?.version ?? 0,
      sizeBytes: marks?.dataLength ?? 0,
      data,
    });
    this.#forget();
  }

  #forget(): void {
    while (this.#changes.length > this.#countMax) {
      this.#dataBytes -= this.#changes.shift()?.data?.length ?? 0;
      this.#dropped += 1;
    }
    for (let at = 0; this.#dataBytes > historyDataBytesMax && at < this.#changes.length; at += 1) {
      const change = this.#changes[at];
      if (change === undefined || change.data === null) continue;
      this.#dataBytes -= change.data.length;
      this.#changes[at] = { ...change, data: null };
    }
  }
}

function marksOf(znode: Znode | undefined): Marks | null {
  if (znode === undefined) return null;
  const { czxid, mzxid, version, aversion, dataLength } = znode;
  return { czxid, mzxid, version, aversion, dataLength };
}

function isSame(one: Marks, other: Marks): boolean {
  return one.czxid === other.czxid && one.mzxid === other.mzxid && one.aversion === other.aversion;
}

/** A `multi` can make several changes to the same znode. */
function whatChanged(before: Marks | null, after: Znode | undefined): readonly PastChange['what'][] {
  if (after === undefined) return ['deleted'];
  if (before === null) return ['created'];
  if (before.czxid !== after.czxid) return ['deleted', 'created'];
  return [
    ...(before.mzxid === after.mzxid ? [] : (['data'] as const)),
    ...(before.aversion === after.aversion ? [] : (['acl'] as const)),
  ];
}
