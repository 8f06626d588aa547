/** Injects configuration errors (fault F21). */

import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Member } from '#control/supervisor/member.ts';
import type { MisconfigurationKind } from '#control/supervisor/misconfiguration.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { termText } from '#i18n/message.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';
import { restartAfterInjection, terminateProcess } from './process-faults.ts';

/** Restarts a running member with the error. A stopped member gets it at its next start. */
export async function misconfigure(
  context: FaultContext,
  handle: FaultHandle,
  { member, setting }: { readonly member: Member; readonly setting: MisconfigurationKind },
): Promise<Result<null, ApiError>> {
  const { id } = member;
  const [port] = (await planPorts([0])) ?? [];
  if (port === undefined) return fail(faultsErrors.misconfigureNoPort({ member: id }));
  const recorded = handle.addUndoStep({ kind: 'correct', member: id });
  if (!recorded.ok) return recorded;
  const stopped = await terminateProcess(context, handle, { member, mode: 'stop' });
  if (!stopped.ok) return stopped;
  context.memberProcesses.misconfigure(id, handle.id, { setting, port });
  handle.log(faultsMessages.misconfigured({ setting: termText(setting) }), id);
  if (stopped.value === 'ended') await restartAfterInjection(handle, member);
  return ok(null);
}
