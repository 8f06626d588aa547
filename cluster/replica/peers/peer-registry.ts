/** Tracks current peers and removed members for components outside the consensus engine. */
import type { MemberId } from '../../base/ids.ts';
import { type Membership, type Seat, seatsOf, wasRemoved } from '../../base/membership.ts';
import type { Clock } from '../../ports/clock.ts';

/** Minimum interval between `removed` messages to the same member. */
const refusalPeriodMs = 500;

export class PeerRegistry {
  readonly #self: Seat;
  readonly #clock: Clock;
  /** Only committed removals count, because an uncommitted one can still be overwritten. */
  readonly #committed: () => Membership;
  /** Removed members according to the supervisor. */
  #recorded: readonly Seat[];
  #peers: readonly MemberId[] = [];
  #hasSeat = false;
  readonly #refusedMs = new Map<MemberId, number>();

  constructor(options: {
    readonly self: Seat;
    readonly removed: readonly Seat[];
    readonly clock: Clock;
    readonly committed: () => Membership;
  }) {
    this.#self = options.self;
    this.#recorded = options.removed;
    this.#clock = options.clock;
    this.#committed = options.committed;
  }

  /** All other voters and learners. */
  get peers(): readonly MemberId[] {
    return this.#peers;
  }

  changed(inForce: Membership): void {
    const seats = seatsOf(inForce);
    this.#hasSeat = seats.some((seat) => this.isSelf(seat));
    this.#peers = seats.map(({ id }) => id).filter((id) => id !== this.#self.id);
  }

  /** Whether this incarnation is a voter or learner. */
  get hasSeat(): boolean {
    return this.#hasSeat;
  }

  setRemoved(removed: readonly Seat[]): void {
    this.#recorded = removed;
  }

  wasRemoved(seat: Seat): boolean {
    const recorded = this.#recorded.some(
      ({ id, incarnation }) => id === seat.id && incarnation === seat.incarnation,
    );
    return recorded || wasRemoved(this.#committed(), seat);
  }

  get selfWasRemoved(): boolean {
    return this.wasRemoved(this.#self);
  }

  isSelf({ id, incarnation }: Seat): boolean {
    return id === this.#self.id && incarnation === this.#self.incarnation;
  }

  /** Returns true at most once per interval for each member. */
  refuseNow({ id }: Seat): boolean {
    const nowMs = this.#clock.monotonicMs();
    const before = this.#refusedMs.get(id);
    if (before !== undefined && nowMs - before < refusalPeriodMs) return false;
    this.#refusedMs.set(id, nowMs);
    return true;
  }
}
