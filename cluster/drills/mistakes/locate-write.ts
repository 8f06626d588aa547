/**
 * Follows one acknowledged write through a run: which members had it, and whether the service did.
 *
 * A zxid alone does not say what a member has, because a quorum of stale members continues with higher zxids, and an
 * empty one even reuses an epoch. A leadership has the write only if it acknowledged it, or if its leader had it when it
 * was elected. A member has what the leadership has that produced its last zxid. A member's data that changes between
 * two samples without a new zxid would break this, so `service/member-trail.ts` reads the files again after every change.
 */
import { epochOf } from '#api/history/log-ranges.ts';

export interface MemberSample {
  readonly id: number;
  readonly isRunning: boolean;
  /** It is a working part of the quorum. */
  readonly isWorking: boolean;
  /** The leadership under which it serves clients. */
  readonly serves: { readonly leader: number; readonly term: number } | null;
  /** Its last transaction: in memory while it runs, and on disk otherwise. 0 without data. */
  readonly zxid: number;
}

export interface TrailSample {
  /** On the run clock. */
  readonly atMs: number;
  readonly members: readonly MemberSample[];
}

export interface AcknowledgedWrite {
  readonly zxid: number;
  /** On the run clock. */
  readonly atMs: number;
}

export interface WriteLocation {
  readonly atMs: number;
  readonly holders: readonly number[];
  /** The members that serve clients without it, if no member serves it. */
  readonly servingWithout: readonly number[];
}

/** A leadership is sampled at most this long after it has acknowledged its first write. */
const sampleDelayMsMax = 2_000;

/** One location for each change, from the first sample in which a member has the write. */
export function locateWrite(
  write: AcknowledgedWrite,
  trail: readonly TrailSample[],
): readonly WriteLocation[] {
  const history = new WriteHistory(write);
  const locations = trail.map((sample) => history.advance(sample));
  const first = locations.findIndex(({ holders }) => holders.length > 0);
  const textOf = (it?: WriteLocation) => `${it?.holders} ${it?.servingWithout.length === 0}`;
  return first === -1
    ? []
    : locations.slice(first).filter((it, at, all) => textOf(it) !== textOf(all[at - 1]));
}

class WriteHistory {
  readonly #write: AcknowledgedWrite;
  /** Whether the latest leadership of each epoch has the write. */
  readonly #epochs = new Map<number, boolean>();
  /** The same for each zxid on the disk of a stopped member, whose files can return much later. */
  readonly #stored = new Map<number, boolean>();
  #previous = new Map<number, MemberSample & { readonly has: boolean }>();

  constructor(write: AcknowledgedWrite) {
    this.#write = write;
  }

  advance({ atMs, members }: TrailSample): WriteLocation {
    const ownEpoch = epochOf(this.#write.zxid);
    for (const { serves } of members) {
      if (serves === null || this.#isServing(serves)) continue;
      const hasAcknowledged = serves.term === ownEpoch && atMs <= this.#write.atMs + sampleDelayMsMax;
      this.#epochs.set(serves.term, hasAcknowledged || this.#previous.get(serves.leader)?.has === true);
    }
    const judged = members.map((member) => ({ ...member, has: this.#has(member) }));
    this.#previous = new Map(judged.map((member) => [member.id, member]));
    const serving = judged.filter(({ serves }) => serves !== null);
    const isServed = serving.some(({ serves }) => this.#epochs.get(serves?.term ?? 0));
    return {
      atMs,
      holders: judged.filter(({ has }) => has).map(({ id }) => id),
      servingWithout: isServed ? [] : serving.map(({ id }) => id),
    };
  }

  #isServing({ leader, term }: NonNullable<MemberSample['serves']>): boolean {
    return [...this.#previous.values()].some(
      ({ serves }) => serves?.leader === leader && serves.term === term,
    );
  }

  #has({ id, serves, zxid }: MemberSample): boolean {
    const previous = this.#previous.get(id);
    if (serves !== null) return zxid >= this.#write.zxid && this.#epochs.get(serves.term) === true;
    const byEpoch = zxid >= this.#write.zxid && this.#epochs.get(epochOf(zxid)) === true;
    const has = previous?.zxid === zxid ? previous.has : (this.#stored.get(zxid) ?? byEpoch);
    this.#stored.set(zxid, has);
    return has;
  }
}
