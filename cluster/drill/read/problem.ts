/** Validation errors in drill files, with positions and suggestions. */

import type { DisplayText } from '../../base/i18n/message.ts';
import type { Path } from '../every-check.ts';

export const problemsMax = 50;

export interface DrillProblem {
  /** The file path. */
  readonly origin: string;
  /** Line and column are 1-based. */
  readonly line: number;
  readonly column: number;
  /** Such as `method[0].fault.kind`; empty for the entire file. */
  readonly path: string;
  readonly reason: DisplayText;
  /** Valid values, closest match first; empty if they cannot be listed. */
  readonly possible: readonly string[];
}

/** A problem whose line and column have not been resolved yet. */
export interface PathProblem {
  readonly path: Path;
  readonly reason: DisplayText;
  readonly possible?: readonly string[];
}

/** Formats a problem as `file:line:column: path: reason`. */
export function problemText({ origin, line, column, path, reason, possible }: DrillProblem): string {
  const where = `${origin}:${line}:${column}: ${path === '' ? '' : `${path}: `}`;
  return `${where}${reason}${possible.length === 0 ? '' : ` Valid values: ${possible.join(', ')}.`}`;
}

export function pathText(path: Path): string {
  return path
    .map((part, at) => (typeof part === 'number' ? `[${part}]` : at === 0 ? part : `.${part}`))
    .join('');
}

/** Moves close matches to the front and keeps the order of the rest. */
export function nearestFirst(written: string, choices: readonly string[]): readonly string[] {
  const distances = choices.map((choice) => ({
    choice,
    away: distance(written.slice(0, 100).toLowerCase(), choice.toLowerCase()),
  }));
  const nearMax = Math.ceil(written.length / 3);
  const near = distances.filter(({ away }) => away <= nearMax).sort((a, b) => a.away - b.away);
  const far = distances.filter(({ away }) => away > nearMax);
  return [...near, ...far].map(({ choice }) => choice);
}

/** Levenshtein distance. */
function distance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (let i = 1; i <= one.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= other.length; j += 1) {
      const same = (row[j - 1] ?? 0) + (one[i - 1] === other[j - 1] ? 0 : 1);
      next.push(Math.min(same, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
    }
    row = next;
  }
  return row[other.length] ?? 0;
}
