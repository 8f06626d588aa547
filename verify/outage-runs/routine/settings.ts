/** The settings that a seed selects for a run of the printed routine. */
import { createSeededRandom } from '#base/seeded-random.ts';
import { pick } from '../lives/life.ts';

/** `unusedPackage` is Apache's archive beside Debian's package. On `sharedHost`, all servers run from one Kafka folder. */
const layouts = ['archive', 'debian', 'kafka', 'unusedPackage', 'sharedHost'] as const;

const outageNames = [
  'crashedFollower',
  'crashedLeader',
  'corruptRecord',
  'damagedLength',
  'longDown',
  'gap',
  'startedOnGap',
  'outdatedValues',
  'powerCut',
  'tornTail',
  'wipedDisks',
  'powerCutAndDeadHost',
  'deadHost',
  'exitsAgain',
  'staleQuorum',
  'corruptEverywhere',
] as const;

export type OutageName = (typeof outageNames)[number];
export type RoutineSettings = ReturnType<typeof routineSettings>;

const inTurn = <Item>(items: readonly [Item, ...Item[]], seed: number): Item =>
  items[seed % items.length] ?? items[0];

/** The numbers of layouts and outages have no common divisor, so 80 consecutive seeds have every pair. */
export function routineSettings(seed: number) {
  const random = createSeededRandom(`routine ${seed}`);
  const outage = inTurn(outageNames, seed);
  const drawn = inTurn(layouts, seed);
  const layout = drawn === 'sharedHost' && /deadHost/i.test(outage) ? 'kafka' : drawn;
  const release = pick(random, ['3.4.14', '3.5.9', '3.6.4', '3.8.4', '3.9.3']);
  return {
    name: `routine-${seed}`,
    seed,
    layout,
    outage,
    /** If a server is down in step 4, the operator runs `muster recover` instead of beginning again. */
    prefersMuster: Math.floor(seed / outageNames.length) % 2 === 1,
    release: layout === 'debian' ? '3.8.0-debian' : release,
    voters: random.chance(0.15) && outage !== 'staleQuorum' ? 5 : 3,
    shell: pick(random, ['bash', 'sh']),
    monitoring: pick(random, ['srvr', 'mntr', 'AdminServer']),
    features: (
      ['supervisor', 'nullValues', 'largeValue', 'imitations', 'multi', 'purged', 'writer'] as const
    ).filter((feature) => random.chance(feature === 'writer' ? 0.25 : 0.4)),
  };
}
