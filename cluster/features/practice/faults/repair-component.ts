/**
 * Implements `component.repair`, which simulates an on-site repair of a cable, disk, clock or configuration. The
 * operator names a component and does not need to know which fault was injected.
 */

import type { ApiError } from '#api/errors.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { ComponentRepair } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type DisplayText, termText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { catchSystemError } from './catch-system-error.ts';
import type { FaultContext } from './fault-context.ts';
import { metadataOf } from './fault-entry.ts';
import type { FaultHandle } from './fault-handle.ts';
import { stopLoad } from './load-faults.ts';
import { startMember, undoStep } from './undo.ts';

/** Each component's display name and its `MemberFaults` fields. */
const components: Readonly<
  Record<
    ComponentRepair['component'],
    { readonly name: DisplayText; readonly parts: readonly (keyof MemberFaults)[] }
  >
> = {
  links: { name: termText('links'), parts: ['links'] },
  clientLinks: { name: faultsMessages.clientLinks, parts: ['clients', 'sessions'] },
  disk: { name: termText('disk'), parts: ['disk'] },
  clock: { name: termText('clock'), parts: ['clock'] },
  configuration: { name: termText('configuration'), parts: [] },
  load: { name: termText('load'), parts: [] },
  removedMembers: { name: faultsMessages.strayProcess, parts: [] },
};

interface Repair {
  readonly request: ComponentRepair;
  readonly handles: readonly FaultHandle[];
  /** Sends the updated faults to the members. */
  readonly propagate: () => Promise<void>;
}

/** Returns the repaired components without revealing the faults. */
export async function repairComponent(
  context: FaultContext,
  { request: { component, member, client }, handles, propagate }: Repair,
): Promise<Result<{ readonly mended: DisplayText[] }, ApiError>> {
  const { memberProcesses } = context;
  const matching = handles
    .filter(({ entry }) => metadataOf(entry).component === component)
    .filter((handle) => client === undefined || context.loads.hasClient(handle, client));
  // A stray process can have the ID of a removed member.
  const all = new Set([
    ...memberProcesses.ids,
    ...(component === 'removedMembers' ? matching.flatMap(({ members }) => members) : []),
  ]);
  if (member !== null && !all.has(member)) return fail(supervisorErrors.unknownMember({ member }));
  const ids = member === null ? [...all] : [member];
  const { name, parts } = components[component];
  const faultState = (id: number): string =>
    JSON.stringify(parts.map((part) => memberProcesses.faultsOf(id)[part]));
  const before = new Map(ids.map((id) => [id, faultState(id)]));
  const corrected = new Set<number>();
  for (const handle of matching) {
    const outcome = await repairDirectly(context, handle, { component, ids });
    if (!outcome.ok) return outcome;
    for (const id of outcome.value) corrected.add(id);
    handle.markRepaired(ids);
  }
  await propagate();
  const repaired = ids.filter((id) => corrected.has(id) || faultState(id) !== before.get(id));
  return ok({ mended: repaired.map((id) => faultsMessages.repairedComponent({ name, id })) });
}

/** Repairs the faults that `MemberFaults` does not represent. Returns the repaired members. */
async function repairDirectly(
  context: FaultContext,
  handle: FaultHandle,
  { component, ids }: { readonly component: ComponentRepair['component']; readonly ids: readonly number[] },
): Promise<Result<readonly number[], ApiError>> {
  if (component === 'configuration') return restoreConfigurations(context, handle, ids);
  if (component === 'removedMembers') return stopRemovedMembers(context, handle, ids);
  if (component !== 'load' || !handle.members.some((id) => ids.includes(id))) return ok([]);
  return ok((await stopLoad(context, handle)) ? handle.members : []);
}

/** Returns the members that were misconfigured. */
async function restoreConfigurations(
  context: FaultContext,
  handle: FaultHandle,
  ids: readonly number[],
): Promise<Result<readonly number[], ApiError>> {
  const repaired: number[] = [];
  const mistakes = handle.entry.owed.filter(
    ({ kind, member }) =>
      ['correct', 'configurationFile', 'permissions'].includes(kind) && ids.includes(member),
  );
  for (const step of mistakes) {
    const corrected = await catchSystemError(() => undoStep(context, handle, step));
    if (!corrected.ok) return corrected;
    if (corrected.value !== null) repaired.push(step.member);
    // Once it is reachable, a member that the fault added stays in the ensemble.
    const added = handle.entry.owed.filter(
      ({ kind, member }) => kind === 'takeOut' && member === step.member,
    );
    handle.removeUndoSteps(step, ...added);
    // Start the member if the misconfiguration prevented that.
    for (const pending of handle.entry.owed.filter(({ member }) => member === step.member)) {
      if (pending.kind !== 'start') continue;
      const started = await startMember(context.memberProcesses, handle, pending);
      if (!started.ok) return started;
      handle.removeUndoSteps(pending);
    }
  }
  return ok(repaired);
}

/** Returns the member IDs of the stopped processes. */
async function stopRemovedMembers(
  { removedMembers }: FaultContext,
  handle: FaultHandle,
  ids: readonly number[],
): Promise<Result<readonly number[], ApiError>> {
  const running = handle.entry.owed.filter(
    ({ kind, member }) => kind === 'stopRemovedMember' && ids.includes(member),
  );
  for (const step of running) {
    await removedMembers.stop(handle, step.member);
    handle.removeUndoSteps(step);
  }
  return ok(running.map(({ member }) => member));
}
