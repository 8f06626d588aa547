/** `drill status|declare|diagnose|hint|doctor|finish|abort`: controls the running drill from any terminal. */

import { type Command, InvalidArgumentError } from 'commander';
import { standardName, valueAliases } from '../../api/aliases.ts';
import { causeLabels } from '../../api/cause-labels.ts';
import { textIn } from '../../api/drills.ts';
import { type IncidentCause, incidentCause } from '../../api/incident-causes.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { doctorText } from '../ensemble/doctor.ts';
import { parseMember } from '../member/members.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { conditionLines } from './format.ts';
import { settingReminder, statusText, verdictText } from './status-text.ts';

function withDrill(
  options: InstanceOptions,
  action: (client: InstanceClient) => Promise<Result<null, CliFailure>>,
): Promise<void> {
  return withInstance(options, action, { ofDrill: true });
}

export function addOperatorCommands(drill: Command): void {
  withInstanceOptions(drill.command('status'))
    .description('show the briefing, elapsed time and your actions')
    .addHelpText('after', '\nExample:\n  $ muster drill status')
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
  addHelpCommands(drill);
  addSimpleCommands(drill);
}

function addDiagnoseCommand(drill: Command): void {
  const diagnose: Command = drill.command('diagnose');
  withInstanceOptions(diagnose)
    .description('submit the root cause and the affected members')
    .usage('[options] [members] <cause>')
    .argument(
      '[members]',
      'affected members, such as 2 or 1,3; default: "none", for no particular member',
      parseMembersOrCause,
    )
    .argument('[cause]', 'root cause, such as diskSlow', parseCause)
    .option('--setting <name>', 'the wrong setting or file, if the cause is a misconfiguration')
    .addHelpText(
      'after',
      `\nCauses:\n${causesText()}\n\nExamples:\n  $ muster drill diagnose 2 diskSlow\n  $ muster drill diagnose overload\n  $ muster drill diagnose 3 misconfiguration --setting tickTime`,
    )
    .action(
      (
        first: number[] | IncidentCause | undefined,
        second: IncidentCause | undefined,
        options: InstanceOptions & { readonly setting?: string },
      ) => {
        const [members = [], cause] = typeof first === 'string' ? [[], first] : [first, second];
        if (cause === undefined) diagnose.error("error: missing required argument 'cause'");
        if (typeof first === 'string' && second !== undefined) diagnose.error('error: give only one cause');
        return withDrill(options, async ({ send }) => {
          const { setting } = options;
          const verdict = await send('drill.diagnose', {
            members,
            cause,
            ...(setting === undefined ? {} : { setting }),
          });
          if (!verdict.ok) return verdict;
          const { right, needsSetting, guessesLeft } = verdict.value;
          const human = [
            verdictText(verdict.value),
            ...(needsSetting && guessesLeft > 0 ? [settingReminder] : []),
            ...(right && !needsSetting ? [] : [`Attempts left: ${guessesLeft}.`]),
          ].join(' ');
          printResult(formatOf(options), { human, json: verdict.value });
          return ok(null);
        });
      },
    );
}

function addHelpCommands(drill: Command): void {
  withInstanceOptions(drill.command('hint'))
    .description('show the next hint; costs points')
    .addHelpText('after', '\nExample:\n  $ muster drill hint')
    .action((options: InstanceOptions) =>
      withDrill(options, async ({ send }) => {
        const response = await send('drill.hint', {});
        if (!response.ok) return response;
        const { hint, left } = response.value;
        printResult(formatOf(options), {
          human: `${textIn(hint, 'en')} (${left} remaining)`,
          json: { hint, left },
        });
        return ok(null);
      }),
    );
  withInstanceOptions(drill.command('doctor'))
    .description('show the findings and success conditions; costs points in unassisted mode')
    .addHelpText('after', '\nExample:\n  $ muster drill doctor')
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
    ['declare', 'declare an incident; records the time to detection', 'Incident declared.'],
    [
      'finish',
      'give up and see the score and the debrief',
      'Drill ended. The debrief follows where it was started.',
    ],
    ['abort', 'abort the running drill and remove its ensemble', 'Drill aborted.'],
  ] as const;
  for (const [name, description, confirmation] of commands)
    withInstanceOptions(drill.command(name))
      .description(description)
      .addHelpText('after', `\nExample:\n  $ muster drill ${name}`)
      .action((options: InstanceOptions) =>
        withDrill(options, async ({ send }) => {
          const response = await send(`drill.${name}`, {});
          if (response.ok) printResult(formatOf(options), { human: confirmation, json: {} });
          return response;
        }),
      );
}

/** Lists the root causes, one per line. */
export function causesText(causes: readonly IncidentCause[] = incidentCause.options): string {
  return table(
    causes.map((cause) => [`  ${standardName(valueAliases.cause, cause)}`, causeLabels[cause].en]),
  );
}

const noDrill = {
  exit: exitCodes.refused,
  code: 'noDrill',
  what: 'No drill is running on this ensemble.',
  meaning: '',
  todo: 'Start one with `muster drill run ID`.',
  facts: {},
} as const;

function parseMembersOrCause(text: string): number[] | IncidentCause {
  if (text === 'none') return [];
  return /^[a-z]/i.test(text)
    ? parseCause(text)
    : text.split(',').map((member) => parseMember(member.trim()));
}

/** Accepts the standard and the original name, in any letter case. */
export function findCause(text: string): IncidentCause | undefined {
  return incidentCause.options.find((cause) =>
    [standardName(valueAliases.cause, cause), cause].some(
      (name) => name.toLowerCase() === text.toLowerCase(),
    ),
  );
}

function parseCause(text: string): IncidentCause {
  const cause = findCause(text);
  if (cause !== undefined) return cause;
  throw new InvalidArgumentError(`Expected one of:\n${causesText()}`);
}
