/**
 * `npm run bench`: measures three members against the performance budgets, and against three Apache ZooKeeper
 * servers if the Debian packages are installed.
 */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { embeddedEngineNames } from '#api/engine/engines.ts';
import { printLine } from '#cli/shared/outcome.ts';
import { stopSignals } from '#cli/shared/stop-signals.ts';
import { table } from '#cli/shared/table.ts';
import { findApache } from '#client/testing/apache.ts';
import type { Benchmark } from '../bench/benchmark.ts';
import { pacedBenchmarks } from '../bench/benchmarks/load.ts';
import {
  benchmarkNames,
  cClientBenchmarks,
  defaultBenchmarks,
  paxosBenchmarks,
  selectBenchmarks,
} from '../bench/catalogue.ts';
import type { Engine } from '../bench/engine.ts';
import {
  formatCells,
  headings,
  missedBudgetNotes,
  paxosHeadings,
  profileLine,
  validityNotes,
} from '../bench/format.ts';
import { startCGenerator } from '../bench/generators/c-generator.ts';
import { type LoadGenerator, measureGeneratorLimit, startGenerator } from '../bench/generators/generator.ts';
import { musterEngine } from '../bench/muster-engine.ts';
import { writeReport } from '../bench/report.ts';
import { resultRows } from '../bench/results.ts';
import { type BenchmarkResults, BenchmarkRunner } from '../bench/runner.ts';
import { zookeeperEngine } from '../bench/zookeeper-engine.ts';

interface Arguments {
  readonly engine: EmbeddedEngineName;
  readonly runs?: number;
  readonly only?: readonly Benchmark[];
  readonly quick?: true;
  readonly scale?: number;
  readonly client: 'builtin' | 'c';
  readonly apache: boolean;
  readonly profile?: true;
  readonly json?: true;
  readonly report?: string;
}

const interruptedCode = 130;
const defaultRuns = 5;
/** A quick run takes about two minutes on two idle cores. */
const quickScale = 0.2;

const cClientLoads = cClientBenchmarks.map(({ name }) => name);

const command = new Command('bench')
  .description('Benchmark three members and, if it is installed, Apache ZooKeeper.')
  .addOption(
    new Option('--engine <name>', 'paxos is compared with Raft instead of ZooKeeper')
      .choices(embeddedEngineNames)
      .default('raft'),
  )
  .option('--runs <count>', `runs per benchmark (default: ${defaultRuns}, or 1 with --quick)`, parseRuns)
  .option(
    '--only <names>',
    `benchmarks to run: ${benchmarkNames.join(', ')} (default: ${defaultBenchmarks.map(({ name }) => name).join(', ')})`,
    parseNames,
  )
  .addOption(
    new Option('--client <client>', `client library; Apache's C client supports ${cClientLoads.join(', ')}`)
      .choices(['builtin', 'c'])
      .default('builtin'),
  )
  .option('--quick', 'run once with 20% of the default load')
  .option('--scale <factor>', 'scale the default load, for example by 0.01', parseScale)
  .option('--no-apache', 'skip Apache ZooKeeper')
  .option('--profile', 'profile the Muster leader under each load')
  .option('--json', 'print one JSON object instead of the table')
  .option('--report <file.md>', 'write a Markdown report and a chart', parseReport)
  .addHelpText(
    'after',
    '\nExample: npm run bench -- --only set,get,failover --runs 3\nExit code 1 when a budget is missed.',
  )
  .parse();

await main(command.opts<Arguments>());

async function main(options: Arguments): Promise<void> {
  const signals = stopSignals();
  const generatorModule = fileURLToPath(new URL('./bench-load.js', import.meta.url));
  const measures = selectMeasures(options);
  const benchmark = new BenchmarkRunner({
    engines: selectEngines(options),
    measures,
    runs: options.runs ?? (options.quick === true ? 1 : defaultRuns),
    share: options.scale ?? (options.quick === true ? quickScale : 1),
    generator: options.client === 'c' ? cGeneratorFor(measures) : startGenerator(generatorModule),
    profile: options.profile === true,
    progress: showProgress,
  });
  const running = benchmark.run();
  try {
    const result = await Promise.race([running, signals.requested.then(() => null)]);
    showProgress('');
    if (result === null) {
      // Closing the ensembles makes the interrupted run fail; that error is expected.
      running.catch(() => undefined);
      process.exitCode = interruptedCode;
      return;
    }
    await benchmark.close();
    const hasLoadRuns = result.runs.some(({ usage }) => usage !== undefined);
    printResults(options, {
      ...result,
      instant:
        hasLoadRuns && options.client === 'builtin'
          ? await measureGeneratorLimit(startGenerator(generatorModule))
          : null,
    });
  } finally {
    await benchmark.close();
    signals.release();
    // The clients of an interrupted run would keep retrying until their requests time out.
    if (process.exitCode === interruptedCode) process.exit();
  }
}

function printResults(
  { engine, json, report }: Arguments,
  { runs, profiles, repeated, instant }: BenchmarkResults & { readonly instant: number | null },
): void {
  const rows = resultRows(runs);
  const notes = [
    ...missedBudgetNotes(rows),
    ...repeated,
    ...validityNotes(rows, instant),
    ...profiles.map(profileLine),
  ];
  if (report !== undefined) writeReport(report, { rows, notes });
  if (json === true) printLine(JSON.stringify({ rows, notes, runs }));
  else
    printLine(
      [table([engine === 'paxos' ? paxosHeadings : headings, ...rows.map(formatCells)]), '', ...notes].join(
        '\n',
      ),
    );
  process.exitCode = rows.every(({ met }) => met !== false) ? 0 : 1;
}

function selectMeasures({ engine, only, client, report }: Arguments): readonly Benchmark[] {
  const defaults = engine === 'paxos' ? paxosBenchmarks : defaultBenchmarks;
  if (engine === 'paxos' && report !== undefined)
    command.error('--report compares with ZooKeeper. With --engine paxos, use --json.');
  if (engine === 'paxos' && only?.some((benchmark) => !defaults.includes(benchmark)))
    command.error(`With --engine paxos, choose from --only ${defaults.map(({ name }) => name).join(',')}.`);
  if (client !== 'c' && only?.some((benchmark) => pacedBenchmarks.includes(benchmark)))
    command.error('The paced benchmarks need --client c.');
  if (client !== 'c') return only ?? defaults;
  return only ?? cClientBenchmarks.filter((benchmark) => engine !== 'paxos' || defaults.includes(benchmark));
}

function cGeneratorFor(measures: readonly Benchmark[]): LoadGenerator {
  if (measures.some(({ name }) => !cClientLoads.includes(name)))
    command.error(`With --client c, choose from --only ${cClientLoads.join(',')}.`);
  // This program runs from dist/node.
  const generator = startCGenerator(join(import.meta.dirname, '../../verify/bench/generators/c_load.c'));
  return generator.ok ? generator.value : command.error(generator.error);
}

function selectEngines({ engine, apache }: Arguments): readonly Engine[] {
  const memberModule = fileURLToPath(new URL('./member.js', import.meta.url));
  const muster = musterEngine({ memberModule, engine });
  if (engine === 'paxos') return [muster, musterEngine({ memberModule }, 'raft')];
  const installation = findApache();
  if (apache && !installation.ok) process.stderr.write(`Skipping Apache ZooKeeper: ${installation.error}.\n`);
  return apache && installation.ok ? [muster, zookeeperEngine] : [muster];
}

/** Overwrites the current terminal line. */
function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}

function parseRuns(text: string): number {
  const runs = Number(text);
  if (Number.isInteger(runs) && runs >= 1 && runs <= 1_000) return runs;
  throw new InvalidArgumentError('Expected an integer from 1 to 1000.');
}

function parseScale(text: string): number {
  const scale = Number(text);
  if (scale > 0 && scale <= 100) return scale;
  throw new InvalidArgumentError('Expected a number above 0 and at most 100.');
}

function parseNames(text: string): readonly Benchmark[] {
  const measures = selectBenchmarks(text.split(','));
  if (measures !== null) return measures;
  throw new InvalidArgumentError(`Expected a comma-separated subset of ${benchmarkNames.join(',')}.`);
}

function parseReport(text: string): string {
  if (text.endsWith('.md')) return text;
  throw new InvalidArgumentError('Expected a file name ending in .md.');
}
