/** The events for what the workload's clients experience. */
import { areClientsFailing } from '#api/workload/client-failures.ts';
import type { WorkloadView } from '#api/workload/workload.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';

/** Returns the events of the view's latest second. */
export function clientEvents({
  state,
  seconds,
}: Pick<WorkloadView, 'state' | 'seconds'>): readonly NewEvent[] {
  const wasFailing = areClientsFailing({ state, seconds: seconds.slice(0, -1) });
  const isFailing = areClientsFailing({ state, seconds });
  const sessions = seconds.at(-1)?.expiredSessions ?? 0;
  const events: NewEvent[] = [];
  if (isFailing && !wasFailing)
    events.push({ kind: 'clientsFailing', level: 'warn', member: null, facts: {} });
  if (wasFailing && !isFailing)
    events.push({ kind: 'clientsRecovered', level: 'info', member: null, facts: {} });
  if (sessions > 0)
    events.push({ kind: 'clientSessionsExpired', level: 'warn', member: null, facts: { sessions } });
  return events;
}
