/**
 * Limits which members may be affected at once. A quorum stays fault-free unless a fault is meant to cause an
 * outage. At most a minority of disks is ever damaged, because the durability guarantee depends on that.
 */
import { assert } from '../../base/assert.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';

export class FaultBudget {
  readonly #members: readonly number[];
  readonly #disturbed = new Set<number>();
  readonly #damaged = new Set<number>();

  readonly #told: (majority: 'undisturbed' | 'disturbed') => void;

  /** `onChange` reports after every change whether a fault-free quorum remains. */
  constructor(members: readonly number[], told: (majority: 'undisturbed' | 'disturbed') => void) {
    this.#members = members;
    this.#told = told;
  }

  get #minority(): number {
    return Math.floor((this.#members.length - 1) / 2);
  }

  /** Members with an active fault. */
  get disturbed(): ReadonlySet<number> {
    return this.#disturbed;
  }

  /**
   * Reserves `count` unaffected members. With 'spared', returns null if that would leave no quorum. With
   * 'risked', reserves as many as are available, and returns null only if there are none.
   */
  take(
    count: number,
    { random, majority }: { readonly random: SeededRandom; readonly majority: 'spared' | 'risked' },
  ): readonly number[] | null {
    const free = this.#members.filter((id) => !this.#disturbed.has(id));
    if (free.length === 0) return null;
    if (majority === 'spared' && this.#disturbed.size + count > this.#minority) return null;
    const taken: number[] = [];
    while (taken.length < Math.min(count, free.length))
      taken.push(random.pick(free.filter((id) => !taken.includes(id))));
    for (const id of taken) this.#disturbed.add(id);
    this.#tell();
    return taken;
  }

  /** Whether one more disk may be damaged. */
  get mayDamage(): boolean {
    return this.#damaged.size < this.#minority;
  }

  /** The member's disk counts as damaged until `markRepaired`. */
  damage(member: number): void {
    assert(this.mayDamage || this.#damaged.has(member), 'more than a minority of the disks would be damaged');
    this.#damaged.add(member);
  }

  repaired(member: number): void {
    this.#damaged.delete(member);
  }

  release(members: readonly number[]): void {
    for (const id of members) this.#disturbed.delete(id);
    this.#tell();
  }

  #tell(): void {
    this.#told(this.#disturbed.size > this.#minority ? 'disturbed' : 'undisturbed');
  }
}
