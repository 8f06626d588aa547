/** Selectors for the active drill run. */
import type { DrillRunView } from '#api/drills/drills.ts';
import type { AppState } from '#renderer/store/state.ts';

/** The run that this console's ensemble was created for, if any. */
export const selectOwnRun = (state: AppState): DrillRunView | null =>
  state.drill !== null && state.drill.console === null ? state.drill : null;

/** The unfinished run that was started from this console, if any. It has a separate console. */
export const selectLaunchedRun = (state: AppState): DrillRunView | null =>
  state.drill !== null && state.drill.console !== null && state.drill.phase !== 'finished'
    ? state.drill
    : null;

/** The run that was started from this console and has ended, until its report has been shown. */
export const selectEndedRun = ({ drill }: AppState): DrillRunView | null =>
  drill !== null && drill.console !== null && (drill.checked !== undefined || drill.isReportUnread)
    ? drill
    : null;

export const reportRoute = (run: string) => ({ screen: 'drills', drill: null, run }) as const;

/** The command palette moves the focus to this form. */
export const diagnosisFormId = 'drill-diagnosis';
