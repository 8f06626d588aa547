/** Palette items for the drill that runs in this console. */

import { Flag } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { isTimerRunning } from '../../drills-screen/panel/is-timer-running.ts';
import { diagnosisFormId, selectOwnRun } from '../../drills-screen/run-selectors.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import type { PaletteItem } from './palette-item.ts';

export function useRunningDrillItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { dispatch, operateDrill } = useOperations();
  const blocked = useBlocked();
  const run = useSelect(selectOwnRun);
  if (run?.operator !== 'person') return [];
  const item = (id: string, label: string, action: () => void): PaletteItem => ({
    id,
    group: 'palette.group.drills',
    icon: Flag,
    label,
    blocked,
    run: () => {
      dispatch({ kind: 'frame.changed', change: { drillOpen: true } });
      action();
    },
  });
  if (run.nextStep?.kind === 'begin')
    return [item('begin drill', t('tutorial.begin'), () => operateDrill('begin'))];
  if (!isTimerRunning(run)) return [];
  const hasForm =
    !run.isPlannedWork &&
    run.decision === undefined &&
    run.guessesLeft > 0 &&
    (run.needsSetting ||
      (run.nextStep === undefined ? run.moments.locatedMs === null : run.nextStep.kind === 'diagnose'));
  const focusForm = () =>
    document.getElementById(diagnosisFormId)?.querySelector<HTMLElement>('input')?.focus();
  return [
    ...(run.isPlannedWork || !run.unassisted
      ? []
      : [item('declare incident', t('drillPanel.declare'), () => operateDrill('declare'))]),
    ...(hasForm
      ? [item('diagnose root cause', t('diagnosis.submit'), () => requestAnimationFrame(focusForm))]
      : []),
    ...(run.hints.left > 0
      ? [
          item('hint', run.isSelfPaced ? t('hints.show') : t('hints.take', { count: run.hints.price }), () =>
            operateDrill('hint'),
          ),
        ]
      : []),
  ];
}
