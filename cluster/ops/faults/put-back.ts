/** Puts the files of a member back where they were, if the member has not gone on without them. */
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
 * Says what was done. `kept`: where it is what was removed. A whole directory that has no place any more goes
 * to the archive, as every directory that is given up. Throws what the operating system says.
 */
export function putBack(
  ensembleStore: Pick<EnsembleStore, 'path' | 'member'>,
  { kept, step }: { readonly kept: string; readonly step: Extract<UndoStep, { readonly kind: 'files' }> },
): DisplayText {
  const { member, incarnation } = step;
  const { path } = ensembleStore;
  const { data } = memberFolders(path, member);
  const isStillOurs = ensembleStore.member(member)?.incarnation === incarnation;
  if (isStillOurs && undoEdits({ data, kept }, step) === 'undone') return faultsMessages.filesAsThey;
  const isWhole = step.edits.some(({ kind, file }) => kind === 'remove' && file === '') && existsSync(kept);
  if (!isWhole) return faultsMessages.hasGoneOn;
  const archive = archiveName(member, Date.now());
  makeFolder(dirname(join(path, archive)));
  renameSync(kept, join(path, archive));
  return faultsMessages.hasGoneOn2({ archive });
}
