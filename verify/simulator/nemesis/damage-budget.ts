/**
 * Limits data loss to a minority of the voters, the most that the safety guarantees cover. A disk counts as
 * repaired once its member has restarted, finished log repair, persisted all committed entries and passed
 * verification.
 */
import type { MemberId } from '#base/ids.ts';
import { inspectWal } from '#engine/wal/offline/inspect.ts';
import { verifyWal } from '#engine/wal/offline/verify.ts';
import type { SimEnsemble } from '../ensemble.ts';
import type { SimMember } from '../member.ts';

interface Damage {
  /** The member's boot count when the damage occurred. */
  bootCount: number;
}

export class DamageBudget {
  readonly #damaged = new Map<MemberId, Damage>();
  readonly #ensemble: SimEnsemble;
  readonly #committed: () => number;
  /** Membership changes in progress. They can alter the size of a minority. */
  #changes = 0;

  constructor(ensemble: SimEnsemble, committed: () => number) {
    this.#ensemble = ensemble;
    this.#committed = committed;
  }

  allows(member: SimMember): boolean {
    if (this.#changes > 0 || this.#damaged.has(member.id) || member.state === 'refused') return false;
    this.releaseRepaired();
    const unstartable = this.#ensemble.members.filter(({ state }) => state === 'refused').length;
    const isMinorityOf = (size: number) => (this.#damaged.size + unstartable + 1) * 2 < size;
    // Check the committed membership first, because inspecting the logs is expensive.
    if (!isMinorityOf(this.#ensemble.membership.voters.length)) return false;
    // A change that the operator abandoned may still be in a log, and a membership applies before it is committed.
    const onDisk = this.#ensemble.currentMembers.flatMap(({ directory }) => {
      const inspected = inspectWal(directory.disk.inspect());
      const latest = inspected.ok ? inspected.value.membership : null;
      return latest !== null && latest.index > this.#committed() ? [latest.membership] : [];
    });
    const inMemory = this.#ensemble.currentMembers.flatMap(({ replica }) =>
      replica !== null && replica.status.membershipIndex > this.#committed()
        ? [replica.status.membership]
        : [],
    );
    const sizes = [this.#ensemble.membership, ...onDisk, ...inMemory].flatMap(({ voters, outgoing }) =>
      outgoing.length === 0 ? [voters.length] : [voters.length, outgoing.length],
    );
    return sizes.every(isMinorityOf);
  }

  /** Call this before damaging the disk. */
  markDamaged(member: SimMember): void {
    this.#damaged.set(member.id, { bootCount: member.bootCount });
    member.damaged = true;
  }

  markIntact(member: SimMember): void {
    this.#damaged.delete(member.id);
    member.damaged = false;
  }

  markReplaced(member: SimMember): void {
    this.#damaged.delete(member.id);
    member.damaged = false;
  }

  othersDamaged(except: MemberId | null): boolean {
    this.releaseRepaired();
    const unstartable = this.#ensemble.members.some(({ id, state }) => state === 'refused' && id !== except);
    return unstartable || [...this.#damaged.keys()].some((id) => id !== except);
  }

  /** Blocks new damage until the returned function is called. */
  startChange(): () => void {
    this.#changes += 1;
    let ended = false;
    return () => {
      if (!ended) this.#changes -= 1;
      ended = true;
    };
  }

  releaseRepaired(): void {
    for (const [id, { bootCount }] of this.#damaged) {
      const member = this.#ensemble.member(id);
      const status = member.replica?.status;
      if (status === undefined || member.bootCount <= bootCount || status.repairing) continue;
      if (member.faults.disk.sync !== 'honest' || status.persisted < this.#committed()) continue;
      // Damaged entries that a snapshot covers are not repaired; they remain until their segment is deleted.
      if (verifyWal(member.directory.disk.inspect()).isWhole) this.markIntact(member);
    }
  }
}
