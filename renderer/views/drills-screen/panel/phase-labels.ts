/** Labels for drill phases. */
import type { DrillPhase } from '#api/drills/drills.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const phaseLabels: Readonly<Record<DrillPhase, LabelKey>> = {
  preparing: 'phase.preparing',
  steady: 'phase.steady',
  running: 'phase.running',
  holding: 'phase.holding',
  debriefing: 'phase.debriefing',
  finished: 'phase.finished',
};
