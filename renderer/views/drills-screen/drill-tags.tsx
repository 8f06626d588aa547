/** Badges for a drill's difficulty, duration and recovery mode. */
import { Hand, Sparkles } from 'lucide-react';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { drillLevels } from '#renderer/store/preference-values.ts';
import { classNames } from '#renderer/ui/class-names.ts';

export function Level({ level }: { readonly level: number }) {
  const t = useTranslate();
  return (
    <span
      role="img"
      aria-label={t('drills.levelOf', { level })}
      title={t('drills.levelOf', { level })}
      className="inline-flex gap-0.5"
    >
      {drillLevels.map((step) => (
        <span
          key={step}
          className={classNames('h-2.5 w-1 rounded-full', step <= level ? 'bg-ink-2' : 'bg-line')}
        />
      ))}
    </span>
  );
}

export function Duration({ drill: { duration } }: { readonly drill: DrillSummary }) {
  const t = useTranslate();
  if (duration === undefined) return null;
  const minutes = (ms: number) => Math.ceil(ms / 60_000);
  return (
    <span title={t('course.durationHelp')}>
      {t('course.minutes', { from: minutes(duration.parMs), to: minutes(duration.limitMs) })}
    </span>
  );
}

export function Mode({ mode }: { readonly mode: DrillSummary['mode'] }) {
  const t = useTranslate();
  const Icon = mode === 'manual' ? Hand : Sparkles;
  return (
    <span className="inline-flex items-center gap-1 text-xs whitespace-nowrap text-ink-2">
      <Icon size="0.8125rem" aria-hidden />
      {t(mode === 'manual' ? 'drills.manual' : 'drills.automatic')}
    </span>
  );
}
