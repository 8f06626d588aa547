/** Finds the moment of a time or a zxid, and summarizes the history for its strip. */
import type { CommandInput } from '#api/commands.ts';
import {
  densityBuckets,
  type HistoryMark,
  type HistoryOverview,
  marksListedMax,
  type TreeMoment,
} from '#api/tree/tree-history.ts';
import { hex, hexId } from '#base/ids.ts';
import { Refusal } from '#control/jobs/unusable-file.ts';
import { treeHistoryErrors } from '#i18n/messages/tree-history.en.ts';
import type { ChangeIndex } from './change-index.ts';
import type { Summary, TreeHistory } from './tree-history.ts';

/** Throws `Refusal` if the tree of that moment is unknown. */
export async function locate(
  history: TreeHistory,
  { at, isInclusive }: CommandInput<'history.locate'>,
): Promise<TreeMoment> {
  const exclusion = isInclusive ? 0 : 1;
  const moment =
    at.kind === 'zxid' ? Number(at.zxid) - exclusion : await momentAt(history, at.timeMs - exclusion);
  const index = await history.withTrees([moment], (past) => past.index);
  const row = index.countUpTo(moment) - 1;
  const mark = index.marks.findLast(({ zxid }) => Number(zxid) <= moment);
  const isAfterMark = mark !== undefined && (row === -1 || Number(mark.zxid) > index.zxidAt(row));
  const atMs = isAfterMark ? mark.toMs : row === -1 ? index.firstTimeMs : index.timeAt(row);
  return { zxid: String(moment), atMs };
}

/** As in the log of a server, the first transaction with a later time ends the search. */
async function momentAt(history: TreeHistory, timeMs: number): Promise<number> {
  const { pieces } = history;
  const guess = pieces.findLast(({ writtenAtMs }) => writtenAtMs <= timeMs) ?? pieces[0];
  // The tree is needed next, so the piece is replayed only once.
  let index = (guess && (await history.openUntil(guess, timeMs))) ?? (await history.newest());
  while ((index.firstTimeMs ?? Number.POSITIVE_INFINITY) > timeMs) {
    const earlier = await history.changesBefore(index);
    if (earlier === null && index.firstTimeMs === null && history.writtenAtMs(index) <= timeMs) break;
    if (earlier === null) throw new Refusal(treeHistoryErrors.beforeStart({ zxid: hex(index.first) }));
    index = earlier;
  }
  while ((index.lastTimeMs ?? 0) <= timeMs) {
    const later = await history.changesAfter(index);
    if (later === null) return index.last;
    const mark = history.markBetween(index, later);
    if (mark !== null && timeMs < mark.toMs) return requireKnown(mark, timeMs);
    if ((later.firstTimeMs ?? 0) > timeMs) return index.last;
    index = later;
  }
  return momentWithin(index, timeMs);
}

function momentWithin(index: ChangeIndex, timeMs: number): number {
  let row = 0;
  while (row < index.length && index.timeAt(row) <= timeMs) row += 1;
  const end = row < index.length ? index.zxidAt(row) : Number.POSITIVE_INFINITY;
  const mark = index.marks.find(({ zxid, toMs }) => toMs > timeMs && Number(zxid) <= end);
  if (mark !== undefined) return requireKnown(mark, timeMs);
  const passed = index.marks.flatMap(({ zxid }) => (Number(zxid) < end ? Number(zxid) : []));
  return Math.max(index.first, row === 0 ? 0 : index.zxidAt(row - 1), ...passed);
}

/** Returns the moment before the mark. */
function requireKnown({ after, zxid, fromMs }: HistoryMark, timeMs: number): number {
  if (timeMs > fromMs) throw new Refusal(treeHistoryErrors.inGap({ after: hexId(after), zxid: hexId(zxid) }));
  return Number(after);
}

/** Describes the pieces that have been read, from the newest back to the first unread one. */
export async function readOverview(
  history: TreeHistory,
  { spanMs, nowMs }: { readonly spanMs: number | null; readonly nowMs: number | null },
): Promise<HistoryOverview> {
  const newest = await history.newest();
  const older = history.pieces.slice(0, -1).filter(({ from }) => from < newest.first);
  const unread = older.findLastIndex((piece) => history.summaryOf(piece) === null);
  const summaries: readonly Omit<Summary, 'to'>[] = [
    ...older.slice(unread + 1).flatMap((piece) => history.summaryOf(piece) ?? []),
    newest,
  ];
  const firstMs = summaries.find(({ firstTimeMs }) => firstTimeMs !== null)?.firstTimeMs ?? null;
  const lastMs = summaries.findLast(({ lastTimeMs }) => lastTimeMs !== null)?.lastTimeMs ?? null;
  const toMs = Math.max(nowMs ?? 0, lastMs ?? 0);
  const fromMs = Math.min(toMs - 1, Math.max(firstMs ?? toMs, toMs - (spanMs ?? toMs)));
  const marks = summaries.flatMap((summary, position) => {
    const earlier = summaries[position - 1];
    return [(earlier && history.markBetween(earlier, summary)) ?? [], summary.marks].flat();
  });
  const first = summaries[0]?.first ?? newest.first;
  return {
    first: { zxid: String(first), atMs: firstMs },
    last: { zxid: String(newest.last), atMs: lastMs },
    isReading: unread !== -1,
    isComplete: first === 0,
    fromMs,
    toMs,
    density: densityOf(summaries, { fromMs, toMs }),
    marks: marks.slice(-marksListedMax),
  };
}

/** The changes of a second are shared among the buckets that it overlaps. */
function densityOf(
  summaries: readonly Pick<Summary, 'density'>[],
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): number[] {
  const density = new Array<number>(densityBuckets).fill(0);
  const positionOf = (second: number) =>
    Math.max(0, Math.min(1, (second * 1_000 - fromMs) / (toMs - fromMs))) * densityBuckets;
  for (const [second, count] of summaries.flatMap((summary) => [...summary.density])) {
    const [start, end] = [positionOf(second), positionOf(second + 1)];
    for (let bucket = Math.floor(start); start < end && bucket < end; bucket += 1) {
      const share = (Math.min(end, bucket + 1) - Math.max(start, bucket)) / (end - start);
      density[bucket] = (density[bucket] ?? 0) + count * share;
    }
  }
  return density.map(Math.ceil);
}
