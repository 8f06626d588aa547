/**
 * Gives the whole store away as a snapshot file of ZooKeeper's. It comes from a snapshot on disk, not
 * from the store: who reads slowly costs a file that is kept, and nothing else.
 */
import { MalformedInput } from '../../base/bytes.ts';
import { errorText } from '../../base/i18n/error.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { replicaMessages } from '../../base/i18n/messages/replica.en.ts';
import type { LogIndex, Zxid } from '../../base/ids.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Clock } from '../../ports/clock.ts';
import type { SnapshotFiles } from '../../wal/snapshot-files.ts';
import type { SnapshotReader } from '../../wal/snapshot-reader.ts';
import { FileOutline, FileWriter } from '../../zk/snapshot-file/file-writer.ts';
import type { Store } from '../../zk/store.ts';
import type { Snapshots } from './snapshots.ts';

/** How long a snapshot may take; one of a million znodes takes seconds. */
const takingTimeoutMs = 120_000;
const pollMs = 20;

export interface ExportedSnapshot {
  readonly zxid: Zxid;
  readonly sizeBytes: number;
  /** To be read to its end, or closed. Throws when the file on disk cannot be read to its end. */
  readonly bytes: AsyncIterable<Uint8Array>;
}

export interface ExportOptions {
  readonly snapshots: Snapshots;
  readonly files: SnapshotFiles;
  readonly store: Store;
  readonly clock: Clock;
}

/** Everything applied up to now is in it. The failure says why there is none. */
export async function exportSnapshot(options: ExportOptions): Promise<Result<ExportedSnapshot, DisplayText>> {
  const { snapshots, files } = options;
  const index = await takeSnapshot(options);
  if (!index.ok) return index;
  const letGo = snapshots.hold(index.value);
  const opened = files.open(index.value);
  const outline = new FileOutline();
  try {
    if (!opened.ok) return fail(opened.error.what);
    for await (const chunk of chunksOf(opened.value, options.clock)) outline.push(chunk);
  } catch (failure) {
    if (!(failure instanceof MalformedInput)) throw failure;
    return fail(errorText(failure));
  } finally {
    letGo();
  }
  const { zxid } = opened.value.info;
  const writer = new FileWriter(outline, { zxid });
  return ok({ zxid, sizeBytes: writer.sizeBytes, bytes: bytesOf(opened.value, writer, options) });
}

async function takeSnapshot(options: ExportOptions): Promise<Result<LogIndex, DisplayText>> {
  const { snapshots, store, clock } = options;
  const wanted = store.appliedIndex;
  const deadlineMs = clock.monotonicMs() + takingTimeoutMs;
  for (;;) {
    const newest = snapshots.list[0]?.index;
    if (newest !== undefined && newest >= wanted) return ok(newest);
    if (clock.monotonicMs() >= deadlineMs) {
      return fail(replicaMessages.noSnapshotCould({ takingTimeoutMs: takingTimeoutMs / 1_000 }));
    }
    // Refused while one is under way; that one may be older than what is wanted.
    snapshots.request();
    await new Promise<void>((settle) => void clock.after(pollMs, settle));
  }
}

async function* bytesOf(
  reader: SnapshotReader,
  writer: FileWriter,
  { snapshots, clock }: ExportOptions,
): AsyncIterable<Uint8Array> {
  const letGo = snapshots.hold(reader.info.index);
  try {
    yield writer.begin();
    for await (const chunk of chunksOf(reader, clock)) yield writer.push(chunk);
    yield writer.end();
  } finally {
    letGo();
  }
}

/** One chunk a turn: others are not kept waiting. */
async function* chunksOf(reader: SnapshotReader, clock: Clock): AsyncIterable<Uint8Array> {
  for (const chunk of reader.chunks()) {
    if (!chunk.ok) throw new MalformedInput(chunk.error.what);
    yield chunk.value;
    await new Promise<void>((settle) => clock.soon(settle));
  }
}
