/** Localized titles and step labels for membership changes. */
import type { ChangeKind, ChangeStep, PlannedStep } from '#api/ensemble/changes.ts';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';

export const stepLabels: Readonly<Record<ChangeStep, LabelKey>> = {
  handOver: 'step.transferLeadership',
  removeMember: 'step.removeMember',
  stopProcess: 'step.stopProcess',
  archive: 'step.archive',
  makeDirectory: 'step.makeDirectory',
  introduce: 'step.introduce',
  addLearner: 'step.addLearner',
  catchUp: 'step.catchUp',
  promote: 'step.promote',
};

export const changeTitles = {
  add: 'change.add',
  promote: 'change.promote',
  remove: 'change.remove',
  replace: 'change.replace',
} as const satisfies Record<ChangeKind, string>;

/** Returns the step's directory, entry count or remaining voters, if it has any. */
export function stepDetail(t: Translate, { step, facts }: PlannedStep): string | null {
  const { to, folder, entries, votersLeft } = facts;
  if (step === 'archive' && to !== undefined) return String(to);
  if (step === 'makeDirectory' && folder !== undefined) return String(folder);
  if (step === 'catchUp' && entries !== undefined) return t('step.entries', { count: Number(entries) });
  if (step === 'removeMember' && votersLeft !== undefined)
    return t('step.votersLeft', { voters: String(votersLeft).split(',').join(', ') });
  return null;
}
