/** Converts between wall time and a run's time, which is wall time without the periods of system sleep. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { WorkloadSecond } from '#api/workload/workload.ts';

export type Sleeps = Readonly<NonNullable<DrillReport['sleeps']>>;

/** After waking, clients need this long to reconnect. */
export const wakeGraceMs = 1_500;

export function toRunTime(wallMs: number, sleeps: Sleeps): number {
  return sleeps.reduce((ms, { fromMs, toMs }) => ms - Math.max(0, Math.min(wallMs, toMs) - fromMs), wallMs);
}

export function toWallTime(runMs: number, sleeps: Sleeps): number {
  return sleeps.reduce((ms, { fromMs, toMs }) => (ms > fromMs ? ms + toMs - fromMs : ms), runMs);
}

/** Seconds that a sleep interrupted are dropped: their timeouts say nothing about the ensemble. */
export function secondsInRunTime(seconds: readonly WorkloadSecond[], sleeps: Sleeps): WorkloadSecond[] {
  return seconds
    .filter(
      ({ atMs }) => !sleeps.some(({ fromMs, toMs }) => atMs + 1_000 > fromMs && atMs < toMs + wakeGraceMs),
    )
    .map((second) => ({
      ...second,
      atMs: toRunTime(second.atMs, sleeps),
      gap: { fromMs: toRunTime(second.gap.fromMs, sleeps), toMs: toRunTime(second.gap.toMs, sleeps) },
    }));
}

export function eventsInRunTime(events: readonly EnsembleEvent[], sleeps: Sleeps): readonly EnsembleEvent[] {
  return sleeps.length === 0
    ? events
    : events.map((event) => ({ ...event, atMs: toRunTime(event.atMs, sleeps) }));
}
