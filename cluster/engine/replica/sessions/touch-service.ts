/**
 * The leader's side of a session's lease; `session-lease.ts` has the argument. It extends the deadlines of touched
 * sessions, and confirms a touch once a quorum has shown that no newer leader was elected before it was sent.
 *
 *   member ──touch──► leader ──termRequest──► voters ──termReply──► leader ──touchReply──► member
 *
 * The member and the leader count towards that quorum, so three members need no `termRequest` for a follower.
 * ReadIndex would prove the same, but it gives up after an election timeout, which a slow link can exceed.
 */
import { type MemberId, type SessionId, type Term, term as toTerm } from '#base/ids.ts';
import { majorityOf } from '#base/majority.ts';
import type { MemberIdentity } from '#base/membership.ts';
import type { ConsensusStatus } from '#engine/ports/consensus.ts';
import type { Store } from '#engine/store/store.ts';
import type { PeerMessageOf } from '../peers/peer-message.ts';
import type { PeerSender } from '../peers/peer-sender.ts';
import type { SessionTracker } from './session-tracker.ts';

/** A member repeats its touch, so the oldest can be dropped. */
const waitingMax = 256;

interface WaitingTouch {
  readonly from: MemberId;
  readonly round: number;
  readonly reply: PeerMessageOf<'touchReply'>;
  /** The members that knew no newer term after the touch was sent. */
  readonly confirmedBy: MemberIdentity[];
}

export interface TouchServiceOptions {
  readonly self: MemberIdentity;
  readonly store: Pick<Store, 'zxid'>;
  readonly sender: Pick<PeerSender, 'send' | 'broadcast'>;
  readonly sessionTracker: SessionTracker;
  readonly status: () => ConsensusStatus;
  /** The term in which this member tracks the deadlines as leader, or null. */
  readonly openTerm: () => Term | null;
}

export class TouchService {
  readonly #options: TouchServiceOptions;
  #term = toTerm(0);
  #round = 0;
  #waiting: WaitingTouch[] = [];

  constructor(options: TouchServiceOptions) {
    this.#options = options;
  }

  touch(from: MemberIdentity, { term, life, sentAtMs, sessions }: PeerMessageOf<'touch'>): void {
    const { self, sender, openTerm } = this.#options;
    const kept = sessions.filter((session) => this.#extend(session));
    if (term !== openTerm() || kept.length === 0) return;
    if (term !== this.#term) this.#waiting = [];
    this.#term = term;
    this.#round += 1;
    const reply = { kind: 'touchReply', life, sentAtMs, sessions: kept } as const;
    const touch = { from: from.id, round: this.#round, reply, confirmedBy: [self, from] };
    if (this.#replyOnQuorum(touch)) return;
    this.#waiting = [...this.#waiting.slice(1 - waitingMax), touch];
    sender.broadcast({ kind: 'termRequest', term, round: this.#round });
  }

  /** A member that knows a newer term does not reply. */
  termRequested(from: MemberId, { term, round }: PeerMessageOf<'termRequest'>): void {
    const { status, sender } = this.#options;
    if (status().term <= term) sender.send(from, { kind: 'termReply', term, round });
  }

  termReplied(from: MemberIdentity, { term, round }: PeerMessageOf<'termReply'>): void {
    if (term !== this.#term || term !== this.#options.openTerm()) return;
    for (const touch of this.#waiting) if (touch.round <= round) touch.confirmedBy.push(from);
    this.#waiting = this.#waiting.filter((touch) => !this.#replyOnQuorum(touch));
  }

  /** A session's id is the zxid of its creation. One that is not applied here yet will get a full timeout. */
  #extend(session: SessionId): boolean {
    const { sessionTracker, store } = this.#options;
    return sessionTracker.touch(session) || (session as number) > store.zxid;
  }

  #replyOnQuorum({ from, reply, confirmedBy }: WaitingTouch): boolean {
    const { voters, outgoing } = this.#options.status().membership;
    const hasConfirmed = (voter: MemberIdentity): boolean =>
      confirmedBy.some(({ id, incarnation }) => id === voter.id && incarnation === voter.incarnation);
    const isQuorum = [voters, outgoing].every(
      (group) => group.length === 0 || group.filter(hasConfirmed).length >= majorityOf(group.length),
    );
    if (isQuorum) this.#options.sender.send(from, reply);
    return isQuorum;
  }
}
