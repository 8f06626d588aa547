/** Formats the path lists in the results of tree operations. */
import type { TreeDifference } from '#api/recovery/backups.ts';
import type { Deletion } from '#api/tree/tree-operations.ts';
import type { UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { exitCodes } from './outcome.ts';
import { shown } from './wording.ts';

/** JSON output lists more paths. */
const maxListedPaths = 20;
const keptReasons = {
  changed: 'created or modified after the preview',
  hasChildren: 'has children',
  ephemeral: 'ephemeral',
  unreadable: 'no READ permission',
  failed: 'the request failed',
} as const;
const unreadableReasons = {
  noAuth: 'no READ permission; its descendants are unknown',
  maskedAcl: 'no ADMIN permission; the password hashes in its ACL are masked',
} as const;

export function truncatedList(items: readonly string[], total: number): string[] {
  const lines = items.slice(0, maxListedPaths).map((item) => `  ${item}`);
  return total > lines.length ? [...lines, `  … and ${total - lines.length} more`] : lines;
}

export function deletionLines({ deleted, left, leftListed, warnings }: Deletion): string[] {
  const kept = leftListed.map(({ path, why }) => `${path}: ${keptReasons[why]}`);
  return [
    `Znodes deleted: ${deleted}`,
    ...(left === 0 ? [] : [`Znodes kept: ${left}`, ...truncatedList(kept, left)]),
    ...warningLines(warnings),
  ];
}

export function unreadableLines(unreadable: UnreadableZnodes | undefined): string[] {
  if (unreadable === undefined || unreadable.count === 0) return [];
  const paths = unreadable.listed.map(({ path, why }) => `${path}: ${unreadableReasons[why]}`);
  return [`Unreadable znodes: ${unreadable.count}`, ...truncatedList(paths, unreadable.count)];
}

/** A script must not mistake an incomplete result for a complete one. */
export function failIfUnreadable(unreadable: UnreadableZnodes | undefined): void {
  if (unreadable !== undefined && unreadable.count > 0) process.exitCode = exitCodes.refused;
}

export function warningLines(warnings: readonly Pick<TreeWarning, 'text'>[] = []): string[] {
  return warnings.map(({ text }) => `Warning: ${shown(text)}`);
}

/** Sets the exit code if a part of the source did not reach the destination. */
export function failIfIncomplete({ unreadable, lostCounters, warnings = [] }: TreeDifference): void {
  failIfUnreadable(unreadable);
  if (
    lostCounters !== undefined ||
    warnings.some(({ kind }) => ['ephemeralDestination', 'incompleteTree', 'maskedValues'].includes(kind))
  )
    process.exitCode = exitCodes.refused;
}
