/** Finds chains of backups whose log entries lead to a target zxid. */
import type { BackupTitle } from '../../../api/backups.ts';
import { logIndex, term, type Zxid } from '../../../base/ids.ts';
import { type LogPoint, origin } from '../../../wal/point.ts';
import { type EntrySource, termAt } from '../../recovery/worker/replay.ts';
import { readBackupTitle } from '../file-format.ts';
import { loadJournal } from './stored-tree.ts';
import { reading, UnusableFile } from './unusable-file.ts';

export interface Archived {
  readonly file: string;
  readonly title: BackupTitle;
  readonly point: LogPoint;
}

export interface Leads {
  readonly upTo: Zxid;
  readonly archived: readonly Archived[];
  readonly logs: readonly EntrySource[];
}

/**
 * Lists this cluster's backups, oldest first. Backups of other clusters are excluded because they can have
 * the same index and term with different content.
 */
export async function readArchive(
  files: readonly string[],
  cluster: string,
): Promise<{ readonly found: readonly Archived[]; readonly unusable: readonly UnusableFile[] }> {
  const found: Archived[] = [];
  const unusable: UnusableFile[] = [];
  for (const file of files) {
    try {
      const title = await reading(file, () => readBackupTitle(file));
      const point = pointOf(title);
      if (point !== null && title.cluster === cluster) found.push({ file, title, point });
    } catch (failure) {
      // One corrupt backup must not prevent the use of the others.
      if (!(failure instanceof UnusableFile)) throw failure;
      unusable.push(failure);
    }
  }
  return { found: found.sort((one, other) => one.point.index - other.point.index), unusable };
}

/** Returns null for a tree-only backup. */
export function pointOf({ index, term: at }: BackupTitle): LogPoint | null {
  return index === null || at === null ? null : { index: logIndex(index), term: term(at) };
}

/**
 * Yields chains of consecutive backups, best first. A chain ends at `upTo` or where a member's log continues
 * it. Only headers are checked, so replay may still fail. After a forced recovery, two backups can have the
 * same predecessor.
 */
export function* waysFrom(
  at: LogPoint,
  { upTo, archived, logs }: Leads,
  seen = new Set<string>(),
): Generator<readonly Archived[], void> {
  const isInLog = logs.some((log) => termAt(log, at.index) === at.term);
  if (isInLog) yield [];
  // The log may end before the target. It has been tried, so continue with backups only.
  const leads = { upTo, archived, logs: isInLog ? [] : logs };
  for (const next of archived) {
    const { title, point } = next;
    const place = `${point.index} of ${point.term}`;
    const isNext = title.follows?.index === at.index && title.follows.term === at.term;
    if (!isNext || point.index <= at.index || seen.has(place)) continue;
    seen.add(place);
    if (Number(title.zxid) >= upTo) yield [next];
    else for (const way of waysFrom(point, leads, seen)) yield [next, ...way];
  }
}

/** Throws `UnusableFile`. */
export async function journalIn({ file, title, point }: Archived): Promise<EntrySource> {
  const entries = await loadJournal(file);
  const { index, term: at } = title.follows ?? origin;
  return {
    base: { index: logIndex(index), term: term(at) },
    last: point,
    entries: (from, count) => entries.slice(Math.max(0, from - index - 1)).slice(0, count),
  };
}
