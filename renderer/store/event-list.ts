/** Recent events and the active filter. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { Action } from './action.ts';
import { defaultEventFilter, type EventFilter } from './event-filter.ts';

const eventsKeptMax = 2_000;

export interface EventListState {
  readonly events: readonly EnsembleEvent[];
  /** Sequence number of the newest event. A new subscription resumes after it. */
  readonly last: number;
  readonly filter: EventFilter;
}

export const initialEventList: EventListState = { events: [], last: 0, filter: defaultEventFilter };

export function reduceEventList(state: EventListState, action: Action): EventListState {
  switch (action.kind) {
    case 'timeline.replaced':
    case 'timeline.continued':
      return append(state, action.events);
    case 'timeline.filtered':
      return { ...state, filter: action.filter };
    default:
      return state;
  }
}

/** Skips duplicates, since a resumed subscription may overlap with received events. */
function append(state: EventListState, events: readonly EnsembleEvent[]): EventListState {
  const fresh = events.filter(({ sequence }) => sequence > state.last);
  if (fresh.length === 0) return state;
  return {
    ...state,
    events: [...state.events, ...fresh].slice(-eventsKeptMax),
    last: fresh.at(-1)?.sequence ?? state.last,
  };
}
