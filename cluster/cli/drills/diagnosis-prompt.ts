/** Prompts for the affected members and the root cause when `diagnose` has no arguments. */

import type { IncidentCause } from '../../api/incident-causes.ts';
import type { LiveTerminal } from './live-terminal.ts';
import { causesText, findCause } from './operator.ts';

/**
 * Arguments for `drill diagnose`, or other input to run as a command, so that the prompt never delays a
 * recovery.
 */
export type DiagnosisInput = { readonly args: readonly string[] } | { readonly otherInput: string };

const membersPattern = /^(none|\d+([\s,]+\d+)*)$/i;

export async function promptDiagnosis(
  terminal: Pick<LiveTerminal, 'readLine' | 'print'>,
  causes?: readonly IncidentCause[],
): Promise<DiagnosisInput> {
  terminal.print('Affected members? For example 2 or 1,3; none if no particular member is at fault.');
  const members = (await terminal.readLine())?.trim() ?? '';
  if (!membersPattern.test(members)) return { otherInput: members };
  terminal.print(`Root cause?\n${causesText(causes)}`);
  const cause = (await terminal.readLine())?.trim() ?? '';
  if (findCause(cause) === undefined) return { otherInput: cause };
  const args = [members.toLowerCase().replaceAll(/[\s,]+/g, ','), cause];
  if (findCause(cause) !== 'wrongConfiguration') return { args };
  terminal.print('Which setting or file is wrong? Press Enter if you do not know yet.');
  const setting = (await terminal.readLine())?.trim() ?? '';
  return { args: setting === '' ? args : [...args, `--setting=${setting}`] };
}
