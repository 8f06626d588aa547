/** Reads and prints the next step in the repair of a local ensemble. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { NextStep } from '#api/recovery/next-step.ts';
import { durationText } from '#base/duration-text.ts';
import { ok, type Result } from '#base/result.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import type { DisplayText } from '#i18n/message.ts';
import { wouldLoseLines } from '../recovery/lost-writes-text.ts';
import type { InstanceClient, InstanceOptions } from '../shared/instance-client.ts';
import type { CliFailure } from '../shared/outcome.ts';
import { cliMessage, shown } from '../shared/wording.ts';

const pollMs = 100;
const inspectionTimeoutMs = 60_000;

/** Waits for a running inspection of the data directories. The commands repeat `--data`. */
export async function readNextStep(
  send: InstanceClient['send'],
  options: InstanceOptions,
): Promise<Result<NextStep | null, CliFailure>> {
  const untilMs = performance.now() + inspectionTimeoutMs;
  for (; ; await sleep(pollMs)) {
    const read = await send('recovery.next', {});
    if (!read.ok || read.value === null) return read;
    const step = read.value;
    if (step.kind === 'inspect' && performance.now() < untilMs) continue;
    const option = dataOption(options);
    // The option precedes a confirmation, which the advice of a finding leaves out.
    const withData = (command: string) => command.replace(/( --confirm \w+| --yes)?$/, (end) => option + end);
    return ok({ ...step, calls: step.calls.map((call) => ({ ...call, command: withData(call.command) })) });
  }
}

/** The option with which a printed command reaches the same instance. */
export function dataOption({ data }: InstanceOptions): string {
  return data === undefined ? '' : ` --data ${quoteArgument(data)}`;
}

export function stepJson({ calls, ...step }: NextStep) {
  return { ...step, commands: calls.map(({ command }) => cliMessage`muster ${command}`) };
}

export function nextStepLines(step: NextStep): readonly string[] {
  const { title, why, preview, commands, dueAtMs, autopilot } = stepJson(step);
  const labelled = (label: string, lines: readonly DisplayText[]) =>
    lines.map((line, index) => `  ${(index === 0 ? label : '').padEnd(7)}  ${shown(line)}`);
  return [
    `Next step: ${shown(title)}`,
    ...labelled('why', [why]),
    ...labelled('loses', wouldLoseLines(step.lostWrites)),
    ...labelled('preview', preview),
    ...labelled('run', commands),
    ...labelled(
      'compare',
      step.lostWrites === undefined ? [] : [cliMessage`\`muster recover\` shows every choice.`],
    ),
    ...labelled('due', dueAtMs === undefined ? [] : [timeLeft(dueAtMs)]),
    ...labelled('note', autopilot === undefined ? [] : [autopilotLine(autopilot)]),
  ];
}

const timeLeft = (atMs: number) =>
  atMs <= Date.now() ? 'now' : `in ${shown(durationText(atMs - Date.now()))}`;

function autopilotLine({ atMs, text }: NonNullable<NextStep['autopilot']>): string {
  return atMs === null ? shown(text) : `${shown(text)} That is due ${timeLeft(atMs)}.`;
}
