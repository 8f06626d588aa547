/** A real ensemble under load and under faults; then everything heals, and every promise is looked at. */

import { type WorkloadProfile, type WorkloadRequest, workloadRequest } from '../../api/workload.ts';
import { createSupervisor } from '../../app/create-supervisor.ts';
import type { Supervisor } from '../../app/supervisor.ts';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { childProcessSpawn } from '../../supervisor/child-process-spawn.ts';
import type { Arena } from './arena.ts';
import { FaultBudget } from './budget.ts';
import type { FaultKind } from './faults.ts';
import { Nemesis } from './nemesis.ts';
import { type Availability, ServiceClock } from './service.ts';
import { listen, type Told } from './told.ts';
import { type Finding, verify } from './verify.ts';

/** Often enough that members that were away need snapshots. */
const snapshots = {
  everyEntries: 2_000,
  everyBytes: 16 * 1024 * 1024,
  kept: 3,
  logEntriesKept: 500,
};
/** The faults are the point, not the speed. */
const load: Partial<WorkloadRequest> = { clients: 16, operationsPerSecond: 300, deadlineMs: 5_000 };
const readyTimeoutMs = 20_000;
const never = new Promise<void>(() => undefined);
export interface ChaosOptions {
  readonly seed: string;
  readonly members: number;
  readonly durationMs: number;
  readonly kinds: readonly FaultKind[];
  /** Mean time between strikes. */
  readonly everyMs: number;
  /** What clients do meanwhile. */
  readonly profile?: WorkloadProfile;
  readonly dataFolder: string;
  readonly memberModule: string;
  readonly tell: (line: string) => void;
  /** Ends the faults before their time: what was promised so far is looked at all the same. */
  readonly calledOff?: Promise<void>;
  /** The ensemble runs: for who must end it at once. */
  readonly started?: (supervisor: Supervisor) => void;
}

export interface ChaosReport {
  readonly seed: string;
  readonly members: number;
  readonly seconds: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** Members whose files were damaged, by what came of it. */
  readonly damage: Readonly<Record<'unharmed' | 'repaired' | 'refusedAndReplaced', number>>;
  /** What the members told of themselves meanwhile, by kind. */
  readonly events: Readonly<Told>;
  readonly writes: { readonly acknowledged: number; readonly unknown: number; readonly refused: number };
  readonly operations: number;
  readonly availability: Availability;
  /** One for each promise. */
  readonly findings: readonly Finding[];
}

/** Founds an ensemble in `dataFolder`, which must be new, and ends it. */
export async function runChaos(options: ChaosOptions): Promise<ChaosReport> {
  const started = await createSupervisor({
    dataFolder: options.dataFolder,
    name: 'chaos',
    members: options.members,
    clientPortBase: 0,
    timing: null,
    settings: { snapshots },
    spawn: childProcessSpawn,
    memberModule: options.memberModule,
    drill: null,
  });
  if (!started.ok) throw new Error(`${started.error.what} ${started.error.meaning}`);
  options.started?.(started.value);
  try {
    return await rageAndVerify(options, started.value);
  } finally {
    await started.value.close();
  }
}

async function rageAndVerify(options: ChaosOptions, supervisor: Supervisor): Promise<ChaosReport> {
  const startedMs = performance.now();
  const random = createSeededRandom(options.seed);
  await supervisor.untilHealthy(readyTimeoutMs);
  const begun = await supervisor.workload.start(
    workloadRequest.parse({ ...load, seed: options.seed, profile: options.profile }),
  );
  if (!begun.ok) throw new Error(`${begun.error.what} ${begun.error.meaning}`);
  const clock = feel(supervisor);
  const { arena, complaints, damage } = createArena(supervisor, {
    tell: (line) => options.tell(`${((performance.now() - startedMs) / 1_000).toFixed(1)} s: ${line}`),
    clock,
  });
  const events = listen(arena);
  const { kinds, everyMs } = options;
  const nemesis = new Nemesis({ arena, random: random.fork('nemesis'), kinds, everyMs });
  await nemesis.rage(options.durationMs, options.calledOff ?? never);
  const availability = clock.availability();
  arena.tell('healing');
  const findings = await verify(arena, complaints);
  const { acknowledged, unknown, refused, reads } = supervisor.workload.view().totals;
  return {
    seed: options.seed,
    members: options.members,
    seconds: (performance.now() - startedMs) / 1_000,
    faults: nemesis.counts,
    damage,
    events,
    writes: { acknowledged, unknown, refused },
    operations: acknowledged + unknown + refused + reads,
    availability,
    findings,
  };
}

/** A clock that the workload's seconds go by. */
function feel(supervisor: Supervisor): ServiceClock {
  const clock = new ServiceClock(Date.now);
  let last = supervisor.workload.view().seconds.at(-1);
  supervisor.workload.onChange(() => {
    const second = supervisor.workload.view().seconds.at(-1);
    if (second !== undefined && second !== last) clock.felt(second);
    last = second;
  });
  return clock;
}

/** An arena, and what it is told, collected. */
function createArena(
  supervisor: Supervisor,
  { tell, clock }: { readonly tell: (line: string) => void; readonly clock: ServiceClock },
): {
  readonly arena: Arena;
  readonly complaints: readonly string[];
  readonly damage: ChaosReport['damage'];
} {
  const members = supervisor.view().members.map(({ id }) => id);
  const complaints: string[] = [];
  const damage = { unharmed: 0, repaired: 0, refusedAndReplaced: 0 };
  const arena: Arena = {
    supervisor,
    members,
    budget: new FaultBudget(members, (majority) => clock.majority(majority)),
    tell,
    complain: (what) => {
      tell(`NOT EXPECTED: ${what}`);
      complaints.push(what);
    },
    healed: (how) => {
      damage[how] += 1;
    },
  };
  return { arena, complaints, damage };
}
