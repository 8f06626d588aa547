/**
 * Checks the rules of "Paxos Made Simple" for ballots and promises. The log checkers cover the rest: a leader's
 * proposal contains every chosen value (P2b), and a ballot proposes one value per slot.
 */
import type { Incarnation, MemberId, Term } from '../base/ids.ts';
import { type MemberIdentity, type Membership, memberIdentities } from '../base/membership.ts';
import { Violation } from './violation.ts';

interface Commitment {
  readonly ballot: Term;
  /** Null if the acceptor accepted the ballot without having sent a promise for it. */
  readonly proposer: MemberId | null;
}

export class PaxosInvariants {
  /** The highest ballot that each acceptor has promised or accepted in a message. */
  readonly #commitments = new Map<Incarnation, Commitment>();
  readonly #latestBallots = new Map<MemberId, Term>();
  readonly #proposers = new Map<Term, { readonly id: MemberId; readonly members: string }>();

  /** Call when a promise is sent. A prepare request is the proposer's promise to itself. */
  promised(
    acceptor: MemberIdentity,
    { ballot, proposer }: { readonly ballot: Term; readonly proposer: MemberId },
  ): void {
    const before = this.#checkNotLower(acceptor, ballot, 'promised');
    if (before?.ballot === ballot && before.proposer !== null && before.proposer !== proposer)
      throw new Violation(
        'one promise per ballot',
        `acceptor ${acceptor.id} promised ballot ${ballot} to both ${before.proposer} and ${proposer}`,
      );
    this.#commitments.set(acceptor.incarnation, { ballot, proposer });
  }

  /** P1a: an acceptor accepts a ballot only if it has not promised a higher one. */
  accepted(acceptor: MemberIdentity, ballot: Term): void {
    if (this.#checkNotLower(acceptor, ballot, 'accepted')?.ballot !== ballot)
      this.#commitments.set(acceptor.incarnation, { ballot, proposer: null });
  }

  /** Call after every step, including the first after a restart. */
  observePromised(acceptor: MemberIdentity, ballot: Term): void {
    this.#checkNotLower(acceptor, ballot, 'fell back to');
  }

  /** Proposers with the same membership must never use the same ballot. */
  observeProposer(
    { id }: MemberIdentity,
    { ballot, membership }: { readonly ballot: Term; readonly membership: Membership },
  ): void {
    // Adopting values can change a proposer's membership, so only its first step in the ballot counts.
    if (this.#latestBallots.get(id) === ballot) return;
    this.#latestBallots.set(id, ballot);
    const first = this.#proposers.get(ballot);
    if (first?.id === id) return;
    const members = memberIdentities(membership)
      .map((member) => member.id)
      .join();
    if (first === undefined) this.#proposers.set(ballot, { id, members });
    else if (first.members === members)
      throw new Violation('unique ballots', `proposers ${first.id} and ${id} both use ballot ${ballot}`);
  }

  #checkNotLower({ id, incarnation }: MemberIdentity, ballot: Term, action: string): Commitment | undefined {
    const before = this.#commitments.get(incarnation);
    if (before !== undefined && ballot < before.ballot)
      throw new Violation(
        'promises are kept',
        `acceptor ${id} ${action} ballot ${ballot} after ballot ${before.ballot}`,
      );
    return before;
  }
}
