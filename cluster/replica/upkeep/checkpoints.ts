/**
 * Detects state machine divergence (see etcd #13766). Members exchange store digests every 1,000 entries and
 * when idle. A member whose digest differs from a majority of the voters has diverged.
 */
import type { Incarnation, LogIndex, MemberId, Zxid } from '../../base/ids.ts';
import { type Membership, type Seat, seatOf } from '../../base/membership.ts';
import type { DigestFacts } from '../../zk/admin/server-facts.ts';
import type { PeerMessageOf } from '../peers/peer-message.ts';

const everyEntries = 1_000;
/** Ticks without a new entry before the leader starts a comparison. */
const idleTicks = 100;
/** Checkpoints retained for comparison. Only members that are catching up lag further. */
const indexesMax = 16;

export interface Checkpoint {
  readonly index: LogIndex;
  readonly digest: string;
}

/** Matches ZooKeeper's `DataTree.DIGEST_LOG_LIMIT`. */
const historyMax = 1_024;

interface DigestedStore {
  readonly zxid: Zxid;
  readonly appliedIndex: LogIndex;
  readonly membership: Membership;
  digest(): string;
}

export interface CheckpointsOptions {
  readonly self: Seat;
  readonly store: DigestedStore;
  readonly announce: (message: PeerMessageOf<'digest'>) => void;
  /** Called once per diverged incarnation. */
  readonly diverged: (member: MemberId, index: LogIndex) => void;
}

interface Told {
  readonly seat: Seat;
  readonly digest: string;
}

export class Checkpoints {
  readonly #self: Seat;
  readonly #store: DigestedStore;
  readonly #announce: CheckpointsOptions['announce'];
  readonly #tellDiverged: CheckpointsOptions['diverged'];
  /** Oldest index first. */
  readonly #told = new Map<LogIndex, Map<MemberId, Told>>();
  /** Incarnations already reported as diverged. */
  readonly #diverged = new Map<MemberId, Incarnation>();
  #newest: Checkpoint | null = null;
  readonly #history: DigestFacts[] = [];
  /**
   * False after installing a snapshot: the copy agrees with its source even if both are wrong, so it must not
   * count towards a majority. True again once a majority of voters confirms it independently.
   */
  #isWitness = true;
  #idleTicks = 0;

  constructor(options: CheckpointsOptions) {
    this.#self = options.self;
    this.#store = options.store;
    this.#announce = options.announce;
    this.#tellDiverged = options.diverged;
  }

  get newest(): Checkpoint | null {
    return this.#newest;
  }

  /** Oldest first. */
  get history(): readonly DigestFacts[] {
    return this.#history;
  }

  applied(index: LogIndex): void {
    this.#idleTicks = 0;
    if (index % everyEntries === 0) this.#take();
  }

  replaced(): void {
    this.#told.clear();
    this.#isWitness = false;
    this.#diverged.delete(this.#self.id);
    this.#idleTicks = 0;
  }

  tick(role: 'leader' | 'other'): void {
    this.#idleTicks += 1;
    if (role === 'leader' && this.#idleTicks === idleTicks && this.#store.appliedIndex > 0) this.#take();
  }

  told(from: Seat, { index, digest }: Checkpoint): void {
    if (from.id === this.#self.id || !this.#isSeated(from)) return;
    this.#remember(index, { seat: from, digest });
    if (index === this.#store.appliedIndex && this.#newest?.index !== index) this.#take();
    this.#judge(index);
  }

  #take(): void {
    const index = this.#store.appliedIndex;
    const digest = this.#store.digest();
    this.#newest = { index, digest };
    this.#history.push({ zxid: this.#store.zxid, digest });
    if (this.#history.length > historyMax) this.#history.shift();
    this.#remember(index, { seat: this.#self, digest });
    if (this.#isWitness) this.#announce({ kind: 'digest', index, digest });
    this.#judge(index);
  }

  #remember(index: LogIndex, told: Told): void {
    const known = this.#told.get(index);
    if (known !== undefined) {
      known.set(told.seat.id, told);
      return;
    }
    this.#told.set(index, new Map([[told.seat.id, told]]));
    const oldest = this.#told.keys().next();
    if (this.#told.size > indexesMax && oldest.done !== true) this.#told.delete(oldest.value);
  }

  /** The digest of a replaced incarnation says nothing about its successor. */
  #isSeated({ id, incarnation }: Seat): boolean {
    return seatOf(this.#store.membership, id)?.incarnation === incarnation;
  }

  #judge(index: LogIndex): void {
    const everyone = [...(this.#told.get(index)?.values() ?? [])];
    const told = everyone.filter(({ seat }) => seat.id === this.#self.id || this.#isSeated(seat));
    if (told.length < 2) return;
    const witnesses = told.filter(({ seat }) => this.#isWitness || seat.id !== this.#self.id);
    const agreed = majorityDigest(this.#store.membership, witnesses);
    if (agreed === null) return;
    if (!this.#isWitness && told.some(({ seat, digest }) => seat.id === this.#self.id && digest === agreed)) {
      this.#isWitness = true;
      this.#announce({ kind: 'digest', index, digest: agreed });
    }
    for (const { seat, digest } of told) {
      if (digest === agreed || this.#diverged.get(seat.id) === seat.incarnation) continue;
      this.#diverged.set(seat.id, seat.incarnation);
      this.#tellDiverged(seat.id, index);
    }
  }
}

function majorityDigest({ voters }: Membership, witnesses: readonly Told[]): string | null {
  const counts = new Map<string, number>();
  for (const { seat, digest } of witnesses) {
    if (!voters.some(({ id }) => id === seat.id)) continue;
    const count = (counts.get(digest) ?? 0) + 1;
    if (count > voters.length / 2) return digest;
    counts.set(digest, count);
  }
  return null;
}
