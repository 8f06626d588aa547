/** Operator requests: leadership transfer, elections and membership changes. */
import { unreachable } from '../base/assert.ts';
import type { MemberId, Term } from '../base/ids.ts';
import type { MembershipChange } from '../base/membership.ts';
import { campaign, mayCampaign, startNewTerm } from './election.ts';
import { changeMembership } from './reconfigure.ts';
import type { Refusal } from './refusal.ts';
import type { Raft } from './state.ts';
import { startTransfer } from './transfer.ts';

/** Mirrors `ConsensusRequest` in ports/consensus.ts. */
export type RaftRequest =
  | { readonly kind: 'transfer'; readonly to: MemberId | null }
  | { readonly kind: 'campaign' }
  | { readonly kind: 'newTerm'; readonly above: Term }
  | { readonly kind: 'changeMembership'; readonly change: MembershipChange };

/** Returns null if the operation was started. */
export function onRequest(raft: Raft, request: RaftRequest): Refusal | null {
  switch (request.kind) {
    case 'transfer':
      return raft.role.kind === 'leader' ? startTransfer(raft, raft.role, request.to) : 'notLeader';
    case 'campaign':
      return requestCampaign(raft);
    case 'newTerm':
      return raft.role.kind === 'leader' ? startNewTerm(raft, request.above) : 'notLeader';
    case 'changeMembership':
      return raft.role.kind === 'leader' ? changeMembership(raft, raft.role, request.change) : 'notLeader';
    default:
      return unreachable(request);
  }
}

/** Follows the normal election rules, so pre-vote still protects an active leader. */
function requestCampaign(raft: Raft): Refusal | null {
  if (raft.role.kind === 'leader') return 'alreadyLeader';
  if (!raft.log.members.isElectable(raft.commit)) return 'notVoter';
  if (!mayCampaign(raft)) return 'mayNotLead';
  campaign(raft);
  return null;
}
