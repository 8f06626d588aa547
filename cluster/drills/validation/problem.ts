/** Validation errors in drill files, with positions and suggestions. */

import { closeMatches } from '#base/close-matches.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Path } from '../list-checks.ts';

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
export function formatDrillProblem({ origin, line, column, path, reason, possible }: DrillProblem): string {
  const location = `${origin}:${line}:${column}: ${path === '' ? '' : `${path}: `}`;
  return `${location}${reason}${possible.length === 0 ? '' : ` Valid values: ${possible.join(', ')}.`}`;
}

export function formatPath(path: Path): string {
  return path
    .map((part, index) => (typeof part === 'number' ? `[${part}]` : index === 0 ? part : `.${part}`))
    .join('');
}

/** Moves close matches to the front and keeps the order of the rest. */
export function nearestFirst(input: string, choices: readonly string[]): readonly string[] {
  return [...new Set([...closeMatches(input, choices), ...choices])];
}
