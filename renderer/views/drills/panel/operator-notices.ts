/** Notices for runs in which a script or the autopilot acts, or that have no operator. */
import type { DrillRunView } from '../../../../cluster/api/drills.ts';
import type { LabelKey } from '../../../i18n/translate.ts';

export function operatorNotices({
  operator,
  autopilot,
}: Pick<DrillRunView, 'operator' | 'autopilot'>): readonly LabelKey[] {
  const notices: readonly LabelKey[] =
    operator === 'person'
      ? []
      : operator === 'none'
        ? ['operatorNotice.none']
        : [operator === 'reference' ? 'operatorNotice.reference' : 'operatorNotice.wrong'];
  return autopilot ? [...notices, 'operatorNotice.autopilot'] : notices;
}
