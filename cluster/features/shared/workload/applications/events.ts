/** Events for changes in an application. */
import { type ApplicationView, isReadyState } from '#api/workload/applications.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';

export function applicationEvents(before: ApplicationView, after: ApplicationView): readonly NewEvent[] {
  const { name: application, active } = after;
  const events = after.processes
    .filter(({ state }, index) => state !== before.processes[index]?.state && state !== 'stopping')
    .map(
      ({ name, state }): NewEvent => ({
        kind: 'applicationProcessChanged',
        level: isReadyState(state) || state === 'starting' || state === 'stopped' ? 'info' : 'warn',
        member: null,
        facts: { application, process: name, state },
      }),
    );
  if (active === before.active) return events;
  const level = active === null ? 'warn' : 'info';
  return [
    ...events,
    { kind: 'applicationActiveChanged', level, member: null, facts: { application, process: active } },
  ];
}
