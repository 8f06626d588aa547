/**
 * Undoes journalled faults while no member is running: at shutdown, or at startup after the previous
 * supervisor was killed.
 */

import { unreachable } from '#base/assert.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import { terminateOrphan } from '#control/supervisor/process-record.ts';
import { errorText, LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultContext } from './fault-context.ts';
import type { UndoStep } from './fault-entry.ts';
import { FaultHandle } from './fault-handle.ts';
import type { FaultJournal } from './fault-journal.ts';
import { restoreFiles } from './restore-files.ts';
import { clearStrayFolder } from './stray-folder.ts';
import { revertFile } from './zookeeper/configuration-file.ts';
import { revertLaterEpochs } from './zookeeper/later-epochs.ts';
import { restorePermissions } from './zookeeper/read-only-database.ts';

type Context = Pick<FaultContext, 'ensembleStore' | 'engine'>;

/** Returns one message per result. Faults whose undo requires a quorum stay in the journal as stuck. */
export async function clearLeftovers(
  journal: FaultJournal,
  context: Context,
): Promise<readonly DisplayText[]> {
  const lines: DisplayText[] = [];
  for (const { record } of journal.open.toReversed()) {
    const { kind } = record.request.fault;
    const handle = new FaultHandle(record.id, journal);
    for (const step of handle.entry.owed.toReversed()) {
      const deferred = deferredMessage(step);
      if (deferred !== null) {
        lines.push(deferred);
        continue;
      }
      try {
        const result = await undoOffline(context, handle, step);
        if (result !== null) lines.push(faultsMessages.leftoverUndone({ member: step.member, result }));
        handle.removeUndoSteps(step);
      } catch (failure) {
        const problem = errorText(failure);
        lines.push(faultsMessages.leftoverUndoFailed({ member: step.member, kind, problem }));
      }
    }
    const isHealed = handle.entry.owed.length === 0;
    const state = isHealed ? 'healed' : 'stuck';
    const healedAtMs = isHealed ? Date.now() : null;
    handle.update({ mended: [...record.members], record: { ...handle.entry.record, state, healedAtMs } });
    if (isHealed) lines.push(faultsMessages.leftoverHealed({ kind, members: record.members.join(',') }));
  }
  return lines;
}

/** Returns null unless the step requires a quorum. */
function deferredMessage({ kind, member }: UndoStep): DisplayText | null {
  if (kind === 'takeOut') return faultsMessages.removalDeferred({ member });
  return kind === 'clearLoad' ? faultsMessages.loadCleanupDeferred : null;
}

/** Returns null if there is nothing to report: startup launches every member with a correct configuration. */
async function undoOffline(
  context: Context,
  handle: FaultHandle,
  step: UndoStep,
): Promise<DisplayText | null> {
  switch (step.kind) {
    case 'start':
    case 'resume':
    case 'takeOut':
    case 'clearLoad':
    // The load process exits with its supervisor and has already been awaited.
    case 'endLoad':
      return null;
    case 'files':
      return restoreFiles(context, { stash: handle.foldersOf(step.member).data, step, isRunning: false });
    case 'correct':
      clearStrayFolder(memberFolders(context.ensembleStore.path, step.member).data);
      return null;
    case 'configurationFile':
      if (!revertFile(context.ensembleStore.path, step)) return null;
      revertLaterEpochs(context.ensembleStore.path, step);
      return faultsMessages.configurationRestored;
    case 'permissions':
      return restorePermissions(context.ensembleStore.path, step);
    case 'stopRemovedMember':
      if ((await terminateOrphan(handle.foldersOf(step.member).processFile)) === null)
        return faultsMessages.removedMemberStopped;
      throw new LocalizedError(faultsMessages.processMayBeRunning);
    default:
      return unreachable(step);
  }
}
