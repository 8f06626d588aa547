/** What is wrong with a drill file, and where. */
import type { Path } from '../every-check.ts';

export const problemsMax = 50;

export interface DrillProblem {
  /** The file. */
  readonly origin: string;
  /** Both from 1. */
  readonly line: number;
  readonly column: number;
  /** Such as `method[0].fault.kind`; empty: the file as a whole. */
  readonly path: string;
  readonly reason: string;
  /** What could stand there, the likeliest first; empty: there is no list of it. */
  readonly possible: readonly string[];
}

/** The same before its place in the text is known. */
export interface PathProblem {
  readonly path: Path;
  readonly reason: string;
  readonly possible?: readonly string[];
}

/** One line, as compilers write them. */
export function problemText({ origin, line, column, path, reason, possible }: DrillProblem): string {
  const where = `${origin}:${line}:${column}: ${path === '' ? '' : `${path}: `}`;
  return `${where}${reason}${possible.length === 0 ? '' : ` Possible: ${possible.join(', ')}.`}`;
}

export function pathText(path: Path): string {
  return path
    .map((part, at) => (typeof part === 'number' ? `[${part}]` : at === 0 ? part : `.${part}`))
    .join('');
}

/** The choices, and the one that was probably meant first. */
export function nearestFirst(written: string, choices: readonly string[]): readonly string[] {
  const distances = choices.map((choice) => ({
    choice,
    away: distance(written.slice(0, 100).toLowerCase(), choice.toLowerCase()),
  }));
  const nearMax = Math.ceil(written.length / 3);
  const near = distances.filter(({ away }) => away <= nearMax).sort((one, other) => one.away - other.away);
  const far = distances.filter(({ away }) => away > nearMax);
  return [...near, ...far].map(({ choice }) => choice);
}

/** Letters to change, leave out or put in. */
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
