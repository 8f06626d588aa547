/** `drill status|begin|declare|decide|copy|hint|doctor|finish|abort`: controls the running drill from any terminal. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { fail, ok } from '#base/result.ts';
import { doctorText } from '../ensemble/doctor-findings.ts';
import { type InstanceOptions, withInstanceOptions } from '../shared/instance-client.ts';
import { integerParser } from '../shared/option-values.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';
import { addDiagnoseCommand } from './diagnose.ts';
import { conditionLines, drillText, questionText } from './format.ts';
import { outcomeText, statusText } from './status-text.ts';
import { noDrill, withDrill } from './with-drill.ts';

/** It depends only on the alert, so it does not reveal whether the fault has been injected. */
const earlyDeclaration =
  'No alert has fired yet.\nA declaration before the fault is a false alarm, so declare again at the alert.';

export function addOperatorCommands(drill: Command): void {
  withInstanceOptions(drill.command('status'))
    .description('show the briefing, elapsed time and your actions')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill status`)
    .action((options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const run = await send('drill.read', {});
        if (!run.ok) return run;
        if (run.value === null) return fail(noDrill);
        printResult(formatOf(options), { human: statusText(run.value), json: { run: run.value } });
        return ok(null);
      }),
    );
  addDiagnoseCommand(drill);
  addAnswerCommands(drill);
  addHelpCommands(drill);
  addSimpleCommands(drill);
}

function addAnswerCommands(drill: Command): void {
  withInstanceOptions(drill.command('decide'))
    .description('answer the question of a guided drill')
    .argument('<choice>', 'the number of your choice in `drill status`', integerParser({ min: 1 }))
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill decide 2`)
    .action((choice: number, options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const made = await send('drill.decide', { choice });
        if (!made.ok) return made;
        printResult(formatOf(options), { human: outcomeText(made.value), json: made.value });
        return ok(null);
      }),
    );
  withInstanceOptions(drill.command('copy'))
    .description('say where your copy of the data is, when the drill asks')
    .argument('<path>', 'the folder or archive, or "none" if you made no copy')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill copy /tmp/zk-backup`)
    .action((path: string, options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const isNone = path === 'none';
        const response = await send('drill.locateCopy', {
          path: isNone ? null : existsSync(path) ? resolve(path) : path,
        });
        const human = isNone ? 'Recorded that there is no copy.' : 'The copy holds the data.';
        if (response.ok) printResult(formatOf(options), { human, json: {} });
        return response;
      }),
    );
}

function addHelpCommands(drill: Command): void {
  withInstanceOptions(drill.command('hint'))
    .description('show the next hint; costs points')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill hint`)
    .action((options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const response = await send('drill.hint', {});
        if (!response.ok) return response;
        const { hint, left } = response.value;
        printResult(formatOf(options), {
          human: `${drillText(hint)} (${left} remaining)`,
          json: { hint, left },
        });
        return ok(null);
      }),
    );
  withInstanceOptions(drill.command('doctor'))
    .description('show the findings and success conditions; costs points in unassisted mode')
    .addHelpText('after', `\nExample:\n  $ ${muster()} drill doctor`)
    .action((options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const response = await send('drill.doctor', {});
        if (!response.ok) return response;
        const { ensemble, conditions } = response.value;
        const human = [doctorText(ensemble, Date.now()), ...conditionLines(conditions)].join('\n');
        printResult(formatOf(options), { human, json: response.value });
        return ok(null);
      }),
    );
}

function addSimpleCommands(drill: Command): void {
  const commands = [
    ['begin', 'start the timer of a tutorial that is waiting in the console', 'The drill has begun.'],
    ['declare', 'declare an incident; records the time to detection', 'Incident declared.'],
    [
      'finish',
      'give up, or stop waiting after a recovery, and see the debrief',
      'The drill is ending. The debrief follows where it was started.',
    ],
    ['abort', 'abort the running drill and remove its ensemble', 'Drill aborted.'],
  ] as const;
  for (const [name, description, confirmation] of commands)
    withInstanceOptions(drill.command(name))
      .description(description)
      .addHelpText('after', `\nExample:\n  $ ${muster()} drill ${name}`)
      .action((options: InstanceOptions) =>
        withDrill(options, async ({ send }) => {
          const run = name === 'declare' ? await send('drill.read', {}) : ok(null);
          if (!run.ok) return run;
          const result =
            run.value?.unassisted && run.value.moments.alarmedMs === null
              ? `${confirmation} ${earlyDeclaration}`
              : confirmation;
          const human = run.value?.isPlannedWork ? questionText(run.value) : result;
          const response = await send(`drill.${name}`, {});
          if (response.ok) printResult(formatOf(options), { human, json: {} });
          return response;
        }),
      );
}
