/** Generates a way to break a local ensemble: its engine, size and settings, and one to three failures. */

import { type EngineName, engineNames } from '#api/engine/engines.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { availableFields, faultRefusal, kindUnavailableReason } from '#api/faults/fault-support.ts';
import { type Fault, type FaultKind, fault } from '#api/faults/faults.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { type Disaster, drawDisasters } from './disasters.ts';

/** What a user can do from a shell. The files are changed while the member runs, or after it was killed. */
const signals = ['SIGKILL', 'SIGSTOP', 'SIGTERM'] as const;
const fileDamage = [
  'deleteDirectory',
  'emptyDirectory',
  'deleteFile',
  'overwriteFile',
  'truncateFile',
] as const;

export type Breakage = { readonly target: string } & (
  | { readonly kind: 'fault'; readonly fault: Fault }
  | { readonly kind: 'signal'; readonly signal: (typeof signals)[number] }
  /** A signal to the process of the kazoo clients, which are resumed after `durationMs`. */
  | { readonly kind: 'freezeClients'; readonly durationMs: number }
  /** Single links of the target are cut, as in the console's matrix. */
  | { readonly kind: 'links'; readonly share: number; readonly isOneWay: boolean }
  | { readonly kind: 'files'; readonly damage: (typeof fileDamage)[number]; readonly isKilled: boolean }
);

export interface Scenario {
  readonly seed: string;
  readonly engine: EngineName;
  readonly members: number;
  /** Options of `muster up`. */
  readonly settings: readonly string[];
  readonly breakages: readonly Breakage[];
  /** The operator pastes the printed commands into a shell, instead of sending the API commands of the buttons. */
  readonly usesShell: boolean;
  /** Muster's workload runs beside the kazoo clients. */
  readonly hasWorkload: boolean;
  /** A further failure, which follows the first step of the repair. */
  readonly duringRepair: Breakage | null;
  /** How long the operator waits before the repair. The longer time lets sessions expire. */
  readonly delayMs: number;
  /** These follow the repair of the `breakages`, and each is repaired in turn. */
  readonly disasters: readonly Disaster[];
  /** The number of further clients, which only keep a session. */
  readonly crowd: number;
}

const targets = ['leader', 'leader', 'follower', 'follower', 'minority', 'majority', 'majority', 'all'];

/** The subtree that a load may delete. */
export const deletableTree = { path: '/orders', children: 40 };

const properties = [
  { name: 'tickTime', value: 5 },
  { name: 'initLimit', value: 'x' },
  { name: 'maxClientCnxns', value: 1 },
];

export function generateScenario(seed: string, only?: EngineName): Scenario {
  const random = createSeededRandom(seed);
  const drawn = random.pick([...engineNames, 'raft', 'paxos'] as const);
  const engine = only ?? drawn;
  const options = [
    ['--elections', 'manual'],
    ['--pre-vote', 'off'],
    ['--check-quorum', 'off'],
    ['--snapshot-every', '100'],
  ];
  const scenario = {
    seed,
    engine,
    members: random.pick([3, 3, 5]),
    settings: engine === 'zookeeper' ? [] : options.filter(() => random.chance(0.25)).flat(),
    breakages: Array.from({ length: random.between({ min: 1, max: 3 }) }, () => drawBreakage(random, engine)),
    usesShell: random.chance(0.5),
    hasWorkload: random.chance(0.5),
    duringRepair: random.chance(0.4) ? drawBreakage(random, engine) : null,
    delayMs: random.pick([0, 7_000]),
    disasters: [],
    crowd: 0,
  };
  return { ...scenario, breakages: [...scenario.breakages, ...drawOverlapping(random.fork('overlapping'))] };
}

/** Replaces the failures with disasters. A third of the scenarios keep one that damages no data. */
export function withDisasters(scenario: Scenario): Scenario {
  const random = createSeededRandom(scenario.seed).fork('disasters');
  const disasters = drawDisasters(random, scenario.engine);
  const signal = { kind: 'signal', target: random.pick(['leader', 'majority']), signal: 'SIGKILL' } as const;
  return {
    ...scenario,
    disasters,
    breakages: random.chance(0.33) ? [signal] : [],
    duringRepair: null,
    // The shell is outside the mount namespace of the small volume.
    usesShell: scenario.usesShell && !needsSmallVolume({ disasters }),
    crowd: random.chance(0.25) ? 300 : 0,
  };
}

export const needsSmallVolume = ({ disasters }: Pick<Scenario, 'disasters'>): boolean =>
  disasters.some(({ kind }) => kind === 'fullDisk');

/** A failure of the clients or of single links, while the earlier ones last. */
function drawOverlapping(random: SeededRandom): readonly Breakage[] {
  const target = random.pick(['leader', 'follower', 'minority']);
  const links = {
    kind: 'links',
    target,
    share: random.pick([0.5, 1]),
    isOneWay: random.chance(0.4),
  } as const;
  const freeze = { kind: 'freezeClients', target, durationMs: random.pick([1_000, 8_000]) } as const;
  return random.pick<readonly Breakage[]>([[], [links], [freeze], [links, freeze]]);
}

export function drawBreakage(random: SeededRandom, engine: EngineName): Breakage {
  const target = random.pick(targets);
  if (random.chance(0.1)) return { kind: 'signal', target, signal: random.pick(signals) };
  if (random.chance(0.2))
    return { kind: 'files', target, damage: random.pick(fileDamage), isKilled: random.chance(0.7) };
  const kinds = (Object.keys(faultCatalogue) as FaultKind[]).filter(
    (kind) => kindUnavailableReason(engine, kind) === null,
  );
  // These have the most variants, and the most ways to go wrong.
  const kind = random.pick([...kinds, 'deleteFiles', 'flipBits', 'misconfigure', 'misconfigure'] as const);
  for (;;) {
    const choices = availableFields(engine, kind).flatMap(({ name, choices: values }) =>
      values.length === 0 ? [] : [[name, random.pick(values)]],
    );
    const drawn: Record<string, unknown> = Object.fromEntries(choices);
    const parsed = fault.parse({
      kind,
      ...drawn,
      ...(drawn['setting'] === 'property' && random.pick(properties)),
      ...(drawn['setting'] === 'systemProperty' && { name: 'jute.maxbuffer', value: 100 }),
      // A light load, because several runs share a machine.
      ...(kind === 'load' && { clients: 4, perSecond: 100, sizeBytes: 10_000 }),
      ...(drawn['mode'] === 'deleteTree' && { path: deletableTree.path }),
    });
    if (kind === 'client') return { kind: 'fault', target: '/witness/lock', fault: parsed };
    // A partition of all members from the others would cut no link.
    const isWhole = target === 'all' && kind === 'partition';
    if (faultRefusal(engine, parsed) === null)
      return { kind: 'fault', target: isWhole ? 'leader' : target, fault: parsed };
  }
}
