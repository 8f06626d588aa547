/** Operator requests: leadership transfer, elections and membership changes. */

import { unreachable } from '../base/assert.ts';
import type { MemberId, Term } from '../base/ids.ts';
import type { MembershipChange } from '../base/membership.ts';
import { campaign, mayCampaign, startNewTerm } from './campaign.ts';
import { changeMembership } from './reconfigure.ts';
import type { Refusal } from './refusal.ts';
import type { CoreState } from './state.ts';
import { startTransfer } from './transfer.ts';

/** Mirrors `ConsensusRequest` in ports/consensus.ts. */
export type OperatorRequest =
  | { readonly kind: 'transfer'; readonly to: MemberId | null }
  | { readonly kind: 'campaign' }
  | { readonly kind: 'newTerm'; readonly above: Term }
  | { readonly kind: 'changeMembership'; readonly change: MembershipChange };

/** Returns null if the operation was started. */
export function onRequest(core: CoreState, request: OperatorRequest): Refusal | null {
  switch (request.kind) {
    case 'transfer':
      return core.role.kind === 'leader' ? startTransfer(core, core.role, request.to) : 'notLeader';
    case 'campaign':
      return requestCampaign(core);
    case 'newTerm':
      return core.role.kind === 'leader' ? startNewTerm(core, request.above) : 'notLeader';
    case 'changeMembership':
      return core.role.kind === 'leader' ? changeMembership(core, core.role, request.change) : 'notLeader';
    default:
      return unreachable(request);
  }
}

/** Follows the normal election rules, so pre-vote still protects an active leader. */
function requestCampaign(core: CoreState): Refusal | null {
  if (core.role.kind === 'leader') return 'alreadyLeader';
  if (!core.log.members.isElectable(core.commit)) return 'notVoter';
  if (!mayCampaign(core)) return 'mayNotLead';
  campaign(core);
  return null;
}
