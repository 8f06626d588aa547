/** What a seed fixes before the first start, and the state that the events and the outage of a life share. */
import { createSeededRandom, type SeededRandom } from '../../../base/seeded-random.ts';
import type { Hosts } from '../repair/hosts.ts';
import type { Membership } from './membership.ts';

export interface Life {
  readonly hosts: Hosts;
  readonly members: Membership;
  readonly random: SeededRandom;
  /** The class path to which an upgrade switches. Null once that is done, or if the life has no upgrade. */
  upgrade: string | null;
  /** The znodes that were given `protectedAcl`. */
  readonly protectedPaths: Set<string>;
}

export function pick<const Item>(random: SeededRandom, items: readonly Item[]): Item {
  const item = items[random.below(items.length)];
  if (item === undefined) throw new Error('There is nothing to choose from');
  return item;
}

export function lifeSettings(seed: number) {
  const random = createSeededRandom(`settings ${seed}`);
  const release = pick(random, ['3.4.14', '3.5.9', '3.8.0-debian', '3.8.0-debian', '3.9.3', '3.9.3']);
  return {
    name: `life-${seed}`,
    seed,
    /** An older release is upgraded to Debian's, and Debian's to a newer one. */
    release,
    hasUpgrade: release !== '3.8.0-debian' && random.below(2) === 0,
    voters: pick(random, [3, 3, 3, 5]),
    usesReconfig: release !== '3.4.14' && random.below(2) === 0,
    snapshotsOften: random.below(2) === 0,
    hasLogVolume: random.below(3) === 0,
    events: 3 + random.below(2),
    namesRetired: random.below(3) > 0,
  };
}
export type LifeSettings = ReturnType<typeof lifeSettings>;
