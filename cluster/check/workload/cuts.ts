/**
 * A forced recovery or restore rolls the ensemble back to an earlier zxid and loses later acknowledged
 * writes. A history is not linearizable across such a rollback, so each znode is checked only in the interval
 * between rollbacks in which it was first accessed.
 */
import { type HistoryEvent, numberIn } from '../history.ts';
import type { Operation } from '../history-operations.ts';

/** The ensemble was rolled back to `zxid` between the wall-clock times `fromMs` and `toMs`. */
export interface Cut {
  readonly zxid: number;
  /** The last surviving zxid of each recent term, oldest first. */
  readonly termEnds?: readonly number[];
  readonly fromMs: number;
  readonly toMs: number;
}

interface Acknowledged {
  readonly zxid: number;
  readonly calledMs: number;
  readonly returnedMs: number;
}

/** A survivor's tail may have a higher term than committed entries that it lacks (Raft paper, figure 8). */
function isKept(zxid: number, { zxid: last, termEnds = [] }: Cut): boolean {
  const end = termEnds.find((candidate) => zxid <= candidate);
  return zxid <= last && (end === undefined || end === termEnds[0] || termOf(end) === termOf(zxid));
}

export function takesBack(
  cut: Cut,
  write: { readonly zxid: number; readonly acknowledgedAtMs: number },
): boolean {
  return !isKept(write.zxid, cut) && write.acknowledgedAtMs <= cut.toMs;
}

/**
 * Infers an unreported rollback from permitted losses. It occurred after the last lost write was acknowledged
 * and before the first operation of a later term. Returns none if nothing was lost.
 */
export function inferredCut(
  gone: readonly { readonly zxid: number; readonly acknowledgedAtMs: number }[],
  operations: readonly Operation[],
): readonly Cut[] {
  if (gone.length === 0) return [];
  const lastMs = Math.max(...gone.map(({ acknowledgedAtMs }) => acknowledgedAtMs));
  const lastTerm = Math.max(...gone.map(({ zxid }) => termOf(zxid)));
  const next = operations.find(
    ({ calledMs, output }) => (calledMs ?? 0) > lastMs && termOf(numberIn(output, 'zxid')) > lastTerm,
  );
  const zxid = Math.min(...gone.map((write) => write.zxid)) - 1;
  return [{ zxid, fromMs: lastMs + 0.001, toMs: next?.calledMs ?? Number.POSITIVE_INFINITY }];
}

const termOf = (zxid: number): number => Math.floor(zxid / 2 ** 32);

/** Returns the rollback that discarded the write, 'perhaps' if the two overlapped in time, or null. */
export function cutOf(write: Acknowledged, cuts: readonly Cut[]): Cut | 'perhaps' | null {
  for (const cut of cuts) {
    if (isKept(write.zxid, cut) || write.calledMs > cut.toMs) continue;
    return write.returnedMs < cut.fromMs ? cut : 'perhaps';
  }
  return null;
}

/**
 * Keeps each znode's events up to the first rollback after its first access. Operations in flight when the
 * rollback started get an unknown outcome.
 */
export function withinEras(events: readonly HistoryEvent[], cuts: readonly Cut[]): readonly HistoryEvent[] {
  if (cuts.length === 0) return events;
  const bornMs = new Map<string | null, number>();
  const open = new Map<string | number, HistoryEvent | null>();
  const kept: HistoryEvent[] = [];
  for (const event of events) {
    const atMs = event.timeMs ?? 0;
    if (event.type === 'invoke') {
      const firstMs = bornMs.get(event.key) ?? atMs;
      bornMs.set(event.key, firstMs);
      const isOver = cuts.some(({ fromMs, toMs }) => firstMs <= toMs && atMs >= fromMs);
      open.set(event.process, isOver ? null : event);
      if (!isOver) kept.push(event);
      continue;
    }
    const call = open.get(event.process) ?? null;
    if (call === null) continue;
    const isCaught = cuts.some(({ fromMs }) => (call.timeMs ?? 0) < fromMs && atMs >= fromMs);
    kept.push(isCaught ? { ...event, type: 'info', value: null } : event);
  }
  return kept;
}
