/** Tells a preview whether its undo file can be saved, and names the older files that the new one pushes out. */
import { rmSync } from 'node:fs';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { WriteImpact } from '#api/tree/write-impact.ts';
import { subjectText } from '#api/tree/write-preview.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { errorText } from '#i18n/error.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { bulkWriteErrors, bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import type { UndoFile, UndoFolder } from './undo-folder.ts';
import { connectionOf, readHeader } from './undo-format.ts';
import type { UndoSize } from './undo-records.ts';

type Preview = Pick<WriteImpact, 'undo'> & { readonly warnings: readonly TreeWarning[] };

/** Returns what the preview of a bulk write says about its undo file. An undo pushes out no file. */
export function previewUndo(
  folder: UndoFolder | undefined,
  size: UndoSize,
  { isUndo = false } = {},
): Preview {
  if (folder === undefined) return { warnings: [] };
  if (!folder.isEnabled) return { undo: 'off', warnings: [] };
  if (size.records === 0) return { undo: 'on', warnings: [] };
  const unavailable = (problem: DisplayText): Preview => ({
    undo: 'unavailable',
    warnings: [notSavedWarning(problem)],
  });
  try {
    const problem = folder.sizeProblem(size.valueBytes) ?? folder.spaceProblem(size.fileBytes);
    if (problem !== null) return unavailable(problem);
    const surplus = isUndo ? [] : folder.pushedOutBy({ isSingle: false, bytes: size.fileBytes });
    return { undo: 'on', warnings: filesWarning('undoFilesToDelete', surplus.map(describeFile)) };
  } catch (failure) {
    if (!isSystemError(failure)) throw failure;
    return unavailable(errorText(failure));
  }
}

/** Deletes the files that a saved one pushes out, and returns the warning that names them. */
export function deleteSurplus(
  folder: UndoFolder,
  saved: Required<Parameters<UndoFolder['pushedOutBy']>[0]>,
): readonly TreeWarning[] {
  const deleted: DisplayText[] = [];
  const failures: TreeWarning[] = [];
  try {
    if (!saved.isSingle) folder.deleteStaleDrafts();
    for (const surplus of folder.pushedOutBy(saved)) {
      const description = describeFile(surplus);
      rmSync(surplus.file, { force: true });
      deleted.push(description);
    }
  } catch (failure) {
    if (!isSystemError(failure)) throw failure;
    const text = bulkWriteMessages.undoFilesNotDeleted({ problem: errorText(failure) });
    failures.push({ kind: 'undoFilesNotDeleted', count: 1, paths: [], text });
  }
  return [...filesWarning('undoFilesDeleted', deleted), ...failures];
}

function notSavedWarning(problem: DisplayText): TreeWarning {
  return { kind: 'undoNotSaved', count: 1, paths: [], text: bulkWriteErrors.undoNotSaved({ problem }).what };
}

export function filesWarning(
  kind: 'undoFilesToDelete' | 'undoFilesDeleted' | 'undoNewerWrites',
  files: readonly DisplayText[],
): readonly TreeWarning[] {
  if (files.length === 0) return [];
  return [
    { kind, count: files.length, paths: [], text: bulkWriteMessages[kind]({ files: joinText(files, ', ') }) },
  ];
}

/** A file with a damaged header is named by its id alone. */
export function describeFile({ id, file }: UndoFile): DisplayText {
  const header = readHeader(file);
  if (!header.ok) return id;
  return bulkWriteMessages.undoFile({
    id,
    write: subjectText(header.value),
    connection: connectionOf(header.value),
  });
}
