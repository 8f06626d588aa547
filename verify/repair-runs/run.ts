/** Breaks an ensemble, takes only the steps that Muster offers, and compares the accounts with what really happened. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { DataChange, FailureAccount } from '#api/history/accounts.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { shellQuote } from '#base/command-text.ts';
import { majorityOf } from '#base/majority.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createPart, createZkClient } from '#client/client.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { Books, createBooks } from './books.ts';
import { breakEnsemble } from './break-ensemble.ts';
import { compareLosses, FactWatch, openingText } from './compare-account.ts';
import { measureCatchUp } from './compare-catch-up.ts';
import { compareClients } from './compare-clients.ts';
import { compareCounts } from './compare-counts.ts';
import { compareLanes } from './compare-lanes.ts';
import { applyDisaster } from './disasters.ts';
import { type Breakage, deletableTree, needsSmallVolume, type Scenario } from './scenario.ts';
import { startWitnesses, type WitnessEvent, type Witnesses } from './witnesses.ts';

const repairTimeoutMs = 240_000;
const stepsMax = 30;
/** The ensemble must stay healthy, and without a step, for this long. */
const stableMs = 2_500;
/** How long the operator waits for the autopilot to decide on a step, and to take one that it has announced. */
const undecidedMsMax = 10_000;
const announcedMsMax = 90_000;

export interface RunOptions {
  /** An empty folder, which becomes MUSTER_HOME. */
  readonly folder: string;
  /** The built `muster.js`. */
  readonly program: string;
  readonly log: (line: string) => void;
  /** The autopilot is on, and the operator takes only the steps that it leaves. */
  readonly hasAutopilot?: boolean;
  /** Replaces the operator, for example with one who presses buttons. Receives the address of the console. */
  readonly takeStep?: (step: NextStep, address: string) => Promise<void>;
}

interface Run extends RunOptions {
  readonly scenario: Scenario;
  readonly client: ConsoleClient;
  readonly address: string;
  /** The file that fills the small volume. */
  readonly filler: string;
}

/** Throws if a step fails, the ensemble does not become healthy, or an account is wrong. */
export async function runRepair(scenario: Scenario, options: RunOptions): Promise<void> {
  const { engine, members, settings } = scenario;
  const data = join(options.folder, 'volume', 'data');
  const flags = ['--no-open', '--json', '--client-port', '0', '--data', data];
  const args = [options.program, 'up', ...flags, '--engine', engine, '--members', `${members}`, ...settings];
  const env = { ...process.env, MUSTER_HOME: options.folder };
  const [file = '', ...rest] = [
    ...(needsSmallVolume(scenario) ? onSmallVolume(dirname(data)) : []),
    process.execPath,
    ...args,
  ];
  const instance = spawn(file, rest, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(instance, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface(instance.stdout), 'line'), exited]);
    const address: string = JSON.parse(line).console;
    const filler = `/proc/${instance.pid}/root${dirname(data)}/filler`;
    const [url = '', token = ''] = address.split('#token=');
    const connected = await connectConsole({ url, token, connectTimeoutMs: 20_000 });
    if (!connected.ok) throw new Error(connected.error.why);
    await breakAndRepair({ ...options, scenario, address, filler, client: connected.value }).finally(() =>
      connected.value.close(),
    );
  } finally {
    instance.kill('SIGTERM');
    await exited;
  }
}

/** The beginning of a command that runs in a mount namespace of its own, with 200 MiB at `folder`. */
function onSmallVolume(folder: string): readonly string[] {
  const script = 'mkdir "$0" && mount -t tmpfs -o size=200m volume "$0" && exec "$@"';
  return ['unshare', '--map-root-user', '--mount', 'sh', '-c', script, folder];
}

async function send<Name extends CommandName>(
  { client }: Run,
  name: Name,
  input: CommandInput<Name>,
): Promise<CommandOutput<Name>> {
  const result = await client.command(name, input);
  if (!result.ok) throw new Error(`${name} failed: ${result.error.what}`);
  return result.value;
}

async function breakAndRepair(run: Run): Promise<void> {
  const { scenario, log } = run;
  await repair({ ...run, log: () => undefined }, { holdMs: 0 });
  if (scenario.breakages.some((it) => it.kind === 'fault' && it.fault.kind === 'startRemovedMember')) {
    await send(run, 'change.start', { change: { kind: 'replace', member: 2 } });
    await repair({ ...run, log: () => undefined }, { holdMs: 0 });
  }
  if (scenario.hasWorkload)
    await send(run, 'workload.start', workloadRequest.parse({ clients: 3, operationsPerSecond: 30 }));
  const { connect, members } = await send(run, 'ensemble.read', {});
  await createTrees(connect);
  const crowd = scenario.crowd === 0 ? null : await startWitnesses(connect, { crowd: scenario.crowd });
  const witnesses = await startWitnesses(connect);
  const books = new Books(witnesses.events, log);
  const stopWatching = watchFacts(run);
  if (run.hasAutopilot) await send(run, 'autopilot.set', { policy: null, on: true });
  const mayLoseData = await applyFailures(run, { witnesses, books }).catch(async (failure: unknown) => {
    for (const stopped of await Promise.allSettled([witnesses.stop(), crowd?.stop(), stopWatching()]))
      if (stopped.status === 'rejected') log(String(stopped.reason));
    throw failure;
  });
  const [record, crowdRecord = [], facts] = await Promise.all([
    witnesses.stop(),
    crowd?.stop(),
    stopWatching(),
  ]);
  if (books.problems.length > 0) throw new Error(books.problems.join('; '));
  await checkAccounts(run, {
    mayLoseData,
    record,
    crowdRecord,
    onceLost: books.onceLost,
    members,
    freezes: witnesses.freezes,
  });
  log(`${facts.count - facts.problems.size} of ${facts.count} facts have stayed in the accounts`);
  if (facts.problems.size > 0) throw new Error([...facts.problems].join('; '));
}

/** Applies and repairs each failure. Returns whether acknowledged writes may have been lost. */
async function applyFailures(
  run: Run,
  { witnesses, books }: { readonly witnesses: Witnesses; readonly books: Books },
): Promise<boolean> {
  const { scenario, log } = run;
  const random = createSeededRandom(scenario.seed).fork('breakages');
  let damaged = 0;
  const apply = async (breakage: Breakage) => {
    const { isApplied, what } = await breakEnsemble(run.client, { breakage, random, witnesses });
    log(what);
    if (isApplied && damagesData(breakage)) damaged += /leader|follower/.test(breakage.target) ? 1 : 2;
    if (isApplied && damagesData(breakage) && /majority|all/.test(breakage.target))
      damaged += scenario.members;
    await sleep(random.pick([200, 1_500, 3_000]));
  };
  await send(run, 'backup.take', { to: null });
  await sleep(1_000);
  for (const breakage of scenario.breakages) await apply(breakage);
  if (scenario.breakages.length > 0) await sleep(scenario.delayMs);
  const afterFirstStep = async () => {
    if (scenario.duringRepair !== null) await apply(scenario.duringRepair);
  };
  const taken = [...(await repair(run, { holdMs: stableMs, books, afterFirstStep }))];
  for (const disaster of scenario.disasters) {
    log(`${JSON.stringify(disaster)} with ${scenario.crowd} further clients`);
    await books.settle((await send(run, 'ensemble.read', {})).connect);
    const { withoutBooking } = witnesses;
    await applyDisaster(disaster, {
      send: (name, input) => send(run, name, input),
      books,
      withoutBooking,
      filler: run.filler,
    });
    const choice = disaster.kind === 'loseDisks' ? disaster.choice : 0;
    const steps = await repair(run, { holdMs: stableMs, books, choice });
    if (disaster.kind !== 'loseDisks' && steps.some(({ preview }) => preview.length > 0))
      throw new Error('a step that can lose data was offered although every disk was intact');
    taken.push(...steps);
  }
  const isRestored = scenario.disasters.some(({ kind }) => kind === 'restore');
  return (
    isRestored || damaged >= majorityOf(scenario.members) || taken.some(({ preview }) => preview.length > 0)
  );
}

/** Reads the accounts as the console does, until the result is called. */
function watchFacts(run: Run): () => Promise<FactWatch> {
  const watch = new FactWatch();
  let isStopped = false;
  const reading = (async () => {
    for (; !isStopped; await sleep(500))
      watch.add(await send(run, 'account.list', { run: null }), Date.now());
  })();
  // The caller receives a failure when it stops the watch.
  const settled = Promise.allSettled([reading]);
  return async () => {
    isStopped = true;
    await settled;
    await reading;
    return watch;
  };
}

/** A majority of the disks must stay intact for every acknowledged write to survive. */
function damagesData(breakage: Breakage): boolean {
  if (breakage.kind !== 'fault') return breakage.kind === 'files';
  return ['ignoreFsync', 'deleteFiles', 'tornWrite', 'flipBits', 'disruptApply'].includes(
    breakage.fault.kind,
  );
}

interface RepairOptions {
  readonly holdMs: number;
  readonly books?: Books;
  /** The position of the choice to take after a permanent quorum loss. */
  readonly choice?: number;
  readonly afterFirstStep?: () => Promise<void>;
}

/** Returns the steps that were taken. */
async function repair(
  run: Run,
  { holdMs, books, choice = 0, afterFirstStep }: RepairOptions,
): Promise<readonly NextStep[]> {
  let decided: NextStep | null = null;
  const taken: NextStep[] = [];
  let shown = '';
  let compareCatchUp: (() => Promise<string>) | null = null;
  let healthySinceMs: number | null = null;
  let shownSinceMs = 0;
  for (const untilMs = performance.now() + repairTimeoutMs; performance.now() < untilMs; await sleep(400)) {
    let step = await send(run, 'recovery.next', {});
    const { health, change, autopilot, connect } = await send(run, 'ensemble.read', {});
    const text = `${health.level} [${health.reasons.map(({ kind }) => kind)}] ${step?.title ?? ''}: ${step?.why ?? ''}`;
    if (text !== shown) shownSinceMs = Date.now();
    const isLeft =
      step !== null &&
      isLeftToOperator(step, {
        isOn: autopilot.policies.some(({ on }) => on),
        shownMs: Date.now() - shownSinceMs,
      });
    if (text !== shown || isLeft)
      run.log([text, ...(step?.preview ?? []), step?.autopilot?.text ?? ''].join(' '));
    shown = text;
    if (change?.state === 'failed' && taken.some(({ kind }) => kind === 'replace' || kind === 'finishChange'))
      throw new Error(`the membership change failed: ${change.error?.what}`);
    healthySinceMs =
      step === null && health.level === 'healthy' ? (healthySinceMs ?? performance.now()) : null;
    if (healthySinceMs !== null && performance.now() - healthySinceMs >= holdMs) {
      if (compareCatchUp !== null) run.log(await compareCatchUp());
      if (decided !== null) await books?.compare(connect, await listsOf(run, decided));
      return taken;
    }
    if (step?.kind === 'obstacle') await removeObstacle(run, step, Date.now() - shownSinceMs);
    if (step === null || !isLeft) continue;
    if (step.lostWrites !== undefined) step = decided = await choose(run, choice);
    if (step === null) continue;
    if (step.kind === 'reset') throw new Error('only "Start again" is left');
    if (taken.push(step) > stepsMax) throw new Error(`${stepsMax} steps did not repair the ensemble`);
    // The files give the number only if the start is the last thing that happens.
    const isMeasured =
      step.kind === 'start' && !run.hasAutopilot && (taken.length > 1 || run.scenario.duringRepair === null);
    compareCatchUp = isMeasured
      ? await measureCatchUp((name, input) => send(run, name, input), step.member ?? 0)
      : null;
    await (run.takeStep?.(step, run.address) ?? takeStep(run, step)).catch(async (failure: unknown) => {
      if (!(await isUnforeseenRefusal(run, step))) throw failure;
      run.log(`member ${step.member} has refused its directory`);
      compareCatchUp = null;
    });
    if (taken.length === 1) await afterFirstStep?.();
  }
  throw new Error(`the ensemble is not healthy after ${repairTimeoutMs / 1_000} s`);
}

/** Null if the state has changed since the next step was read. */
async function choose(run: Run, position: number): Promise<NextStep | null> {
  const { choices = [] } = (await send(run, 'recovery.choices', {})) ?? {};
  const chosen = choices[position] ?? choices[0] ?? null;
  run.log(
    `CHOICE ${chosen?.title}, of ${choices.map(({ kind, lostWrites }) => `${kind} (${lostWrites?.count})`)}`,
  );
  return chosen;
}

async function listsOf(run: Run, { kind, lostWrites }: NextStep) {
  const failures = await send(run, 'account.list', { run: null });
  const { id = 0 } =
    failures.findLast(({ account }) => account.summary.writesLost.count !== 0) ?? failures.at(-1) ?? {};
  const isEmpty = lostWrites?.count === 0;
  return {
    [`before the step "${kind}"`]: lostWrites,
    ...(!isEmpty && { 'of the account': await send(run, 'account.lostWrites', { id }) }),
  };
}

/** The only obstacle that the operator can remove is the file that fills the volume. */
async function removeObstacle(
  { filler, log }: Run,
  { title, why }: NextStep,
  shownMs: number,
): Promise<void> {
  if (shownMs > undecidedMsMax) throw new Error(`the repair has ended at "${title}": ${why}`);
  if (!String(title).startsWith('Free space') || !existsSync(filler)) return;
  log('the file that fills the volume is removed');
  rmSync(filler);
}

/** Throws if the autopilot does not take a step that it has announced. */
function isLeftToOperator(
  { calls, autopilot, title }: NextStep,
  { isOn, shownMs }: { readonly isOn: boolean; readonly shownMs: number },
): boolean {
  if (calls.length === 0) return false;
  if (autopilot === undefined) return !isOn || shownMs > undecidedMsMax;
  if (autopilot.atMs !== null && shownMs > announcedMsMax)
    throw new Error(`the autopilot has not taken the step "${title}"`);
  return autopilot.atMs === null;
}

/** A start is offered without an inspection, so only the member finds files that were damaged before its exit. */
async function isUnforeseenRefusal(run: Run, { kind, member }: NextStep): Promise<boolean> {
  const { engine, breakages, duringRepair } = run.scenario;
  const wasDamaged = [...breakages, duringRepair].some((it) => it?.kind === 'files');
  if (kind !== 'start' || engine === 'zookeeper' || !wasDamaged) return false;
  const { health } = await send(run, 'ensemble.read', {});
  return (
    health.level === 'degraded' &&
    health.reasons.some((it) => it.kind === 'directoryRefused' && it.member === member)
  );
}

async function takeStep(run: Run, { calls, kind }: NextStep): Promise<void> {
  // On ZooKeeper, `recover` exits with 1 if the result is incomplete, as its preview has said.
  const usesShell = run.scenario.usesShell && !(kind === 'recover' && run.scenario.engine === 'zookeeper');
  for (const { name, input, command } of calls) {
    const line = `${shellQuote(process.execPath)} ${shellQuote(run.program)} ${command}`;
    if (usesShell)
      await promisify(execFile)('sh', ['-c', line], { env: { ...process.env, MUSTER_HOME: run.folder } });
    else await send(run, name as CommandName, input as never);
  }
}

async function createTrees(servers: string): Promise<void> {
  const client = createZkClient({ servers });
  const { path: root, children } = deletableTree;
  const paths = [
    '/witness',
    '/witness/lock',
    '/ledger',
    root,
    ...Array.from({ length: children }, (_, i) => `${root}/${i}`),
  ];
  const created = await client.multi(paths.map((path) => createPart({ path })));
  await createBooks(client).finally(() => client.close());
  if (!created.ok) throw new Error(String(created.error.what));
}

/** The znode and its children, or nothing if it does not exist. */
async function readTree(servers: string, path: string): Promise<ReadonlySet<string>> {
  const reader = createZkClient({ servers });
  const children = await reader.sync('/').then(() => reader.getChildren(path));
  await reader.close();
  if (children.ok) return new Set([path, ...children.value.map((name) => `${path}/${name}`)]);
  if (children.error.code === 'noNode') return new Set();
  throw new Error(`${path} is unreadable: ${children.error.what}`);
}

async function checkAccounts(
  run: Run,
  facts: {
    readonly mayLoseData: boolean;
    readonly record: readonly WitnessEvent[];
    readonly onceLost: ReadonlySet<string>;
    readonly crowdRecord: readonly WitnessEvent[];
    readonly members: readonly MemberView[];
    readonly freezes: readonly TimeRange[];
  },
): Promise<void> {
  const { mayLoseData, record, freezes } = facts;
  const faults = await send(run, 'fault.list', {});
  const open = faults.filter(({ state }) => state !== 'healed');
  if (open.length > 0) throw new Error(`faults remain: ${open.map(({ request }) => request.fault.kind)}`);
  const { connect } = await send(run, 'ensemble.read', {});
  const kept = new Set([...(await readTree(connect, '/ledger'))].filter((path) => !facts.onceLost.has(path)));
  const left = await readTree(connect, deletableTree.path);
  // The accounts are read before the workload is checked, so that they cannot repeat its verdict.
  const failures = await send(run, 'account.read', { id: null, all: true, count: 1_000 });
  const memberAt = (port: number | undefined) =>
    facts.members.find(({ clientPort }) => clientPort === port)?.id;
  const hasFault = (kind: string) => faults.some(({ request }) => request.fault.kind === kind);
  const { lanes, ...drawn } = await compareLanes((name, input) => send(run, name, input), {
    record,
    memberAt,
    freezes,
    hasOtherWriters: run.scenario.hasWorkload || hasFault('load'),
    hasCrowd: run.scenario.crowd > 0,
    hasWrongClock: hasFault('skewClock'),
  });
  writeFileSync(
    join(run.folder, 'evidence.json'),
    JSON.stringify({ failures, record, crowd: facts.crowdRecord, lanes }),
  );
  for (const failure of failures) {
    const { headline, service, clients } = failure.account.summary;
    run.log(`${openingText(failure)} | ${headline} ${service} ${clients}`);
  }
  const total = (kind: DataChange['kind']) =>
    failures
      .flatMap(({ account }) => account.data ?? [])
      .reduce((sum, change) => sum + (change.kind === kind ? change.count : 0), 0);
  const { count, problems } = compareClients({ failures, faults, record, kept, memberAt, freezes });
  const losses = compareLosses({ failures, record, kept, hasCrowd: run.scenario.crowd > 0 });
  run.log(`${losses.count - losses.problems.length} of ${losses.count} losses are named`);
  run.log(
    `${drawn.count - drawn.problems.length} of ${drawn.count} statements of the lanes agree with the record and the files`,
  );
  run.log(`${count - problems.length} of ${count} statements agree with the clients' record`);
  const miscounted = compareCounts(failures, [...record, ...facts.crowdRecord]);
  const all = [...miscounted, ...problems, ...drawn.problems, ...losses.problems];
  if (all.length > 0) throw new Error(all.join('; '));
  if (needsSmallVolume(run.scenario) && !failures.some((it) => /\bfull\b/.test(openingText(it))))
    throw new Error('no account names the full disk');
  await checkRepairActors(run, failures);
  if (
    failures.some(({ account, lastCauseAtMs }) => account.endedAtMs === null && lastCauseAtMs !== undefined)
  )
    throw new Error('an account has not ended');
  if (total('lost') === 0 && total('deleted') !== deletableTree.children + 1 - left.size)
    throw new Error(`${total('deleted')} znodes are reported as deleted, and ${left.size} are left`);
  const { lostCount = 0, unjudged = 0 } = run.scenario.hasWorkload
    ? await send(run, 'workload.stop', { permittedLosses: [] })
    : {};
  if (unjudged > 0) throw new Error(`${unjudged} writes were not verified`);
  const isMissing = record.some(
    ({ kind, path = '' }) => kind === 'created' && path.startsWith('/ledger') && !kept.has(path),
  );
  if (!mayLoseData && (isMissing || lostCount + total('lost') > 0))
    throw new Error('writes were lost although a majority of the disks was intact');
  if (
    lostCount > 0 &&
    failures.every(({ account }) => String(account.summary.data).startsWith('No acknowledged'))
  )
    throw new Error(`the workload lost ${lostCount} writes, which no account reports`);
}

/** Compares the repairs that are credited to the autopilot with the events of its actions. */
async function checkRepairActors(run: Run, failures: readonly FailureAccount[]): Promise<void> {
  const events = await send(run, 'timeline.read', { after: 0 });
  const actions = events.filter(({ kind }) => kind === 'autopilotActed');
  const repairs = failures.flatMap(({ account }) => account.events ?? []);
  const unfounded = repairs.find(
    ({ by, atMs }) => by === 'autopilot' && !actions.some((it) => it.atMs <= atMs),
  );
  if (unfounded !== undefined) throw new Error(`no action of the autopilot precedes "${unfounded.text}"`);
  const resumptions = actions.filter(
    ({ facts, level }) => facts['act'] === 'resume' && level === 'info',
  ).length;
  const credited = repairs.filter(({ text }) => String(text).startsWith('The autopilot resumed')).length;
  if (credited !== resumptions)
    throw new Error(`the autopilot has resumed ${resumptions} members, not ${credited}`);
}
