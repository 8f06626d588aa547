/** The differences from the released versions that the table of Upgrading announces. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapePattern } from '#base/escape-pattern.ts';
import { repositoryRoot } from '#build/make.js';

const page = readFileSync(join(repositoryRoot, 'docs/reference/upgrading.md'), 'utf8');
const namesIn = (cell = '') => [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
const patternOf = (name: string) => new RegExp(`(?<![\\w-])${escapePattern(name)}(?![\\w-])`, 'g');

const changes = (/## Renamed and removed.*?(?=\n## )/s.exec(page)?.[0].split('\n') ?? []).flatMap((row) => {
  const [, , old, present = ''] = row.split('|');
  const successors = present.startsWith(' None') ? null : namesIn(present);
  return namesIn(old).map((name) => ({ name, pattern: patternOf(name), successors }));
});
if (changes.length === 0) throw new Error('upgrading.md has no table of renamed names.');

/** Whether the table removes a name in the line, or renames its names to give a line that exists today. */
export function isAnnounced(line: string, exists: (line: string) => boolean, depth = 3): boolean {
  if (exists(line)) return true;
  const isRenamedAt = (start: number, end: number) => (successor: string) =>
    depth > 0 && isAnnounced(line.slice(0, start) + successor + line.slice(end), exists, depth - 1);
  return changes.some(({ name, pattern, successors }) =>
    [...line.matchAll(pattern)].some(
      ({ index }) => successors?.some(isRenamedAt(index, index + name.length)) ?? true,
    ),
  );
}

export const isNewName = (name: string): boolean =>
  changes.some(({ successors }) => successors?.includes(name));
const isOldName = (leaf: unknown) => changes.some(({ name }) => name === leaf);

function leavesOf(value: unknown): readonly unknown[] {
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(leavesOf) : [value];
}

/** The texts and numbers of a stored document that its opened form lacks, apart from its format and the old names. */
export function lostValues(
  { format: _format, i18n: _keys, ...stored }: Record<string, unknown>,
  opened: unknown,
): unknown[] {
  const left = new Map<unknown, number>();
  for (const leaf of leavesOf(JSON.parse(JSON.stringify(opened)))) left.set(leaf, (left.get(leaf) ?? 0) + 1);
  return leavesOf(stored).filter((leaf) => {
    const count = left.get(leaf) ?? 0;
    left.set(leaf, count - 1);
    return count <= 0 && !isOldName(leaf);
  });
}
