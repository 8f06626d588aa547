/** Runs a real ensemble under load and random faults, then heals it and checks the invariants. */

import { defaultEngine, type EmbeddedEngineName } from '#api/engine/engines.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { type WorkloadProfile, type WorkloadRequest, workloadRequest } from '#api/workload/workload.ts';
import { createSupervisor } from '#app/create-supervisor.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { type Availability, AvailabilityTracker } from './availability.ts';
import { FaultBudget } from './budget.ts';
import type { ChaosContext } from './context.ts';
import type { FaultKind } from './faults.ts';
import { Nemesis } from './nemesis.ts';
import { type InvariantResult, verify } from './verify.ts';

const countedKinds = [
  'memberBecameLeader',
  'leadershipTransferred',
  'logTruncated',
  'repairStarted',
  'repaired',
  'snapshotTaken',
  'snapshotInstalled',
  'compacted',
  'diskFull',
  'diskFailing',
  'diskRecovered',
  'changeFinished',
  'diverged',
  'fenced',
] as const satisfies readonly EnsembleEvent['kind'][];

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
  readonly engine?: EmbeddedEngineName;
  readonly seed: string;
  readonly members: number;
  readonly durationMs: number;
  readonly kinds: readonly FaultKind[];
  /** Mean time between faults. */
  readonly everyMs: number;
  readonly profile?: WorkloadProfile;
  readonly dataFolder: string;
  readonly memberModule: string;
  readonly log: (line: string) => void;
  /** Stops fault injection early. The invariants are still checked. */
  readonly aborted?: Promise<void>;
  /** Gives the caller the supervisor, for an immediate shutdown. */
  readonly onStarted?: (supervisor: Supervisor) => void;
}

export interface ChaosReport {
  readonly seed: string;
  readonly members: number;
  readonly seconds: number;
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** Number of file damage faults per outcome. */
  readonly damage: Readonly<Record<'unharmed' | 'repaired' | 'refusedAndReplaced', number>>;
  readonly events: Readonly<EventCounts>;
  readonly writes: { readonly acknowledged: number; readonly unknown: number; readonly refused: number };
  readonly operations: number;
  readonly availability: Availability;
  readonly findings: readonly InvariantResult[];
}

/** Bootstraps an ensemble in `dataFolder`, which must be new, and stops it afterwards. */
export async function runChaos(options: ChaosOptions): Promise<ChaosReport> {
  const started = await createSupervisor({
    dataFolder: options.dataFolder,
    engine: options.engine ?? defaultEngine,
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
  options.onStarted?.(started.value);
  try {
    return await injectAndVerify(options, started.value);
  } finally {
    await started.value.close();
  }
}

async function injectAndVerify(options: ChaosOptions, supervisor: Supervisor): Promise<ChaosReport> {
  const startedMs = performance.now();
  const random = createSeededRandom(options.seed);
  await supervisor.untilHealthy(readyTimeoutMs);
  const started = await supervisor.workload.start(
    workloadRequest.parse({ ...load, seed: options.seed, profile: options.profile }),
  );
  if (!started.ok) throw new Error(`${started.error.what} ${started.error.meaning}`);
  const tracker = trackAvailability(supervisor);
  const { context, problems, damage } = createContext(supervisor, {
    log: (line) => options.log(`${((performance.now() - startedMs) / 1_000).toFixed(1)} s: ${line}`),
    tracker,
  });
  const events = countEvents(context);
  const { kinds, everyMs } = options;
  const nemesis = new Nemesis({ context, random: random.fork('nemesis'), kinds, everyMs });
  await nemesis.run(options.durationMs, options.aborted ?? never);
  const availability = tracker.availability();
  context.log('healing');
  const findings = await verify(context, problems);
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

function trackAvailability(supervisor: Supervisor): AvailabilityTracker {
  const tracker = new AvailabilityTracker(Date.now);
  let last = supervisor.workload.view().seconds.at(-1);
  supervisor.workload.onChange(() => {
    const second = supervisor.workload.view().seconds.at(-1);
    if (second !== undefined && second !== last) tracker.recordSecond(second);
    last = second;
  });
  return tracker;
}

function createContext(
  supervisor: Supervisor,
  { log, tracker }: { readonly log: (line: string) => void; readonly tracker: AvailabilityTracker },
): {
  readonly context: ChaosContext;
  readonly problems: readonly string[];
  readonly damage: ChaosReport['damage'];
} {
  const members = supervisor.view().members.map(({ id }) => id);
  const problems: string[] = [];
  const damage = { unharmed: 0, repaired: 0, refusedAndReplaced: 0 };
  const context: ChaosContext = {
    supervisor,
    members,
    budget: new FaultBudget(members, (majority) => tracker.setQuorumState(majority)),
    log,
    reportProblem: (message) => {
      log(`UNEXPECTED: ${message}`);
      problems.push(message);
    },
    recordDamage: (outcome) => {
      damage[outcome] += 1;
    },
  };
  return { context, problems, damage };
}

type EventCounts = Record<(typeof countedKinds)[number], number>;

/** Counts member events during a chaos run and reports those that no fault explains. */
function countEvents(context: ChaosContext): Readonly<EventCounts> {
  const counts = Object.fromEntries(countedKinds.map((kind) => [kind, 0])) as EventCounts;
  context.supervisor.onEvent(({ kind, member, facts }) => {
    const counted = countedKinds.find((candidate) => candidate === kind);
    if (counted !== undefined) counts[counted] += 1;
    const isAffected = member !== null && context.budget.affected.has(member);
    if (kind === 'diverged' || kind === 'fenced' || (kind === 'memberCrashed' && !isAffected))
      context.reportProblem(`${kind} ${member ?? ''}: ${JSON.stringify(facts)}`);
  });
  return counts;
}
