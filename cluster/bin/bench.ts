/**
 * `npm run bench`: measures three members against the performance budgets, and against three Apache ZooKeeper
 * servers if the Debian packages are installed.
 */

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError, Option } from 'commander';
import { printLine } from '../cli/outcome.ts';
import { stopSignals } from '../cli/stop-signals.ts';
import { table } from '../cli/table.ts';
import { findApache } from '../client/testing/apache.ts';
import { measureNames, measuresNamed, usualMeasures } from '../tools/bench/catalogue.ts';
import { Contest, type ContestResult } from '../tools/bench/contest.ts';
import type { Engine } from '../tools/bench/engine.ts';
import { cClientLoads, startCGenerator } from '../tools/bench/load/c-generator.ts';
import { instantRate, type LoadGenerator, startGenerator } from '../tools/bench/load/generator.ts';
import type { Measure } from '../tools/bench/measure.ts';
import { musterEngine } from '../tools/bench/muster-engine.ts';
import { writeReport } from '../tools/bench/report.ts';
import { resultRows } from '../tools/bench/results.ts';
import { cellsOf, headings, obstacles, profileLine, trust } from '../tools/bench/words.ts';
import { zookeeperEngine } from '../tools/bench/zookeeper-engine.ts';

interface Arguments {
  readonly runs?: number;
  readonly only?: readonly Measure[];
  readonly quick?: true;
  readonly share?: number;
  readonly client: 'builtin' | 'c';
  readonly apache: boolean;
  readonly profile?: true;
  readonly json?: true;
  readonly report?: string;
}

const interruptedCode = 130;
const usualRuns = 5;
/** A quick run takes about two minutes on two idle cores. */
const quickShare = 0.2;

const command = new Command('bench')
  .description('Benchmark three members and, if it is installed, Apache ZooKeeper.')
  .option('--runs <count>', `runs per benchmark (default: ${usualRuns}, or 1 with --quick)`, parseRuns)
  .option(
    '--only <names>',
    `benchmarks to run: ${measureNames.join(', ')} (default: ${usualMeasures.map(({ name }) => name).join(', ')})`,
    parseNames,
  )
  .addOption(
    new Option('--client <client>', `client library; Apache's C client supports ${cClientLoads.join(', ')}`)
      .choices(['builtin', 'c'])
      .default('builtin'),
  )
  .option('--quick', 'run once with 20% of the default load')
  .option('--share <factor>', 'scale the default load, for example by 0.01', parseShare)
  .option('--no-apache', 'skip Apache ZooKeeper')
  .option('--profile', "profile the Muster leader under each load")
  .option('--json', 'print one JSON object instead of the table')
  .option('--report <file.md>', 'write a Markdown report and a chart', parseReport)
  .addHelpText(
    'after',
    '\nExample: npm run bench -- --only set,get,failover --runs 3\nExit code 1 when a budget is missed.',
  )
  .parse();

await main(command.opts<Arguments>());

async function main(given: Arguments): Promise<void> {
  const signals = stopSignals();
  const generatorModule = fileURLToPath(new URL('./bench-load.js', import.meta.url));
  const measures =
    given.only ?? usualMeasures.filter(({ name }) => given.client !== 'c' || cClientLoads.includes(name));
  const contest = new Contest({
    engines: enginesOf(given),
    measures,
    runs: given.runs ?? (given.quick === true ? 1 : usualRuns),
    share: given.share ?? (given.quick === true ? quickShare : 1),
    generator: given.client === 'c' ? cGeneratorFor(measures) : startGenerator(generatorModule),
    profile: given.profile === true,
    progress,
  });
  const running = contest.run();
  try {
    const result = await Promise.race([running, signals.requested.then(() => null)]);
    progress('');
    if (result === null) {
      // Closing the ensembles makes the interrupted run fail; that error is expected.
      running.catch(() => undefined);
      process.exitCode = interruptedCode;
      return;
    }
    await contest.close();
    const loaded = result.runs.some(({ usage }) => usage !== undefined);
    publish(given, {
      ...result,
      instant:
        loaded && given.client === 'builtin' ? await instantRate(startGenerator(generatorModule)) : null,
    });
  } finally {
    await contest.close();
    signals.release();
    // The clients of an interrupted run would keep retrying until their requests time out.
    if (process.exitCode === interruptedCode) process.exit();
  }
}

function publish(
  { json, report }: Arguments,
  { runs, profiles, repeated, instant }: ContestResult & { readonly instant: number | null },
): void {
  const rows = resultRows(runs);
  const notes = [...obstacles(rows), ...repeated, ...trust(rows, instant), ...profiles.map(profileLine)];
  if (report !== undefined) writeReport(report, { rows, notes });
  if (json === true) printLine(JSON.stringify({ rows, notes, runs }));
  else printLine([table([headings, ...rows.map(cellsOf)]), '', ...notes].join('\n'));
  process.exitCode = rows.every(({ met }) => met !== false) ? 0 : 1;
}

function cGeneratorFor(measures: readonly Measure[]): LoadGenerator {
  if (measures.some(({ name }) => !cClientLoads.includes(name)))
    command.error(`With --client c, choose from --only ${cClientLoads.join(',')}.`);
  const generator = startCGenerator(join(import.meta.dirname, '../tools/bench/load/c_load.c'));
  return generator.ok ? generator.value : command.error(generator.error);
}

function enginesOf({ apache }: Arguments): readonly Engine[] {
  const muster = musterEngine({ memberModule: fileURLToPath(new URL('./member.js', import.meta.url)) });
  const found = findApache();
  if (apache && !found.ok) process.stderr.write(`Skipping Apache ZooKeeper: ${found.error}.\n`);
  return apache && found.ok ? [muster, zookeeperEngine] : [muster];
}

/** Overwrites the current terminal line. */
function progress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}

function parseRuns(text: string): number {
  const runs = Number(text);
  if (Number.isInteger(runs) && runs >= 1 && runs <= 1_000) return runs;
  throw new InvalidArgumentError('Expected an integer from 1 to 1000.');
}

function parseShare(text: string): number {
  const share = Number(text);
  if (share > 0 && share <= 100) return share;
  throw new InvalidArgumentError('Expected a number above 0 and at most 100.');
}

function parseNames(text: string): readonly Measure[] {
  const measures = measuresNamed(text.split(','));
  if (measures !== null) return measures;
  throw new InvalidArgumentError(`Expected a comma-separated subset of ${measureNames.join(',')}.`);
}

function parseReport(text: string): string {
  if (text.endsWith('.md')) return text;
  throw new InvalidArgumentError('Expected a file name ending in .md.');
}
