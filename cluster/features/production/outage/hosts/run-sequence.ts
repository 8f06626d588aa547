/** Runs the command sequences that a plan prints. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hostsMessages as messages } from '#i18n/messages/hosts.en.ts';
import {
  type Arguments,
  type CommandSequence,
  type Condition,
  pollSeconds,
  pollsMax,
  printCommand,
  type SequenceStep,
} from '../repair-plan/steps/command-sequence.ts';
import { refusedExitCode } from '../repair-plan/steps/shell-script.ts';
import type { CommandResult } from './host.ts';
import type { ProgramRunner } from './program-runner.ts';

const success: CommandResult = { exitCode: 0, output: '' };

export const refused = (reason: unknown): CommandResult => ({
  exitCode: refusedExitCode,
  output: `Refused: ${reason}`,
});

export async function runSequence(sequence: CommandSequence, runner: ProgramRunner): Promise<CommandResult> {
  const { memory, signal } = runner.options;
  const values = new Map<string, string>();
  const fill = (text: string) =>
    text
      .split('\0')
      .map((part, index) => (index % 2 === 1 ? values.get(part) : part))
      .join('');
  const holds = ({ value, choices, isAmong }: Condition) =>
    choices.map(fill).includes(fill(value)) === isAmong;

  async function pipe([command, ...rest]: readonly Arguments[], input?: string): Promise<CommandResult> {
    if (command === undefined) return success;
    // A change, such as the stop of a container, can take longer than a question.
    const result = await runner.ask(command.map(fill), { input });
    return result.exitCode === 0 ? pipe(rest, result.answer) : result;
  }

  async function poll(
    command: Arguments,
    into: string,
    until: Condition | undefined,
  ): Promise<CommandResult> {
    for (let count = 0; count < pollsMax; count += 1) {
      const result = await runner.ask(command);
      values.set(into, result.answer);
      if (until === undefined || (result.exitCode === 0 ? holds(until) : signal.aborted)) return result;
      await sleep(pollSeconds * 1_000);
    }
    return {
      exitCode: null,
      output: String(messages.waitExpired({ command: printCommand(command), answer: values.get(into) })),
    };
  }

  function runStep(step: SequenceStep): CommandResult | Promise<CommandResult> {
    if ('pipeline' in step) return pipe(step.pipeline);
    if ('query' in step) return poll(step.query.map(fill), step.into, step.until);
    if ('refuse' in step) return refused(step.refuse);
    if ('save' in step) memory.set(step.save, fill(step.value) || undefined);
    else values.set(step.into, memory.get(step.load) ?? '');
    return success;
  }

  for (const step of sequence) {
    const { exitCode, output } = step.when === undefined || holds(step.when) ? await runStep(step) : success;
    if (exitCode !== 0) return { exitCode, output };
  }
  return success;
}
