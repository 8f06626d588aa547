/**
 * `npm run bench`: what three members can do, beside as many Apache ZooKeeper servers in the same minutes
 * where Debian's packages are installed, and beside the budgets of the design.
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
/** One run of a fifth of the work: two minutes on two idle cores. */
const quickShare = 0.2;

const command = new Command('bench')
  .description('Measure three members, beside Apache ZooKeeper where it is installed.')
  .option('--runs <count>', `runs of each measure (default: ${usualRuns}, with --quick 1)`, parseRuns)
  .option(
    '--only <names>',
    `some of ${measureNames.join(', ')} (default: ${usualMeasures.map(({ name }) => name).join(', ')})`,
    parseNames,
  )
  .addOption(
    new Option('--client <client>', `c: Apache's C client, for ${cClientLoads.join(', ')}`)
      .choices(['builtin', 'c'])
      .default('builtin'),
  )
  .option('--quick', 'a fifth of the work, once')
  .option('--share <factor>', 'of the usual work, such as 0.01', parseShare)
  .option('--no-apache', 'leave Apache ZooKeeper out')
  .option('--profile', "tell where Muster's leader spends its time under each load")
  .option('--json', 'print one JSON object instead of the table')
  .option('--report <file.md>', 'write a report, with a picture beside it', parseReport)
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
      // Its ensembles go away under it: how it fails tells nothing.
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
    // Clients of an interrupted run would try on for as long as their requests may take.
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
  if (apache && !found.ok) process.stderr.write(`Without Apache ZooKeeper: ${found.error}.\n`);
  return apache && found.ok ? [muster, zookeeperEngine] : [muster];
}

/** One line that is written over, and only where somebody watches. */
function progress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
}

function parseRuns(text: string): number {
  const runs = Number(text);
  if (Number.isInteger(runs) && runs >= 1 && runs <= 1_000) return runs;
  throw new InvalidArgumentError('A number from 1 to 1000.');
}

function parseShare(text: string): number {
  const share = Number(text);
  if (share > 0 && share <= 100) return share;
  throw new InvalidArgumentError('A number above 0, at most 100.');
}

function parseNames(text: string): readonly Measure[] {
  const measures = measuresNamed(text.split(','));
  if (measures !== null) return measures;
  throw new InvalidArgumentError(`Some of ${measureNames.join(',')}, separated by commas.`);
}

function parseReport(text: string): string {
  if (text.endsWith('.md')) return text;
  throw new InvalidArgumentError('A file name that ends in .md; the picture goes beside it.');
}
