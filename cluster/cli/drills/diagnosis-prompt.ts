/** Prompts for the affected members and the root cause when `diagnose` has no arguments, and confirms own words. */

import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { diagnosisOf, readAnswer } from '#drills/answers/read-answer.ts';
import { readSymptom } from '#drills/answers/read-symptom.ts';
import { causesText, confirmationQuestion } from './diagnose.ts';
import type { LiveTerminal } from './live-terminal.ts';

/**
 * Arguments for `drill diagnose`, or other input to run as a command, so that the prompt never delays a
 * recovery.
 */
export type DiagnosisInput = { readonly args: readonly string[] } | { readonly otherInput: string };

const membersPattern = /^(none|\d+([\s,]+\d+)*)$/i;

/** Commands whose words also describe a cause. */
const commandPattern =
  /^(?:(?:muster|repair|get|ls|set|backup|restore|settings|logs$)\b|(?:kill|stop|pause|logs?) \d|(?:server|member|wal) [a-z-]+ \d)/;

export async function promptDiagnosis(
  terminal: Pick<LiveTerminal, 'readLine' | 'print'>,
  causes?: readonly IncidentCause[],
): Promise<DiagnosisInput> {
  terminal.print('Affected members? For example 2 or 1,3; none if no particular member is at fault.');
  const members = (await terminal.readLine())?.trim() ?? '';
  if (!membersPattern.test(members)) return { otherInput: members };
  terminal.print('Root cause? Use your own words, or type ? for a list.');
  let cause = (await terminal.readLine())?.trim() ?? '';
  if (cause === '?') {
    terminal.print(causesText(causes));
    cause = (await terminal.readLine())?.trim() ?? '';
  }
  const answer = readAnswer(cause, causes);
  if ((answer.causes.length === 0 && readSymptom(cause) === null) || commandPattern.test(cause))
    return { otherInput: cause };
  const args = [members.toLowerCase().replaceAll(/[\s,]+/g, ','), cause];
  if (answer.causes.join() !== 'misconfiguration' || answer.setting !== undefined) return { args };
  terminal.print('Which setting or file is wrong? Press Enter if you do not know yet.');
  const setting = (await terminal.readLine())?.trim() ?? '';
  return { args: setting === '' ? args : [...args, `--setting=${setting}`] };
}

/** Shows how the operator's own words were understood. The command cannot ask, because the prompt reads the input. */
export async function confirmDiagnosis(
  terminal: Pick<LiveTerminal, 'readLine' | 'print'>,
  args: readonly string[],
  causes?: readonly IncidentCause[],
): Promise<DiagnosisInput> {
  const words = args.filter((word, index) => !word.startsWith('--') && args[index - 1] !== '--setting');
  const answer = readAnswer(words.join(' '), causes);
  const diagnosis = diagnosisOf(answer);
  if (
    diagnosis === null ||
    answer.isLiteral ||
    readSymptom(words.join(' ')) !== null ||
    args.includes('--yes')
  )
    return { args };
  terminal.print(`${confirmationQuestion(diagnosis)} [y/N]`);
  const reply = (await terminal.readLine())?.trim() ?? '';
  if (/^y(es)?$/i.test(reply)) return { args: [...args, '--yes'] };
  return { otherInput: /^no?$/i.test(reply) ? '' : reply };
}
