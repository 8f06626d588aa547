/** Locates the frames in a log's segment files, for fault injection. */
import type { Disk } from '../../ports/disk.ts';
import { readChain } from '../chain.ts';
import { frameHeaderBytes, readFrame } from '../frame.ts';
import type { Identity } from '../identity.ts';
import type { LogPoint } from '../point.ts';
import { segmentPath, segmentSeed } from '../segment.ts';

export interface FramePlace {
  readonly file: string;
  readonly begin: number;
  /** The byte offset of the payload. */
  readonly payload: number;
  readonly end: number;
  readonly holds: 'entries' | 'vote';
  /** The log's last entry as of this frame. */
  readonly last: LogPoint;
}

/** Lists the intact appended frames, oldest first. Throws `DiskFailure`. */
export function framePlaces(disk: Disk, identity: Identity): readonly FramePlace[] {
  const places: FramePlace[] = [];
  for (const { sequence, reading, countedBytes } of readChain(disk, identity).links) {
    if (reading === null) continue;
    const file = segmentPath(sequence);
    const bytes = disk.read(file, { offset: 0, length: countedBytes ?? disk.sizeBytes(file) });
    const seed = segmentSeed(identity, sequence);
    for (let begin = reading.end; begin < bytes.length; ) {
      const frame = readFrame(bytes, { seed, offset: begin });
      if (frame.kind === 'bad') break;
      const { items, last, end } = frame;
      const holds = items.some(({ kind }) => kind === 'entry') ? 'entries' : 'vote';
      places.push({ file, begin, payload: begin + frameHeaderBytes, end, holds, last });
      begin = end;
    }
  }
  return places;
}
