/** Selects scenarios and releases, and runs each pair in a child process with its own namespaces. */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { assert } from '#base/assert.ts';
import { integerParser } from '#cli/shared/option-values.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { fetchJars } from '#control/drivers/java/maven.ts';
import { classArchive, Ensemble } from './ensemble.ts';
import { lifeSettings, variedSettings } from './lives/life.ts';
import { runLife } from './lives/run-life.ts';
import { isAtLeast, type Release, releases } from './releases.ts';
import { benchmarkCases } from './repair/benchmark.ts';
import { fixedCases, seededCase } from './repair/cases.ts';
import { lostWritesCase } from './repair/lost-writes.ts';
import { leaderCrashes, ordinaryCase } from './repair/ordinary.ts';
import { type RepairMode, repairModes, runRepair } from './repair/run-repair.ts';
import { type RestartTrials, runRestarts } from './restart/run-restarts.ts';
import { layouts, runTraced, type TracedTrials } from './restart/traced/run-traced.ts';
import { namedHost, sandboxHost } from './restart/traced/trial-hosts.ts';
import { runRoutine } from './routine/run-routine.ts';
import { routineSettings } from './routine/settings.ts';
import { namespaces, prepareSandbox } from './sandbox.ts';
import { appliesTo, runScenario, type Scenario } from './scenario.ts';

interface Arguments {
  readonly output: string;
  readonly only: string;
  readonly parallel: number;
  readonly restarts?: number;
  readonly divided?: true;
  readonly traced?: number;
  readonly layout?: (typeof layouts)[number];
  readonly changes: string;
  readonly repair?: true;
  readonly seeds?: number;
  readonly ordinary?: number;
  readonly lost?: number;
  readonly lives?: number;
  readonly varied?: number;
  readonly routine?: number;
  readonly bench?: true;
  readonly from: number;
  readonly with: RepairMode;
}

/** What the child process runs. Without a scenario, it creates the class archive that halves a JVM's start time. */
interface Job {
  readonly scenario: string | null;
  readonly release: string;
  readonly mode?: RepairMode;
  readonly restarts?: RestartTrials;
  readonly traced?: TracedTrials;
  readonly output: string;
  readonly mounts: Readonly<Record<'lib' | 'client' | 'cache', string>>;
}

const jobVariable = 'MUSTER_OUTAGE_JOB';

async function jarFolder(home: string, { jars }: Release): Promise<string> {
  if (jars === null) return '/usr/share/java';
  const folder = await fetchJars(home, jars);
  if (!folder.ok) throw new Error(`${folder.error.what} ${folder.error.meaning} ${folder.error.todo}`);
  return folder.value;
}

async function prepareRelease(release: Release, output: string): Promise<Job> {
  const home = stateFolder(hostContext());
  const cache = join(home, 'outages', release.name);
  mkdirSync(cache, { recursive: true });
  chmodSync(cache, 0o777);
  // The 3.4 client cannot connect on Java 14 or newer.
  const client = isAtLeast(release, '3.5') ? release : releases.find((other) => isAtLeast(other, '3.5'));
  const mounts = {
    lib: await jarFolder(home, release),
    client: await jarFolder(home, client ?? release),
    cache,
  };
  const job = { scenario: null, release: release.name, output, mounts };
  if (!existsSync(join(cache, 'classes.jsa')) && !(await spawnJob(job)))
    throw new Error(
      `ZooKeeper ${release.name} did not start. This tool needs root, Java 17, iproute2 and util-linux.`,
    );
  return job;
}

async function spawnJob(job: Job): Promise<boolean> {
  const child = spawn('unshare', [...namespaces, process.execPath, process.argv[1] ?? ''], {
    env: { ...process.env, [jobVariable]: JSON.stringify(job) },
    stdio: 'inherit',
  });
  const [code] = await once(child, 'exit');
  return code === 0;
}

const seededCases = new Map([
  ['seed', seededCase],
  ['ordinary', ordinaryCase],
  ['lost', lostWritesCase],
]);

function repairCase(name: string) {
  const [, kind = '', seed] = /^(\w+)-(\d+)$/.exec(name) ?? [];
  return (
    seededCases.get(kind)?.(Number(seed)) ??
    [...fixedCases, ...leaderCrashes, ...benchmarkCases].find((it) => it.name === name)
  );
}

const selectRepairs = ({
  repair,
  bench,
  seeds = 0,
  ordinary = 0,
  lost = 0,
  lives = 0,
  varied = 0,
  routine = 0,
  from,
}: Arguments) => [
  ...(repair ? [...fixedCases, ...leaderCrashes] : []),
  ...(bench ? benchmarkCases : []),
  ...Array.from({ length: seeds }, (_, index) => seededCase(from + index)),
  ...Array.from({ length: ordinary }, (_, index) => ordinaryCase(from + index)),
  ...Array.from({ length: lost }, (_, index) => lostWritesCase(from + index)),
  ...Array.from({ length: lives }, (_, index) => lifeSettings(from + index)),
  ...Array.from({ length: varied }, (_, index) => variedSettings(from + index)).flat(),
  ...Array.from({ length: routine }, (_, index) => routineSettings(from + index)),
];

async function runJob(job: Job, scenarios: readonly Scenario[]): Promise<void> {
  const release = releases.find(({ name }) => name === job.release);
  assert(release !== undefined, 'unknown release');
  prepareSandbox(job.mounts);
  if (job.restarts !== undefined) return runRestarts(release, job.restarts, job.output);
  if (job.traced !== undefined) {
    if (await runTraced(await sandboxHost(release), job.traced, job.output)) return;
    throw new Error('`muster doctor` said "yes" for a server that did not rejoin.');
  }
  const scenario = scenarios.find(({ name }) => name === job.scenario);
  if (scenario !== undefined) return runScenario(scenario, release, job.output);
  const seed = Number(/^(?:life|varied|routine)-(\d+)/.exec(job.scenario ?? '')?.[1] ?? 0);
  if (job.scenario === `routine-${seed}`) return runRoutine(routineSettings(seed), release, job.output);
  const life = [lifeSettings(seed), ...variedSettings(seed)].find(({ name }) => name === job.scenario);
  if (life !== undefined) return runLife(life, release, job.output);
  const repair = repairCase(job.scenario ?? '');
  if (repair !== undefined)
    return runRepair(repair, release, job.output, repair.judgeVerdict ? 'command' : (job.mode ?? 'plan'));
  const zk = new Ensemble(release, 3, 1);
  zk.setFlags([3], `-XX:ArchiveClassesAtExit=${classArchive}`);
  await zk.form();
  await zk.stop(3);
}

async function runRestartJobs(
  trials: Pick<Job, 'restarts' | 'traced'>,
  only: string,
  output: string,
): Promise<number> {
  const selected = releases.filter(({ name }) => new RegExp(only).test(name));
  if (selected.length === 0) throw new Error(`No release matches ${only}`);
  for (const release of selected)
    if (!(await spawnJob({ ...(await prepareRelease(release, output)), ...trials }))) return 1;
  return 0;
}

/** Debian's jars load others from outside the copy, so the sandbox uses Apache's. */
async function runTracedJobs(
  { from, layout, changes, only, output }: Arguments,
  count: number,
): Promise<number> {
  const traced = { seed: from, count, layouts: layout ? [layout] : layouts, changes };
  const target = process.env['MUSTER_TEST_TARGET'];
  if (!target) return runRestartJobs({ traced }, only || '3.9.3$', output);
  return (await runTraced(namedHost(target), traced, output)) ? 0 : 1;
}

const parseArguments = () =>
  new Command('outages')
    .description('Break Apache ZooKeeper servers and save the files that an operator would collect.')
    .requiredOption('--output <folder>', 'folder for the cases', (folder) => resolve(folder))
    .option('--only <pattern>', 'regular expression for SCENARIO-RELEASE, such as "diskFull.*3.9"', '')
    .option('--parallel <count>', 'number of parallel scenarios', integerParser({ min: 1, max: 50 }), 3)
    .option('--repair', 'instead, follow the repair plan in each fixed case and read every write back')
    .option('--seeds <count>', 'do that for seeded combinations of faults', integerParser({ min: 1 }))
    .option(
      '--ordinary <count>',
      'do that for seeded kills, pauses, partitions and reboots',
      integerParser({ min: 1 }),
    )
    .option(
      '--lost <count>',
      'run muster recover on seeded disks that go back, and check that it names each write that it leaves out',
      integerParser({ min: 1 }),
    )
    .option(
      '--lives <count>',
      'run muster recover on seeded lives: resizing, upgrades and restarts, and then an outage',
      integerParser({ min: 1 }),
    )
    .option(
      '--varied <count>',
      'run muster recover on seeded hosts and outages, each with and without text logs; needs sudo',
      integerParser({ min: 1 }),
    )
    .option('--routine <count>', 'follow the printed routine in seeded outages', integerParser({ min: 1 }))
    .option('--bench', 'time muster recover, doctor and restart against the same work by hand')
    .option(
      '--restarts <count>',
      'test muster doctor on seeded changes; 0 tests muster restart',
      integerParser({ min: 0 }),
    )
    .option('--divided', 'with --restarts: divide seeded rolling restarts into several commands')
    .option(
      '--traced <count>',
      'test muster doctor on changes to the files that a traced start reads',
      integerParser({ min: 1 }),
    )
    .addOption(
      new Option('--layout <layout>', 'with --traced, only this way to start a server').choices(layouts),
    )
    .option('--changes <pattern>', 'with --traced, regular expression for "PATH CHANGE"', '')
    .option('--from <seed>', 'the first seed', integerParser({ min: 0 }), randomInt(900_000_000))
    .addOption(
      new Option('--with <way>', 'the printed plan, muster recover, or that command killed in each phase')
        .choices(repairModes)
        .default('plan'),
    )
    .parse()
    .opts<Arguments>();

/** Returns the exit code. */
export async function runOutages(scenarios: readonly Scenario[]): Promise<number> {
  const job = process.env[jobVariable];
  if (job !== undefined) return runJob(JSON.parse(job), scenarios).then(() => 0);
  const options = parseArguments();
  if (options.traced !== undefined) return runTracedJobs(options, options.traced);
  const { output, only, parallel, restarts, from, with: mode } = options;
  if (restarts !== undefined) {
    const trials = { seed: from, count: restarts, isDivided: options.divided === true };
    return runRestartJobs({ restarts: trials }, only || 'debian', output);
  }
  const repairs = selectRepairs(options);
  const queue: Job[] = [];
  for (const release of releases) {
    const applicable =
      repairs.length > 0
        ? repairs.filter((it) => (it.release ?? '3.8.0-debian') === release.name)
        : scenarios.filter((scenario) => appliesTo(scenario, release));
    const selected = applicable.filter(({ name }) => new RegExp(only).test(`${name}-${release.name}`));
    if (selected.length === 0) continue;
    const prepared = await prepareRelease(release, output);
    queue.push(...selected.map(({ name }) => ({ ...prepared, scenario: name, mode })));
  }
  if (queue.length === 0) throw new Error(`No scenario matches ${only}`);
  // The releases alternate, so that an interrupted run has still tried each of them.
  const position = ({ scenario }: Job) => repairs.findIndex(({ name }) => name === scenario);
  queue.sort((a, b) => position(a) - position(b));
  const counts = new Map<string, number>();
  const work = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const isDone = await spawnJob(next);
      const { outcome, detail }: { outcome: string; detail: string } =
        isDone && repairs.length > 0
          ? JSON.parse(readFileSync(join(output, next.scenario ?? '', 'result.json'), 'utf8'))
          : { outcome: isDone ? 'saved' : 'FAILED', detail: '' };
      console.log(`${outcome.padEnd(7)} ${next.scenario}-${next.release} ${detail}`.trimEnd());
      counts.set(outcome, (counts.get(outcome) ?? 0) + 1);
    }
  };
  await Promise.all(Array.from({ length: parallel }, work));
  console.log([...counts].map(([outcome, count]) => `${count} ${outcome}`).join(', '));
  return [...counts.keys()].every((outcome) => ['saved', 'service', 'stopped'].includes(outcome)) ? 0 : 1;
}
