/** `explain`: prints what a failure of the local ensemble did to the service, the data and the clients. */

import type { Command } from 'commander';
import type { DataChange, FailureExplanation } from '../../api/history/explanations.ts';
import { hexId } from '../../base/ids.ts';
import { ok } from '../../base/result.ts';
import { clockTime } from '../../base/timestamp.ts';
import { accountMessages } from '../../i18n/messages/account.en.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { integerParser } from '../shared/option-values.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { dataOption, nextStepLines, readNextStep, stepJson } from './next-step.ts';

const clientsListedMax = 1_000;

const help = `
Without a number, it prints the latest failure, and the summary of each earlier one with an undismissed loss.
During a drill, the account is withheld until the debrief.

Examples:
  $ muster explain
  $ muster explain --all --json
  $ muster explain 2 --dismiss`;

type Options = InstanceOptions & { readonly all?: true; readonly dismiss?: true };

export function addExplainCommand(program: Command): void {
  withInstanceOptions(program.command('explain'))
    .description('show what a failure did to the service, the data and the clients')
    .argument('[failure]', 'the number of a failure', integerParser({ min: 1 }))
    .option('--all', 'print every failure that is kept')
    .option('--dismiss', 'dismiss the losses of the printed failures')
    .addHelpText('after', help)
    .action(explain);
}

function explain(id: number | undefined, options: Options): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const listed = await send('explanation.read', {
      id: id ?? null,
      all: options.all === true,
      count: clientsListedMax,
    });
    if (!listed.ok) return listed;
    const failures = listed.value;
    const step = await readNextStep(send, options);
    if (!step.ok) return step;
    for (const failure of options.dismiss ? failures : []) {
      const dismissed = await send('explanation.dismiss', { id: failure.id });
      if (!dismissed.ok) return dismissed;
    }
    const blocks = [
      ...(failures.length === 0 ? [['Muster has observed no failure since the ensemble was started.']] : []),
      ...failures.flatMap((failure) =>
        accountBlocks(failure, options).slice(0, options.all || failure === failures.at(-1) ? undefined : 1),
      ),
      step.value === null ? [] : nextStepLines(step.value),
    ];
    printResult(formatOf(options), {
      human: blocks.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n'),
      json: { failures, nextStep: step.value && stepJson(step.value) },
    });
    return ok(null);
  });
}

function accountBlocks(
  { id, atMs, sentences, state, account }: FailureExplanation,
  options: Options,
): readonly (readonly string[])[] {
  if (account === undefined) return [];
  const { answers, endedAtMs, data, clients, clientCount, events } = account;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  const period =
    endedAtMs === null ? `since ${clockTime(atMs)}` : `${clockTime(atMs)} to ${clockTime(endedAtMs)}`;
  return [
    section(`Failure ${id} (${period}): ${sentences[0]}`, [
      `Service  ${answers.service} ${state ?? ''}`.trimEnd(),
      `Data     ${answers.data}`,
      `Clients  ${answers.clients}`,
    ]),
    section(
      'Data',
      data.flatMap((change) => changeLines(change, options)),
    ),
    section('Clients', [
      ...clients.map(
        ({ name, session, text }) =>
          `${String(name).includes(hexId(session)) ? name : `${name} (${hexId(session)})`}: ${text}`,
      ),
      ...(clientCount > clients.length
        ? [`${clientCount - clients.length} more clients were affected.`]
        : []),
    ]),
    section(
      'Events',
      events.map((event) => `${clockTime(event.atMs)}  ${event.text}`),
    ),
  ];
}

function changeLines({ kind, text, writes, restore }: DataChange, options: Options): readonly string[] {
  return [
    String(text),
    ...(kind === 'deleted' ? [] : writes).map((group) => `  ${accountMessages.writeGroup(group)}`),
    ...(restore === null ? [] : [`  To restore: muster ${restore.command}${dataOption(options)}`]),
  ];
}
