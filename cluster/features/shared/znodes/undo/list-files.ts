/** Finds the undo files that belong to the cluster of a connection. */
import { statSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Outcome } from '#api/errors.ts';
import { type ClusterMatch, type UndoList, undoSubject } from '#api/tree/write-impact.ts';
import { isWithin, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { catchFileErrors, Refusal, UnusableFile } from '#control/jobs/unusable-file.ts';
import { recognizeCluster } from '#features/shared/znodes/subtree/cluster-identity.ts';
import type { TreeTarget } from '#features/shared/znodes/subtree/target.ts';
import type { UndoFile, UndoFolder } from '#features/shared/znodes/undo/files/undo-folder.ts';
import {
  connectionOf,
  readHeader,
  type UndoHeader,
  type WriteSubject,
} from '#features/shared/znodes/undo/files/undo-format.ts';
import { bulkWriteErrors } from '#i18n/messages/bulk-write.en.ts';

export type UndoTarget = TreeTarget & { readonly undoFolder: UndoFolder };

export interface FoundFile extends UndoFile {
  readonly header: UndoHeader;
  readonly match: ClusterMatch;
}

/** A listing shares the event loop with the consoles of this process. */
const filesPerTurn = 200;

const hasAddress = ({ undoFolder }: UndoTarget, { cluster }: UndoHeader): boolean =>
  cluster.some((address) => undoFolder.addresses.includes(address));

/** The paths of a file are relative to its chroot, which is also a part of its addresses. */
const hasChroot = (target: UndoTarget, header: UndoHeader): boolean =>
  header.chroot === null ? hasAddress(target, header) : header.chroot === target.chroot;

/** A connection always lists the files that it saved. The address decides only if the tree does not. */
function isListed(target: UndoTarget, { header, match }: FoundFile): boolean {
  if (match === 'same' || header.connection === target.name) return true;
  return hasAddress(target, header) && (match === 'unknown' || header.connection === null);
}

/** The header of a deletion of several subtrees, or of its undo, does not name them all. */
function rootsOf({ path, from, more, copies }: Pick<WriteSubject, 'path' | 'from' | 'more' | 'copies'>) {
  return more === undefined ? [path, from ?? copies?.to ?? path, copies?.from ?? path] : [rootPath];
}

/** Returns a test for the headers of the writes that may concern the same znodes as this one. */
export function mayHaveWritten(subject: Parameters<typeof rootsOf>[0]): (header: UndoHeader) => boolean {
  const roots = rootsOf(subject);
  return (header) =>
    rootsOf(header).some((path) => roots.some((root) => isWithin(path, root) || isWithin(root, path)));
}

/** Returns the files from the newest to the oldest. Throws system errors. */
export async function findFiles(target: UndoTarget, isWanted: (header: UndoHeader) => boolean = () => true) {
  const candidates: Omit<FoundFile, 'match'>[] = [];
  const unreadable: UndoList['unreadable'] = [];
  for (const [index, stored] of target.undoFolder.files().entries()) {
    const header = readHeader(stored.file);
    if (!header.ok) unreadable.push({ file: stored.file, problem: header.error });
    else if (hasChroot(target, header.value) && isWanted(header.value))
      candidates.push({ ...stored, header: header.value });
    if (index % filesPerTurn === 0) await nextTurn();
  }
  const headers = candidates.map(({ header }) => header);
  // The files are also listed while the cluster is unreachable, and their cluster is then reported as unknown.
  const recognize = headers.some(({ knownZnodes }) => knownZnodes.length > 0)
    ? await recognizeCluster(target, headers)
    : null;
  const files = candidates
    .map((file): FoundFile => ({ ...file, match: recognize?.ok ? recognize.value(file.header) : 'unknown' }))
    .filter((file) => isListed(target, file))
    .sort((a, b) => b.header.savedAtMs - a.header.savedAtMs || b.header.zxid - a.header.zxid);
  return { files, unreadable };
}

export function listUndoFiles(target: UndoTarget): Outcome<UndoList> {
  return catchFileErrors(async () => {
    const { files, unreadable } = await findFiles(target);
    const writes = files.flatMap(({ id, file, header, match }) => {
      // Another process may have deleted the file meanwhile.
      const stat = statSync(file, { throwIfNoEntry: false });
      if (stat === undefined) return [];
      const origin = { savedAtMs: header.savedAtMs, connection: connectionOf(header), cluster: match };
      return { id, ...undoSubject.parse(header), ...origin, sizeBytes: stat.size, file };
    });
    return ok({ writes, unreadable });
  });
}

/**
 * Finds a file by its id. A file of another cluster is accepted only under the name or at an address that saved it,
 * where that cluster may have been rebuilt. Throws `Refusal`, `UnusableFile` and system errors.
 */
export async function findFile(target: UndoTarget, id: string): Outcome<FoundFile> {
  const stored = storedFile(target.undoFolder, id);
  const read = readHeader(stored.file);
  if (!read.ok) throw new UnusableFile(stored.file, read.error);
  const header = read.value;
  const refusal = fail(foreignError(id, header));
  if (!hasChroot(target, header)) return refusal;
  const recognize = await recognizeCluster(target, [header]);
  if (!recognize.ok) return recognize;
  const match = recognize.value(header);
  const mayBeRebuilt = header.connection === target.name || hasAddress(target, header);
  return match === 'other' && !mayBeRebuilt ? refusal : ok({ ...stored, header, match });
}

/**
 * Finds a file that this connection lists, including a damaged one. Only the file of another connection needs the
 * cluster. Throws `Refusal` and system errors.
 */
export async function findOwnFile(target: UndoTarget, id: string): Promise<UndoFile> {
  const stored = storedFile(target.undoFolder, id);
  const header = readHeader(stored.file);
  if (!header.ok || header.value.connection === target.name) return stored;
  if ((await findFiles(target)).files.some((file) => file.id === id)) return stored;
  throw new Refusal(foreignError(id, header.value));
}

const foreignError = (id: string, header: UndoHeader) =>
  bulkWriteErrors.foreignUndo({ id, connection: connectionOf(header), servers: header.cluster.join(',') });

/** Throws `Refusal` and system errors. */
export function storedFile(folder: UndoFolder, id: string): UndoFile {
  const stored = folder.files().find((file) => file.id === id);
  if (stored === undefined) throw new Refusal(bulkWriteErrors.unknownUndo({ id }));
  return stored;
}
