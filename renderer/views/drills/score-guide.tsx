/** Explains the score categories and their maximum points. */
import { helpPrices, mistakePrices } from '../../../cluster/api/drills.ts';
import type { LabelKey } from '../../i18n/translate.ts';
import { useCourseTranslate } from '../../i18n/use-course-translate.ts';

const categories: readonly {
  readonly name: LabelKey;
  readonly points: number;
  readonly description: LabelKey;
}[] = [
  { name: 'score.safety', points: 40, description: 'score.safety.help' },
  { name: 'score.recovery', points: 25, description: 'score.recovery.help' },
  { name: 'score.detection', points: 15, description: 'score.detection.help' },
  { name: 'score.availability', points: 10, description: 'score.availability.help' },
  { name: 'score.economy', points: 10, description: 'score.economy.help' },
];

export function ScoreGuide({
  unassisted,
  isPlannedWork,
}: {
  readonly unassisted: boolean;
  readonly isPlannedWork: boolean | undefined;
}) {
  const t = useCourseTranslate();
  const { hint, doctor } = helpPrices(unassisted);
  return (
    <section aria-label={t('score.title')} className="mt-6">
      <h3 className="font-semibold">{t('score.title')}</h3>
      <div aria-hidden className="mt-2 grid h-1.5 grid-cols-[40fr_25fr_15fr_10fr_10fr] gap-0.5">
        {categories.map(({ name }) => (
          <span key={name} className="rounded-full bg-line-strong" />
        ))}
      </div>
      <ul className="mt-2 flex flex-col gap-1">
        {categories.map(({ name, points, description }) => (
          <li key={name} className="grid grid-cols-[1.5rem_7rem_1fr] gap-x-2">
            <strong className="text-right font-semibold">{points}</strong>
            <span className="font-medium">{t(name)}</span>
            <span className="text-ink-2">
              {t(isPlannedWork && name === 'score.detection' ? 'task.detection' : description)}
            </span>
          </li>
        ))}
      </ul>
      <p className="mt-2 text-ink-2">{t(isPlannedWork ? 'task.passing' : 'score.passing')}</p>
      {!isPlannedWork && <p className="mt-1 text-ink-2">{t('score.mistakes', mistakePrices)}</p>}
      <p className="mt-1 text-ink-2">
        {unassisted ? t('score.unassistedPrices', { hint, doctor }) : t('score.hintPrice', { count: hint })}
      </p>
    </section>
  );
}
