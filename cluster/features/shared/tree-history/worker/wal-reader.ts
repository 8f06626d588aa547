/**
 * Reads the entries that follow a state from the segments of a Raft or Paxos member, which may be running. Unlike a
 * member's start, it decodes only the frames that it needs.
 */
import type { Entry } from '#base/entry.ts';
import { zxidOf } from '#base/ids.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { type ChainLink, readChain } from '#engine/wal/chain.ts';
import { frameHeaderBytes, readFrame, readHeader } from '#engine/wal/frame.ts';
import type { Identity } from '#engine/wal/identity.ts';
import type { LogPoint } from '#engine/wal/point.ts';
import { segmentPath, segmentSeed } from '#engine/wal/segment.ts';

export interface StatePoint extends LogPoint {
  readonly zxid: number;
}

/** The entries after a state, as a log has them. An entry replaces all from its index on. */
export class FollowingEntries {
  readonly entries: Entry[] = [];
  readonly zxids: number[] = [];
  readonly #from: StatePoint;
  /** The log has the last entry of the state. */
  isConnected: boolean;

  constructor(from: StatePoint, isConnected: boolean) {
    this.#from = from;
    this.isConnected = isConnected;
  }

  /** Returns false if entries are missing before this one. */
  add(entry: Entry): boolean {
    const position = entry.index - this.#from.index - 1;
    if (position > this.entries.length) return false;
    if (position < this.entries.length) this.entries.length = this.zxids.length = Math.max(0, position);
    if (position < 0) this.isConnected = position === -1 && entry.term === this.#from.term;
    else {
      this.entries.push(entry);
      this.zxids.push(Math.max(zxidOf(entry.term, 0), (this.zxids.at(-1) ?? this.#from.zxid) + 1));
    }
    return true;
  }
}

export class WalReader {
  readonly #disk: Disk;
  readonly #identity: Identity;
  /** The frame at which the last read has ended, and its first entry. */
  #resume = { sequence: 0, offset: 0, index: 0 };

  constructor(disk: Disk, identity: Identity) {
    this.#disk = disk;
    this.#identity = identity;
  }

  /** The last entry before each segment. Throws `DiskFailure`. */
  segmentStarts(): readonly LogPoint[] {
    return readChain(this.#disk, this.#identity).links.flatMap(({ reading }) => reading?.start.last ?? []);
  }

  /**
   * Reads up to the zxid `to` or to the end of the readable frames. A member that has received one of its `snapshots`
   * continues after that, whatever its log had before. Throws `DiskFailure`.
   */
  read(from: StatePoint, to: number, snapshots: readonly LogPoint[]): FollowingEntries | null {
    const { links } = readChain(this.#disk, this.#identity);
    const isFrom = ({ index, term }: LogPoint) => index === from.index && term === from.term;
    const first = links.findLastIndex(({ reading }) => (reading?.start.last.index ?? to) <= from.index);
    const start = links[first]?.reading?.start.last;
    if (start === undefined) return null;
    const found = new FollowingEntries(from, isFrom(start));
    for (const link of links.slice(first)) if (!this.#readSegment(link, found, { from, to })) break;
    const hasStaleEntry = snapshots.some(
      ({ index, term }) => (found.entries[index - from.index - 1]?.term ?? term) !== term,
    );
    return (found.isConnected || snapshots.some(isFrom)) && !hasStaleEntry ? found : null;
  }

  /** Returns whether the next segment is needed and continues this one. */
  #readSegment(
    { sequence, reading, validBytes }: ChainLink,
    found: FollowingEntries,
    { from, to }: { readonly from: StatePoint; readonly to: number },
  ): boolean {
    if (reading === null) return false;
    const canResume = this.#resume.sequence === sequence && this.#resume.index <= from.index;
    let offset = canResume && found.entries.length === 0 ? this.#resume.offset : reading.end;
    const bytes = this.#readFrom(segmentPath(sequence), offset, validBytes);
    const seed = segmentSeed(this.#identity, sequence);
    while (offset < bytes.length) {
      const header = readHeader(bytes, { seed, offset });
      if (header === null) return false;
      if (header.last.index < from.index && found.entries.length === 0) {
        found.isConnected = false;
        offset += frameHeaderBytes + header.length;
        continue;
      }
      const frame = readFrame(bytes, { seed, offset });
      if (frame.kind !== 'whole') return false;
      const entries = frame.items.flatMap((item) => (item.kind === 'entry' ? item.entry : []));
      for (const entry of entries) {
        if (!found.add(entry)) return false;
        if (found.zxids.at(-1) !== to) continue;
        this.#resume = { sequence, offset, index: entries[0]?.index ?? entry.index };
        return false;
      }
      offset = frame.end;
    }
    return true;
  }

  /** The checksum of a frame covers its offset, so the bytes keep their positions. Those before `offset` may be missing. */
  #readFrom(file: string, offset: number, validBytes: number | null): Uint8Array {
    const size = this.#disk.sizeBytes(file);
    const length = Math.min(size, validBytes ?? size);
    if (offset < length / 2) return this.#disk.read(file, { offset: 0, length });
    const bytes = new Uint8Array(length);
    bytes.set(
      this.#disk.read(file, { offset, length: Math.max(0, length - offset) }),
      Math.min(offset, length),
    );
    return bytes;
  }
}
