/** Performs the one-time action of a fault. Ongoing faults need none: they take effect through `MemberFaults`. */
import type { ApiError } from '../../api/errors.ts';
import { unreachable } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { misconfigure } from './misconfigure.ts';
import { strikeFiles } from './strike-files.ts';
import { addTwice, addUnreachable } from './strike-membership.ts';
import { endProcess, pauseProcess, strikeEach } from './strike-processes.ts';

export async function strike(site: FaultSite, hand: FaultInHand): Promise<Result<null, ApiError>> {
  const { fault } = hand.entry.record.request;
  switch (fault.kind) {
    case 'kill':
    case 'stop':
      return strikeEach(site, hand, (member) => endProcess(site, hand, { member, how: fault.kind }));
    case 'pause':
      return strikeEach(site, hand, async (member) => pauseProcess(site, hand, member));
    case 'tearTail':
    case 'flipBits':
    case 'deleteFiles':
      return strikeFiles(site, hand, fault);
    case 'misconfigure':
      return strikeEach(site, hand, (member) => misconfigure(site, hand, { member, what: fault.what }));
    case 'misuseMembership':
      return fault.how === 'twice' ? addTwice(site, hand) : addUnreachable(site, hand);
    case 'zombie':
      return raiseAll(site, hand);
    case 'load':
      return site.loads.begin(hand, { load: fault, servers: serversOf(site, hand) });
    case 'starve':
    case 'crashAt':
    case 'partition':
    case 'cutOneWay':
    case 'cutPartly':
    case 'delayLinks':
    case 'unreliableLinks':
    case 'throttleLinks':
    case 'breakConnections':
    case 'clientLinks':
    case 'slowDisk':
    case 'writeErrors':
    case 'lieAboutSync':
    case 'skewClock':
    case 'spoilApply':
      return ok(null);
    default:
      return unreachable(fault);
  }
}

function serversOf({ view }: FaultSite, { members }: FaultInHand): string {
  const struck = view().members.filter(({ id }) => members.includes(id));
  return struck.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(',');
}

async function raiseAll({ zombies }: FaultSite, hand: FaultInHand): Promise<Result<null, ApiError>> {
  for (const id of hand.members) {
    const raised = await zombies.raise(hand, id);
    if (!raised.ok) return raised;
  }
  return ok(null);
}
