/** The faults of a chaos run, with their frequency, targets and duration. */

import type { ActionRequest } from '#api/ensemble/changes.ts';
import { crashPoint } from '#api/faults/definition/settings.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { ChaosContext, Injection } from './context.ts';
import { damageInjector } from './damage.ts';
import { injector } from './inject.ts';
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
  readonly victimCount: (random: SeededRandom, members: number) => number;
  /** Probability that the fault is allowed to cause quorum loss. */
  readonly quorumLossChance: number;
  /**
   * Only one `links` fault runs at a time, because two can leave no quorum. `membership` changes are
   * serialized too. `disk` and `membership` faults together affect at most a minority.
   */
  readonly scope: 'process' | 'links' | 'disk' | 'membership';
  readonly durationMs: { readonly min: number; readonly max: number };
  /** Injects the fault and returns a function that heals it. */
  readonly inject: (context: ChaosContext, injection: Injection) => Promise<() => Promise<void>>;
}

const oneMember = (): number => 1;
const minority = (_: SeededRandom, members: number): number => Math.floor((members - 1) / 2);
const upToMinority = (random: SeededRandom, members: number): number =>
  random.between({ min: 1, max: Math.max(1, minority(random, members)) });

export const faults: Readonly<Record<FaultKind, Fault>> = {
  kill: {
    weight: 24,
    victimCount: oneMember,
    quorumLossChance: 0.15,
    scope: 'process',
    durationMs: { min: 0, max: 1_500 },
    inject: injector(() => ({ kind: 'kill' })),
  },
  /** Kills all members at once, like a power failure. */
  blackout: {
    weight: 1,
    victimCount: (_, members) => members,
    quorumLossChance: 1,
    scope: 'process',
    durationMs: { min: 0, max: 500 },
    inject: injector(() => ({ kind: 'kill' })),
  },
  pause: {
    weight: 15,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 100, max: 4_000 },
    inject: injector(() => ({ kind: 'pause' })),
  },
  stop: {
    weight: 6,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 0, max: 2_000 },
    inject: injector(() => ({ kind: 'stop' })),
  },
  partition: {
    weight: 12,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 4_000 },
    inject: injector(() => ({ kind: 'partition' })),
  },
  oneWay: {
    weight: 9,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 4_000 },
    inject: injector((random) => ({
      kind: 'oneWayPartition',
      direction: random.pick(['to', 'from']),
    })),
  },
  /** Each member reaches only its two neighbours, so each sees a different majority. */
  ring: {
    weight: 3,
    victimCount: minority,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 4_000 },
    inject: injector(() => ({ kind: 'partialPartition' }), 'all'),
  },
  slowLinks: {
    weight: 5,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 4_000 },
    inject: injector((random) => ({
      kind: 'delayLinks',
      delayMs: random.between({ min: 1, max: 300 }),
      jitterMs: random.below(100),
    })),
  },
  flakyLinks: {
    weight: 5,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 4_000 },
    inject: injector((random) => ({
      kind: 'unreliableLinks',
      loss: random.below(40) / 100,
      duplicate: random.below(40) / 100,
      reorder: random.below(40) / 100,
    })),
  },
  brokenLinks: {
    weight: 4,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'links',
    durationMs: { min: 300, max: 3_000 },
    inject: injector((random) => ({
      kind: 'breakConnections',
      mode: random.pick(['reset', 'halfOpen']),
      everyMs: random.between({ min: 50, max: 1_000 }),
    })),
  },
  /** Correctness must not depend on wall-clock time. */
  clock: {
    weight: 5,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 300, max: 4_000 },
    inject: injector((random) => ({
      kind: 'skewClock',
      offsetMs: random.between({ min: -3_600_000, max: 3_600_000 }),
      rate: random.pick([0, 0.5, 1, 20]),
    })),
  },
  crashPoint: {
    weight: 6,
    victimCount: oneMember,
    quorumLossChance: 0.1,
    scope: 'process',
    durationMs: { min: 300, max: 2_000 },
    inject: injector((random) => ({ kind: 'crashAt', point: random.pick(crashPoint.options) })),
  },
  diskFull: {
    weight: 9,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 300, max: 4_000 },
    inject: injector((random) => ({ kind: 'writeErrors', freeBytes: random.below(64 * 1024) })),
  },
  diskFailing: {
    weight: 6,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 100, max: 3_000 },
    inject: injector(() => ({ kind: 'writeErrors', mode: 'failing' })),
  },
  diskSlow: {
    weight: 9,
    victimCount: upToMinority,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 500, max: 5_000 },
    inject: injector((random) => ({ kind: 'slowDisk', delayMs: random.between({ min: 5, max: 400 }) })),
  },
  bitFlip: {
    weight: 9,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'disk',
    durationMs: { min: 0, max: 300 },
    inject: damageInjector((random) => ({
      kind: 'flipBits',
      part: 'anywhere',
      bytes: random.pick([1, 1, 1, 3, 16]),
    })),
  },
  tornTail: {
    weight: 4,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'disk',
    durationMs: { min: 0, max: 300 },
    inject: damageInjector(() => ({ kind: 'tornWrite' })),
  },
  lostSync: {
    weight: 4,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'disk',
    durationMs: { min: 500, max: 2_000 },
    inject: damageInjector(() => ({ kind: 'ignoreFsync', powerCutAfterMs: null })),
  },
  replace: {
    weight: 3,
    victimCount: oneMember,
    quorumLossChance: 0,
    scope: 'membership',
    durationMs: { min: 0, max: 0 },
    inject: replace,
  },
  transfer: {
    weight: 9,
    victimCount: () => 0,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 0, max: 0 },
    inject: (context) => requestAction(context, { kind: 'transfer', to: null }),
  },
  snapshot: {
    weight: 3,
    victimCount: () => 0,
    quorumLossChance: 0,
    scope: 'process',
    durationMs: { min: 0, max: 0 },
    inject: (context) => requestAction(context, { kind: 'snapshot', member: null }),
  },
};

const nothingToHeal = async (): Promise<void> => undefined;

async function replace(context: ChaosContext, { victims }: Injection): Promise<() => Promise<void>> {
  for (const id of victims) {
    context.budget.markDamaged(id);
    await replaceMember(context, id);
    context.budget.markRepaired(id);
  }
  return nothingToHeal;
}

/** Concurrent faults may make the action fail, so a failure is only logged. */
async function requestAction(context: ChaosContext, request: ActionRequest): Promise<() => Promise<void>> {
  const result = await context.supervisor.runAction(request);
  if (!result.ok) context.log(`${request.kind} failed: ${result.error.what}`);
  return nothingToHeal;
}
