/** The query that looks up the moment of the route, and the time that the screen shows. */
import { ofRun, type PastRoute } from '#renderer/store/past-route.ts';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectNow, selectPast } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';

/** A time that is further away needs its date. */
export const halfDayMs = 12 * 3_600_000;

export function locateInput(past: PastRoute | null) {
  const at =
    past === null || past.at === null
      ? ({ kind: 'time', timeMs: past?.timeMs ?? 0 } as const)
      : ({ kind: 'zxid', zxid: past.at } as const);
  return { ...ofRun(past), at, isInclusive: true };
}

/** Null for the present, and until the time of a zxid is known. */
export function selectPastTime(state: AppState): number | null {
  const past = selectPast(state);
  return (
    past &&
    (past.timeMs ?? selectQuery(state.queries, 'history.locate', locateInput(past)).last?.value.atMs ?? null)
  );
}

export const selectShownTime = (state: AppState): number => selectPastTime(state) ?? selectNow(state);
