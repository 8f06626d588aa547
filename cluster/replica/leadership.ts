/** Reacts to changes of role, term, leader and membership. */
import type { Entry } from '../base/entry.ts';
import type { MemberId } from '../base/ids.ts';
import type { Membership } from '../base/membership.ts';
import type { Clock } from '../ports/clock.ts';
import type { Consensus, ConsensusStatus } from '../ports/consensus.ts';
import type { Trace } from '../ports/trace.ts';
import type { Store } from '../zk/store.ts';
import type { Forwarder } from './forwarding/forwarder.ts';
import type { Intake } from './forwarding/intake.ts';
import type { Links } from './peers/links.ts';
import type { PeerRegistry } from './peers/peer-registry.ts';
import type { SessionClock } from './upkeep/session-clock.ts';
import type { Vitals } from './vitals.ts';

export interface LeadershipOptions {
  readonly consensus: Consensus;
  readonly store: Store;
  readonly trace: Trace;
  readonly intake: Intake;
  readonly forwarder: Forwarder;
  readonly sessionClock: SessionClock;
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
  #handingTo: MemberId | null = null;
  #lastLeader: MemberId | null = null;
  /** Monotonic milliseconds; null while a leader is known. */
  #searchingSinceMs: number | null = null;

  constructor(options: LeadershipOptions) {
    this.#options = options;
    this.#status = options.consensus.status();
    this.#measureSearch(this.#status);
    this.#enforce(this.#status.membership);
  }

  #count(before: ConsensusStatus, status: ConsensusStatus): void {
    const { vitals } = this.#options;
    if (status.role === 'candidate' && (before.role !== 'candidate' || before.term !== status.term))
      vitals.campaigns += 1;
    if (before.leader === status.leader) return;
    this.#measureSearch(status);
    if (status.leader !== null && status.leader !== this.#lastLeader) {
      vitals.leaderChanges += 1;
      this.#lastLeader = status.leader;
    }
  }

  #measureSearch({ leader }: ConsensusStatus): void {
    const { vitals, clock } = this.#options;
    if (leader === null && this.#searchingSinceMs === null) {
      this.#searchingSinceMs = clock.monotonicMs();
      vitals.searches += 1;
    } else if (leader !== null && this.#searchingSinceMs !== null) {
      vitals.searchTimes.add(clock.monotonicMs() - this.#searchingSinceMs);
      this.#searchingSinceMs = null;
    }
  }

  /** The status after the last consensus step. */
  get status(): ConsensusStatus {
    return this.#status;
  }

  statusChanged(status: ConsensusStatus): void {
    const before = this.#status;
    this.#status = status;
    if (before.membership !== status.membership) this.#enforce(status.membership);
    if (before.repairing && !status.repairing) this.#options.repaired();
    const same =
      before.role === status.role && before.term === status.term && before.leader === status.leader;
    if (!same) this.#moved(before, status);
    else if (before.votedFor !== status.votedFor)
      this.#options.trace.emit('info', 'voted', { term: status.term, for: status.votedFor });
    this.#count(before, status);
    this.#watchTransfer(status);
  }

  /** Once a leader applies its own no-op, all entries of earlier terms are applied too. */
  noopApplied(noop: Entry): void {
    const { role, term } = this.#status;
    if (role !== 'leader' || noop.term !== term) return;
    this.#options.sessionClock.reset(this.#options.store.sessions());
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

  #moved(before: ConsensusStatus, status: ConsensusStatus): void {
    const { trace, intake, forwarder } = this.#options;
    const { role, term, leader } = status;
    trace.emit('info', 'roleChanged', { role, term, leader, before: before.role });
    const led = before.role === 'leader' && (role !== 'leader' || term !== before.term);
    if (led) intake.close();
    if (role === 'leader' && (before.role !== 'leader' || led)) intake.begin(term);
    forwarder.leaderChanged(leader, term);
  }

  #enforce(membership: Membership): void {
    const { peerRegistry, links } = this.#options;
    peerRegistry.changed(membership);
    links.setPeers(peerRegistry.peers);
  }

  #watchTransfer({ role, leader, transferTo }: ConsensusStatus): void {
    const to = this.#handingTo;
    if (role === 'leader') {
      if (to !== null && transferTo === null) this.#options.trace.emit('warn', 'transferGivenUp', { to });
      this.#handingTo = transferTo;
    } else if (to !== null && leader !== null) {
      this.#handingTo = null;
      this.#options.trace.emit('info', 'leadershipTransferred', { to: leader });
    }
  }
}

function idsOf(seats: readonly { readonly id: MemberId }[]): string {
  return seats.map(({ id }) => id).join(',');
}
