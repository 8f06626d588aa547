/**
 * `npm run sim`: simulates an ensemble in virtual time, one run per seed and core. A failing run is shrunk,
 * traced and printed with the command that reproduces it.
 */

import { appendFileSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { isMainThread, parentPort } from 'node:worker_threads';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { embeddedEngineNames } from '#api/engine/engines.ts';
import type { FaultKind } from '#verify/simulator/fault-kinds.ts';
import type { RunFailure, RunOutcome } from '#verify/simulator/outcome.ts';
import { fullRunRequest, type RunRequest } from '#verify/simulator/request.ts';
import { parseFaultKinds, shrink } from '#verify/simulator/shrink.ts';
import { tryRun } from '#verify/simulator/simulation.ts';
import { runAll, terminationInvariant, type WorkerTask } from '../seed-sweep/pool.ts';
import { describeFailure, describeReport, Summary } from '../seed-sweep/summary.ts';

interface Arguments {
  readonly engine: EmbeddedEngineName;
  readonly seeds: number;
  readonly from: number;
  readonly seed?: string;
  readonly ticks: number;
  readonly without?: readonly FaultKind[];
  readonly clients?: number;
  readonly trace?: string | true;
  readonly json?: true;
  readonly jobs: number;
  readonly shrink: number;
  readonly record?: string;
}

if (isMainThread) process.exitCode = await main(parseArguments());
else runWorker();

function parseArguments(): Arguments {
  return new Command('sim')
    .description('Simulate an ensemble in virtual time with seeded faults.')
    .addOption(
      new Option('--engine <name>', 'the consensus engine').choices(embeddedEngineNames).default('raft'),
    )
    .option('--seeds <count>', 'number of consecutive seeds to run', parsePositiveInteger, 50)
    .option('--from <first>', 'first seed', parsePositiveInteger, 1)
    .option('--seed <seed>', 'run only this seed')
    .option(
      '--ticks <count>',
      'duration of fault injection, in virtual ticks of 10 ms',
      parsePositiveInteger,
      3_000,
    )
    .option('--without <kinds>', 'fault kinds to exclude, such as crash,pause', parseFaultList)
    .option('--clients <count>', 'maximum number of clients', parsePositiveInteger)
    .option('--trace [file]', 'with --seed, write the trace to a file or standard output')
    .option('--json', 'print one JSON object per run')
    .option('--jobs <count>', 'number of parallel runs', parsePositiveInteger, availableParallelism())
    .option('--shrink <seconds>', 'time limit for shrinking a failure; 0 disables it', parseSeconds, 20)
    .option('--record <file>', 'append failing seeds in the format of .ci/seeds.txt')
    .addHelpText(
      'after',
      '\nExample: npm run sim -- --seed 17 --trace /tmp/17.txt\nExit code 1 when a run failed.',
    )
    .parse()
    .opts<Arguments>();
}

async function main(options: Arguments): Promise<number> {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', exitOnClosedPipe);
  const startedMs = performance.now();
  const summary = new Summary();
  const finished = (outcome: RunOutcome) => reportOutcome(outcome, options, summary);
  const requests = createRequests(options);
  if (options.seed !== undefined || options.jobs === 1) {
    for (const request of requests) await finished(await runWithTrace(request, options));
  } else await runAll(requests, { program: new URL(import.meta.url), jobs: options.jobs, finished });
  if (options.json === undefined) console.log(summary.text((performance.now() - startedMs) / 1_000));
  return summary.isSuccessful ? 0 : 1;
}

/** Exits quietly when piped into `head`. The run is incomplete, so the code is 128 + SIGPIPE rather than 0. */
function exitOnClosedPipe(failure: NodeJS.ErrnoException): void {
  if (failure.code !== 'EPIPE') throw failure;
  process.exit(141);
}

function runWorker(): void {
  parentPort?.on('message', (task: WorkerTask) => {
    if (task.kind === 'end') parentPort?.close();
    else void tryRun(task.request, null).then((outcome) => parentPort?.postMessage(outcome));
  });
}

function createRequests(options: Arguments): readonly RunRequest[] {
  const seeds =
    options.seed === undefined
      ? Array.from({ length: options.seeds }, (_, index) => String(options.from + index))
      : [options.seed];
  const { without = [], clients } = options;
  return seeds.map((seed) => ({
    ...fullRunRequest(seed, options.ticks, options.engine),
    without,
    clientsMax: clients ?? null,
  }));
}

async function runWithTrace(request: RunRequest, { seed, trace }: Arguments): Promise<RunOutcome> {
  if (seed === undefined || trace === undefined) return await tryRun(request, null);
  if (trace === true) return await tryRun(request, (line) => console.log(line));
  const lines: string[] = [];
  const outcome = await tryRun(request, (line) => lines.push(line));
  writeFileSync(trace, `${lines.join('\n')}\n`);
  return outcome;
}

async function reportOutcome(outcome: RunOutcome, options: Arguments, summary: Summary): Promise<void> {
  if (outcome.kind === 'passed') {
    summary.passed(outcome.report);
    console.log(
      options.json === undefined
        ? describeReport(outcome.report)
        : JSON.stringify({ ok: true, ...outcome.report }),
    );
    return;
  }
  summary.failed(outcome.failure);
  const smallest = await shrinkFailure(outcome.failure, options.shrink);
  const { request, checker, message, virtualMs, faults } = outcome.failure;
  if (options.json !== undefined) {
    const { seed, ticks } = request;
    const json = { ok: false, seed, ticks, checker, message, virtualMs, faults, smallest: smallest.request };
    console.log(JSON.stringify(json));
  } else console.error(describeFailure(outcome.failure, smallest, await writeTrace(smallest)));
  if (options.record !== undefined)
    appendFileSync(options.record, `${request.seed} ${request.ticks} ${request.engine} ${checker}\n`);
}

async function shrinkFailure(failure: RunFailure, budgetSeconds: number): Promise<RunFailure> {
  if (budgetSeconds === 0 || failure.checker === terminationInvariant) return failure;
  const endMs = performance.now() + budgetSeconds * 1_000;
  return await shrink(failure, {
    run: (request) => tryRun(request, null),
    enough: () => performance.now() >= endMs,
  });
}

/** Repeats the failing run with tracing and returns the trace file. */
async function writeTrace({ request, checker }: RunFailure): Promise<string> {
  if (checker === terminationInvariant) return 'none';
  const file = join(tmpdir(), `muster-sim-${request.seed.replace(/[^\w-]/g, '_')}.log`);
  const lines: string[] = [];
  await tryRun(request, (line) => lines.push(line));
  writeFileSync(file, `${lines.join('\n')}\n`);
  return file;
}

function parsePositiveInteger(text: string): number {
  const value = Number(text);
  if (!Number.isInteger(value) || value < 1) throw new InvalidArgumentError('Expected a positive integer.');
  return value;
}

function parseSeconds(text: string): number {
  const value = Number(text);
  if (!(value >= 0)) throw new InvalidArgumentError('Expected 0 or more seconds.');
  return value;
}

function parseFaultList(text: string): readonly FaultKind[] {
  const kinds = parseFaultKinds(text);
  if (kinds === null) throw new InvalidArgumentError('Unknown fault kind.');
  return kinds;
}
