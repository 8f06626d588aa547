/**
 * Plans reversible edits that simulate disk corruption, power loss or accidental deletion in a stopped
 * member's data directory. The caller applies them.
 */
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { Disk } from '#engine/ports/disk.ts';
import type { DisplayText } from '#i18n/message.ts';
import { walMessages } from '#i18n/messages/wal.en.ts';
import { readChain } from '../chain.ts';
import { damagedFolder } from '../damage.ts';
import { frameHeaderBytes, readFrame } from '../frame.ts';
import { hardStateFiles } from '../hard-state.ts';
import { type Identity, readIdentity } from '../identity.ts';
import { markFile } from '../mark.ts';
import type { LogPoint } from '../point.ts';
import { logFolder, segmentPath, segmentSeed, segmentSequence } from '../segment.ts';
import { scanSnapshots, snapshotFolder } from '../snapshot-files.ts';

export type Damage =
  /** A power cut during the last write: the frame is incomplete and the unsynced mark is lost. */
  | { readonly kind: 'tornWrite' }
  | {
      readonly kind: 'flipBits';
      /** `anywhere` picks a file at random, weighted by size. */
      readonly part: 'log' | 'newestSnapshot' | 'hardState' | 'anywhere';
      readonly bytes: number;
      /** The commit index. Later log entries are not corrupted. */
      readonly committed: number;
    }
  | { readonly kind: 'deleteFiles'; readonly files: 'snapshots' | 'newestLog' };

/** Paths are relative to the data directory. */
export type FileEdit =
  | {
      readonly kind: 'change';
      readonly file: string;
      readonly offset: number;
      readonly before: number;
      readonly after: number;
    }
  | {
      readonly kind: 'cut';
      readonly file: string;
      readonly lengthBytes: number;
      readonly before: Uint8Array;
    }
  | { readonly kind: 'remove'; readonly file: string };

/** Returns at least one edit, or the reason there is nothing to damage. Throws `DiskFailure`. */
export function planDamage(
  disk: Disk,
  damage: Damage,
  random: SeededRandom,
): Result<readonly FileEdit[], DisplayText> {
  const identity = readIdentity(disk);
  if (!identity.ok) return fail(walMessages.directoryUnreadable({ reason: identity.error.what }));
  switch (damage.kind) {
    case 'tornWrite':
      return tearLastWrite(disk, identity.value, random);
    case 'flipBits':
      return flipBits(disk, { identity: identity.value, damage, random });
    case 'deleteFiles':
      return deleteFiles(disk, damage.files);
    default:
      return unreachable(damage);
  }
}

function tearLastWrite(
  disk: Disk,
  identity: Identity,
  random: SeededRandom,
): Result<readonly FileEdit[], DisplayText> {
  const last = locateFrames(disk, identity).at(-1);
  if (last === undefined) return fail(walMessages.nothingToTruncate);
  const { file, begin, end } = last;
  const lengthBytes = random.between({ min: begin + 1, max: end - 1 });
  const before = disk.read(file, { offset: lengthBytes, length: end - lengthBytes }).slice();
  const mark: FileEdit[] = disk.exists(markFile) ? [{ kind: 'remove', file: markFile }] : [];
  return ok([{ kind: 'cut', file, lengthBytes, before }, ...mark]);
}

function flipBits(
  disk: Disk,
  {
    identity,
    damage: { part, bytes, committed },
    random,
  }: {
    readonly identity: Identity;
    readonly damage: Extract<Damage, { readonly kind: 'flipBits' }>;
    readonly random: SeededRandom;
  },
): Result<readonly FileEdit[], DisplayText> {
  switch (part) {
    case 'log': {
      const snapshot = scanSnapshots(disk, identity).readable[0]?.info.index ?? 0;
      const frame = committedFrame(locateFrames(disk, identity), { snapshot, committed, random });
      if (frame === null) return fail(walMessages.noCommittedEntry);
      const { file, payload, end } = frame;
      return ok(planBitFlips(disk, { file, begin: payload, end, count: bytes, random }));
    }
    case 'newestSnapshot': {
      const file = snapshotsOf(disk).findLast((path) => path.endsWith('.snap'));
      if (file === undefined) return fail(walMessages.noSnapshot);
      return ok(planBitFlips(disk, { file, begin: 0, end: disk.sizeBytes(file), count: bytes, random }));
    }
    case 'hardState': {
      // Corrupting more than one byte affects both copies.
      const [first, second] = hardStateFiles;
      const half = Math.floor(bytes / 2);
      return ok(
        [
          { file: first, count: bytes - half },
          { file: second, count: half },
        ].flatMap(({ file, count }) =>
          planBitFlips(disk, { file, begin: 0, end: disk.sizeBytes(file), count, random }),
        ),
      );
    }
    case 'anywhere': {
      const file = pickFileBySize(disk, random);
      return ok(planBitFlips(disk, { file, begin: 0, end: disk.sizeBytes(file), count: bytes, random }));
    }
    default:
      return unreachable(part);
  }
}

/** Sometimes picks uniformly, because small files would otherwise almost never be chosen. */
function pickFileBySize(disk: Disk, random: SeededRandom): string {
  const folders = [logFolder, snapshotFolder, damagedFolder];
  const small = disk.list('').filter((name) => !folders.includes(name));
  const logs = disk.list(logFolder).map((name) => `${logFolder}/${name}`);
  const files = [...small, ...logs, ...snapshotsOf(disk)].filter((file) => disk.sizeBytes(file) > 0);
  if (random.chance(0.3)) return random.pick(files);
  const sizes = files.map((file) => disk.sizeBytes(file));
  let left = random.below(sizes.reduce((sum, size) => sum + size, 0));
  const at = sizes.findIndex((size) => {
    left -= size;
    return left < 0;
  });
  return files[at] ?? random.pick(files);
}

/** Prefers frames after the snapshot, because losing earlier ones has no effect. */
function committedFrame(
  frames: readonly FrameLocation[],
  {
    snapshot,
    committed,
    random,
  }: { readonly snapshot: number; readonly committed: number; readonly random: SeededRandom },
): FrameLocation | null {
  const eligible = frames
    .slice(0, -1)
    .filter(({ content, last }) => content === 'entries' && last.index <= committed);
  const afterSnapshot = eligible.filter(({ last }) => last.index > snapshot);
  const candidates = afterSnapshot.length > 0 ? afterSnapshot : eligible;
  return candidates.length === 0 ? null : random.pick(candidates);
}

/** Flips one bit in each of up to `count` distinct bytes. */
function planBitFlips(
  disk: Disk,
  {
    file,
    begin,
    end,
    count,
    random,
  }: {
    readonly file: string;
    readonly begin: number;
    readonly end: number;
    readonly count: number;
    readonly random: SeededRandom;
  },
): readonly FileEdit[] {
  const bytes = disk.read(file, { offset: begin, length: end - begin });
  const offsets = new Set<number>();
  while (offsets.size < Math.min(count, bytes.length)) offsets.add(random.below(bytes.length));
  return [...offsets].map((at) => {
    const before = bytes[at] ?? 0;
    return { kind: 'change', file, offset: begin + at, before, after: before ^ (1 << random.below(8)) };
  });
}

function deleteFiles(disk: Disk, files: 'snapshots' | 'newestLog'): Result<readonly FileEdit[], DisplayText> {
  if (files === 'snapshots') {
    const files = snapshotsOf(disk);
    if (files.length === 0) return fail(walMessages.noSnapshot);
    return ok(files.map((file) => ({ kind: 'remove', file })));
  }
  const newest = disk
    .list(logFolder)
    .map((name) => `${logFolder}/${name}`)
    .findLast((path) => segmentSequence(path) !== null);
  return newest === undefined ? fail(walMessages.noLog) : ok([{ kind: 'remove', file: newest }]);
}

function snapshotsOf(disk: Disk): readonly string[] {
  return disk.list(snapshotFolder).map((name) => `${snapshotFolder}/${name}`);
}

interface FrameLocation {
  readonly file: string;
  readonly begin: number;
  /** The byte offset of the payload. */
  readonly payload: number;
  readonly end: number;
  readonly content: 'entries' | 'vote';
  /** The log's last entry as of this frame. */
  readonly last: LogPoint;
}

/**
 * Locates the frames in a log's segment files, for fault injection. Lists the intact appended frames, oldest
 * first. Throws `DiskFailure`.
 */
function locateFrames(disk: Disk, identity: Identity): readonly FrameLocation[] {
  const frames: FrameLocation[] = [];
  for (const { sequence, reading, validBytes } of readChain(disk, identity).links) {
    if (reading === null) continue;
    const file = segmentPath(sequence);
    const bytes = disk.read(file, { offset: 0, length: validBytes ?? disk.sizeBytes(file) });
    const seed = segmentSeed(identity, sequence);
    for (let begin = reading.end; begin < bytes.length; ) {
      const frame = readFrame(bytes, { seed, offset: begin });
      if (frame.kind === 'bad') break;
      const { items, last, end } = frame;
      const content = items.some(({ kind }) => kind === 'entry') ? 'entries' : 'vote';
      frames.push({ file, begin, payload: begin + frameHeaderBytes, end, content, last });
      begin = end;
    }
  }
  return frames;
}
