/** Restores a member's files after a file fault, unless the member has run since. */
import { existsSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { archiveName, memberFolders } from '../../supervisor/data-folder.ts';
import type { EnsembleStore } from '../../supervisor/ensemble-store.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import type { UndoStep } from './fault-entry.ts';
import { undoEdits } from './file-edits.ts';

/**
 * Returns a description of the result. `stash` holds the removed files. A complete data directory that can no
 * longer be restored is archived. Throws file system errors.
 */
export function restoreFiles(
  ensembleStore: Pick<EnsembleStore, 'path' | 'member'>,
  { stash, step }: { readonly stash: string; readonly step: Extract<UndoStep, { readonly kind: 'files' }> },
): DisplayText {
  const { member, incarnation } = step;
  const { path } = ensembleStore;
  const { data } = memberFolders(path, member);
  const isSameIncarnation = ensembleStore.member(member)?.incarnation === incarnation;
  if (isSameIncarnation && undoEdits({ data, stash }, step) === 'undone') return faultsMessages.filesRestored;
  const hasFullDirectory =
    step.edits.some(({ kind, file }) => kind === 'remove' && file === '') && existsSync(stash);
  if (!hasFullDirectory) return faultsMessages.filesNotRestored;
  const archive = archiveName(member, Date.now());
  makeFolder(dirname(join(path, archive)));
  renameSync(stash, join(path, archive));
  return faultsMessages.directoryArchived({ archive });
}
