/** Badge for a run's result, with an icon so that it does not rely on colour. */
import { Check, Minus, X } from 'lucide-react';
import type { PastRun } from '../../../cluster/api/drill-report.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Tag } from '../../ui/tag.tsx';
import { resultLabels } from './run-labels.ts';

const resultStyles = {
  passed: { tone: 'ok', icon: Check },
  failed: { tone: 'bad', icon: X },
  aborted: { tone: 'idle', icon: Minus },
} as const;

export function ResultTag({ result }: Pick<PastRun, 'result'>) {
  const t = useTranslate();
  const { tone, icon: Icon } = resultStyles[result];
  return (
    <Tag tone={tone} icon={<Icon size="0.75rem" aria-hidden />}>
      {t(resultLabels[result])}
    </Tag>
  );
}
