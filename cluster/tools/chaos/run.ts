/** Runs a real ensemble under load and random faults, then heals it and checks the invariants. */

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

/** Frequent compaction forces lagging members to install snapshots. */
const snapshots = {
  everyEntries: 2_000,
  everyBytes: 16 * 1024 * 1024,
  kept: 3,
  logEntriesKept: 500,
};
/** A light load, because throughput is not under test. */
const load: Partial<WorkloadRequest> = { clients: 16, operationsPerSecond: 300, deadlineMs: 5_000 };
const readyTimeoutMs = 20_000;
const never = new Promise<void>(() => undefined);
export interface ChaosOptions {
  readonly seed: string;
  readonly members: number;
  readonly durationMs: number;
  readonly kinds: readonly FaultKind[];
  /** Mean time between faults. */
  readonly everyMs: number;
  readonly profile?: WorkloadProfile;
  readonly dataFolder: string;
  readonly memberModule: string;
  readonly tell: (line: string) => void;
  /** Stops fault injection early. The invariants are still checked. */
  readonly calledOff?: Promise<void>;
  /** Gives the caller the supervisor, for an immediate shutdown. */
  readonly started?: (supervisor: Supervisor) => void;
}

export interface ChaosReport {
  readonly seed: string;
  readonly members: number;
  readonly seconds: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** Number of file damage faults per outcome. */
  readonly damage: Readonly<Record<'unharmed' | 'repaired' | 'refusedAndReplaced', number>>;
  readonly events: Readonly<Told>;
  readonly writes: { readonly acknowledged: number; readonly unknown: number; readonly refused: number };
  readonly operations: number;
  readonly availability: Availability;
  readonly findings: readonly Finding[];
}

/** Bootstraps an ensemble in `dataFolder`, which must be new, and stops it afterwards. */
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
      tell(`UNEXPECTED: ${what}`);
      complaints.push(what);
    },
    healed: (how) => {
      damage[how] += 1;
    },
  };
  return { arena, complaints, damage };
}
