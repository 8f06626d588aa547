/**
 * Tracks the effective membership. An entry takes effect as soon as it is appended, committed or not (thesis
 * §4.1), and truncation restores the previous one. Only `RaftLog` mutates this state.
 */
import { assert } from '../base/assert.ts';
import { ByteReader } from '../base/bytes.ts';
import type { Entry } from '../base/entry.ts';
import type { Incarnation, LogIndex, MemberId } from '../base/ids.ts';
import { isJoint, type Membership, type Seat, seatsOf, wasRemoved } from '../base/membership.ts';
import { readMembershipRecord } from '../base/membership-codec.ts';
import type { Voters } from './quorum.ts';

export interface Enacted {
  readonly index: LogIndex;
  readonly membership: Membership;
}

export class Members {
  readonly self: Seat;
  /** Oldest first, never empty. Changes are serialized, so all but the newest are committed. */
  #enacted: Enacted[];
  #inForce: Enacted;
  #voters: Voters = { incoming: [], outgoing: [] };
  #seats = new Map<MemberId, Incarnation>();
  #others: readonly Seat[] = [];

  constructor(self: Seat, first: Enacted) {
    this.self = self;
    this.#enacted = [first];
    this.#inForce = first;
    this.#derive();
  }

  get membership(): Membership {
    return this.#inForce.membership;
  }

  /** Log index of the effective membership. */
  get index(): LogIndex {
    return this.#inForce.index;
  }

  get isJoint(): boolean {
    return this.#voters.outgoing.length > 0;
  }

  get voters(): Voters {
    return this.#voters;
  }

  /** All voters and learners except this member. */
  get others(): readonly Seat[] {
    return this.#others;
  }

  get isVoter(): boolean {
    return this.isSeat(this.self) && holdsVote(this.#inForce.membership, this.self);
  }

  isSeat({ id, incarnation }: Seat): boolean {
    return this.#seats.get(id) === incarnation;
  }

  /** Checks current members first as a fast path. */
  isRemoved(seat: Seat): boolean {
    return !this.isSeat(seat) && wasRemoved(this.#inForce.membership, seat);
  }

  /**
   * A voter remains electable until its removal commits. Its log may be the only one with that entry, in
   * which case no other member could win (thesis §4.2.2).
   */
  isElectable(commit: LogIndex): boolean {
    if (this.isVoter) return true;
    const before = this.#enacted.at(-2);
    return before !== undefined && this.index > commit && holdsVote(before.membership, this.self);
  }

  /** Ignores membership entries that the initial snapshot already covers. */
  enact({ index, payload }: Entry): void {
    if (index <= this.index) return;
    const { membership } = readMembershipRecord(new ByteReader(payload));
    this.#enacted.push({ index, membership });
    this.#derive();
  }

  truncateFrom(from: LogIndex): void {
    if (this.index < from) return;
    // The oldest membership is committed and cannot be truncated.
    while (this.#enacted.length > 1 && this.index >= from) {
      this.#enacted.pop();
      this.#derive();
    }
  }

  compactTo(base: LogIndex): void {
    const kept = this.#enacted.findLastIndex(({ index }) => index <= base);
    if (kept > 0) this.#enacted.splice(0, kept);
  }

  /** Called when a snapshot replaces the log. */
  replaceBy(first: Enacted): void {
    this.#enacted = [first];
    this.#derive();
  }

  #derive(): void {
    const newest = this.#enacted.at(-1);
    assert(newest !== undefined, 'membership history is empty');
    this.#inForce = newest;
    const { voters, outgoing } = newest.membership;
    this.#voters = { incoming: idsOf(voters), outgoing: isJoint(newest.membership) ? idsOf(outgoing) : [] };
    const seats = seatsOf(newest.membership);
    this.#seats = new Map(seats.map(({ id, incarnation }) => [id, incarnation]));
    this.#others = seats.filter(({ id }) => id !== this.self.id);
  }
}

function holdsVote({ voters, outgoing }: Membership, self: Seat): boolean {
  const isSelf = ({ id, incarnation }: Seat) => id === self.id && incarnation === self.incarnation;
  return voters.some(isSelf) || outgoing.some(isSelf);
}

function idsOf(seats: readonly Seat[]): readonly MemberId[] {
  return seats.map(({ id }) => id);
}
