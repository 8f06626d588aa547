/** The choice between guided and unassisted mode, and a drill's results in each. */

import type { PastRun } from '#api/drills/drill-report.ts';
import type { DrillSummary, PracticeStats } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Segmented } from '#renderer/ui/segmented.tsx';

export function practiceModeLabel(unassisted: boolean): LabelKey {
  return unassisted ? 'practiceMode.unassisted' : 'practiceMode.guided';
}

export function statsIn(drill: DrillSummary, unassisted: boolean): PracticeStats {
  return unassisted ? drill.unassisted : drill;
}

export function PracticeModePicker(props: {
  readonly unassisted: boolean;
  readonly onChoose: (unassisted: boolean) => void;
}) {
  const t = useTranslate();
  return (
    <Segmented
      label={t('practiceMode.label')}
      value={props.unassisted ? 'unassisted' : 'guided'}
      choices={[
        { value: 'guided', label: t('practiceMode.guided') },
        { value: 'unassisted', label: t('practiceMode.unassisted') },
      ]}
      onChoose={(mode) => props.onChoose(mode === 'unassisted')}
    />
  );
}

export function runModeLabel({ unassisted, assisted }: Pick<PastRun, 'unassisted' | 'assisted'>): LabelKey {
  return assisted ? 'practiceMode.assisted' : practiceModeLabel(unassisted);
}
