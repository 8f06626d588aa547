/** Checks the data directories in the evidence with the survey that `muster wal verify` uses. */
import { createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileHeaderBytes } from '../../../engine/store/apache-files/txn-log.ts';
import { diagnosisMessages as messages } from '../../../i18n/messages/diagnosis.en.ts';
import { surveyServer } from '../../recovery/worker/server-survey.ts';
import type { Source } from '../../tree-files/input-files.ts';
import { type Evidence, evidenceLimits } from '../input/evidence.ts';

const dataFileName =
  /(?:^|[/:])((?:log|snapshot)\.[\da-f]+(?:\.gz|\.snappy)?|(?:current|accepted)Epoch(?:\.tmp)?|updatingEpoch)$/;

interface Folder {
  /** The prefix of its files' names in the evidence. */
  readonly name: string;
  /** The folder itself, or a temporary copy of one in an archive. */
  readonly path: string;
  readonly files: string[];
  sizeBytes: number;
}

/** Returns the file's own name if it is a snapshot, a transaction log or an epoch file. */
export function dataFileOf({ name, head }: Source): string | null {
  const file = dataFileName.exec(name)?.[1] ?? null;
  // `log.1` is also a name for a rotated text log.
  const isText = head.length >= fileHeaderBytes && !head.includes(0) && head.includes('\n');
  return file?.startsWith('log.') &&
    (isText || (head.length === 0 && !/version-2|log\.[\da-f]{5}/.test(name)))
    ? null
    : file;
}

export class DataFolders {
  readonly #evidence: Evidence;
  readonly #temporaryParent: string;
  readonly #folders = new Map<string, Folder>();
  #temporary: string | null = null;

  constructor(evidence: Evidence, temporaryParent = tmpdir()) {
    this.#evidence = evidence;
    this.#temporaryParent = temporaryParent;
  }

  async add(source: Source, file: string): Promise<void> {
    const folder = await this.#folderOf(source, source.name.slice(0, -file.length));
    const path = join(folder.path, file);
    if (source.path === null)
      await pipeline(source.chunks, (chunks) => limited(chunks, folder), createWriteStream(path));
    const { size } = await stat(path);
    if (source.path !== null) folder.sizeBytes += size;
    folder.files.push(file);
    const evidence = { file: source.name, line: null, text: `${size} bytes` };
    const isEmpty = source.head.length < fileHeaderBytes;
    this.#evidence.documents.push({
      kind: 'listedFile',
      file: source.name,
      label: '',
      name: file,
      isEmpty,
      evidence,
    });
    if (folder.files.length === 1)
      this.#evidence.inputs.push({ file: folder.name || '.', kinds: ['dataFile'] });
  }

  /** Adds the damage that would prevent a server from starting. */
  async survey(): Promise<void> {
    const folders = [...this.#folders.values()];
    const has = ({ files }: Folder, prefix: string) => files.some((file) => file.startsWith(prefix));
    for (const folder of folders.filter((candidate) => has(candidate, 'snapshot.'))) {
      // A separate `dataLogDir` is a folder with only logs, beside this one.
      const parentOf = ({ name }: Folder) => posix.dirname(posix.dirname(name));
      const siblings = folders.filter(
        (other) => !has(other, 'snapshot.') && parentOf(other) === parentOf(folder),
      );
      const logs = (has(folder, 'log.') || siblings.length !== 1 ? undefined : siblings[0]) ?? folder;
      const limit = evidenceLimits.dataFolderBytes;
      if (Math.max(folder.sizeBytes, logs.sizeBytes) <= limit) await this.#surveyFolder(folder, logs);
      else
        this.#evidence.unrecognized.push({
          file: folder.name,
          reason: messages.dataTooLarge({ limit: limit / 2 ** 30 }),
        });
    }
  }

  async removeCopies(): Promise<void> {
    if (this.#temporary !== null) await rm(this.#temporary, { recursive: true, force: true });
  }

  async #surveyFolder(folder: Folder, logs: Folder): Promise<void> {
    const survey = await surveyServer({ data: folder.path, logs: logs.path }, { id: null });
    if (survey.kind === 'unreadable')
      this.#evidence.unrecognized.push({ file: folder.name, reason: survey.error.what });
    if (survey.kind !== 'server' || survey.start?.refusedBy === 'none') return;
    const snapshots = survey.damage
      .filter(({ file }) => file.startsWith('snapshot.'))
      .map(({ file }) => file);
    // ZooKeeper falls back to an older snapshot.
    const hasSnapshot = survey.snapshots.some(({ file }) => !snapshots.includes(file));
    for (const { file: name, offset, what } of survey.damage) {
      const file = `${name.startsWith('log.') ? logs.name : folder.name}${name}`;
      const isEmptyLog = this.#evidence.documents.some(
        (it) => it.file === file && it.kind === 'listedFile' && it.isEmpty && name.startsWith('log.'),
      );
      if (isEmptyLog || (hasSnapshot && snapshots.includes(name))) continue;
      const text = offset === null ? String(what) : `at byte ${offset}: ${what}`;
      this.#evidence.documents.push({
        kind: 'damage',
        file,
        label: '',
        name,
        evidence: { file, line: null, text },
      });
    }
  }

  async #folderOf(source: Source, name: string): Promise<Folder> {
    const known = this.#folders.get(name);
    if (known !== undefined) return known;
    const path = source.path === null ? await this.#makeTemporaryFolder() : dirname(source.path);
    const folder = { name, path, files: [], sizeBytes: 0 };
    this.#folders.set(name, folder);
    return folder;
  }

  async #makeTemporaryFolder(): Promise<string> {
    await mkdir(this.#temporaryParent, { recursive: true, mode: 0o700 });
    this.#temporary ??= await mkdtemp(join(this.#temporaryParent, 'muster-diagnosis-'));
    const path = join(this.#temporary, String(this.#folders.size));
    await mkdir(path);
    return path;
  }
}

/** Stops copying at the limit. The survey then reports the folder as too large. */
async function* limited(chunks: AsyncIterable<Buffer>, folder: Folder): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    folder.sizeBytes += chunk.length;
    if (folder.sizeBytes > evidenceLimits.dataFolderBytes) return;
    yield chunk;
  }
}
