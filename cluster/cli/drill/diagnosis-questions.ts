/** The two questions behind `diagnose` alone: whom it lies with, and what is behind it. */
import { incidentCause } from '../../api/drills.ts';
import type { LiveTerminal } from './live-terminal.ts';
import { causesText } from './operator.ts';

/** Arguments for `drill diagnose`, or the line that was typed instead of an answer: there is no time to lose. */
export type Answered = { readonly args: readonly [string, string] } | { readonly instead: string };

const membersPattern = /^(none|\d+([\s,]+\d+)*)$/i;
const causes = new Set(incidentCause.options.map((cause) => cause.toLowerCase()));

export async function askDiagnosis(terminal: Pick<LiveTerminal, 'ask' | 'print'>): Promise<Answered> {
  terminal.print('Which members does it lie with? Such as 2, or 1,3; or none, for the clients.');
  const members = (await terminal.ask())?.trim() ?? '';
  if (!membersPattern.test(members)) return { instead: members };
  terminal.print(`What is behind it?\n${causesText()}`);
  const cause = (await terminal.ask())?.trim() ?? '';
  if (!causes.has(cause.toLowerCase())) return { instead: cause };
  return { args: [members.toLowerCase().replaceAll(/[\s,]+/g, ','), cause] };
}
