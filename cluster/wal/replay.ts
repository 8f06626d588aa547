/** Replays the log's segments and detects torn writes and corruption, without modifying the disk. */

import type { DisplayText } from '../base/i18n/message.ts';
import { walMessages } from '../base/i18n/messages/wal.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { Disk } from '../ports/disk.ts';
import { type ChainLink, readChain } from './chain.ts';
import { corrupt, foreign, otherFormat, type WalError } from './error.ts';
import { readFrame } from './frame.ts';
import type { Identity } from './identity.ts';
import type { Item } from './item.ts';
import { type Extent, isFurther, type LogPoint, origin } from './point.ts';
import { judge } from './recovery.ts';
import { RestoredContent } from './restored.ts';
import {
  readSegmentHeader,
  type StartReading,
  segmentHeaderBytes,
  segmentPath,
  segmentSeed,
} from './segment.ts';

/** An unfinished last write. */
export interface TornTail {
  readonly file: string;
  /** The end of the valid data. */
  readonly offset: number;
  /** The length of the incomplete data. */
  readonly bytes: number;
}

/** Data that was durable but is now missing or corrupt. */
export interface Flaw {
  readonly file: string;
  readonly offset: number | null;
  readonly what: DisplayText;
}

export interface SegmentRead {
  readonly sequence: number;
  /** The valid length. */
  readonly bytes: number;
  /** The last entry before this segment, or null if its start record is unreadable. */
  readonly startLast: LogPoint | null;
  /** `oneCopy`: the header or one copy of the start record is corrupt, but can be rebuilt. */
  readonly start: 'whole' | 'oneCopy' | 'lost';
}

export interface Replay {
  readonly content: RestoredContent;
  /** Oldest first. */
  readonly segments: readonly SegmentRead[];
  readonly strays: readonly number[];
  readonly flaws: readonly Flaw[];
  readonly torn: TornTail | null;
  /** The furthest position that the log is known to have reached, readable or not. */
  readonly reach: Extent;
  /** Length of the last segment's file. */
  readonly fileEnd: { readonly segment: number; readonly bytes: number };
}

export interface ReplayInput {
  readonly identity: Identity;
  /** The newest snapshot that can be read. */
  readonly snapshot: LogPoint | null;
  /** The positions recorded in `log-end`, `hard-state` and `mark`. */
  readonly notes: readonly Extent[];
}

/** Throws `DiskFailure`. */
export function replayLog(disk: Disk, input: ReplayInput): Result<Replay, WalError> {
  return new Replaying(disk, input).run();
}

class Replaying {
  readonly #disk: Disk;
  readonly #input: ReplayInput;
  readonly #content: RestoredContent;
  readonly #segments: SegmentRead[] = [];
  readonly #flaws: Flaw[] = [];
  #torn: TornTail | null = null;
  #reach: Extent = { segment: 0, bytes: 0, last: origin };
  #fileEnd = { segment: 0, bytes: 0 };

  constructor(disk: Disk, input: ReplayInput) {
    this.#disk = disk;
    this.#input = input;
    this.#content = new RestoredContent(input.snapshot);
  }

  run(): Result<Replay, WalError> {
    const chain = readChain(this.#disk, this.#input.identity);
    for (const [at, link] of chain.links.entries()) {
      const wrong = this.#readSegment(link, at === chain.links.length - 1 ? 'last' : 'earlier');
      if (wrong !== null) return fail(wrong);
    }
    for (const note of this.#input.notes) this.#compareWithNote(note);
    return ok({
      content: this.#content,
      segments: this.#segments,
      strays: chain.strays,
      flaws: this.#flaws,
      torn: this.#torn,
      reach: this.#reach,
      fileEnd: this.#fileEnd,
    });
  }

  #readSegment(link: ChainLink, segment: 'last' | 'earlier'): WalError | null {
    const { sequence, reading, follows } = link;
    const { identity } = this.#input;
    const file = segmentPath(sequence);
    const sizeBytes = this.#disk.sizeBytes(file);
    const counted = Math.min(sizeBytes, link.countedBytes ?? sizeBytes);
    const bytes = this.#disk.read(file, { offset: 0, length: counted });
    const header = readSegmentHeader(bytes, identity, sequence);
    if (header === 'otherFormat') return otherFormat(file);
    if (header === 'foreign') return foreign(file, walMessages.misplacedSegment);
    this.#fileEnd = { segment: sequence, bytes: sizeBytes };
    this.#beginSegment(file, { reading, follows });
    const read = this.#readFrames(bytes, {
      sequence,
      segment,
      reading,
      isSealed: link.countedBytes !== null,
    });
    if (!read.ok) return read.error;
    if (link.countedBytes !== null && counted < link.countedBytes)
      this.#lose({
        file,
        offset: counted,
        what: walMessages.segmentTruncated({ expected: link.countedBytes, actual: counted }),
      });
    this.#segments.push({
      sequence,
      bytes: read.value,
      startLast: reading?.start.last ?? null,
      start: reading === null ? 'lost' : header === 'ours' && reading.isWhole ? 'whole' : 'oneCopy',
    });
    return null;
  }

  #beginSegment(file: string, { reading, follows }: Pick<ChainLink, 'reading' | 'follows'>): void {
    if (reading === null) return; // #readFrames reports this
    const { start } = reading;
    if (follows === 'gap') {
      const missing = segmentPath(start.previous.segment);
      this.#lose({ file: missing, offset: null, what: walMessages.segmentMissing });
    }
    this.#content.begin(start, follows === 'nothing' ? 'nothing' : 'predecessor');
    if (follows === 'nothing' && this.#content.isAdrift) {
      const what = walMessages.gapBeforeLog({ index: start.last.index });
      this.#flaws.push({ file, offset: null, what });
    }
  }

  /** Returns the segment's valid length. */
  #readFrames(bytes: Uint8Array, at: FramesAt): Result<number, WalError> {
    const { sequence, segment, reading: begun } = at;
    const file = segmentPath(sequence);
    const seed = segmentSeed(this.#input.identity, sequence);
    const durable = at.isSealed ? 0 : this.#durableBytes(sequence);
    let offset = Math.min(begun?.end ?? segmentHeaderBytes, bytes.length);
    this.#sawEnd({ segment: sequence, bytes: offset, last: begun?.start.last ?? this.#reach.last });
    for (;;) {
      this.#content.readUpTo({ segment: sequence, bytes: offset });
      const reading = offset >= bytes.length ? endOfFile : readFrame(bytes, { seed, offset });
      if (reading.kind === 'whole') {
        const flaw = this.#takeItems(reading.items);
        if (flaw !== null) return fail(corrupt({ file, offset, what: flaw }));
        offset = reading.end;
        this.#sawEnd({ segment: sequence, bytes: offset, last: reading.last });
        continue;
      }
      const proof = offset < durable ? 'wasDurable' : reading.proof;
      const place = begun === null && offset === segmentHeaderBytes ? 'first' : 'appended';
      const verdict = judge({ reading: reading.kind, place, segment, proof });
      if (verdict === 'lost') this.#lose({ file, offset, what: reading.reason });
      if (verdict === 'cutTail') this.#torn = { file, offset, bytes: bytes.length - offset };
      if (verdict !== 'lost' || reading.kind === 'none') return ok(offset);
      if (reading.known !== null)
        this.#sawEnd({ segment: sequence, bytes: reading.known.end, last: reading.known.last });
      if (reading.resume === null) return ok(bytes.length);
      offset = reading.resume;
    }
  }

  #takeItems(items: readonly Item[]): DisplayText | null {
    for (const item of items) {
      const flaw = this.#content.take(item);
      if (flaw !== null) return flaw;
    }
    return null;
  }

  #durableBytes(sequence: number): number {
    const known = this.#input.notes.filter(({ segment }) => segment === sequence);
    return Math.max(0, ...known.map(({ bytes }) => bytes));
  }

  /** A recorded position in a later segment means that the segment was lost. */
  #compareWithNote(note: Extent): void {
    if (note.segment > this.#fileEnd.segment) {
      const file = segmentPath(note.segment);
      this.#lose({ file, offset: null, what: walMessages.newestSegmentMissing });
    }
    this.#sawEnd(note);
  }

  #sawEnd(extent: Extent): void {
    if (isFurther(extent, this.#reach)) this.#reach = extent;
  }

  #lose(flaw: Flaw): void {
    this.#content.lose();
    this.#flaws.push(flaw);
  }
}

const endOfFile = { kind: 'none', reason: walMessages.unexpectedEndOfFile, proof: 'none' } as const;

interface FramesAt {
  readonly sequence: number;
  readonly segment: 'last' | 'earlier';
  /** Null if both copies of the start record are corrupt. */
  readonly reading: StartReading | null;
  /** The next segment records this one's valid length, which overrides other recorded positions. */
  readonly isSealed: boolean;
}
