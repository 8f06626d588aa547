/** Labels for the kinds of failure, which group the root causes and the results. */
import type { Skill } from '#api/drills/skill-names.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const skillLabels: Readonly<Record<Skill, LabelKey>> = {
  process: 'diagnosis.layer.process',
  network: 'diagnosis.layer.network',
  disk: 'diagnosis.layer.disk',
  control: 'diagnosis.layer.control',
  store: 'diagnosis.layer.store',
};
