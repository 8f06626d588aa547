/** Performs the one-time action of a fault. Ongoing faults need none: they take effect through `MemberFaults`. */

import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { ok, type Result } from '#base/result.ts';
import { actOnClient } from './client-actions.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';
import { injectFileFault } from './file-faults.ts';
import { addTwice, addUnreachable } from './membership-faults.ts';
import { forEachTarget, pauseProcess, terminateProcess } from './process-faults.ts';

export async function applyFault(
  context: FaultContext,
  handle: FaultHandle,
): Promise<Result<null, ApiError>> {
  const { fault } = handle.entry.record.request;
  switch (fault.kind) {
    case 'kill':
    case 'stop':
      return forEachTarget(context, handle, (member) =>
        terminateProcess(context, handle, { member, mode: fault.kind }),
      );
    case 'pause':
      return forEachTarget(context, handle, async (member) => pauseProcess(context, handle, member));
    case 'tornWrite':
    case 'flipBits':
    case 'deleteFiles':
      return injectFileFault(context, handle, fault);
    case 'misconfigure':
      return forEachTarget(context, handle, (member) =>
        context.engine.misconfigure(context, handle, { member, fault }),
      );
    case 'addInvalidMember':
      return fault.mode === 'duplicate' ? addTwice(context, handle) : addUnreachable(context, handle);
    case 'startRemovedMember':
      return startRemovedMembers(context, handle);
    case 'load':
      return context.loads.start(handle, { load: fault, servers: connectStringOf(context, handle) });
    case 'client':
      return actOnClient(context, handle, fault);
    case 'starve':
    case 'crashAt':
    case 'partition':
    case 'oneWayPartition':
    case 'partialPartition':
    case 'delayLinks':
    case 'unreliableLinks':
    case 'throttleLinks':
    case 'breakConnections':
    case 'clientLinks':
    case 'slowDisk':
    case 'writeErrors':
    case 'ignoreFsync':
    case 'skewClock':
    case 'disruptApply':
      return ok(null);
    default:
      return unreachable(fault);
  }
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
