/** Selects how an import or copy treats existing znodes: keep, overwrite or replace. */
import type { ExistingRule } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';

const ruleHelp = {
  keep: 'transfer.keepHelp',
  overwrite: 'transfer.overwriteHelp',
  replace: 'transfer.replaceHelp',
} as const;

export function ExistingRuleField(props: {
  readonly value: ExistingRule;
  readonly onChange: (rule: ExistingRule) => void;
}) {
  const t = useTranslate();
  return (
    <div className="flex flex-col gap-1">
      <span className="text-xs font-medium text-ink-2">{t('transfer.existing')}</span>
      <Segmented
        label={t('transfer.existing')}
        value={props.value}
        choices={[
          { value: 'keep', label: t('transfer.keep') },
          { value: 'overwrite', label: t('transfer.overwrite') },
          { value: 'replace', label: t('transfer.replace') },
        ]}
        onChoose={props.onChange}
      />
      <p className="text-xs text-ink-3">{t(ruleHelp[props.value])}</p>
    </div>
  );
}
