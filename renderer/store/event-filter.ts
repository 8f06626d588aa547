/** Filter criteria for events. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';

export type Level = EnsembleEvent['level'];

export interface EventFilter {
  /** Minimum severity. */
  readonly level: Level;
  /** Null matches all members. */
  readonly member: number | null;
  readonly text: string;
}

export const defaultEventFilter: EventFilter = { level: 'info', member: null, text: '' };

const severity: Readonly<Record<Level, number>> = { info: 0, warn: 1, error: 2 };

/** Checks level and member only. The view matches `text` against the translated event. */
export function matchesEventFilter(filter: EventFilter, event: EnsembleEvent): boolean {
  if (severity[event.level] < severity[filter.level]) return false;
  return filter.member === null || event.member === filter.member;
}
