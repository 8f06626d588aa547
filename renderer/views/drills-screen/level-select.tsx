/** Selects one difficulty level, or null for all. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { drillLevels } from '#renderer/store/preference-values.ts';
import { Select } from '#renderer/ui/field.tsx';

export function LevelSelect(props: {
  readonly label: string;
  readonly level: number | null;
  readonly onChoose: (level: number | null) => void;
}) {
  const t = useTranslate();
  return (
    <Select
      aria-label={props.label}
      value={props.level ?? ''}
      onChange={({ target }) => props.onChoose(target.value === '' ? null : Number(target.value))}
    >
      <option value="">{t('drills.allLevels')}</option>
      {drillLevels.map((level) => (
        <option key={level} value={level}>
          {t('drills.levelOf', { level })}
        </option>
      ))}
    </Select>
  );
}
