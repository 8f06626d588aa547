/** Manages a data directory's snapshot files, including at most one incoming transfer. */
import { assert } from '#base/assert.ts';
import type { LogIndex, Term } from '#base/ids.ts';
import { fail, type Result } from '#base/result.ts';
import type { Disk } from '#engine/ports/disk.ts';
import { walMessages } from '#i18n/messages/wal.en.ts';
import { corrupt, missing, type WalError } from './error.ts';
import { type Identity, identitySeed } from './identity.ts';
import { Quarantine } from './quarantine.ts';
import type { SnapshotMetadata } from './snapshot-format.ts';
import { type SnapshotInfo, SnapshotReader } from './snapshot-reader.ts';
import { removePart, SnapshotReceiver, type SnapshotTransfer } from './snapshot-receiver.ts';
import { SnapshotWriter } from './snapshot-writer.ts';

export const snapshotFolder = 'snapshots';
const namePattern = /^\d{15}-\d{7}\.snap$/;
const unfinishedPattern = /^(\d{15}-\d{7}\.snap)\.(new|part|progress)$/;

export const isSnapshotName = (file: string): boolean => namePattern.test(file);

export interface SnapshotScan {
  /** Newest first. Only the first is fully verified. */
  readonly readable: readonly SnapshotReader[];
  readonly damaged: readonly WalError[];
}

/** Opens all snapshots and verifies them, newest first, until one passes. Throws `DiskFailure`. */
export function scanSnapshots(disk: Disk, identity: Identity): SnapshotScan {
  const readable: SnapshotReader[] = [];
  const damaged: WalError[] = [];
  for (const file of disk.list(snapshotFolder).toReversed()) {
    if (!isSnapshotName(file)) continue;
    const opened = openNamed(disk, `${snapshotFolder}/${file}`, identity);
    const error = opened.ok ? (readable.length === 0 ? opened.value.verify() : null) : opened.error;
    if (error !== null) damaged.push(error);
    else if (opened.ok) readable.push(opened.value);
  }
  return { readable, damaged };
}

/** Also checks that the file name matches the header. */
function openNamed(disk: Disk, path: string, { cluster }: Identity): Result<SnapshotReader, WalError> {
  const opened = SnapshotReader.open(disk, path, cluster);
  if (!opened.ok || path === snapshotPath(opened.value.info)) return opened;
  const what = walMessages.snapshotNameMismatch({ index: opened.value.info.index });
  return fail(corrupt({ file: path, offset: 0, what }));
}

export class SnapshotFiles {
  readonly #disk: Disk;
  readonly #identity: Identity;
  /** Newest first. */
  #readers: readonly SnapshotReader[];
  #writer: SnapshotWriter | null = null;
  #receiver: SnapshotReceiver | null = null;

  constructor(disk: Disk, identity: Identity, scan: SnapshotScan) {
    this.#disk = disk;
    this.#identity = identity;
    this.#readers = scan.readable;
  }

  /** Newest first. */
  list(): readonly SnapshotInfo[] {
    return this.#readers.map(({ info }) => info);
  }

  /** Total size, including incomplete files. */
  get bytes(): number {
    const finished = this.#readers.reduce((sum, { info }) => sum + info.sizeBytes, 0);
    return finished + (this.#writer?.unfinishedBytes ?? 0) + (this.#receiver?.unfinishedBytes ?? 0);
  }

  /** Throws `DiskFailure`. */
  create(metadata: SnapshotMetadata): SnapshotWriter {
    this.#disk.makeFolder(snapshotFolder);
    const path = snapshotPath(metadata);
    this.#writer = new SnapshotWriter({
      disk: this.#disk,
      path,
      metadata,
      cluster: this.#identity.cluster,
      finished: () => {
        const opened = SnapshotReader.open(this.#disk, path, this.#identity.cluster);
        assert(opened.ok, 'cannot open the snapshot that was just written', { path });
        this.#add(opened.value);
      },
    });
    return this.#writer;
  }

  open(index: LogIndex): Result<SnapshotReader, WalError> {
    const reader = this.#readers.find(({ info }) => info.index === index);
    if (reader === undefined) return fail(missing(snapshotFolder, walMessages.snapshotNotFound({ index })));
    return SnapshotReader.open(this.#disk, reader.info.path, this.#identity.cluster);
  }

  /** Starts or resumes a transfer and deletes any other partial one. Throws `DiskFailure`. */
  receive(offer: SnapshotTransfer): SnapshotReceiver {
    this.#disk.makeFolder(snapshotFolder);
    const path = snapshotPath(offer);
    this.removeUnfinished(path);
    this.#receiver = new SnapshotReceiver({
      disk: this.#disk,
      path,
      totalBytes: offer.totalBytes,
      seed: identitySeed(this.#identity),
      accept: () => this.#accept(path),
    });
    return this.#receiver;
  }

  /** Quarantines a snapshot, so that the next start uses an older one. Throws `DiskFailure`. */
  discard(index: LogIndex): void {
    const reader = this.#readers.find(({ info }) => info.index === index);
    if (reader === undefined) return;
    this.#readers = this.#readers.filter((other) => other !== reader);
    new Quarantine(this.#disk).add(reader.info.path);
  }

  /** Keeps only the newest `generations` snapshots. Throws `DiskFailure`. */
  prune(generations: number): void {
    for (const { info } of this.#readers.slice(generations)) this.#disk.remove(info.path);
    this.#readers = this.#readers.slice(0, generations);
  }

  /** Deletes all partial transfers except the one for path `keep`. Throws `DiskFailure`. */
  removeUnfinished(keep: string | null): void {
    for (const file of this.#disk.list(snapshotFolder)) {
      const [, finished, kind] = unfinishedPattern.exec(file) ?? [];
      if (finished === undefined || kind === 'new') continue;
      const path = `${snapshotFolder}/${finished}`;
      if (path !== keep) removePart(this.#disk, path);
    }
  }

  #accept(path: string): Result<SnapshotReader, WalError> {
    const opened = openNamed(this.#disk, path, this.#identity);
    if (opened.ok) this.#add(opened.value);
    else this.#disk.remove(path);
    return opened;
  }

  #add(reader: SnapshotReader): void {
    const others = this.#readers.filter(({ info }) => info.path !== reader.info.path);
    this.#readers = [reader, ...others].sort((left, right) => right.info.index - left.info.index);
  }
}

/** Deletes temporary files left by a crash during a snapshot. Throws `DiskFailure`. */
export function removeHalfWritten(disk: Disk): void {
  for (const file of unfinishedSnapshots(disk)) {
    if (file.endsWith('.new')) disk.remove(`${snapshotFolder}/${file}`);
  }
}

/** Throws `DiskFailure`. */
export function unfinishedSnapshots(disk: Disk): readonly string[] {
  return disk.list(snapshotFolder).filter((file) => unfinishedPattern.test(file));
}

function snapshotPath({ index, term }: { readonly index: LogIndex; readonly term: Term }): string {
  const digits = (value: number, length: number) => String(value).padStart(length, '0');
  return `${snapshotFolder}/${digits(index, 15)}-${digits(term, 7)}.snap`;
}
