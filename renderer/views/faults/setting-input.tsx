/** Input for one fault parameter, with its unit and valid range. */
import type { FaultField } from '../../../cluster/api/fault-fields.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Field, Select, TextInput } from '../../ui/field.tsx';
import { useFormats } from '../use-formats.ts';
import { choiceLabels, fieldLabel, isShare, readValue, shownValue, unitOf } from './field-words.ts';
import { TargetPicker } from './target-picker.tsx';

type Value = string | number | boolean | null;

export function SettingInput(props: {
  readonly field: FaultField;
  readonly value: Value;
  readonly isWrong: boolean;
  readonly onChange: (value: Value) => void;
}) {
  const t = useTranslate();
  const { field, value, isWrong, onChange } = props;
  const bounds = useBounds(field);
  const label = t(fieldLabel(field));
  if (field.type === 'flag')
    return (
      <div className="self-end pb-6">
        <Checkbox label={label} checked={value === true} onChange={onChange} />
      </div>
    );
  const unit = unitOf(field);
  return (
    <Field
      label={label}
      complaint={isWrong ? bounds : null}
      help={bounds}
      control={(ids) => {
        if (field.type === 'members')
          return (
            <TargetPicker
              id={ids.id}
              value={String(value ?? '')}
              nobody={t('faults.everybody')}
              onChange={(target) => onChange(target === '' ? null : target)}
            />
          );
        if (field.type === 'choice')
          return (
            <Select {...ids} value={String(value)} onChange={({ target }) => onChange(target.value)}>
              {field.choices.map((choice) => (
                <option key={choice} value={choice}>
                  {t(choiceLabels[choice] ?? 'faults.choice.anywhere')}
                </option>
              ))}
            </Select>
          );
        return (
          <span className="flex items-center gap-1.5">
            <TextInput
              {...ids}
              inputMode={field.type === 'number' ? 'decimal' : 'text'}
              value={shownValue(field, value)}
              placeholder={field.isOptional ? t('common.none') : ''}
              aria-invalid={isWrong}
              onChange={({ target }) => onChange(readValue(field, target.value))}
              className="w-full min-w-0"
            />
            {unit !== null && <span className="text-xs text-ink-3">{unit}</span>}
          </span>
        );
      }}
    />
  );
}

function useBounds(field: FaultField): string {
  const t = useTranslate();
  const { count, span } = useFormats();
  const { min, max, type, name } = field;
  if (type !== 'number') return '';
  if (isShare(field)) return t('faults.between', { min: 0, max: 100 });
  if (min !== null && max !== null && name.endsWith('Ms'))
    return t('faults.between', { min: count(min), max: span(max) });
  if (min !== null && max !== null) return t('faults.between', { min: count(min), max: count(max) });
  return min === null ? '' : t('faults.atLeast', { min: count(min) });
}
