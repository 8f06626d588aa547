/**
 * `npm run drills`: runs every drill with its reference, accepted and wrong operators, as a surprise, and with
 * the autopilot, the incident, and the other operators of `jobKinds`.
 * Drills mostly wait, so several run in parallel. Exits with 1 on any unexpected result.
 */

import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError } from 'commander';
import { type EngineOptions, withEngineOptions } from '#cli/ensemble/engine-options.ts';
import { drillCatalogue, instanceContext, sweepDrills } from '#cli/shared/instance-context.ts';
import { integerParser } from '#cli/shared/option-values.ts';
import { runtime } from '#cli/shared/runtime.ts';
import { stopSignals } from '#cli/shared/stop-signals.ts';
import { hostContext } from '#control/console-server/state-folder.ts';
import { runnableDrill } from '#drills/service/briefing.ts';
import { DrillService } from '#drills/service/drill-service.ts';
import { drillFolders } from '#drills/service/folders.ts';
import { DrillHistory } from '#drills/service/history.ts';
import { makeRunFolder } from '#drills/service/run-folder.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { createDrillJobs, type JobKind, jobKinds } from '../drill-runs/jobs.ts';
import { formatJobRow, heading } from '../drill-runs/row.ts';
import { runJobs } from '../drill-runs/run-jobs.ts';
import { findOrderViolations } from '../drill-runs/score-order.ts';

interface Arguments extends EngineOptions {
  readonly only?: readonly string[];
  readonly kinds: readonly JobKind[];
  readonly parallel: number;
  readonly repeat: number;
  readonly hold: number;
  readonly watch: number;
  readonly seed?: string;
}

// An incident runs `muster` commands.
runtime.command = [process.execPath, fileURLToPath(new URL('muster.js', import.meta.url))];

process.exitCode = await main(
  withEngineOptions(new Command('drills'), "the engine (default: raft, or each drill's first with --only)")
    .description('Run every drill with its scripted operators and check the results.')
    .option('--only <drills>', 'drills to run, such as D05,D13', parseDrillIds)
    .option('--kinds <kinds>', `kinds of run: ${jobKinds.join(', ')}`, parseKinds, jobKinds)
    .option('--parallel <count>', 'number of parallel drills', integerParser({ min: 1, max: 50 }), 6)
    .option('--seed <seed>', 'the seed of every run (default: random)')
    .option('--repeat <count>', 'number of repetitions', integerParser({ min: 1, max: 100 }), 1)
    .option(
      '--hold <seconds>',
      'maximum time for which the success conditions must hold',
      integerParser({ min: 0 }),
      5,
    )
    .option(
      '--watch <seconds>',
      'time for which the symptoms of an idle run must last',
      integerParser({ min: 1, max: 300 }),
      60,
    )
    .parse()
    .opts<Arguments>(),
);

async function main({
  only,
  engine = only === undefined ? 'raft' : undefined,
  kinds: selectedKinds,
  parallel: concurrency,
  repeat,
  hold,
  watch,
  seed,
  ...software
}: Arguments): Promise<number> {
  await sweepDrills();
  const catalogue = drillCatalogue();
  const { drills, broken } = catalogue.read();
  for (const problem of broken) console.error(formatDrillProblem(problem));
  const selected = drills
    .filter(({ drill }) => only?.includes(drill.id) ?? drill.engines.some((name) => name === engine))
    .map(({ drill }) => runnableDrill(drill, engine));
  const refusals = selected.flatMap((drill) => (drill.ok ? [] : drill.error.what));
  for (const refusal of refusals) console.error(String(refusal));
  const jobsPerRound = createDrillJobs(
    selected.flatMap((drill) => (drill.ok ? drill.value : [])),
    selectedKinds,
  );
  const jobs = Array.from({ length: repeat }, () => jobsPerRound).flat();
  const { runs: runsFolder, campaigns } = drillFolders(hostContext());
  // Scripted runs stay out of the user's history. Their reports are kept only on failure.
  const folder = makeRunFolder(runsFolder, `check-${process.pid}`);
  const history = new DrillHistory(folder.dataFolder);
  const context = instanceContext(software);
  const service = new DrillService({
    instanceContext: context,
    catalogue,
    history,
    runsFolder,
    campaigns,
  });
  const signals = stopSignals();
  let isCancelled = false;
  void signals.requested.then(() => {
    isCancelled = true;
    return service.close();
  });
  console.log(heading);
  const results = await runJobs(jobs, {
    service,
    instanceContext: context,
    concurrency,
    holdMs: hold * 1_000,
    watchMs: watch * 1_000,
    seed: seed ?? null,
    isAborted: () => isCancelled,
    onResult: (result) => console.log(formatJobRow(result)),
  });
  signals.release();
  const failedCount = results.filter(({ deviations }) => deviations.length > 0).length;
  const misordered = findOrderViolations(results);
  for (const line of misordered) console.log(line);
  const hasPassed =
    failedCount + misordered.length === 0 &&
    broken.length + refusals.length === 0 &&
    results.length === jobs.length &&
    jobs.length > 0;
  console.log(`\n${results.length} of ${jobs.length} runs finished, ${failedCount} with unexpected results.`);
  if (hasPassed) folder.remove();
  else {
    folder.keep();
    console.log(`Reports: ${folder.dataFolder}`);
  }
  return hasPassed ? 0 : 1;
}

function parseDrillIds(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim().toUpperCase());
}

function parseKinds(text: string): readonly JobKind[] {
  const parsed = text.split(',').map((name) => jobKinds.find((kind) => kind === name));
  const known = parsed.filter((kind) => kind !== undefined);
  if (known.length < parsed.length)
    throw new InvalidArgumentError(`Expected a subset of ${jobKinds.join(',')}.`);
  return known;
}
