/** Progress and result of the latest forced recovery. */

import { Check, CircleDashed, LoaderCircle } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import type { RecoveryRun } from './recovery-run.ts';

const stages = [
  ['stopping', 'recovery.run.stopping'],
  ['writing', 'recovery.run.writing'],
  ['leading', 'recovery.run.leading'],
] as const;

export function RunProgress({ run }: { readonly run: RecoveryRun }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  if (run.state === 'none') return <p className="text-ink-2">{t('recovery.run.before')}</p>;
  const currentIndex = stages.findIndex(([state]) => state === run.state);
  const archive = run.facts['archive'];
  return (
    <div className="flex flex-col gap-1.5">
      <ol className="flex flex-col gap-0.5">
        {stages.map(([state, label], index) => (
          <li key={state} className="flex items-center gap-2">
            {currentIndex === -1 || index < currentIndex ? (
              <Check size="0.875rem" className="text-ok" aria-hidden />
            ) : index === currentIndex ? (
              <LoaderCircle
                size="0.875rem"
                className="animate-[turn_1s_linear_infinite] text-accent"
                aria-hidden
              />
            ) : (
              <CircleDashed size="0.875rem" className="text-ink-3" aria-hidden />
            )}
            {t(label, { member: run.member ?? 0 })}
          </li>
        ))}
      </ol>
      {run.state === 'finished' && (
        <p className="text-xs text-ink-2">
          {t('recovery.run.finished', { time: dateTime(run.atMs) })}{' '}
          {typeof archive === 'string' && <code className="font-mono break-all">{archive}</code>}
        </p>
      )}
    </div>
  );
}
