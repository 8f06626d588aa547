/** What a seed fixes before the first start, and the state that the events and the outage of a life share. */
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import type { Hosts } from '../repair/hosts.ts';
import type { Membership } from './membership.ts';

export interface Remedy {
  readonly name: string;
  /** Matches the request in the last lines of the command's output. */
  readonly request: RegExp;
  apply(lastLines: string): unknown;
}

export interface Life {
  readonly hosts: Hosts;
  readonly members: Membership;
  readonly random: SeededRandom;
  /** The class path to which an upgrade switches. Null once that is done, or if the life has no upgrade. */
  upgrade: string | null;
  /** The znodes that were given `protectedAcl`. */
  readonly protectedPaths: Set<string>;
  /** How the operator reaches a host: the variables before the command, and the source. */
  login: { readonly variables: string; sourceOf(host: number): string };
  /** What a person must do, if an ending of the command asks for it. */
  readonly remedies: Remedy[];
  /** The outage leaves a choice that only a person can make. */
  needsDecision: boolean;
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
    variesHosts: false,
    hasTextLogs: true,
  };
}

/** A short life on hosts that differ. It is run twice, the second time without any text log. */
export function variedSettings(seed: number): readonly LifeSettings[] {
  const settings = { ...lifeSettings(seed), events: seed % 4 === 0 ? 1 : 0, variesHosts: true };
  return [
    { ...settings, name: `varied-${seed}` },
    { ...settings, name: `varied-${seed}-without-logs`, hasTextLogs: false },
  ];
}

export type LifeSettings = ReturnType<typeof lifeSettings>;
