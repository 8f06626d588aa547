/** The last events on each path of one round, which a finding shows as its evidence. */

import type { PathEvent } from '#api/faults/application-tests.ts';
import { generalize } from '#base/path-pattern.ts';

const eventsPerPathMax = 64;
const pathsMax = 20_000;

/** The session has its decimal id. */
export interface RecordedEvent extends Pick<PathEvent, 'session' | 'request' | 'path' | 'result' | 'count'> {
  readonly atMs: number;
}

/** The keys are generalized paths. */
export type PathHistory = Map<string, readonly RecordedEvent[]>;

/** A repetition replaces its predecessor, so that a loop does not displace the requests before it. */
export function addEvent(history: PathHistory, event: Omit<RecordedEvent, 'count'>): void {
  const key = generalize(event.path);
  const events = history.get(key) ?? [];
  if (events.length === 0 && history.size >= pathsMax) return;
  const last = events.findLast(
    ({ session, request }) => session === event.session || request === 'sessionEnd',
  );
  const isRepeated = (['request', 'path', 'result'] as const).every(
    (field) => last?.[field] === event[field],
  );
  const kept = isRepeated ? events.filter((it) => it !== last) : events.slice(1 - eventsPerPathMax);
  history.set(key, [...kept, { ...event, count: 1 + (isRepeated ? (last?.count ?? 0) : 0) }]);
}
