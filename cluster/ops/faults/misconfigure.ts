/** Injects configuration errors (fault F21). */
import type { ApiError } from '../../api/errors.ts';
import { termText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import type { Member } from '../../supervisor/member.ts';
import type { MistakeKind } from '../../supervisor/mistake.ts';
import { planPorts } from '../../supervisor/ports.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { endProcess, startAgain } from './strike-processes.ts';

/** Restarts a running member with the error. A stopped member gets it at its next start. */
export async function misconfigure(
  site: FaultSite,
  hand: FaultInHand,
  { member, what }: { readonly member: Member; readonly what: MistakeKind },
): Promise<Result<null, ApiError>> {
  const { id } = member;
  const [port] = (await planPorts([0])) ?? [];
  if (port === undefined) return fail(noPort(id));
  const owed = hand.owe({ kind: 'correct', member: id });
  if (!owed.ok) return owed;
  const ended = await endProcess(site, hand, { member, how: 'stop' });
  if (!ended.ok) return ended;
  site.memberProcesses.mislead(id, hand.id, { what, port });
  hand.did(faultsMessages.misconfigured({ setting: termText(what) }), id);
  if (ended.value === 'ended') await startAgain(hand, member);
  return ok(null);
}

function noPort(member: number): ApiError {
  return operationFailed(member, {
    what: faultsMessages.misconfigureNoPort({ member }),
    meaning: '',
    todo: faultsMessages.freePortsHint,
  });
}
