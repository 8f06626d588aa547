/** Reacts to changes of role, term, leader and membership. */

import type { Entry } from '#base/entry.ts';
import type { MemberId } from '#base/ids.ts';
import { majorityOf } from '#base/majority.ts';
import type { Membership } from '#base/membership.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Consensus, ConsensusStatus } from '#engine/ports/consensus.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Store } from '#engine/store/store.ts';
import type { Forwarder } from './forwarding/forwarder.ts';
import type { CommandIntake } from './forwarding/intake.ts';
import type { Links } from './peers/links.ts';
import type { PeerRegistry } from './peers/peer-registry.ts';
import type { SessionTracker } from './sessions/session-tracker.ts';
import type { Vitals } from './vitals.ts';

/** A follower that has been silent for this many ticks has missed several heartbeats. */
const silentTicksMin = 20;

export interface LeadershipOptions {
  readonly consensus: Consensus;
  readonly store: Store;
  readonly trace: Trace;
  readonly intake: CommandIntake;
  readonly forwarder: Forwarder;
  readonly sessionTracker: SessionTracker;
  readonly peerRegistry: PeerRegistry;
  readonly links: Links;
  readonly clock: Clock;
  readonly vitals: Vitals;
  /** Called once the leader has restored the entries lost to disk corruption. */
  readonly repaired: () => void;
}

export class Leadership {
  readonly #options: LeadershipOptions;
  #status: ConsensusStatus;
  #transferTarget: MemberId | null = null;
  #lastLeader: MemberId | null = null;
  /** Monotonic milliseconds; null while a leader is known. */
  #leaderlessSinceMs: number | null = null;

  constructor(options: LeadershipOptions) {
    this.#options = options;
    this.#status = options.consensus.status();
    this.#trackLeaderlessTime(this.#status);
    this.#updatePeers(this.#status.membership);
  }

  #updateMetrics(before: ConsensusStatus, status: ConsensusStatus): void {
    const { vitals } = this.#options;
    if (status.role === 'candidate' && (before.role !== 'candidate' || before.term !== status.term))
      vitals.campaigns += 1;
    if (before.leader === status.leader) return;
    this.#trackLeaderlessTime(status);
    if (status.leader !== null && status.leader !== this.#lastLeader) {
      vitals.leaderChanges += 1;
      this.#lastLeader = status.leader;
    }
  }

  #trackLeaderlessTime({ leader }: ConsensusStatus): void {
    const { vitals, clock } = this.#options;
    if (leader === null && this.#leaderlessSinceMs === null) {
      this.#leaderlessSinceMs = clock.monotonicMs();
      vitals.leaderlessCount += 1;
    } else if (leader !== null && this.#leaderlessSinceMs !== null) {
      vitals.leaderlessMs.add(clock.monotonicMs() - this.#leaderlessSinceMs);
      this.#leaderlessSinceMs = null;
    }
  }

  /** The status after the last consensus step. */
  get status(): ConsensusStatus {
    return this.#status;
  }

  statusChanged(status: ConsensusStatus): void {
    const before = this.#status;
    this.#status = status;
    if (before.membership !== status.membership) this.#updatePeers(status.membership);
    if (before.repairing && !status.repairing) this.#options.repaired();
    const same =
      before.role === status.role && before.term === status.term && before.leader === status.leader;
    if (!same) this.#roleChanged(before, status);
    else if (before.votedFor !== status.votedFor)
      this.#options.trace.emit('info', 'voted', { term: status.term, for: status.votedFor });
    this.#updateMetrics(before, status);
    this.#watchTransfer(status);
    if (same && before.membership === status.membership) this.#logLostEntries(before, status);
  }

  /** Within a term, a follower's match index falls only if it has lost acknowledged entries. */
  #logLostEntries(before: ConsensusStatus, { followers }: ConsensusStatus): void {
    for (const { id, match, mode } of followers) {
      if (mode === 'replicate') continue;
      const acknowledged = before.followers.find((follower) => follower.id === id)?.match ?? 0;
      if (match < acknowledged)
        this.#options.trace.emit('warn', 'followerLogShrank', { peer: id, acknowledged, match });
    }
  }

  /** Once a leader applies its own no-op, all entries of earlier terms are applied too. */
  noopApplied(noop: Entry): void {
    const { role, term } = this.#status;
    if (role !== 'leader' || noop.term !== term) return;
    this.#options.sessionTracker.reset(this.#options.store.sessions());
    this.#options.intake.open(term);
  }

  /** Only the leader that proposed the change emits the event, to avoid duplicates. */
  membershipApplied(entry: Entry): void {
    const { role, term } = this.#status;
    if (role !== 'leader' || entry.term !== term) return;
    const { voters, outgoing, learners, removed } = this.#options.store.membership;
    this.#options.trace.emit('info', 'membershipChanged', {
      index: entry.index,
      voters: idsOf(voters),
      outgoing: idsOf(outgoing),
      learners: idsOf(learners),
      removed: idsOf(removed),
    });
  }

  #roleChanged(before: ConsensusStatus, status: ConsensusStatus): void {
    const { trace, intake, forwarder } = this.#options;
    const { role, term, leader } = status;
    const reason = roleChangeReason(before, status);
    trace.emit('info', 'roleChanged', { role, term, leader, before: before.role, reason });
    const steppedDown = before.role === 'leader' && (role !== 'leader' || term !== before.term);
    if (steppedDown) intake.close();
    if (role === 'leader' && (before.role !== 'leader' || steppedDown)) intake.elected(term);
    forwarder.leaderChanged(leader, term);
  }

  #updatePeers(membership: Membership): void {
    const { peerRegistry, links } = this.#options;
    peerRegistry.setMembership(membership);
    links.setPeers(peerRegistry.peers);
  }

  #watchTransfer({ role, leader, transferTo }: ConsensusStatus): void {
    const to = this.#transferTarget;
    if (role === 'leader') {
      if (to !== null && transferTo === null) this.#options.trace.emit('warn', 'transferAborted', { to });
      this.#transferTarget = transferTo;
    } else if (to !== null && leader !== null) {
      this.#transferTarget = null;
      this.#options.trace.emit('info', 'leadershipTransferred', { to: leader });
    }
  }
}

function idsOf(members: readonly { readonly id: MemberId }[]): string {
  return members.map(({ id }) => id).join(',');
}

/** Derives the reason for a role change from the consensus status before and after it, for the process log. */
function roleChangeReason(before: ConsensusStatus, status: ConsensusStatus): string | null {
  if (before.role === 'leader') return stepDownReason(before, status);
  if (status.leader !== null) return null;
  if (status.role === 'candidate')
    return before.role === 'preCandidate' ? 'a majority granted the pre-vote' : 'election timeout or request';
  if (status.term > before.term) return 'a peer started a later election';
  return before.leader === null ? 'no leader is known' : `lost contact with leader ${before.leader}`;
}

function stepDownReason(
  { transferTo, term, followers, membership }: ConsensusStatus,
  status: ConsensusStatus,
): string {
  if (status.role !== 'follower') return 'a new election was requested';
  if (status.term > term)
    return transferTo === null
      ? 'a peer started a later election'
      : `transferring leadership to member ${transferTo}`;
  const silent = membership.voters.filter((voter) =>
    followers.some(({ id, ticksSinceHeard }) => id === voter.id && ticksSinceHeard >= silentTicksMin),
  );
  if (membership.voters.length - silent.length >= majorityOf(membership.voters.length))
    return 'no longer able to lead';
  return `lost quorum, no response from members ${silent.map(({ id }) => id).join(',')}`;
}
