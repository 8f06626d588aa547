/** Adds the changes of a drill's alert to the timeline of its ensemble. */
import type { DrillRunView } from '#api/drills/drills.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';

/** Returns a function that takes each new view of the run. */
export function followAlert(
  addEvent: (event: NewEvent) => void,
): (view: Pick<DrillRunView, 'alert' | 'isAlertResolved'>) => void {
  let wasFiring = false;
  return ({ alert, isAlertResolved }) => {
    const isFiring = alert !== null && !isAlertResolved;
    if (isFiring === wasFiring) return;
    wasFiring = isFiring;
    if (isFiring) addEvent({ kind: 'drillAlertRaised', level: 'error', member: null, facts: {} });
    else addEvent({ kind: 'drillAlertResolved', level: 'info', member: null, facts: {} });
  };
}
