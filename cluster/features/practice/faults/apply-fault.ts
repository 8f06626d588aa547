/** The actions of the kinds of fault that declare `hasAction`. A lasting condition takes effect through `MemberFaults`. */

import type { ApiError } from '#api/errors.ts';
import type { ActingKind } from '#api/faults/catalogue.ts';
import type { Fault, FaultOf } from '#api/faults/faults.ts';
import { ok, type Result } from '#base/result.ts';
import { actOnClient } from './client-actions.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';
import { injectFileFault } from './file-faults.ts';
import { addTwice, addUnreachable } from './membership-faults.ts';
import { forEachTarget, pauseProcess, terminateProcess } from './process-faults.ts';

type Actions = {
  readonly [Kind in ActingKind]: (
    context: FaultContext,
    handle: FaultHandle,
    fault: FaultOf<Kind>,
  ) => Promise<Result<null, ApiError>>;
};

/** An action records each step of its undo in the handle before it makes the change. */
const actions: Actions = {
  kill: terminateTargets,
  stop: terminateTargets,
  pause: (context, handle) =>
    forEachTarget(context, handle, async (member) => pauseProcess(context, handle, member)),
  tornWrite: injectFileFault,
  flipBits: injectFileFault,
  deleteFiles: injectFileFault,
  misconfigure: (context, handle, fault) =>
    forEachTarget(context, handle, (member) =>
      context.engine.misconfigure(context, handle, { member, fault }),
    ),
  addInvalidMember: (context, handle, { mode }) =>
    (mode === 'duplicate' ? addTwice : addUnreachable)(context, handle),
  startRemovedMember: startRemovedMembers,
  load: (context, handle, load) =>
    context.loads.start(handle, { load, servers: connectStringOf(context, handle) }),
  client: async (context, handle, fault) => actOnClient(context, handle, fault),
};

const hasAction = (fault: Fault): fault is FaultOf<ActingKind> => Object.hasOwn(actions, fault.kind);

export async function applyFault(
  context: FaultContext,
  handle: FaultHandle,
): Promise<Result<null, ApiError>> {
  const { fault } = handle.entry.record.request;
  const act = <Kind extends ActingKind>(kind: Kind, own: FaultOf<Kind>) =>
    actions[kind](context, handle, own);
  return hasAction(fault) ? act(fault.kind, fault) : ok(null);
}

function terminateTargets(context: FaultContext, handle: FaultHandle, { kind }: FaultOf<'kill' | 'stop'>) {
  return forEachTarget(context, handle, (member) =>
    terminateProcess(context, handle, { member, mode: kind }),
  );
}

function connectStringOf({ view }: FaultContext, { members }: FaultHandle): string {
  const targets = view().members.filter(({ id }) => members.includes(id));
  return targets.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',');
}

async function startRemovedMembers(
  { removedMembers }: FaultContext,
  handle: FaultHandle,
): Promise<Result<null, ApiError>> {
  for (const id of handle.members) {
    const started = await removedMembers.start(handle, id);
    if (!started.ok) return started;
  }
  return ok(null);
}
