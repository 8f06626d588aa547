/** The marks of a drill's report on the timeline of its recording. */
import type { DrillMark } from '#api/history/recording.ts';
import type { MarkKind } from '#api/timeline/lane-style.ts';

export const reportMarkKinds: Readonly<Record<DrillMark['kind'], MarkKind>> = {
  fault: 'fault',
  decoy: 'note',
  symptom: 'note',
  alarm: 'note',
  operator: 'action',
  unsafe: 'action',
  ensemble: 'note',
  well: 'repair',
};
