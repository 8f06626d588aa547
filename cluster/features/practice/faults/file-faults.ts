/** File faults: stops the member, damages or removes its files, and starts it again. */

import type { Outcome } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { invalidInput } from '#control/supervisor/failures.ts';
import type { Member } from '#control/supervisor/member.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import type { FaultContext, FileFault } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';
import { applyEdits, type FileEdit } from './file-edits.ts';
import { forEachTarget, restartAfterInjection, terminateProcess } from './process-faults.ts';

/** All targets are down at the same time, as in a shared power failure. */
export async function injectFileFault(
  context: FaultContext,
  handle: FaultHandle,
  fault: FileFault,
): Outcome<null> {
  const moved = handle.members.find((id) => context.engine.usesDataDirectory?.(context, id, fault) === false);
  if (moved !== undefined) return fail(invalidInput(zookeeperFaultsMessages.otherFolders({ id: moved })));
  const mode = fault.kind === 'tornWrite' ? 'kill' : 'stop';
  const wereRunning: Member[] = [];
  const stopped = await forEachTarget(context, handle, async (member) => {
    const outcome = await terminateProcess(context, handle, { member, mode });
    if (outcome.ok && outcome.value === 'ended') wereRunning.push(member);
    return outcome;
  });
  if (!stopped.ok) return stopped;
  for (const member of context.memberProcesses.members.filter(({ id }) => handle.members.includes(id))) {
    const damaged = await context.memberProcesses.whileDown(member.id, () =>
      damageFiles(context, handle, { member, fault }),
    );
    if (!damaged.ok) return damaged;
  }
  if (fault.stateAfter === 'running')
    await Promise.all(wereRunning.map((member) => restartAfterInjection(handle, member)));
  return ok(null);
}

async function damageFiles(
  context: FaultContext,
  handle: FaultHandle,
  { member, fault }: { readonly member: Member; readonly fault: FileFault },
): Outcome<null> {
  const { id, folders } = member;
  const planned = await planEdits(context, handle, { member, fault });
  if (!planned.ok) return planned;
  const edits = planned.value;
  const incarnation = context.ensembleStore.member(id)?.incarnation ?? 0;
  const log = [...context.engine.listWrites(folders.data, edits)];
  const recorded = handle.addUndoStep({ kind: 'files', member: id, incarnation, log, edits });
  if (!recorded.ok) return recorded;
  applyEdits({ data: folders.data, stash: handle.foldersOf(id).data }, edits);
  for (const line of describeEdits(edits)) handle.log(line, id);
  return ok(null);
}

async function planEdits(
  context: FaultContext,
  handle: FaultHandle,
  { member: { id, folders }, fault }: { readonly member: Member; readonly fault: FileFault },
): Outcome<FileEdit[]> {
  if (fault.kind === 'deleteFiles' && fault.files === 'directory') return ok([{ kind: 'remove', file: '' }]);
  const seed = `${handle.entry.record.request.seed}/files ${id}`;
  const planned = await context.engine.planDamage(context, { folder: folders.data, fault, seed });
  if (!planned.ok) return planned;
  return planned.value.problem === null
    ? ok(planned.value.edits)
    : fail(faultsErrors.damageFailed({ member: id, problem: planned.value.problem }, { member: id }));
}

/** One line for each file. */
function describeEdits(edits: readonly FileEdit[]): readonly DisplayText[] {
  const files = [...new Set(edits.map(({ file }) => file))];
  return files.map((file) => {
    const fileEdits = edits.filter((item) => item.file === file);
    const [first] = fileEdits;
    if (first?.kind === 'remove')
      return file === '' ? faultsMessages.directoryRemoved : faultsMessages.fileRemoved({ file });
    if (first?.kind === 'create')
      return zookeeperFaultsMessages.fileCreated({
        file,
        lengthBytes: Buffer.byteLength(first.content, 'base64'),
      });
    if (first?.kind === 'cut') return faultsMessages.fileTruncated({ file, lengthBytes: first.lengthBytes });
    const offsets = fileEdits.flatMap((item) => (item.kind === 'change' ? [item.offset] : []));
    return faultsMessages.bitsFlipped({
      count: offsets.length,
      file,
      offsets: offsets.slice(0, 5).join(', '),
    });
  });
}
