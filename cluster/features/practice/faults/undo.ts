/** Runs the undo steps of faults in dependency order. */

import { readdirSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Member } from '#control/supervisor/member.ts';
import type { MemberProcesses } from '#control/supervisor/member-processes.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import { catchSystemError } from './catch-system-error.ts';
import type { FaultContext } from './fault-context.ts';
import type { StepOf, UndoStep } from './fault-entry.ts';
import type { FaultHandle } from './fault-handle.ts';
import { restoreFiles } from './restore-files.ts';
import { clearStrayFolder } from './stray-folder.ts';
import { isMisconfigured, revertFile } from './zookeeper/configuration-file.ts';
import { revertLaterEpochs } from './zookeeper/later-epochs.ts';
import { restorePermissions } from './zookeeper/read-only-database.ts';

/** A description of what was done, or null if nothing was needed. */
type UndoResult = Promise<Result<DisplayText | null, ApiError>>;

/** Files are restored before members start. Steps that require a quorum run last. */
const phases: readonly (readonly UndoStep['kind'][])[] = [
  ['resume', 'endLoad', 'permissions'],
  ['stopRemovedMember', 'correct', 'configurationFile', 'files'],
  ['start'],
  ['takeOut', 'clearLoad'],
];

/** Expects the newest fault first. Returns errors by fault ID; failed steps remain pending. */
export async function runUndoSteps(
  context: FaultContext,
  handles: readonly FaultHandle[],
): Promise<ReadonlyMap<string, DisplayText>> {
  const stuck = new Map<string, DisplayText>();
  for (const kinds of phases) {
    const undo = async (handle: FaultHandle, step: UndoStep): Promise<void> => {
      const undone = await catchSystemError(() => undoStep(context, handle, step));
      if (!undone.ok) {
        stuck.set(handle.id, undone.error.what);
        return;
      }
      if (undone.value !== null) handle.log(undone.value, step.member);
      handle.removeUndoSteps(step);
    };
    const steps = handles.flatMap((handle) =>
      handle.entry.owed
        .toReversed()
        .filter(({ kind }) => kinds.includes(kind))
        .map((step) => ({ handle, step })),
    );
    if (kinds.includes('start')) await Promise.all(steps.map(({ handle, step }) => undo(handle, step)));
    else for (const { handle, step } of steps) await undo(handle, step);
  }
  return stuck;
}

export function undoStep(context: FaultContext, handle: FaultHandle, step: UndoStep): UndoResult {
  switch (step.kind) {
    case 'start':
      return startMember(context.memberProcesses, handle, step);
    case 'resume':
      return resumeMember(context.memberProcesses.get(step.member), step);
    case 'files':
      return undoFileFault(context, handle, step);
    case 'correct':
      return restoreConfiguration(context, handle, step.member);
    case 'configurationFile':
      return restoreConfigurationFile(context, handle, step);
    case 'permissions':
      return Promise.resolve(ok(restorePermissions(context.ensembleStore.path, step)));
    case 'takeOut':
      return removeAddedMember(context, step.member);
    case 'stopRemovedMember':
      return context.removedMembers
        .stop(handle, step.member)
        .then(() => ok(faultsMessages.removedMemberStopped));
    case 'endLoad':
      return context.loads
        .stop(handle)
        .then((wasRunning) => ok(wasRunning ? faultsMessages.loadStopped : null));
    case 'clearLoad':
      return context.loads.clear(handle, context);
    default:
      return unreachable(step);
  }
}

export async function startMember(
  memberProcesses: MemberProcesses,
  handle: FaultHandle,
  { member: id, launch }: StepOf<'start'>,
): UndoResult {
  const member = memberProcesses.get(id);
  if (member === null || !member.isDown) return ok(null);
  // The fault is responsible if the member has not been started since, or was started and crashed.
  const isCausedByFault = member.launches === launch || member.crashedAtMs !== null;
  if (!isCausedByFault) return ok(faultsMessages.leftStopped);
  const started = await member.start();
  // A concurrent start also counts as success.
  if (started.ok || !member.isDown) return ok(faultsMessages.started);
  // If another fault still misconfigures the member, healing that fault will start it.
  const isMisconfigured =
    memberProcesses.misconfigurationOf(id) !== null ||
    handle.others.some(({ owed }) =>
      owed.some(({ kind, member }) => ['configurationFile', 'permissions'].includes(kind) && member === id),
    );
  return isMisconfigured ? ok(faultsMessages.startBlocked) : started;
}

async function resumeMember(member: Member | null, { launch }: StepOf<'resume'>): UndoResult {
  if (member === null || member.launches !== launch || !member.isSuspended) return ok(null);
  const resumed = member.resume();
  return resumed.ok || !member.isSuspended ? ok(faultsMessages.resumed) : resumed;
}

async function undoFileFault(context: FaultContext, handle: FaultHandle, step: StepOf<'files'>): UndoResult {
  const { member: id } = step;
  const member = context.memberProcesses.get(id);
  const isRunning = member?.isDown === false;
  const restore = async (): UndoResult =>
    ok(restoreFiles(context, { stash: handle.foldersOf(id).data, step, isRunning }));
  return member === null || isRunning ? restore() : context.memberProcesses.whileDown(id, restore);
}

/** Restarts a running member with the corrected configuration. A stopped member is left to the `start` step. */
async function restoreConfiguration(
  { memberProcesses }: FaultContext,
  handle: FaultHandle,
  id: number,
): UndoResult {
  const hasChanged = memberProcesses.clearMisconfiguration(id, handle.id);
  const member = memberProcesses.get(id);
  if (member === null) return ok(null);
  const wasUp = hasChanged && !member.isDown;
  // Stop the member first: it may be using the directory that is about to be removed.
  if (wasUp) await stopForRestart(handle, member);
  const isCorrect = memberProcesses.misconfigurationOf(id) === null;
  if (isCorrect) clearStrayFolder(member.folders.data);
  if (!hasChanged) return ok(null);
  const started = wasUp ? await member.start() : ok(null);
  // A failed start is expected while another misconfiguration remains.
  return started.ok || !isCorrect ? ok(faultsMessages.configurationRestored) : started;
}

/** Stops a server that is running with the wrong configuration; the `start` step then starts it. */
async function restoreConfigurationFile(
  { memberProcesses, ensembleStore }: FaultContext,
  handle: FaultHandle,
  step: StepOf<'configurationFile'>,
): UndoResult {
  const member = memberProcesses.get(step.member);
  if (member === null) return ok(null);
  const isWrong = isMisconfigured(ensembleStore.path, { member, step });
  const isReverted = revertFile(ensembleStore.path, step);
  if (isWrong && !member.isDown) await stopForRestart(handle, member);
  if (isReverted && member.isDown) revertLaterEpochs(ensembleStore.path, step);
  return ok(isWrong ? faultsMessages.configurationRestored : null);
}

/** Records a `start` step first, so that a later failure cannot leave the member down. */
async function stopForRestart(handle: FaultHandle, member: Member): Promise<void> {
  const { id, launches: launch } = member;
  const others = handle.entry.owed.filter((step) => step.kind !== 'start' || step.member !== id);
  handle.update({ owed: [...others, { kind: 'start', member: id, launch }] });
  await member.stop();
}

async function removeAddedMember({ ensembleStore, changes }: FaultContext, member: number): UndoResult {
  if (ensembleStore.member(member) === null) return ok(null);
  if (changes.unfinished?.member === member) changes.abort();
  const removed = await changes.runToCompletion({ kind: 'remove', member });
  if (!removed.ok) return removed;
  const { state, error, archive } = removed.value;
  if (state !== 'done') return fail(error ?? faultsErrors.removeFailed({ member }));
  if (archive !== null) removeArchived(join(ensembleStore.path, archive));
  return ok(faultsMessages.memberRemoved);
}

/** The directory of a member that a fault added is not worth archiving. */
function removeArchived(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  if (readdirSync(dirname(folder)).length === 0) rmdirSync(dirname(folder));
}
