/** `npm run repairs`: breaks ensembles in generated ways, and repairs each by taking only the offered steps. */

import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, Option } from 'commander';
import { type EngineName, engineNames } from '#api/engine/engines.ts';
import { integerParser } from '#cli/shared/option-values.ts';
import { runRepair } from '../repair-runs/run.ts';
import { failureKinds, runSavedDrill } from '../repair-runs/saved-drill.ts';
import { generateScenario, withDisasters } from '../repair-runs/scenario.ts';

const options = new Command('repairs')
  .description(
    'Break ensembles in generated ways, and repair each by taking only the steps that Muster offers.',
  )
  .option('--from <seed>', 'the first seed (default: random)', integerParser({ min: 0 }), randomInt(2 ** 30))
  .option('--seeds <count>', 'the number of consecutive seeds', integerParser({ min: 1 }), 10)
  .addOption(new Option('--engine <name>', 'use this engine, whatever the seed selects').choices(engineNames))
  .option('--disasters', 'lose disks, restore, change the membership or fill the disk in every seed')
  .option('--drills', 'save each failure as a drill, and play it in another home')
  .addHelpText(
    'after',
    '\nEvery second seed has such disasters, and every third has the autopilot. A seed reproduces the failures, but not their timing. The files of a failed run are kept.',
  )
  .parse()
  .opts<{
    readonly from: number;
    readonly seeds: number;
    readonly engine?: EngineName;
    readonly disasters?: true;
    readonly drills?: true;
  }>();

for (let seed = options.from; seed < options.from + options.seeds; seed += 1) {
  const generated = generateScenario(String(seed), options.engine);
  const scenario = options.disasters || seed % 2 === 1 ? withDisasters(generated) : generated;
  const folder = mkdtempSync(join(tmpdir(), 'muster-repair-'));
  const startedMs = performance.now();
  const log = (line: string) =>
    console.log(`  ${((performance.now() - startedMs) / 1_000).toFixed(1)} s: ${line}`);
  const hasAutopilot = seed % 3 === 0;
  const settings = [...scenario.settings, ...(hasAutopilot ? ['with the autopilot'] : [])];
  const kind = options.drills
    ? failureKinds[seed % failureKinds.length]
    : `${scenario.members} members ${settings.join(' ')}`;
  const title = `seed ${seed}: ${scenario.engine}, ${kind}`;
  console.log(title);
  try {
    const run = { folder, log, program: fileURLToPath(new URL('./muster.js', import.meta.url)) };
    await (options.drills
      ? runSavedDrill(seed, scenario.engine, run)
      : runRepair(scenario, { ...run, hasAutopilot }));
    rmSync(folder, { recursive: true, force: true });
    console.log(`PASSED ${title}`);
  } catch (failure) {
    console.log(
      `FAILED ${title}: ${failure instanceof Error ? failure.message : failure} (files in ${folder})`,
    );
    process.exitCode = 1;
  }
}
