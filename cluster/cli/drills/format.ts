/** Formats drill times and labels for the terminal. */

import { type DrillProgress, type LocalText, type SuccessCondition, textIn } from '#api/drills/drills.ts';
import { durationText } from '#base/duration-text.ts';
import { ownWords, shown } from '../shared/wording.ts';

/** Formats as mm:ss. */
export function clockText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  const pad = (value: number) => String(value).padStart(2, '0');
  return `${pad(Math.floor(seconds / 60))}:${pad(seconds % 60)}`;
}

export function durationOrDash(ms: number | null): string {
  return ms === null ? '-' : shown(durationText(ms));
}

export function ageText(atMs: number | null, nowMs: number): string {
  if (atMs === null) return 'never';
  const days = Math.floor((nowMs - atMs) / 86_400_000);
  return days <= 0 ? 'today' : days === 1 ? 'yesterday' : `${days} days ago`;
}

export const earlierFormulaNote = '(1) Scored with the earlier formula.';

export function modeLabel(unassisted: boolean): string {
  return unassisted ? 'unassisted' : 'guided';
}

/** A text of a drill file. */
export const drillText = (text: LocalText): string => ownWords(textIn(text, 'en'));

export function questionText({
  question,
  isPlannedWork,
}: Pick<DrillProgress, 'question' | 'isPlannedWork'>): string {
  return `${isPlannedWork ? '' : 'Question: '}${drillText(question)}`;
}

export function conditionLines(conditions: readonly SuccessCondition[]): readonly string[] {
  const lines = conditions.map(({ text, isMet }) => `  ${isMet ? 'met  ' : 'UNMET'}  ${shown(text)}`);
  return lines.length === 0 ? [] : ['', 'Success conditions:', ...lines];
}

/** It is not wrapped, because the player approves this exact text. */
export const commandText = (command: string): string =>
  `This drill runs a command on this computer, with your rights:\n\n  ${command}`;
