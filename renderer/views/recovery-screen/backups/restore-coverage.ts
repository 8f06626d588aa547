/** Computes the time ranges that can be restored from backups and the members' logs. */
import type { BackupView } from '#api/recovery/backups.ts';

export interface TimeInterval {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A backup that includes the log entries since its predecessor covers the whole time between the two. */
export function restorableRanges({
  backups,
  cluster,
  logStartMs,
  nowMs,
}: {
  readonly backups: readonly BackupView[];
  /** Current cluster ID. Backups of other clusters are ignored. */
  readonly cluster: string;
  /** Earliest time restorable from the members' logs, or null if unknown. */
  readonly logStartMs: number | null;
  readonly nowMs: number;
}): readonly TimeInterval[] {
  const ownBackups = backups.filter((backup) => backup.cluster === cluster && backup.index !== null);
  const ranges = ownBackups.flatMap(({ follows, takenAtMs }): TimeInterval[] => {
    const previous = ownBackups.find(({ index, term }) => index === follows?.index && term === follows?.term);
    return previous === undefined ? [] : [{ fromMs: previous.takenAtMs, toMs: takenAtMs }];
  });
  if (logStartMs !== null) ranges.push({ fromMs: logStartMs, toMs: nowMs });
  return mergeRanges(ranges);
}

function mergeRanges(ranges: readonly TimeInterval[]): readonly TimeInterval[] {
  const joined: TimeInterval[] = [];
  for (const range of ranges.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = joined.at(-1);
    if (last !== undefined && range.fromMs <= last.toMs)
      joined[joined.length - 1] = { fromMs: last.fromMs, toMs: Math.max(last.toMs, range.toMs) };
    else joined.push(range);
  }
  return joined;
}

/** The input ranges must be sorted and must not overlap. */
export function findGaps(ranges: readonly TimeInterval[], fullRange: TimeInterval): readonly TimeInterval[] {
  const gaps: TimeInterval[] = [];
  let atMs = fullRange.fromMs;
  for (const { fromMs, toMs } of ranges) {
    if (fromMs > atMs) gaps.push({ fromMs: atMs, toMs: fromMs });
    atMs = Math.max(atMs, toMs);
  }
  if (atMs < fullRange.toMs) gaps.push({ fromMs: atMs, toMs: fullRange.toMs });
  return gaps;
}

/** Returns the ranges that would no longer be restorable without `backup`. */
export function rangesLostWithout(
  backup: BackupView,
  options: Parameters<typeof restorableRanges>[0],
): readonly TimeInterval[] {
  const without = restorableRanges({
    ...options,
    backups: options.backups.filter(({ name }) => name !== backup.name),
  });
  return restorableRanges(options).flatMap((range) => findGaps(clipRanges(without, range), range));
}

function clipRanges(
  ranges: readonly TimeInterval[],
  { fromMs, toMs }: TimeInterval,
): readonly TimeInterval[] {
  return ranges
    .filter((range) => range.toMs > fromMs && range.fromMs < toMs)
    .map((range) => ({ fromMs: Math.max(range.fromMs, fromMs), toMs: Math.min(range.toMs, toMs) }));
}
