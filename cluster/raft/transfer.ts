/**
 * Leadership transfer (thesis §3.10). The leader stops accepting proposals, brings the target up to date and
 * sends it timeoutNow. The transfer is aborted after an election timeout.
 */
import type { MemberId } from '../base/ids.ts';
import type { Leadership } from './leadership.ts';
import { send } from './outbox.ts';
import type { Progress } from './progress.ts';
import type { Refusal } from './refusal.ts';
import type { Raft } from './state.ts';

/** Delay between an ineligible leader's transfer attempts, each of which blocks proposals. */
const retryElectionTimeouts = 4;

/** A null target selects the most up-to-date voter. Returns null if the transfer started. */
export function startTransfer(raft: Raft, leadership: Leadership, to: MemberId | null): Refusal | null {
  if (to === raft.config.id) return 'alreadyLeader';
  if (leadership.transfer !== null) return leadership.transfer.target === to ? null : 'handingOver';
  const { incoming } = raft.log.members.voters;
  const target = to === null ? bestTarget(raft, leadership) : leadership.followers.get(to);
  if (target === undefined) return to === null ? 'lagging' : 'unknownMember';
  if (!incoming.includes(target.id)) return 'notVoter';
  if (!isResponsive(raft, target)) return 'lagging';
  leadership.transfer = { target: target.id, dueTick: raft.nowTick + raft.config.timing.electionTicksMax };
  sendTimeoutNowIfReady(raft, leadership);
  return null;
}

/** Called repeatedly during a transfer, because the message may be lost. */
export function sendTimeoutNowIfReady(raft: Raft, { transfer, followers }: Leadership): void {
  if (transfer === null || followers.get(transfer.target)?.match !== raft.log.last) return;
  send(raft, transfer.target, { kind: 'timeoutNow', term: raft.term });
}

export function expireTransfer(raft: Raft, leadership: Leadership): void {
  const { transfer } = leadership;
  if (transfer === null || raft.nowTick < transfer.dueTick) return;
  leadership.transfer = null;
  leadership.nextTransferTick = raft.nowTick + retryElectionTimeouts * raft.config.timing.electionTicksMax;
}

/** The responsive voter with the highest match index. */
export function bestTarget(raft: Raft, { followers }: Leadership): Progress | undefined {
  let best: Progress | undefined;
  for (const voter of raft.log.members.voters.incoming) {
    const follower = followers.get(voter);
    if (follower === undefined || !isResponsive(raft, follower)) continue;
    if (best === undefined || follower.match > best.match) best = follower;
  }
  return best;
}

export function isResponsive(raft: Raft, { hasResponded, lastContactTick }: Progress): boolean {
  return hasResponded && lastContactTick > raft.nowTick - raft.config.timing.electionTicksMax;
}
