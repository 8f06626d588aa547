/** Backups of one ensemble as places in its log, and the ways that lead from them to a later moment. */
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

/** What may lead to a moment. */
export interface Leads {
  readonly upTo: Zxid;
  readonly archived: readonly Archived[];
  readonly logs: readonly EntrySource[];
}

/**
 * Those of this ensemble, oldest first: every one begins with the same places in its log, so another's would fit
 * as well, and lead elsewhere. `unusable`: files that cannot be read.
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
      // One that is damaged must not keep the others from helping.
      if (!(failure instanceof UnusableFile)) throw failure;
      unusable.push(failure);
    }
  }
  return { found: found.sort((one, other) => one.point.index - other.point.index), unusable };
}

/** Null: it has no place in a log. */
export function pointOf({ index, term: at }: BackupTitle): LogPoint | null {
  return index === null || at === null ? null : { index: logIndex(index), term: term(at) };
}

/**
 * The ways from a place in the log to a moment, the best one first: backups whose entries lead on, one after the
 * other, until a log of a member has the place, or the moment is reached. As far as titles tell: which of them lead
 * there shows when they are gone. Of an ensemble that was forced to recover, two backups may follow the same one.
 */
export function* waysFrom(
  at: LogPoint,
  { upTo, archived, logs }: Leads,
  seen = new Set<string>(),
): Generator<readonly Archived[], void> {
  const isInLog = logs.some((log) => termAt(log, at.index) === at.term);
  if (isInLog) yield [];
  // The log may end before the moment. What it has further on, it was asked for already.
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

/** The entries in a backup. Throws `UnusableFile`. */
export async function journalIn({ file, title, point }: Archived): Promise<EntrySource> {
  const entries = await loadJournal(file);
  const { index, term: at } = title.follows ?? origin;
  return {
    base: { index: logIndex(index), term: term(at) },
    last: point,
    entries: (from, count) => entries.slice(Math.max(0, from - index - 1)).slice(0, count),
  };
}
