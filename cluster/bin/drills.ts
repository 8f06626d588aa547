/**
 * `npm run drills`: runs every drill with its reference operator, its wrong operators and the autopilot.
 * Drills mostly wait, so several run in parallel. Exits with 1 on any unexpected result.
 */
import { Command, InvalidArgumentError } from 'commander';
import { drillCatalogue, instanceContext, sweepDrills } from '../cli/instance-context.ts';
import { parseWhole } from '../cli/option-values.ts';
import { stopSignals } from '../cli/stop-signals.ts';
import { problemText } from '../drill/read/problem.ts';
import { DrillService } from '../ops/drills/drill-service.ts';
import { drillFolders } from '../ops/drills/folders.ts';
import { DrillHistory } from '../ops/drills/history.ts';
import { makeRunFolder } from '../ops/drills/run-folder.ts';
import { hostContext } from '../server/state-folder.ts';
import { type JobKind, jobKinds, jobsOf } from '../tools/drills/jobs.ts';
import { heading, rowOf } from '../tools/drills/row.ts';
import { runJobs } from '../tools/drills/run-jobs.ts';

interface Arguments {
  readonly only?: readonly string[];
  readonly kinds: readonly JobKind[];
  readonly atOnce: number;
  readonly repeat: number;
  readonly hold: number;
}

process.exitCode = await main(
  new Command('drills')
    .description(
      'Run every drill with its scripted operators and check the results.',
    )
    .option('--only <drills>', 'drills to run, such as D05,D13', list)
    .option('--kinds <kinds>', `kinds of run: ${jobKinds.join(', ')}`, kinds, jobKinds)
    .option('--at-once <count>', 'number of parallel drills', parseWhole({ min: 1, max: 50 }), 6)
    .option('--repeat <count>', 'number of repetitions', parseWhole({ min: 1, max: 100 }), 1)
    .option(
      '--hold <seconds>',
      'maximum time for which the success conditions must hold',
      parseWhole({ min: 0 }),
      5,
    )
    .parse()
    .opts<Arguments>(),
);

async function main({ only, kinds: chosen, atOnce, repeat, hold }: Arguments): Promise<number> {
  await sweepDrills();
  const catalogue = drillCatalogue();
  const { drills, broken } = catalogue.read();
  for (const problem of broken) console.error(problemText(problem));
  const wanted = drills.filter(({ drill }) => only === undefined || only.includes(drill.id));
  const once = jobsOf(
    wanted.map(({ drill }) => drill),
    chosen,
  );
  const jobs = Array.from({ length: repeat }, () => once).flat();
  const { runs: runsFolder, campaigns } = drillFolders(hostContext());
  // Scripted runs stay out of the user's history. Their reports are kept only on failure.
  const folder = makeRunFolder(runsFolder, `check-${process.pid}`);
  const history = new DrillHistory(folder.dataFolder);
  const service = new DrillService({
    instanceContext: instanceContext(),
    catalogue,
    history,
    runsFolder,
    campaigns,
  });
  const signals = stopSignals();
  let calledOff = false;
  void signals.requested.then(() => {
    calledOff = true;
    return service.close();
  });
  console.log(heading);
  const results = await runJobs(jobs, {
    service,
    atOnce,
    holdMs: hold * 1_000,
    calledOff: () => calledOff,
    tell: (result) => console.log(rowOf(result)),
  });
  signals.release();
  const wrong = results.filter(({ deviations }) => deviations.length > 0).length;
  const isGood = wrong === 0 && broken.length === 0 && results.length === jobs.length && jobs.length > 0;
  console.log(`\n${results.length} of ${jobs.length} runs finished, ${wrong} with unexpected results.`);
  if (isGood) folder.remove();
  else {
    folder.keep();
    console.log(`Reports: ${folder.dataFolder}`);
  }
  return isGood ? 0 : 1;
}

function list(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim().toUpperCase());
}

function kinds(text: string): readonly JobKind[] {
  const named = text.split(',').map((name) => jobKinds.find((kind) => kind === name));
  const known = named.filter((kind) => kind !== undefined);
  if (known.length < named.length)
    throw new InvalidArgumentError(`Expected a subset of ${jobKinds.join(',')}.`);
  return known;
}
