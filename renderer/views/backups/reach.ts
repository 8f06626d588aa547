/** Computes the time ranges that can be restored from backups and the members' logs. */
import type { BackupView } from '../../../cluster/api/backups.ts';

export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A backup that includes the log entries since its predecessor covers the whole time between the two. */
export function reachableSpans({
  backups,
  cluster,
  rememberedSinceMs,
  nowMs,
}: {
  readonly backups: readonly BackupView[];
  /** Current cluster ID. Backups of other clusters are ignored. */
  readonly cluster: string;
  /** Earliest time restorable from the members' logs, or null if unknown. */
  readonly rememberedSinceMs: number | null;
  readonly nowMs: number;
}): readonly Span[] {
  const own = backups.filter((backup) => backup.cluster === cluster && backup.index !== null);
  const spans = own.flatMap(({ follows, takenAtMs }): Span[] => {
    const before = own.find(({ index, term }) => index === follows?.index && term === follows?.term);
    return before === undefined ? [] : [{ fromMs: before.takenAtMs, toMs: takenAtMs }];
  });
  if (rememberedSinceMs !== null) spans.push({ fromMs: rememberedSinceMs, toMs: nowMs });
  return merged(spans);
}

function merged(spans: readonly Span[]): readonly Span[] {
  const joined: Span[] = [];
  for (const span of spans.toSorted((one, other) => one.fromMs - other.fromMs)) {
    const last = joined.at(-1);
    if (last !== undefined && span.fromMs <= last.toMs)
      joined[joined.length - 1] = { fromMs: last.fromMs, toMs: Math.max(last.toMs, span.toMs) };
    else joined.push(span);
  }
  return joined;
}

/** The input ranges must be sorted and must not overlap. */
export function gapsIn(spans: readonly Span[], whole: Span): readonly Span[] {
  const gaps: Span[] = [];
  let atMs = whole.fromMs;
  for (const { fromMs, toMs } of spans) {
    if (fromMs > atMs) gaps.push({ fromMs: atMs, toMs: fromMs });
    atMs = Math.max(atMs, toMs);
  }
  if (atMs < whole.toMs) gaps.push({ fromMs: atMs, toMs: whole.toMs });
  return gaps;
}

/** Returns the ranges that would no longer be restorable without `backup`. */
export function lostWith(backup: BackupView, options: Parameters<typeof reachableSpans>[0]): readonly Span[] {
  const without = reachableSpans({
    ...options,
    backups: options.backups.filter(({ name }) => name !== backup.name),
  });
  return reachableSpans(options).flatMap((span) => gapsIn(within(without, span), span));
}

function within(spans: readonly Span[], { fromMs, toMs }: Span): readonly Span[] {
  return spans
    .filter((span) => span.toMs > fromMs && span.fromMs < toMs)
    .map((span) => ({ fromMs: Math.max(span.fromMs, fromMs), toMs: Math.min(span.toMs, toMs) }));
}
