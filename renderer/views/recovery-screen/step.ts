/** Recovery steps and their conversion to localized checklist items. */

import type { ReactNode } from 'react';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';
import type { ChecklistStep, StepState } from '#renderer/ui/checklist.tsx';

const states = {
  done: 'recovery.state.done',
  now: 'recovery.state.now',
  running: 'recovery.state.running',
  failed: 'recovery.state.failed',
  itself: 'recovery.state.automatic',
  later: 'recovery.state.later',
} as const satisfies Record<StepState, LabelKey>;

const checkLabels = { measured: 'recovery.automaticCheck', word: 'recovery.manualCheck' } as const;

export interface MethodStep {
  readonly title: LabelKey;
  readonly why: LabelKey;
  readonly state: StepState;
  /** How completion is checked: automatically (`measured`) or by operator confirmation (`word`). */
  readonly by: 'measured' | 'word';
  readonly content?: ReactNode;
  readonly open?: boolean;
}

export function toChecklist(t: Translate, steps: readonly MethodStep[]): readonly ChecklistStep[] {
  return steps.map(({ title, why, state, by, content, open = false }) => ({
    key: title,
    title: t(title),
    why: t(why),
    state,
    stateLabel: t(states[state]),
    evidence: { kind: by, label: t(checkLabels[by]) },
    open,
    ...(content === undefined ? {} : { content }),
  }));
}

/** Only the first incomplete step can be current; later ones become pending. */
export function markLaterSteps(steps: readonly MethodStep[]): readonly MethodStep[] {
  const first = steps.findIndex(({ state }) => state !== 'done' && state !== 'itself');
  return steps.map((step, index) =>
    index > first && step.state === 'now' ? { ...step, state: 'later' } : step,
  );
}
