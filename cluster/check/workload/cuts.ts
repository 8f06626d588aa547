/**
 * What an ensemble was allowed to forget. A forced recovery or a restore takes it back to an earlier transaction:
 * what was acknowledged after it is lost, and no order of operations explains what clients see before and after. So
 * a history falls into eras, and each object is judged in the one in which it began.
 */
import { type HistoryEvent, numberIn } from '../history.ts';
import type { Operation } from '../history-operations.ts';

/** Between these wall times the ensemble went back to `zxid`. */
export interface Cut {
  readonly zxid: number;
  /** The last kept zxid of each of the latest terms, oldest first. */
  readonly termEnds?: readonly number[];
  readonly fromMs: number;
  readonly toMs: number;
}

/** An acknowledged write, as far as cuts are concerned. */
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

/** Whether a cut would have taken back a write that was acknowledged then. */
export function takesBack(
  cut: Cut,
  write: { readonly zxid: number; readonly acknowledgedAtMs: number },
): boolean {
  return !isKept(write.zxid, cut) && write.acknowledgedAtMs <= cut.toMs;
}

/**
 * When the ensemble went back without saying so: after the last write that is gone was acknowledged, and before
 * anything was answered in a later term. `gone`: writes that may be lost, and are; none: it did not.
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

/** The cut that took a write back; `perhaps`: it was under way just then; null: none did. */
export function cutOf(write: Acknowledged, cuts: readonly Cut[]): Cut | 'perhaps' | null {
  for (const cut of cuts) {
    if (isKept(write.zxid, cut) || write.calledMs > cut.toMs) continue;
    return write.returnedMs < cut.fromMs ? cut : 'perhaps';
  }
  return null;
}

/**
 * The events that can be judged together: of each object those of the era in which it was first touched. What was
 * under way when a cut began may or may not have happened.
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
