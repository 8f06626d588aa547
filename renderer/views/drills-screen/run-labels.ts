/** Labels for the result and operator of a drill run. */

import { Check, Minus, TriangleAlert, X } from 'lucide-react';
import type { Headline, PastRun } from '#api/drills/drill-report.ts';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';

export const resultLabels: Readonly<Record<Headline, LabelKey>> = {
  passed: 'result.passed',
  recoveredUnsafely: 'result.recoveredUnsafely',
  failed: 'result.failed',
  aborted: 'result.aborted',
};

export const resultStyles = {
  passed: { tone: 'ok', icon: Check },
  recoveredUnsafely: { tone: 'warn', icon: TriangleAlert },
  failed: { tone: 'bad', icon: X },
  aborted: { tone: 'idle', icon: Minus },
} as const;

/** By the part of the operator before the name of its script. */
const operatorLabels = new Map<string | undefined, LabelKey>([
  ['person', 'operator.manual'],
  ['none', 'operator.none'],
  ['reference', 'operator.reference'],
  ['careless', 'operator.careless'],
  ['accepted', 'operator.accepted'],
]);

export function operatorText(
  { operator, autopilot }: Pick<PastRun, 'operator' | 'autopilot'>,
  t: Translate,
): string {
  if (operator === 'person' && autopilot) return t('operator.autopilotOnly');
  const label = t(operatorLabels.get(operator.split(':')[0]) ?? 'operator.wrong');
  return autopilot ? t('operator.autopilot', { who: label }) : label;
}
