/** Unpacks the archive of the collection script while it arrives. */
import { createHash } from 'node:crypto';
import { createReadStream, existsSync, readdirSync } from 'node:fs';
import { copyFile, link, mkdir, open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { isGzip } from '#base/magic-bytes.ts';
import { hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import { tarEntries } from '#zookeeper-files/input/tar-entries.ts';

const entriesMax = 100_000;
const zeros = Buffer.alloc(2 ** 18);
/** The server chooses these names, so none may lead out of the folder. */
const entryName =
  /^[^/]+\/(unchanged\/)?((?:(?:conf|logs|leftover-[\d-]+|data|data(?:log)?\/version-2)\/)?(?!\.+$)[\w.-]+)$/;

/** Local data files by their names in an archive. `version` is what `version_of` prints while the original is unchanged. */
export type KnownFiles = ReadonlyMap<string, { readonly path: string; readonly version: string }>;

/** The files of a tar archive, which may be compressed. Empty if there are no bytes. */
export async function* archiveEntries(chunks: AsyncIterable<Buffer>) {
  const iterator = chunks[Symbol.asyncIterator]();
  let head = Buffer.of();
  // A pipe can deliver the first byte alone.
  while (head.length < 2) {
    const { done, value } = await iterator.next();
    if (done) break;
    head = Buffer.concat([head, value]);
  }
  if (head.length === 0) return;
  async function* archive() {
    yield head;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  const gunzip = isGzip(head) ? createGunzip({ chunkSize: zeros.length }) : null;
  if (gunzip !== null)
    Readable.from(archive())
      .on('error', (error) => gunzip.destroy(error))
      .pipe(gunzip);
  for await (const entry of tarEntries(gunzip ?? archive())) if (entry.kind === 'file') yield entry;
}

export const dataFilesIn = (collection: string): readonly string[] =>
  ['data/version-2', 'datalog/version-2'].flatMap((folder) =>
    existsSync(join(collection, folder))
      ? readdirSync(join(collection, folder)).map((file) => `${folder}/${file}`)
      : [],
  );

/** Takes each file from the last collection that has it. Reading it again ensures that a damaged copy is not reused. */
export async function readKnownFiles(collections: readonly string[]): Promise<KnownFiles> {
  const paths = new Map(
    collections.flatMap((it) => dataFilesIn(it).map((name) => [name, join(it, name)] as const)),
  );
  const known = new Map<string, { path: string; version: string }>();
  for (const [name, path] of paths) {
    const hash = createHash('sha256');
    for await (const chunk of createReadStream(path, { highWaterMark: 2 ** 20 })) hash.update(chunk);
    known.set(name, { path, version: hash.digest('hex') });
  }
  return known;
}

export async function unpack(
  chunks: AsyncIterable<Buffer>,
  {
    folder,
    known,
    onBytes,
  }: { readonly folder: string; readonly known: KnownFiles; readonly onBytes: (count: number) => void },
): Promise<void> {
  let count = 0;
  for await (const entry of archiveEntries(chunks)) {
    const [, isUnchanged, name] = entryName.exec(entry.name) ?? [];
    const earlier = isUnchanged && known.get(name ?? '')?.path;
    count += 1;
    if (name === undefined || (isUnchanged && !earlier) || count > entriesMax)
      throw new Error(String(messages.unexpectedAnswer));
    // Text logs from two folders can have the same name.
    const path = join(
      folder,
      name.startsWith('logs/') && existsSync(join(folder, name)) ? `${name}.${count}` : name,
    );
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    // Some file systems have no hard links.
    if (earlier) await link(earlier, path).catch(() => copyFile(earlier, path));
    else await writeSparse(path, entry.chunks, onBytes);
  }
}

/** Most of a preallocated transaction log is zeros. The file can be a safety copy, so it is flushed to the disk. */
async function writeSparse(
  path: string,
  chunks: AsyncIterable<Buffer>,
  onBytes: (count: number) => void,
): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    let size = 0;
    for await (const chunk of chunks) {
      let done = chunk.equals(zeros.subarray(0, chunk.length)) ? chunk.length : 0;
      while (done < chunk.length)
        done += (await file.write(chunk, done, chunk.length - done, size + done)).bytesWritten;
      size += done;
      onBytes(done);
    }
    await file.truncate(size);
    if (dirname(path).endsWith('version-2')) await file.sync();
  } finally {
    await file.close();
  }
}
