/** The writes that clients saw acknowledged, and which of them a later history of the ensemble lacks. */

import { isWithin } from '#base/path.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import { WriteCursor, writeKinds } from '#engine/observation/write-records.ts';

/** This holds a hundred thousand writes or more under a heavy load, and tens of thousands under a light one. */
const keptBytesMax = 32 * 1024 * 1024;
const batchOverheadBytes = 300;
const endsMax = 50_000;

/** It is valid only until the next one is read. */
export type Change = Pick<WriteCursor, 'zxid' | 'path' | 'kind'>;

export interface Write {
  readonly zxid: number;
  readonly session: string;
  readonly path: string;
}

/** The history lacks the writes between two zxids, both excluded, that were acknowledged in a range of time. */
export interface HistoryGap {
  readonly after: number;
  readonly below: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** Only the writes that this member has acknowledged are missing. */
  readonly member?: number;
  /** Only the writes to these paths are missing, because a restore has changed a part of the tree. */
  readonly covers?: (path: string) => boolean;
  /** Servers that had lost their files have used the same zxids again since `toMs`. */
  readonly isFork?: true;
}

export interface RecordedOperation {
  readonly write: WriteCursor;
  readonly atMs: number;
}

type Batch = Pick<TrafficReport, 'member' | 'atMs' | 'writes'>;

export class AcknowledgedWrites {
  #batches: Batch[] = [];
  /** The ephemeral znodes that were deleted with their sessions. */
  readonly #ends: Change[] = [];
  #endsIncompleteUpTo = 0;
  /** The latest batches of each member, until it confirms that it has sent their replies. */
  readonly #unsent = new Map<number, Batch[]>();
  #bytes = 0;
  /** Writes up to this zxid may be missing from the record. */
  #incompleteUpTo = 0;

  add({ member, atMs, writes, replies }: Batch & Pick<TrafficReport, 'replies'>): void {
    if (replies === 'sent') this.#unsent.get(member)?.shift();
    if (writes.length === 0) return;
    // The received array is a view of a larger buffer.
    const batch = { member, atMs, writes: new Uint8Array(writes) };
    this.#batches.push(batch);
    if (replies === 'unsent') this.#unsent.set(member, [...(this.#unsent.get(member) ?? []), batch]);
    this.#bytes += writes.length + batchOverheadBytes;
    if (this.#bytes <= keptBytesMax) return;
    const dropped = this.#batches.splice(0, Math.ceil(this.#batches.length / 4));
    for (const batch of dropped) this.#bytes -= batch.writes.length + batchOverheadBytes;
    this.markIncomplete(highestZxid(dropped));
  }

  /** Nobody knows whether the replies that it has not confirmed have reached their clients. */
  memberExited(member: number): void {
    const unsent = this.#unsent.get(member) ?? [];
    this.#unsent.delete(member);
    if (unsent.length === 0) return;
    this.#batches = this.#batches.filter((batch) => !unsent.includes(batch));
    this.markIncomplete(highestZxid(unsent));
  }

  /** A session without a `zxid` has ended with a replacement of the data, or without a reply. */
  addEnd({ zxid, paths }: { readonly zxid: number | undefined; readonly paths: readonly string[] }): void {
    if (zxid === undefined) return;
    for (const path of paths.slice(0, endsMax)) this.#ends.push({ zxid, path, kind: writeKinds.delete });
    if (this.#ends.length > 2 * endsMax)
      this.#endsIncompleteUpTo = this.#ends.splice(0, endsMax).at(-1)?.zxid ?? 0;
  }

  /** Whether `changes` has all that follow the zxid. */
  hasChangesAfter(zxid: number): boolean {
    return this.isCompleteAfter(zxid) && zxid >= this.#endsIncompleteUpTo;
  }

  /** The recorded changes after a zxid whose paths begin with `prefix`, in no particular order. */
  *changes(afterZxid: number, prefix: string): Generator<Change> {
    const bytes = encodeUtf8(prefix);
    for (const { writes } of this.#batches)
      for (const write = new WriteCursor(writes); write.next(); )
        if (write.pathStartsWith(bytes) && write.zxid > afterZxid) yield write;
    for (const end of this.#ends) if (end.zxid > afterZxid && end.path.startsWith(prefix)) yield end;
  }

  markIncomplete(upTo: number): void {
    this.#incompleteUpTo = Math.max(this.#incompleteUpTo, upTo);
  }

  isCompleteAfter(zxid: number): boolean {
    return zxid >= this.#incompleteUpTo;
  }

  highestZxid({ fromMs, toMs }: Pick<HistoryGap, 'fromMs' | 'toMs'>): number {
    return highestZxid(this.#batches.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs));
  }

  /**
   * The operations in any of the `gaps` and in none of the `earlier` ones. Those of a `multi` follow each other. The
   * cursor is valid until the next operation is read.
   */
  *within(gaps: readonly HistoryGap[], earlier: readonly HistoryGap[] = []): Generator<RecordedOperation> {
    for (const batch of gaps.length === 0 ? [] : this.#batches) yield* operationsWithin(batch, gaps, earlier);
  }

  /** Whether the record has a write of a matching session in the subtree. */
  has(root: string, matches: (session: string) => boolean): boolean {
    for (const { writes } of this.#batches)
      for (const write = new WriteCursor(writes); write.next(); )
        if (isWithin(write.path, root) && matches(write.session)) return true;
    return false;
  }

  since(fromMs: number): readonly Uint8Array[] {
    return this.#batches.filter(({ atMs }) => atMs >= fromMs).map(({ writes }) => writes);
  }
}

export function* operationsWithin(
  { member, atMs, writes }: Batch,
  gaps: readonly HistoryGap[],
  earlier: readonly HistoryGap[],
): Generator<RecordedOperation> {
  const applies = (gap: HistoryGap) =>
    atMs >= gap.fromMs && atMs <= gap.toMs && (gap.member ?? member) === member;
  const [included, excluded] = [gaps.filter(applies), earlier.filter(applies)];
  if (included.length === 0) return;
  for (const write = new WriteCursor(writes); write.next(); ) {
    const { zxid } = write;
    const contains = ({ after, below, covers }: HistoryGap) =>
      zxid > after && zxid < below && (covers?.(write.path) ?? true);
    if (included.some(contains) && !excluded.some(contains)) yield { write, atMs };
  }
}

export function deletesIn(writes: Uint8Array): readonly Write[] {
  const found: Write[] = [];
  for (const write = new WriteCursor(writes); write.next(); )
    if (write.kind === writeKinds.delete)
      found.push({ zxid: write.zxid, session: write.session, path: write.path });
  return found;
}

export function highestZxid(batches: readonly Batch[]): number {
  let highest = 0;
  for (const { writes } of batches)
    for (const write = new WriteCursor(writes); write.next(); ) highest = Math.max(highest, write.zxid);
  return highest;
}
