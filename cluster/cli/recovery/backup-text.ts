/** Formats backups and tree differences. */

import type { BackupList, BackupSchedule, BackupView, TreeDifference } from '#api/recovery/backups.ts';
import { durationText } from '#base/duration-text.ts';
import { hexId } from '#base/ids.ts';
import { sizeText } from '#base/size-text.ts';
import { incompleteText } from '#features/shared/tree-files/incomplete-tree.ts';
import { fitTable } from '../shared/table.ts';
import { unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster, shown } from '../shared/wording.ts';

/** JSON output lists more paths. */
const maxListedPaths = 20;

export function backupText(backup: BackupView): string {
  const { name, znodes, zxid, sizeBytes, incomplete } = backup;
  const state = incomplete === undefined ? 'verified' : 'incomplete';
  const summary = `${name}: ${znodes} znodes up to ${hexId(zxid)}, ${sizeText(sizeBytes)}, ${state}`;
  return [summary, ...incompleteLines(backup)].join('\n');
}

export function incompleteLines(tree: Pick<BackupView, 'zxid' | 'incomplete'>): readonly string[] {
  const problem = incompleteText(tree);
  return problem === null
    ? []
    : [`Warning: ${shown(problem)}. Check the servers' files with \`${muster()} wal verify\`.`];
}

export function backupTable({ backups, unreadable }: BackupList): string {
  if (backups.length + unreadable.length === 0)
    return `There are no backups. Create one with \`${muster()} backup take\`.`;
  const rows = backups.map((backup) => [
    backup.name,
    hexId(backup.zxid),
    String(backup.znodes),
    sizeText(backup.sizeBytes),
    backup.early ? 'early' : backup.why === 'asked' ? 'manual' : backup.why,
    restoreRangeText(backup, backups),
    verifiedText(backup),
  ]);
  const head = ['backup', 'up to', 'znodes', 'size', 'trigger', 'restorable from', 'verified'];
  return [
    ...(rows.length === 0 ? [] : [fitTable([head, ...rows], ['trigger', 'size', 'znodes'])]),
    ...unreadable.map(({ name, problem }) => `${name}: ${shown(problem)}`),
  ].join('\n');
}

/** Start of the point-in-time range: a backup includes the log entries since the backup that it follows. */
function restoreRangeText({ follows }: BackupView, backups: readonly BackupView[]): string {
  if (follows === null) return '-';
  if (follows.index === 0) return 'the beginning';
  const before = backups.find(({ index, term }) => index === follows.index && term === follows.term);
  return before === undefined ? '-' : hexId(before.zxid);
}

function verifiedText({ verified }: BackupView): string {
  if (verified === null) return 'never';
  return shown(verified.problem ?? new Date(verified.atMs).toISOString().slice(0, 19).replace('T', ' '));
}

export function differenceText({
  listed,
  lostCounters,
  unreadable,
  warnings,
  ...counts
}: TreeDifference): string {
  const { added, changed, removed, unchanged, kept, skipped } = counts;
  const totals = [
    `${added} added, ${changed} changed, ${removed} removed, ${unchanged} unchanged`,
    ...(kept > 0 ? [`${kept} different but kept`] : []),
    ...(skipped > 0 ? [`${skipped} ephemeral and skipped`] : []),
  ];
  const more = added + changed + removed + kept + skipped - Math.min(maxListedPaths, listed.length);
  return [
    `${totals.join('; ')}.`,
    ...listed.slice(0, maxListedPaths).map(({ path, what }) => `  ${what.padEnd(8)} ${path}`),
    ...(more > 0 ? [`  … and ${more} more`] : []),
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
    ...(lostCounters === undefined
      ? []
      : [
          `Warning: sequence counters too high to restore: ${lostCounters.count} (${lostCounters.paths.join(', ')}). ` +
            'New sequential children may reuse numbers. A restore of the whole tree keeps all counters.',
        ]),
  ].join('\n');
}

export function scheduleText({ everyMs, kept }: BackupSchedule): string {
  if (everyMs === null) return 'Scheduled backups are off.';
  return `A backup is taken every ${shown(durationText(everyMs))}; the newest ${kept} are kept.`;
}
