/** Marks a score that is not comparable with current ones. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';

export function EarlierFormulaMark() {
  const t = useTranslate();
  return (
    <span
      title={t('score.earlierFormula.help')}
      className="text-2xs font-normal whitespace-nowrap text-ink-3"
    >
      {t('score.earlierFormula')}
    </span>
  );
}
