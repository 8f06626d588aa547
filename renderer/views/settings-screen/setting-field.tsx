/** Input for one setting, with help text, validation and a restart note. */
import { settingName } from '#api/ensemble/setting-names.ts';
import { needsRestart, settingBounds } from '#api/ensemble/settings.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { isValidSetting } from './setting-draft.ts';
import { type SettingKind, type SettingName, settingRows } from './setting-fields.ts';

const choices = {
  elections: { automatic: 'settingsScreen.automatic', manual: 'settingsScreen.manual' },
  clientAuth: {
    need: 'settingsScreen.required',
    want: 'settingsScreen.optional',
    none: 'settingsScreen.notRequested',
  },
} as const satisfies Partial<Record<SettingKind, Record<string, LabelKey>>>;

export function SettingField(props: {
  readonly name: SettingName;
  readonly value: string;
  readonly changed: boolean;
  readonly onChange: (value: string) => void;
}) {
  const localize = useLocalize();
  const t = useTranslate();
  const { name, value, changed } = props;
  const { kind, help } = settingRows[name];
  const note = needsRestart(name)
    ? t('common.sentences', { first: t(help), second: t('settingsScreen.restart') })
    : t(help);
  const inputClass = classNames('w-full', changed && 'border-accent');
  return (
    <Field
      label={localize(settingName(name))}
      help={note}
      error={isValidSetting(name, value) ? null : validationMessage(t, name)}
      control={(ids) =>
        kind === 'onOff' ? (
          <span className="flex h-7 items-center gap-2">
            <input
              {...ids}
              type="checkbox"
              className="size-4 accent-accent"
              checked={value === 'on'}
              onChange={({ target }) => props.onChange(target.checked ? 'on' : 'off')}
            />
            <span aria-hidden className={classNames(changed && 'font-medium text-accent')}>
              {t(value === 'on' ? 'settingsScreen.on' : 'settingsScreen.off')}
            </span>
          </span>
        ) : kind === 'elections' || kind === 'clientAuth' ? (
          <Select
            {...ids}
            className={inputClass}
            value={value}
            onChange={({ target }) => props.onChange(target.value)}
          >
            {Object.entries(choices[kind]).map(([choice, choiceLabel]) => (
              <option key={choice} value={choice}>
                {t(choiceLabel)}
              </option>
            ))}
          </Select>
        ) : (
          <TextInput
            {...ids}
            className={classNames(inputClass, 'font-mono')}
            inputMode={kind === 'words' || kind === 'optionalText' ? 'text' : 'numeric'}
            value={value}
            onChange={({ target }) => props.onChange(target.value)}
          />
        )
      }
    />
  );
}

function validationMessage(t: Translate, name: SettingName): string {
  const bounds = settingBounds(name);
  return bounds === null ? t('settingsScreen.invalid') : t('settingsScreen.range', { ...bounds });
}
