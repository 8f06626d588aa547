/** Breaks an ensemble, takes only the steps that Muster offers, and compares the reported loss with the real one. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { CommandInput, CommandName, CommandOutput } from '../../api/commands.ts';
import type { NextStep } from '../../api/recovery/next-step.ts';
import { workloadRequest } from '../../api/workload/workload.ts';
import { shellQuote } from '../../base/command-text.ts';
import { majorityOf } from '../../base/majority.ts';
import { createSeededRandom } from '../../base/seeded-random.ts';
import { createZkClient } from '../../client/client.ts';
import { type ConsoleClient, connectConsole } from '../../control/console-server/console-client.ts';
import { breakEnsemble } from './break-ensemble.ts';
import type { Scenario } from './scenario.ts';

const repairTimeoutMs = 240_000;
const stepsMax = 30;
/** The ensemble must stay healthy, and without a step, for this long. */
const stableMs = 2_500;

export interface RunOptions {
  /** An empty folder, which becomes MUSTER_HOME. */
  readonly folder: string;
  /** The built `muster.js`. */
  readonly program: string;
  readonly log: (line: string) => void;
  /** Replaces the operator, for example with one who presses buttons. Receives the address of the console. */
  readonly takeStep?: (step: NextStep, address: string) => Promise<void>;
}

interface Run extends RunOptions {
  readonly scenario: Scenario;
  readonly client: ConsoleClient;
  readonly address: string;
}

/** Throws if a step fails, the ensemble does not become healthy, or a loss is not reported. */
export async function runRepair(scenario: Scenario, options: RunOptions): Promise<void> {
  const { engine, members, settings } = scenario;
  const flags = ['--no-open', '--json', '--client-port', '0', '--data', join(options.folder, 'data')];
  const args = [options.program, 'up', ...flags, '--engine', engine, '--members', `${members}`, ...settings];
  const env = { ...process.env, MUSTER_HOME: options.folder };
  const instance = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(instance, 'exit');
  try {
    const [line] = await Promise.race([once(createInterface(instance.stdout), 'line'), exited]);
    const address: string = JSON.parse(line).console;
    const [url = '', token = ''] = address.split('#token=');
    const connected = await connectConsole({ url, token, connectTimeoutMs: 20_000 });
    if (!connected.ok) throw new Error(connected.error.why);
    await breakAndRepair({ ...options, scenario, address, client: connected.value }).finally(() =>
      connected.value.close(),
    );
  } finally {
    instance.kill('SIGTERM');
    await exited;
  }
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
  const random = createSeededRandom(scenario.seed).fork('breakages');
  await repair({ ...run, log: () => undefined }, 0);
  if (scenario.breakages.some((it) => it.kind === 'fault' && it.fault.kind === 'zombie')) {
    await send(run, 'change.begin', { change: { kind: 'replace', member: 2 } });
    await repair({ ...run, log: () => undefined }, 0);
  }
  await send(run, 'workload.start', workloadRequest.parse({ clients: 3, operationsPerSecond: 30 }));
  const startedAtMs = Date.now();
  const ledger = startLedger((await send(run, 'ensemble.read', {})).connect);
  let mayLoseData: boolean;
  try {
    await send(run, 'backup.take', { to: null });
    await sleep(1_000);
    let damaged = 0;
    for (const breakage of scenario.breakages) {
      const { isApplied, what } = await breakEnsemble(run.client, { breakage, random });
      log(what);
      if (isApplied && damagesData(breakage)) damaged += /leader|follower/.test(breakage.target) ? 1 : 2;
      if (isApplied && damagesData(breakage) && /majority|all/.test(breakage.target))
        damaged += scenario.members;
      await sleep(random.pick([200, 1_500, 3_000]));
    }
    const taken = await repair(run, stableMs);
    mayLoseData = damaged >= majorityOf(scenario.members) || taken.some(({ preview }) => preview.length > 0);
  } finally {
    await ledger.stop();
  }
  await checkLoss(run, { mayLoseData, written: ledger.acknowledged, startedAtMs });
}

/** A majority of the disks must stay intact for every acknowledged write to survive. */
function damagesData(breakage: Scenario['breakages'][number]): boolean {
  if (breakage.kind !== 'fault') return breakage.kind === 'files';
  return ['lieAboutSync', 'deleteFiles', 'tearTail', 'flipBits', 'spoilApply'].includes(breakage.fault.kind);
}

/** Returns the steps that were taken. */
async function repair(run: Run, holdMs: number): Promise<readonly NextStep[]> {
  const taken: NextStep[] = [];
  let shown = '';
  let healthySinceMs: number | null = null;
  for (const untilMs = performance.now() + repairTimeoutMs; performance.now() < untilMs; await sleep(400)) {
    const step = await send(run, 'recovery.next', {});
    const { health, change } = await send(run, 'ensemble.read', {});
    const text = `${health.level} [${health.reasons.map(({ kind }) => kind)}] ${step?.title ?? ''}: ${step?.why ?? ''}`;
    if (text !== shown || (step?.calls.length ?? 0) > 0) run.log([text, ...(step?.preview ?? [])].join(' '));
    shown = text;
    if (change?.state === 'failed' && taken.some(({ kind }) => kind === 'replace' || kind === 'finishChange'))
      throw new Error(`the membership change failed: ${change.error?.what}`);
    healthySinceMs =
      step === null && health.level === 'healthy' ? (healthySinceMs ?? performance.now()) : null;
    if (healthySinceMs !== null && performance.now() - healthySinceMs >= holdMs) return taken;
    if (step === null || step.calls.length === 0) continue;
    if (step.kind === 'reset') throw new Error('only "Start again" is left');
    if (taken.push(step) > stepsMax) throw new Error(`${stepsMax} steps did not repair the ensemble`);
    await (run.takeStep?.(step, run.address) ?? takeStep(run, step));
  }
  throw new Error(`the ensemble is not healthy after ${repairTimeoutMs / 1_000} s`);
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

/** A client of its own that creates numbered znodes, as a witness that does not depend on Muster's checker. */
function startLedger(servers: string) {
  const client = createZkClient({ servers, requestTimeoutMs: 1_000, onExpiry: 'renew' });
  const acknowledged: string[] = [];
  let isStopped = false;
  const writing = (async () => {
    for (let serial = 0; !isStopped; serial += 1) {
      const name = `ledger-${serial}`;
      if ((await client.create({ path: `/${name}` })).ok) acknowledged.push(name);
      await sleep(50);
    }
    await client.close();
  })();
  return {
    acknowledged,
    stop() {
      isStopped = true;
      return writing;
    },
  };
}

async function checkLoss(
  run: Run,
  {
    mayLoseData,
    written,
    startedAtMs,
  }: { readonly mayLoseData: boolean; readonly written: readonly string[]; readonly startedAtMs: number },
): Promise<void> {
  const open = (await send(run, 'fault.list', {})).filter(({ state }) => state !== 'healed');
  if (open.length > 0) throw new Error(`faults remain: ${open.map(({ request }) => request.fault.kind)}`);
  const stoppedAtMs = Date.now() - 2_000;
  const { lostCount, unjudged, acknowledged } = await send(run, 'workload.stop', { cuts: [] });
  const reader = createZkClient({ servers: (await send(run, 'ensemble.read', {})).connect });
  const children = await reader.sync('/').then(() => reader.getChildren('/'));
  await reader.close();
  if (!children.ok) throw new Error(`the ledger is unreadable: ${children.error.what}`);
  const kept = new Set(children.value);
  const missing = written.filter((name) => !kept.has(name)).length;
  const failure = (await send(run, 'explanation.list', { run: null })).findLast(
    // A busy machine can cause a further failure before or after the traffic.
    ({ atMs }) => atMs > startedAtMs && atMs < stoppedAtMs,
  );
  const explained = [...(failure?.sentences ?? []), ...(failure?.recovery ?? [])].join(' ');
  run.log(
    `${explained} [workload lost ${lostCount} of ${acknowledged}, ledger ${missing} of ${written.length}]`,
  );
  if (unjudged > 0) throw new Error(`${unjudged} writes were not verified`);
  if (!mayLoseData && lostCount + missing > 0)
    throw new Error('writes were lost although a majority of the disks was intact');
  // The two sets of clients write at similar rates, so only a loss of a few writes can miss one of them.
  if ((missing > 20 && lostCount === 0) || (lostCount > 20 && missing === 0 && written.length > acknowledged))
    throw new Error('the workload and the ledger disagree about the loss');
  const reported = lostCount === 0 ? `None of the ${acknowledged} writes` : `started, ${lostCount} w`;
  if (failure !== undefined && !explained.includes(reported))
    throw new Error('the explanation reports another loss');
}
