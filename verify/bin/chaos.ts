/**
 * `npm run chaos`: injects faults into real processes under load, heals them and checks the invariants. A
 * seed reproduces the faults but, unlike in the simulator, not the timing.
 */

import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { embeddedEngineNames } from '#api/engine/engines.ts';
import { clientProfile, type WorkloadProfile } from '#api/workload/workload.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { stopSignals } from '#cli/shared/stop-signals.ts';
import { type FaultKind, faultKinds } from '../chaos/faults.ts';
import { type ChaosReport, runChaos } from '../chaos/run.ts';
import { reportTable } from '../chaos/table.ts';

interface Arguments {
  readonly engine: EmbeddedEngineName;
  readonly minutes: number;
  readonly seed?: string;
  readonly members: number;
  readonly everyMs: number;
  readonly only?: readonly FaultKind[];
  readonly profile: WorkloadProfile;
  readonly json?: true;
}

process.exitCode = await main(
  new Command('chaos')
    .description('Inject random faults into a real ensemble under load, heal them and check the invariants.')
    .addOption(
      new Option('--engine <name>', 'the consensus engine').choices(embeddedEngineNames).default('raft'),
    )
    .option('--minutes <count>', 'duration of fault injection', parsePositive, 10)
    .option('--seed <seed>', 'seed for the faults and the workload (default: random)')
    .option('--members <count>', 'ensemble size: 3, 5 or 7', parseMemberCount, 5)
    .option('--every-ms <count>', 'mean time between faults', parsePositive, 700)
    .option('--only <kinds>', `faults to inject: ${faultKinds.join(', ')}`, parseKinds)
    .addOption(
      new Option('--profile <name>', 'workload profile').choices(clientProfile.options).default('mixed'),
    )
    .option('--json', 'print the report as JSON')
    .addHelpText(
      'after',
      '\nCtrl-C skips to the checks. On a violation, the exit code is 1 and the data and history are kept.',
    )
    .parse()
    .opts<Arguments>(),
);

async function main(options: Arguments): Promise<number> {
  const seed = options.seed ?? String(randomInt(2 ** 32));
  const folder = mkdtempSync(join(tmpdir(), 'muster-chaos-'));
  process.stderr.write(`seed ${seed}, files in ${folder}\n`);
  const signals = stopSignals();
  const report = await runChaos({
    engine: options.engine,
    seed,
    members: options.members,
    durationMs: options.minutes * 60_000,
    everyMs: options.everyMs,
    kinds: options.only ?? faultKinds,
    profile: options.profile,
    aborted: signals.requested,
    // A paused member would outlive this process.
    onStarted: (supervisor) => signals.onForce(() => killAll(supervisor)),
    dataFolder: join(folder, 'ensemble'),
    memberModule: fileURLToPath(new URL('./member.js', import.meta.url)),
    log: (line) => process.stderr.write(`${line}\n`),
  });
  signals.release();
  console.log(options.json === undefined ? reportTable(report) : JSON.stringify(report, null, 2));
  if (hasPassed(report)) {
    rmSync(folder, { recursive: true, force: true });
    return 0;
  }
  const historyFile = join(folder, 'ensemble/workload/history.jsonl');
  process.stderr.write(
    `An invariant was violated. Files are kept in ${folder}\n` +
      `Check the history: npm run muster -- check ${historyFile} --model znode\n` +
      `Repeat the faults: npm run chaos -- --minutes ${options.minutes} --members ${options.members} --seed ${seed}\n`,
  );
  return 1;
}

function hasPassed({ findings }: ChaosReport): boolean {
  return findings.every(({ wrong }) => wrong === null);
}

/** The view has a pid only while the supervisor owns the process, so the pid cannot have been reused. */
function killAll(supervisor: Supervisor): void {
  for (const { process: state } of supervisor.view().members)
    if ('pid' in state) process.kill(state.pid, 'SIGKILL');
}

function parseKinds(text: string): readonly FaultKind[] {
  const parsed = text.split(',').map((name) => faultKinds.find((kind) => kind === name));
  const known = parsed.filter((kind) => kind !== undefined);
  if (known.length < parsed.length) throw new InvalidArgumentError('Unknown fault kind.');
  return known;
}

function parsePositive(text: string): number {
  const value = Number(text);
  if (!(value > 0)) throw new InvalidArgumentError('Expected a number above 0.');
  return value;
}

function parseMemberCount(text: string): number {
  if (['3', '5', '7'].includes(text)) return Number(text);
  throw new InvalidArgumentError('Expected 3, 5 or 7.');
}
