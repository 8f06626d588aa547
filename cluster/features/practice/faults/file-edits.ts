/** Reversible edits to the files of a stopped member. Removed files are moved to the fault's scratch folder. */
import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { displayText } from '#api/display-text.ts';
import { unreachable } from '#base/assert.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';

const byte = z.number().int().min(0).max(255);
const count = z.number().int().nonnegative();

/** Paths are relative to the data directory. */
export const fileEdit = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('change'), file: z.string(), offset: count, before: byte, after: byte }),
  /** `before` is the truncated tail, in base64. In a preallocated file, zeros follow it up to `paddedBytes`. */
  z.object({
    kind: z.literal('cut'),
    file: z.string(),
    lengthBytes: count,
    before: z.string(),
    paddedBytes: count.optional(),
  }),
  /** `content` is in base64. */
  z.object({ kind: z.literal('create'), file: z.string(), content: z.string() }),
  /** An empty path is the whole directory. */
  z.object({ kind: z.literal('remove'), file: z.string() }),
]);
export type FileEdit = z.infer<typeof fileEdit>;

/** Choosing a location may require reading a large log. */
export const planTimeoutMs = 60_000;

/** The output of the jobs that plan damage. `problem` says why there is nothing to damage. */
export const plannedEdits = z.object({ edits: z.array(fileEdit), problem: displayText.nullable() });

/** The kind of damage to a Raft member's files. The exact location is chosen at random. */
export const fileDamage = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('tornWrite') }),
  z.object({
    kind: z.literal('flipBits'),
    part: z.enum(['log', 'newestSnapshot', 'hardState', 'anywhere']),
    bytes: z.number().int().min(1),
    /** The highest known commit index. */
    committed: count,
  }),
  z.object({ kind: z.literal('deleteFiles'), files: z.enum(['snapshots', 'newestLog']) }),
]);

export interface EditedFolder {
  readonly data: string;
  /** Holds the files removed from `data`. */
  readonly stash: string;
}

/** Returns a list that gains an item when the member writes to its data directory, but not through `edits`. */
export type ListWrites = (data: string, edits: readonly FileEdit[]) => readonly string[];

/** Each start of a Raft member creates a new log segment. */
export function logFiles(data: string): readonly string[] {
  const folder = join(data, 'log');
  return existsSync(folder) ? readdirSync(folder) : [];
}

/** Throws file system errors. */
export function applyEdits({ data, stash }: EditedFolder, edits: readonly FileEdit[]): void {
  for (const edit of edits) {
    const path = join(data, edit.file);
    switch (edit.kind) {
      case 'change':
        overwrite(path, { offset: edit.offset, bytes: Uint8Array.of(edit.after) });
        break;
      case 'cut':
        truncateSync(path, edit.lengthBytes);
        break;
      case 'create':
        writeFileSync(path, Buffer.from(edit.content, 'base64'), { flag: 'wx' });
        break;
      case 'remove':
        makeFolder(dirname(join(stash, edit.file)));
        renameSync(path, join(stash, edit.file));
        break;
      default:
        unreachable(edit);
    }
  }
}

/**
 * Reverts edits, which may have been applied only in part. If the member has run since, changes nothing and
 * returns `superseded`. `log` is the result of `listWrites` before the edits.
 */
export function undoEdits(
  folder: EditedFolder,
  { edits, log }: { readonly edits: readonly FileEdit[]; readonly log: readonly string[] },
  listWrites: ListWrites = logFiles,
): 'undone' | 'superseded' {
  const { data, stash } = folder;
  const hasNewWrites = listWrites(data, edits).some((name) => !log.includes(name));
  const isReplaced = ({ kind, file }: FileEdit): boolean =>
    kind === 'remove'
      ? existsSync(join(stash, file)) && isInUse(join(data, file))
      : !existsSync(join(data, file));
  if (hasNewWrites || edits.some(isReplaced)) return 'superseded';
  for (const edit of edits.toReversed()) undoEdit(folder, edit);
  return 'undone';
}

function undoEdit({ data, stash }: EditedFolder, edit: FileEdit): void {
  const path = join(data, edit.file);
  switch (edit.kind) {
    case 'change':
      if (byteAt(path, edit.offset) === edit.after)
        overwrite(path, { offset: edit.offset, bytes: Uint8Array.of(edit.before) });
      break;
    case 'cut':
      if (statSync(path).size !== edit.lengthBytes) break;
      overwrite(path, { offset: edit.lengthBytes, bytes: Buffer.from(edit.before, 'base64') });
      if (edit.paddedBytes !== undefined) truncateSync(path, edit.paddedBytes);
      break;
    case 'create':
      if (statSync(path).size <= Buffer.byteLength(edit.content, 'base64')) rmSync(path);
      break;
    case 'remove':
      if (!existsSync(join(stash, edit.file))) break;
      // An empty directory may have been created at this path.
      if (existsSync(path)) rmdirSync(path);
      makeFolder(dirname(path));
      renameSync(join(stash, edit.file), path);
      break;
    default:
      unreachable(edit);
  }
}

function isInUse(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (!stats.isDirectory() || readdirSync(path).length > 0);
}

function byteAt(path: string, offset: number): number | undefined {
  const file = openSync(path, 'r');
  try {
    const byte = new Uint8Array(1);
    return readSync(file, byte, 0, 1, offset) === 1 ? byte[0] : undefined;
  } finally {
    closeSync(file);
  }
}

function overwrite(
  path: string,
  { offset, bytes }: { readonly offset: number; readonly bytes: Uint8Array },
): void {
  const file = openSync(path, 'r+');
  try {
    writeSync(file, bytes, 0, bytes.length, offset);
  } finally {
    closeSync(file);
  }
}
