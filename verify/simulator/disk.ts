/**
 * A simulated disk. Synced data survives power loss; unsynced data may be lost, truncated or torn. `wrapDisk`
 * in fault/disk-faults.ts adds full, failing and slow disks and skipped fsyncs.
 */
import { assert } from '#base/assert.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import {
  type AppendFile,
  type Disk,
  DiskFailure,
  type RecordFile,
  type UnsyncedFile,
} from '#engine/ports/disk.ts';
import type { Scheduler } from './scheduler.ts';

interface File {
  bytes: Uint8Array;
  /** Bytes in use; the array may be larger. */
  length: number;
  syncedLength: number;
  /** The content that an `UnsyncedFile` may revert to on power loss; null for other files. */
  lastDurable: Uint8Array | null;
  /** The previous content of a `RecordFile` while a write is in progress. */
  overwritten: Uint8Array | null;
}

const syncDelayMaxMs = 3;

export class SimDisk {
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #files = new Map<string, File>();
  #generation = 0;
  #onNextWrite: (() => void) | null = null;

  constructor(options: { readonly scheduler: Scheduler; readonly random: SeededRandom }) {
    this.#scheduler = options.scheduler;
    this.#random = options.random;
  }

  /** Opens the disk for a new process. `run` delivers completions through that process's clock. */
  open(run: (callback: () => void) => void): Disk {
    this.#generation += 1;
    this.#interruptRecordWrites();
    return this.#view(run);
  }

  /** A view for inspection that does not disturb the running process. */
  inspect(): Disk {
    return this.#view((callback) => callback());
  }

  #view(run: (callback: () => void) => void): Disk {
    const generation = this.#generation;
    return {
      list: (folder) => this.#list(folder),
      exists: (path) => this.#files.has(path),
      sizeBytes: (path) => this.#file(path).length,
      read: (path, { offset, length }) => {
        const file = this.#file(path);
        return file.bytes.slice(offset, Math.min(offset + length, file.length));
      },
      makeFolder: () => undefined,
      openAppend: (path) => this.#openAppend(path, generation, run),
      openUnsynced: (path) => this.#openUnsynced(path),
      openRecord: (path) => this.#openRecord(path, generation, run),
      replace: (path, bytes) => void this.#files.set(path, syncedFile(bytes)),
      rename: (from, to) => {
        const file = this.#file(from);
        this.#files.delete(from);
        this.#files.set(to, file);
      },
      truncate: (path, length) => {
        const file = this.#file(path);
        file.length = length;
        file.syncedLength = length;
      },
      remove: (path) => void this.#files.delete(path),
    };
  }

  /** The current content of all files, sorted by path. */
  files(): ReadonlyMap<string, Uint8Array> {
    const paths = [...this.#files.keys()].sort();
    return new Map(paths.map((path) => [path, this.#contentOf(path)]));
  }

  /** Keeps completed writes and a random prefix of any write in progress. */
  processKilled(): void {
    this.#generation += 1;
    this.#interruptRecordWrites();
    for (const file of this.#files.values()) {
      const unsynced = file.length - file.syncedLength;
      if (unsynced > 0) file.length = file.syncedLength + this.#random.below(unsynced + 1);
      file.syncedLength = file.length;
    }
  }

  /** Simulates power loss. Returns the number of torn writes. */
  crash(): number {
    this.#generation += 1;
    let torn = this.#interruptRecordWrites();
    for (const file of this.#files.values()) {
      if (file.lastDurable !== null) this.#maybeRevert(file, file.lastDurable);
      const unsynced = file.length - file.syncedLength;
      if (unsynced === 0) continue;
      const keptBytes = this.#random.below(unsynced + 1);
      if (keptBytes < unsynced) torn += 1;
      file.length = file.syncedLength + keptBytes;
      if (keptBytes > 0 && this.#random.chance(0.3)) this.#tear(file);
      file.syncedLength = file.length;
    }
    return torn;
  }

  onNextWrite(callback: () => void): void {
    this.#onNextWrite = callback;
  }

  removeAll(): void {
    this.#files.clear();
  }

  /** Returns `path:offset` of the flipped bit, or null if all files are empty. */
  flipBit(): string | null {
    const paths = [...this.#files.keys()].filter((path) => this.#file(path).length > 0).sort();
    if (paths.length === 0) return null;
    const path = this.#random.pick(paths);
    const { bytes, length } = this.#file(path);
    const offset = this.#random.below(length);
    bytes[offset] = (bytes[offset] as number) ^ (1 << this.#random.below(8));
    return `${path}:${offset}`;
  }

  /** Zeroes a random range of the unsynced tail. */
  #tear(file: File): void {
    const from = file.syncedLength + this.#random.below(file.length - file.syncedLength);
    const end = Math.min(file.length, from + 1 + this.#random.below(512));
    file.bytes.fill(0, from, end);
  }

  #maybeRevert(file: File, older: Uint8Array): void {
    if (this.#random.chance(0.5)) {
      file.bytes = older;
      file.length = older.length;
      file.syncedLength = older.length;
    }
    file.lastDurable = file.bytes.slice(0, file.length);
  }

  /** Leaves each pending record write with old, new or mixed content. Returns the number torn. */
  #interruptRecordWrites(): number {
    let torn = 0;
    for (const file of this.#files.values()) {
      const { overwritten, length } = file;
      if (overwritten === null) continue;
      const newBytes = this.#random.pick([0, length, this.#random.below(length)]);
      if (newBytes > 0 && newBytes < length) torn += 1;
      file.bytes.set(overwritten.subarray(newBytes), newBytes);
      file.overwritten = null;
    }
    return torn;
  }

  #openRecord(path: string, generation: number, run: (callback: () => void) => void): RecordFile {
    const file = this.#file(path);
    return {
      write: (bytes, done) => {
        assert(file.overwritten === null, 'one write at a time');
        assert(bytes.length === file.length, 'record length must not change', { path });
        file.overwritten = file.bytes.slice(0, file.length);
        file.bytes = bytes.slice();
        this.#notifyWriteStarted();
        this.#scheduler.after(this.#random.below(syncDelayMaxMs + 1), () => {
          if (generation !== this.#generation) return;
          file.overwritten = null;
          run(() => done(null));
        });
      },
      close: () => undefined,
    };
  }

  #openUnsynced(path: string): UnsyncedFile {
    const file = this.#files.get(path) ?? syncedFile(new Uint8Array(0));
    this.#files.set(path, file);
    file.lastDurable ??= file.bytes.slice(0, file.length);
    return {
      write: (bytes) => {
        file.bytes = bytes.slice();
        file.length = bytes.length;
        file.syncedLength = bytes.length;
      },
      close: () => undefined,
    };
  }

  #openAppend(path: string, generation: number, run: (callback: () => void) => void): AppendFile {
    const file = this.#files.get(path) ?? syncedFile(new Uint8Array(0));
    this.#files.set(path, file);
    let busy = false;
    return {
      append: (chunks, done) => {
        assert(!busy, 'one append at a time');
        busy = true;
        for (const chunk of chunks) extend(file, chunk);
        this.#notifyWriteStarted();
        const { length } = file;
        this.#scheduler.after(this.#random.below(syncDelayMaxMs + 1), () => {
          if (generation !== this.#generation) return;
          file.syncedLength = length;
          busy = false;
          run(() => done(null));
        });
      },
      close: () => undefined,
    };
  }

  #notifyWriteStarted(): void {
    const callback = this.#onNextWrite;
    if (callback === null) return;
    this.#onNextWrite = null;
    this.#scheduler.after(0, callback);
  }

  #contentOf(path: string): Uint8Array {
    const { bytes, length } = this.#file(path);
    return bytes.slice(0, length);
  }

  #list(folder: string): readonly string[] {
    const prefix = folder === '' ? '' : `${folder}/`;
    const names = new Set<string>();
    for (const path of this.#files.keys()) {
      if (path.startsWith(prefix)) names.add(path.slice(prefix.length).split('/', 1)[0] as string);
    }
    return [...names].sort();
  }

  #file(path: string): File {
    const file = this.#files.get(path);
    if (file === undefined) throw new DiskFailure('notFound', path, `${path} does not exist`);
    return file;
  }
}

function syncedFile(bytes: Uint8Array): File {
  const { length } = bytes;
  return { bytes: bytes.slice(), length, syncedLength: length, lastDurable: null, overwritten: null };
}

function extend(file: File, chunk: Uint8Array): void {
  const needed = file.length + chunk.length;
  if (needed > file.bytes.length) {
    const grown = new Uint8Array(Math.max(needed, file.bytes.length * 2));
    grown.set(file.bytes.subarray(0, file.length));
    file.bytes = grown;
  }
  file.bytes.set(chunk, file.length);
  file.length = needed;
}
