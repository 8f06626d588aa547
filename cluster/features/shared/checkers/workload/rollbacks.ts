/**
 * A forced recovery or restore rolls the ensemble back to an earlier zxid and loses later acknowledged
 * writes. A history is not linearizable across such a rollback, so each znode is checked only in the interval
 * between rollbacks in which it was first accessed.
 */
import { type HistoryEvent, numberField } from '../history.ts';
import type { Operation } from '../history-operations.ts';

/** The ensemble was rolled back to `zxid` between the wall-clock times `fromMs` and `toMs`. */
export interface Rollback {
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
function survives(zxid: number, { zxid: last, termEnds = [] }: Rollback): boolean {
  const end = termEnds.find((candidate) => zxid <= candidate);
  return zxid <= last && (end === undefined || end === termEnds[0] || termOf(end) === termOf(zxid));
}

export function discardsWrite(
  rollback: Rollback,
  write: { readonly zxid: number; readonly acknowledgedAtMs: number },
): boolean {
  return !survives(write.zxid, rollback) && write.acknowledgedAtMs <= rollback.toMs;
}

/**
 * Infers an unreported rollback from permitted losses. It occurred after the last lost write was acknowledged
 * and before the first operation of a later term. Returns none if nothing was lost.
 */
export function inferRollback(
  lost: readonly { readonly zxid: number; readonly acknowledgedAtMs: number }[],
  operations: readonly Operation[],
): readonly Rollback[] {
  if (lost.length === 0) return [];
  const lastMs = Math.max(...lost.map(({ acknowledgedAtMs }) => acknowledgedAtMs));
  const lastTerm = Math.max(...lost.map(({ zxid }) => termOf(zxid)));
  const next = operations.find(
    ({ calledMs, output }) => (calledMs ?? 0) > lastMs && termOf(numberField(output, 'zxid')) > lastTerm,
  );
  const zxid = Math.min(...lost.map((write) => write.zxid)) - 1;
  return [{ zxid, fromMs: lastMs + 0.001, toMs: next?.calledMs ?? Number.POSITIVE_INFINITY }];
}

const termOf = (zxid: number): number => Math.floor(zxid / 2 ** 32);

/** Returns the rollback that discarded the write, 'perhaps' if the two overlapped in time, or null. */
export function findRollback(
  write: Acknowledged,
  rollbacks: readonly Rollback[],
): Rollback | 'perhaps' | null {
  for (const rollback of rollbacks) {
    if (survives(write.zxid, rollback) || write.calledMs > rollback.toMs) continue;
    return write.returnedMs < rollback.fromMs ? rollback : 'perhaps';
  }
  return null;
}

/**
 * Keeps each znode's events up to the first rollback after its first access. Operations in flight when the
 * rollback started get an unknown outcome.
 */
export function truncateAtRollbacks(
  events: readonly HistoryEvent[],
  rollbacks: readonly Rollback[],
): readonly HistoryEvent[] {
  if (rollbacks.length === 0) return events;
  const firstAccessMs = new Map<string | null, number>();
  const open = new Map<string | number, HistoryEvent | null>();
  const retained: HistoryEvent[] = [];
  for (const event of events) {
    const atMs = event.timeMs ?? 0;
    if (event.type === 'invoke') {
      const firstMs = firstAccessMs.get(event.key) ?? atMs;
      firstAccessMs.set(event.key, firstMs);
      const isAfterRollback = rollbacks.some(({ fromMs, toMs }) => firstMs <= toMs && atMs >= fromMs);
      open.set(event.process, isAfterRollback ? null : event);
      if (!isAfterRollback) retained.push(event);
      continue;
    }
    const call = open.get(event.process) ?? null;
    if (call === null) continue;
    const wasInFlight = rollbacks.some(({ fromMs }) => (call.timeMs ?? 0) < fromMs && atMs >= fromMs);
    retained.push(wasInFlight ? { ...event, type: 'info', value: null } : event);
  }
  return retained;
}
