/** The faults of a chaos run, with their frequency, targets and duration. */

import type { ActionRequest } from '../../api/changes.ts';
import { crashPoint } from '../../api/faults.ts';
import type { SeededRandom } from '../../base/seeded-random.ts';
import type { Arena, Strike } from './arena.ts';
import { damage } from './damage.ts';
import { injected } from './inject.ts';
import { replaceMember } from './replace.ts';

export const faultKinds = [
  'kill',
  'blackout',
  'pause',
  'stop',
  'partition',
  'oneWay',
  'ring',
  'slowLinks',
  'flakyLinks',
  'brokenLinks',
  'clock',
  'crashPoint',
  'diskFull',
  'diskFailing',
  'diskSlow',
  'bitFlip',
  'tornTail',
  'lostSync',
  'replace',
  'transfer',
  'snapshot',
] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface Fault {
  /** Relative selection probability. */
  readonly weight: number;
  readonly victims: (random: SeededRandom, members: number) => number;
  /** Probability that the fault is allowed to cause quorum loss. */
  readonly risk: number;
  /**
   * Only one `links` fault runs at a time, because two can leave no quorum. `membership` changes are
   * serialized too. `disk` and `membership` faults together affect at most a minority.
   */
  readonly touches: 'process' | 'links' | 'disk' | 'membership';
  readonly lastsMs: { readonly min: number; readonly max: number };
  /** Injects the fault and returns a function that heals it. */
  readonly strike: (arena: Arena, strike: Strike) => Promise<() => Promise<void>>;
}

const one = (): number => 1;
const minority = (_: SeededRandom, members: number): number => Math.floor((members - 1) / 2);
const some = (random: SeededRandom, members: number): number =>
  random.between({ min: 1, max: Math.max(1, minority(random, members)) });

export const faults: Readonly<Record<FaultKind, Fault>> = {
  kill: {
    weight: 24,
    victims: one,
    risk: 0.15,
    touches: 'process',
    lastsMs: { min: 0, max: 1_500 },
    strike: injected(() => ({ kind: 'kill' })),
  },
  /** Kills all members at once, like a power failure. */
  blackout: {
    weight: 1,
    victims: (_, members) => members,
    risk: 1,
    touches: 'process',
    lastsMs: { min: 0, max: 500 },
    strike: injected(() => ({ kind: 'kill' })),
  },
  pause: {
    weight: 15,
    victims: some,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 100, max: 4_000 },
    strike: injected(() => ({ kind: 'pause' })),
  },
  stop: {
    weight: 6,
    victims: one,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 0, max: 2_000 },
    strike: injected(() => ({ kind: 'stop' })),
  },
  partition: {
    weight: 12,
    victims: some,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected(() => ({ kind: 'partition' })),
  },
  oneWay: {
    weight: 9,
    victims: one,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected((random) => ({ kind: 'cutOneWay', direction: random.pick(['to', 'from']) })),
  },
  /** Each member reaches only its two neighbours, so each sees a different majority. */
  ring: {
    weight: 3,
    victims: minority,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected(() => ({ kind: 'cutPartly' }), 'all'),
  },
  slowLinks: {
    weight: 5,
    victims: some,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected((random) => ({
      kind: 'delayLinks',
      delayMs: random.between({ min: 1, max: 300 }),
      jitterMs: random.below(100),
    })),
  },
  flakyLinks: {
    weight: 5,
    victims: some,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected((random) => ({
      kind: 'unreliableLinks',
      loss: random.below(40) / 100,
      duplicate: random.below(40) / 100,
      reorder: random.below(40) / 100,
    })),
  },
  brokenLinks: {
    weight: 4,
    victims: some,
    risk: 0,
    touches: 'links',
    lastsMs: { min: 300, max: 3_000 },
    strike: injected((random) => ({
      kind: 'breakConnections',
      how: random.pick(['reset', 'halfOpen']),
      everyMs: random.between({ min: 50, max: 1_000 }),
    })),
  },
  /** Correctness must not depend on wall-clock time. */
  clock: {
    weight: 5,
    victims: some,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected((random) => ({
      kind: 'skewClock',
      offsetMs: random.between({ min: -3_600_000, max: 3_600_000 }),
      rate: random.pick([0, 0.5, 1, 20]),
    })),
  },
  crashPoint: {
    weight: 6,
    victims: one,
    risk: 0.1,
    touches: 'process',
    lastsMs: { min: 300, max: 2_000 },
    strike: injected((random) => ({ kind: 'crashAt', point: random.pick(crashPoint.options) })),
  },
  diskFull: {
    weight: 9,
    victims: some,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 300, max: 4_000 },
    strike: injected((random) => ({ kind: 'writeErrors', freeBytes: random.below(64 * 1024) })),
  },
  diskFailing: {
    weight: 6,
    victims: one,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 100, max: 3_000 },
    strike: injected(() => ({ kind: 'writeErrors', how: 'failing' })),
  },
  diskSlow: {
    weight: 9,
    victims: some,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 500, max: 5_000 },
    strike: injected((random) => ({ kind: 'slowDisk', delayMs: random.between({ min: 5, max: 400 }) })),
  },
  bitFlip: {
    weight: 9,
    victims: one,
    risk: 0,
    touches: 'disk',
    lastsMs: { min: 0, max: 300 },
    strike: damage((random) => ({
      kind: 'flipBits',
      part: 'anywhere',
      bytes: random.pick([1, 1, 1, 3, 16]),
    })),
  },
  tornTail: {
    weight: 4,
    victims: one,
    risk: 0,
    touches: 'disk',
    lastsMs: { min: 0, max: 300 },
    strike: damage(() => ({ kind: 'tearTail' })),
  },
  lostSync: {
    weight: 4,
    victims: one,
    risk: 0,
    touches: 'disk',
    lastsMs: { min: 500, max: 2_000 },
    strike: damage(() => ({ kind: 'lieAboutSync', powerCutAfterMs: null })),
  },
  replace: {
    weight: 3,
    victims: one,
    risk: 0,
    touches: 'membership',
    lastsMs: { min: 0, max: 0 },
    strike: replace,
  },
  transfer: {
    weight: 9,
    victims: () => 0,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 0, max: 0 },
    strike: (arena) => ask(arena, { kind: 'transfer', to: null }),
  },
  snapshot: {
    weight: 3,
    victims: () => 0,
    risk: 0,
    touches: 'process',
    lastsMs: { min: 0, max: 0 },
    strike: (arena) => ask(arena, { kind: 'snapshot', member: null }),
  },
};

const nothingToMend = async (): Promise<void> => undefined;

async function replace(arena: Arena, { victims }: Strike): Promise<() => Promise<void>> {
  for (const id of victims) {
    arena.budget.damage(id);
    await replaceMember(arena, id);
    arena.budget.repaired(id);
  }
  return nothingToMend;
}

/** Concurrent faults may make the action fail, so a failure is only logged. */
async function ask(arena: Arena, request: ActionRequest): Promise<() => Promise<void>> {
  const done = await arena.supervisor.act(request);
  if (!done.ok) arena.tell(`${request.kind} failed: ${done.error.what}`);
  return nothingToMend;
}
