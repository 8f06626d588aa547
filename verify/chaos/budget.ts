/**
 * Limits which members may be affected at once. A quorum stays fault-free unless a fault is meant to cause an
 * outage. At most a minority of disks is ever damaged, because the durability guarantee depends on that.
 */
import { assert } from '#base/assert.ts';
import type { SeededRandom } from '#base/seeded-random.ts';

export class FaultBudget {
  readonly #members: readonly number[];
  readonly #affected = new Set<number>();
  readonly #damaged = new Set<number>();

  readonly #onChange: (majority: 'undisturbed' | 'disturbed') => void;

  /** `onChange` reports after every change whether a fault-free quorum remains. */
  constructor(members: readonly number[], onChange: (majority: 'undisturbed' | 'disturbed') => void) {
    this.#members = members;
    this.#onChange = onChange;
  }

  get #minority(): number {
    return Math.floor((this.#members.length - 1) / 2);
  }

  /** Members with an active fault. */
  get affected(): ReadonlySet<number> {
    return this.#affected;
  }

  /**
   * Reserves `count` unaffected members. With 'spared', returns null if that would leave no quorum. With
   * 'risked', reserves as many as are available, and returns null only if there are none.
   */
  reserve(
    count: number,
    { random, majority }: { readonly random: SeededRandom; readonly majority: 'spared' | 'risked' },
  ): readonly number[] | null {
    const free = this.#members.filter((id) => !this.#affected.has(id));
    if (free.length === 0) return null;
    if (majority === 'spared' && this.#affected.size + count > this.#minority) return null;
    const reserved: number[] = [];
    while (reserved.length < Math.min(count, free.length))
      reserved.push(random.pick(free.filter((id) => !reserved.includes(id))));
    for (const id of reserved) this.#affected.add(id);
    this.#notify();
    return reserved;
  }

  /** Whether one more disk may be damaged. */
  get mayDamage(): boolean {
    return this.#damaged.size < this.#minority;
  }

  /** The member's disk counts as damaged until `markRepaired`. */
  markDamaged(member: number): void {
    assert(this.mayDamage || this.#damaged.has(member), 'more than a minority of the disks would be damaged');
    this.#damaged.add(member);
  }

  markRepaired(member: number): void {
    this.#damaged.delete(member);
  }

  release(members: readonly number[]): void {
    for (const id of members) this.#affected.delete(id);
    this.#notify();
  }

  #notify(): void {
    this.#onChange(this.#affected.size > this.#minority ? 'disturbed' : 'undisturbed');
  }
}
