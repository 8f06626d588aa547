/** Selects the events and workload seconds of an observation by time. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import type { Observation } from '../observation.ts';

/** Infinity before the injection, so that "since the injection" matches nothing. */
export function injectionWallMs({ injectedAtMs, nowMs, wallMs }: Observation): number {
  return injectedAtMs === null ? Number.POSITIVE_INFINITY : wallMs - (nowMs - injectedAtMs);
}

export function eventsSince({ events }: Observation, sinceMs: number): readonly EnsembleEvent[] {
  return events.filter(({ atMs }) => atMs >= sinceMs);
}

export function secondsWithin(
  { workload }: Observation,
  range: { readonly fromMs: number; readonly toMs: number },
): readonly WorkloadSecond[] {
  return workload.seconds.filter(({ atMs }) => atMs >= range.fromMs && atMs < range.toMs);
}
