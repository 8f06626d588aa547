/** Relates a drill file to its migrated form, which has the same fields in the same order, but under their present names. */
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Path } from '../list-checks.ts';
import type { PathProblem } from './problem.ts';

type Entry = readonly [string | number, unknown];

function entriesOf(value: unknown): readonly Entry[] {
  if (Array.isArray(value)) return [...value.entries()];
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

/** The same place, with the names that the file has. */
export function pathAsWritten(written: unknown, migrated: unknown, [first, ...rest]: Path): Path {
  if (first === undefined) return [];
  const after = entriesOf(migrated);
  const index = after.findIndex(([name]) => name === first);
  const entry = entriesOf(written)[index];
  return entry === undefined
    ? [first, ...rest]
    : [entry[0], ...pathAsWritten(entry[1], after[index]?.[1], rest)];
}

/** Each field and value of the file that now has another name. */
export function listRenames(written: unknown, migrated: unknown, path: Path = []): readonly PathProblem[] {
  const compare = (old: unknown, present: unknown, at: Path) =>
    typeof old === 'string' && old !== present
      ? [{ path: at, reason: drillMessages.renamed({ old, present: String(present) }) }]
      : [];
  const after = entriesOf(migrated);
  return [
    ...compare(written, migrated, path),
    ...entriesOf(written).flatMap(([name, value], index) => [
      ...compare(name, after[index]?.[0], [...path, name]),
      ...listRenames(value, after[index]?.[1], [...path, name]),
    ]),
  ];
}
