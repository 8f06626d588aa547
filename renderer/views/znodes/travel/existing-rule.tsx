/** Selects how an import or copy treats existing znodes: keep, overwrite or replace. */
import type { ExistingRule } from '../../../../cluster/api/backups.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Segmented } from '../../../ui/segmented.tsx';

const meanings = {
  keep: 'travel.keepMeans',
  overwrite: 'travel.overwriteMeans',
  replace: 'travel.replaceMeans',
} as const;

export function ExistingRuleField(props: {
  readonly value: ExistingRule;
  readonly onChange: (rule: ExistingRule) => void;
}) {
  const t = useTranslate();
  return (
    <div className="flex flex-col gap-1">
      <span className="text-xs font-medium text-ink-2">{t('travel.existing')}</span>
      <Segmented
        label={t('travel.existing')}
        value={props.value}
        choices={[
          { value: 'keep', label: t('travel.keep') },
          { value: 'overwrite', label: t('travel.overwrite') },
          { value: 'replace', label: t('travel.replace') },
        ]}
        onChoose={props.onChange}
      />
      <p className="text-xs text-ink-3">{t(meanings[props.value])}</p>
    </div>
  );
}
