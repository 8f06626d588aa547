/**
 * Emulates a disk that is full, failing or slow, or that skips fsync. Runs in user space, so drills do not
 * need root. Reads always succeed.
 */

import { type DiskFaults, noDiskFaults } from '#api/faults/definition/member-faults.ts';
import type { Stop } from '#base/scope.ts';
import type { Clock } from '#engine/ports/clock.ts';
import { type AppendFile, type Disk, DiskFailure, type RecordFile } from '#engine/ports/disk.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { createVolatileCacheDisk } from './volatile-cache-disk.ts';

/** `setFaults` replaces the previous faults. */
export function wrapDisk(
  real: Disk,
  clock: Clock,
): { readonly disk: Disk; readonly setFaults: (faults: DiskFaults) => void } {
  const cache = createVolatileCacheDisk(real, clock);
  const faulty = new FaultyDisk(cache.disk, clock);
  return {
    disk: faulty.disk(),
    setFaults: (faults) => {
      cache.setSync(faults.sync);
      faulty.setFaults(faults);
    },
  };
}

class FaultyDisk {
  readonly #real: Disk;
  readonly #clock: Clock;
  #faults: DiskFaults = noDiskFaults;
  /** Remaining space, counted down from `faults.freeBytes`. */
  #freeBytes: number | null = null;
  /** Completion callbacks that are waiting out the injected delay, with their timers. */
  readonly #delayed = new Map<() => void, Stop>();

  constructor(real: Disk, clock: Clock) {
    this.#real = real;
    this.#clock = clock;
  }

  setFaults(faults: DiskFaults): void {
    // Changing an unrelated fault must not reset the remaining space.
    if (faults.freeBytes !== this.#faults.freeBytes) this.#freeBytes = faults.freeBytes;
    this.#faults = faults;
    for (const [callback, stop] of this.#delayed) {
      stop();
      this.#clock.soon(() => this.#finish(callback));
    }
  }

  disk(): Disk {
    const real = this.#real;
    return {
      list: (folder) => real.list(folder),
      exists: (path) => real.exists(path),
      sizeBytes: (path) => real.sizeBytes(path),
      read: (path, range) => real.read(path, range),
      makeFolder: (path) => {
        this.#assertWritable(path);
        real.makeFolder(path);
      },
      openAppend: (path) => {
        if (!real.exists(path)) this.#assertWritable(path);
        return this.#faultyFile(path, real.openAppend(path));
      },
      replace: (path, bytes) => this.#replace(path, bytes),
      openUnsynced: (path) => {
        const note = real.openUnsynced(path);
        return {
          write: (bytes) => {
            this.#assertWritable(path);
            note.write(bytes);
          },
          close: () => note.close(),
        };
      },
      openRecord: (path) => this.#faultyRecord(path, real.openRecord(path)),
      rename: (from, to) => {
        this.#assertWritable(from);
        const replaced = this.#sizeBytes(to);
        real.rename(from, to);
        this.#consumeSpace(-replaced);
      },
      truncate: (path, length) => {
        this.#assertWritable(path);
        const before = this.#sizeBytes(path);
        real.truncate(path, length);
        this.#consumeSpace(length - before);
      },
      remove: (path) => {
        this.#assertWritable(path);
        const before = this.#sizeBytes(path);
        real.remove(path);
        this.#consumeSpace(-before);
      },
    };
  }

  /** An atomic replace needs space for both the old and the new content. */
  #replace(path: string, bytes: Uint8Array): void {
    this.#assertWritable(path);
    if (this.#freeBytes !== null && bytes.length > this.#freeBytes) throw noSpace(path);
    const before = this.#sizeBytes(path);
    this.#real.replace(path, bytes);
    this.#consumeSpace(bytes.length - before);
  }

  #faultyFile(path: string, file: AppendFile): AppendFile {
    return {
      append: (chunks, done) => {
        const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
        const { taken, failure } = this.#planAppend(path, length);
        this.#consumeSpace(taken);
        const written = taken === length ? chunks : firstBytes(chunks, taken);
        file.append(written, (real) => this.#afterDelay(() => done(real ?? failure)));
      },
      close: () => file.close(),
    };
  }

  /** Records are overwritten in place, so they succeed on a full disk. */
  #faultyRecord(path: string, file: RecordFile): RecordFile {
    return {
      write: (bytes, done) => {
        const isFailing = this.#faults.writes === 'failing';
        const half = bytes.length >> 1;
        const failure = isFailing ? ioError(path) : null;
        const written = isFailing ? this.#withPrefix(path, bytes.subarray(0, half)) : bytes;
        file.write(written, (real) => this.#afterDelay(() => done(real ?? failure)));
      },
      close: () => file.close(),
    };
  }

  /** The file's content with only its prefix overwritten. */
  #withPrefix(path: string, prefix: Uint8Array): Uint8Array {
    const bytes = this.#real.read(path, { offset: 0, length: this.#real.sizeBytes(path) }).slice();
    bytes.set(prefix);
    return bytes;
  }

  /** How many bytes of an append are written. As on a real disk, a failed append can be partial. */
  #planAppend(
    path: string,
    length: number,
  ): { readonly taken: number; readonly failure: DiskFailure | null } {
    if (this.#faults.writes === 'failing') return { taken: Math.floor(length / 2), failure: ioError(path) };
    if (this.#freeBytes !== null && length > this.#freeBytes)
      return { taken: this.#freeBytes, failure: noSpace(path) };
    return { taken: length, failure: null };
  }

  #afterDelay(callback: () => void): void {
    const { syncDelayMs } = this.#faults;
    if (syncDelayMs === 0) {
      callback();
      return;
    }
    this.#delayed.set(
      callback,
      this.#clock.after(syncDelayMs, () => this.#finish(callback)),
    );
  }

  /** Calls back only once, even if the delay expires and is cancelled at the same time. */
  #finish(callback: () => void): void {
    if (this.#delayed.delete(callback)) callback();
  }

  #assertWritable(path: string): void {
    if (this.#faults.writes === 'failing') throw ioError(path);
  }

  #consumeSpace(bytes: number): void {
    if (this.#freeBytes !== null) this.#freeBytes = Math.max(0, this.#freeBytes - bytes);
  }

  #sizeBytes(path: string): number {
    return this.#real.exists(path) ? this.#real.sizeBytes(path) : 0;
  }
}

function firstBytes(chunks: readonly Uint8Array[], count: number): readonly Uint8Array[] {
  let remaining = count;
  return chunks.flatMap((chunk) => {
    const taken = chunk.subarray(0, remaining);
    remaining -= taken.length;
    return taken.length === 0 ? [] : [taken];
  });
}

function noSpace(path: string): DiskFailure {
  return new DiskFailure('noSpace', path, faultsMessages.diskFull({ path }));
}

function ioError(path: string): DiskFailure {
  return new DiskFailure('ioError', path, faultsMessages.diskIoError({ path }));
}
