/** `explain`: prints what a failure of the local ensemble did to the service, the data and the clients. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { DataChange, FailureAccount, FailureSummary } from '#api/history/accounts.ts';
import type { AccountOpening, Lanes } from '#api/history/timeline.ts';
import { durationText } from '#base/duration-text.ts';
import { ok } from '#base/result.ts';
import { clockTime, timestampText } from '#base/timestamp.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { sessionText } from '../shared/client-text.ts';
import { countText } from '../shared/count-text.ts';
import { withInstance, withPracticeOptions } from '../shared/instance-client.ts';
import { integerParser, parseDuration } from '../shared/option-values.ts';
import { formatOf, printResult } from '../shared/outcome.ts';
import { muster, shown } from '../shared/wording.ts';
import { type CheckOptions, checkRecovery, missingLines } from './explain-check.ts';
import { dataOption, nextStepLines, readNextStep, stepJson } from './next-step.ts';
import { laneLines } from './timeline-text.ts';

const clientsListedMax = 1_000;
const clientLanesMax = 8;

const help = () => `
Without a number, it prints the latest failure, and the summary of each earlier one with an undismissed loss.
During a drill, the account is withheld until the debrief.

With --check, the exit code is 0 once the ensemble is healthy, no fault is active, the clients have had time to react,
they have as many ephemeral znodes, candidates and watches as before, and no session is queued behind itself. It is 1
after the timeout, and for a --path that no application has used.

Examples:
  $ ${muster()} explain
  $ ${muster()} explain --all --json
  $ ${muster()} explain 2 --dismiss
  $ ${muster()} explain --check --timeout 30s --path /services`;

type Options = CheckOptions & { readonly check?: true; readonly all?: true; readonly dismiss?: true };

export function addExplainCommand(program: Command): void {
  withPracticeOptions(program.command('explain'))
    .description('show what a failure did to the service, the data and the clients')
    .argument('[failure]', 'the number of a failure', integerParser({ min: 1 }))
    .option('--all', 'print every failure that is kept')
    .option('--dismiss', 'dismiss the losses of the printed failures')
    .addOption(
      new Option('--check', 'wait until the ensemble and the applications have recovered').conflicts([
        'all',
        'dismiss',
      ]),
    )
    .option('--timeout <duration>', 'with --check: the longest time to wait (default: 30s)', parseDuration)
    .option('--path <path>', 'with --check: consider only this subtree')
    .addHelpText('after', help())
    .action(explain);
}

function explain(id: number | undefined, options: Options): Promise<void> {
  if (options.check && id !== undefined)
    throw new InvalidArgumentError('--check covers every failure, so it takes no number.');
  if (options.check) return checkRecovery(options);
  if (options.timeout !== undefined || options.path !== undefined)
    throw new InvalidArgumentError('--timeout and --path need --check.');
  return withInstance(options, async ({ send }) => {
    const listed = await send('account.read', {
      id: id ?? null,
      all: options.all === true,
      count: clientsListedMax,
    });
    if (!listed.ok) return listed;
    const failures = listed.value;
    const lanes = new Map<number, Lanes>();
    for (const { id: failure } of failures) {
      const read = await send('lanes.read', { failure, fromMs: null, toMs: null, clients: clientLanesMax });
      if (!read.ok) return read;
      lanes.set(failure, read.value);
    }
    const step = await readNextStep(send, options);
    if (!step.ok) return step;
    for (const failure of options.dismiss ? failures : []) {
      const dismissed = await send('account.dismiss', { id: failure.id });
      if (!dismissed.ok) return dismissed;
    }
    const blocks = [
      ...(failures.length === 0 ? [['Muster has observed no failure since the ensemble was started.']] : []),
      ...failures.flatMap((failure) =>
        accountBlocks(failure, lanes.get(failure.id), options).slice(
          0,
          options.all || failure === failures.at(-1) ? undefined : 1,
        ),
      ),
      step.value === null ? [] : nextStepLines(step.value),
    ];
    printResult(formatOf(options), {
      human: blocks.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n'),
      json: {
        failures: failures.map((failure) => ({ ...failure, lanes: lanes.get(failure.id) })),
        nextStep: step.value && stepJson(step.value),
      },
    });
    return ok(null);
  });
}

function accountBlocks(
  { id, atMs, state, account }: FailureAccount,
  lanes: Lanes | undefined,
  options: Options,
): readonly (readonly string[])[] {
  const { summary, endedAtMs, data, clientGroups, clientCount, events } = account;
  const unlisted = clientGroups.reduce((left, { count }) => left - count, clientCount);
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  const period =
    endedAtMs === null ? `since ${clockTime(atMs)}` : `${clockTime(atMs)} to ${clockTime(endedAtMs)}`;
  return [
    section(`Failure ${id} (${period}): ${shown(summary.opening.headline)}`, [
      ...openingLines(summary.opening),
      `Cause    ${shown(summary.headline)}`,
      `Service  ${shown(summary.service)} ${shown(state ?? '')}`.trimEnd(),
      `Data     ${shown(summary.data)}`,
      `Clients  ${shown(summary.clients)}`,
      ...(summary.workload ? [`Traffic  ${shown(summary.workload.text)}`] : []),
      ...repairLines(summary),
    ]),
    section('Timeline', lanes === undefined ? [] : laneLines(lanes)),
    section('Not recovered', missingLines(account)),
    section(
      'Data',
      data.flatMap((change) => changeLines(change, options)),
    ),
    section('Clients', [
      ...clientGroups.map((group) => `${sessionText(group)}: ${shown(group.text)}`),
      ...(unlisted > 0 ? [`${countText(unlisted, 'more client was', 'more clients were')} affected.`] : []),
    ]),
    section(
      'Events',
      events.map((event) => `${clockTime(event.atMs)}  ${shown(event.text)}`),
    ),
    section('Requests', [requestsCommand(atMs, endedAtMs) + dataOption(options)]),
  ];
}

function requestsCommand(fromMs: number, toMs: number | null): string {
  const until = toMs === null ? '' : ` --until ${timestampText(Math.ceil(toMs))}`;
  return `${muster()} requests --since ${timestampText(Math.floor(fromMs))}${until}`;
}

function openingLines({ reason, state, otherLosses }: AccountOpening): readonly string[] {
  return [
    `Reason   ${shown(reason)}`,
    `Now      ${shown(state)}`,
    ...otherLosses.map((loss) => `Also     ${shown(loss)}`),
  ];
}

function repairLines({ repair, timeToHealth, comparison }: FailureSummary): readonly string[] {
  const health =
    comparison?.text ?? (timeToHealth && `Time to health: ${shown(durationText(timeToHealth.durationMs))}.`);
  return repair === null ? [] : [`Repair   ${shown(repair)} ${shown(health ?? '')}`.trimEnd()];
}

function changeLines({ kind, text, writes, restore }: DataChange, options: Options): readonly string[] {
  return [
    shown(text),
    ...(kind === 'deleted' ? [] : writes).map((group) => `  ${shown(accountMessages.writeGroup(group))}`),
    ...(restore === null ? [] : [`  To restore: ${muster()} ${restore.command}${dataOption(options)}`]),
  ];
}
