/** All simulated members of a run, including those that the operator adds. */
import { assert } from '#base/assert.ts';
import { type ClusterId, type MemberId, memberId } from '#base/ids.ts';
import { byId, type MemberIdentity, type Membership, memberIdentities } from '#base/membership.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { Replica } from '#engine/replica/replica.ts';
import { drawIdentity, makeDirectory } from './directory.ts';
import { type MemberOptions, SimMember } from './member.ts';

export class SimEnsemble {
  readonly #members = new Map<MemberId, SimMember>();
  #list: readonly SimMember[] = [];
  readonly #shared: Omit<MemberOptions, 'directory' | 'random'>;
  readonly #random: SeededRandom;
  readonly #membership: () => Membership;
  #directories = 0;

  constructor(
    size: number,
    shared: Omit<MemberOptions, 'directory' | 'random'>,
    { random, membership }: { readonly random: SeededRandom; readonly membership: () => Membership },
  ) {
    this.#membership = membership;
    this.#shared = shared;
    this.#random = random;
    const identities = Array.from({ length: size }, (_, i) => this.#drawIdentity(memberId(i + 1)));
    const voters = [...identities].sort(byId);
    const bootstrap: Membership = { voters, outgoing: [], learners: [], removed: [] };
    for (const identity of identities) this.#add(identity, bootstrap).start();
  }

  get cluster(): ClusterId {
    return this.#shared.cluster;
  }

  /** Includes members that were removed or not yet added. */
  get members(): readonly SimMember[] {
    return this.#list;
  }

  member(id: MemberId): SimMember {
    const member = this.#members.get(id);
    assert(member !== undefined, 'no such member', { id });
    return member;
  }

  /** The unpaused leader with the highest term, if any. */
  get leader(): { readonly member: SimMember; readonly replica: Replica } | null {
    let best: { readonly member: SimMember; readonly replica: Replica } | null = null;
    for (const member of this.#members.values()) {
      const { replica } = member;
      if (replica === null || member.paused || replica.status.role !== 'leader') continue;
      if (best === null || replica.status.term > best.replica.status.term) best = { member, replica };
    }
    return best;
  }

  /** The committed membership. */
  get membership(): Membership {
    return this.#membership();
  }

  /** The members whose current incarnation is in the committed membership. */
  get currentMembers(): readonly SimMember[] {
    const identities = memberIdentities(this.membership);
    return this.members.filter(({ identity }) =>
      identities.some(({ id, incarnation }) => id === identity.id && incarnation === identity.incarnation),
    );
  }

  /** Creates a stopped member with an empty data directory. Does not change the membership. */
  createMember(): SimMember {
    const id = memberId(Math.max(0, ...this.#members.keys()) + 1);
    return this.#add(this.#drawIdentity(id), null);
  }

  /** Gives the member an empty data directory with a new incarnation. */
  wipe(member: SimMember): void {
    member.replaceDirectory(this.#makeDirectory(this.#drawIdentity(member.id), null));
  }

  /** Summarizes all members for failure messages. */
  describe(): string {
    const current = this.currentMembers;
    return this.#list
      .map((member) => {
        const name = `${member.name}${current.includes(member) ? '' : ' (not in the membership)'}`;
        const { replica } = member;
        if (replica === null) return `${name} ${member.state}`;
        const { role, term, last, persisted, commit, applied, repairing } = replica.status;
        const position = { role, term, last, persisted, commit, applied, stored: replica.store.appliedIndex };
        const health = {
          repairing,
          fenced: replica.fenced,
          disk: replica.disk.kind,
          serving: replica.serving,
        };
        return `${name} ${JSON.stringify({ ...position, ...health })}`;
      })
      .join('; ');
  }

  #add(identity: MemberIdentity, bootstrap: Membership | null): SimMember {
    const random = this.#random.fork(`member ${identity.id}`);
    const member = new SimMember({
      ...this.#shared,
      directory: this.#makeDirectory(identity, bootstrap),
      random,
    });
    this.#members.set(identity.id, member);
    this.#list = [...this.#members.values()];
    return member;
  }

  #drawIdentity(id: MemberId): MemberIdentity {
    this.#directories += 1;
    return drawIdentity(id, this.#random.fork(`directory ${this.#directories}`));
  }

  #makeDirectory(identity: MemberIdentity, bootstrap: Membership | null) {
    return makeDirectory({
      identity,
      bootstrap,
      cluster: this.#shared.cluster,
      scheduler: this.#shared.scheduler,
      random: this.#random.fork(`disk ${identity.incarnation}`),
    });
  }
}
