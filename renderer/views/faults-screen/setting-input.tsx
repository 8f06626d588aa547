/** Input for one fault parameter, with its unit and valid range. */

import { useState } from 'react';
import { faultLabel } from '#api/faults/catalogue.ts';
import type { FaultField } from '#api/faults/fault-fields.ts';
import type { FaultKind } from '#api/faults/faults.ts';
import { useEngine, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { formatFieldValue, isFraction, parseFieldValue, unitOf } from './field-format.ts';
import { TargetPicker } from './target-picker.tsx';

type Value = string | number | boolean | null;

export function SettingInput(props: {
  readonly kind: FaultKind;
  readonly field: FaultField;
  readonly value: Value;
  readonly isInvalid: boolean;
  readonly onChange: (value: Value) => void;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const engine = useEngine();
  const { kind, field, value, isInvalid, onChange } = props;
  // The value alone would lose what is not yet part of a number, such as the point of "0.".
  const [typed, setTyped] = useState<string | null>(null);
  const isTyped = typed !== null && parseFieldValue(field, typed) === value;
  const rangeHint = useRangeHint(field);
  const labelOf = (name: string) => localize(faultLabel(engine, kind, name));
  const label = labelOf(field.name);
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
      error={isInvalid ? rangeHint : null}
      help={rangeHint}
      control={(ids) => {
        if (field.type === 'members')
          return (
            <TargetPicker
              id={ids.id}
              value={String(value ?? '')}
              emptyLabel={t('faults.allPeers')}
              onChange={(target) => onChange(target === '' ? null : target)}
            />
          );
        if (field.type === 'choice')
          return (
            <Select {...ids} value={String(value)} onChange={({ target }) => onChange(target.value)}>
              {field.choices.map((choice) => (
                <option key={choice} value={choice}>
                  {labelOf(choice)}
                </option>
              ))}
            </Select>
          );
        return (
          <span className="flex items-center gap-1.5">
            <TextInput
              {...ids}
              inputMode={field.type === 'number' ? 'decimal' : 'text'}
              value={isTyped ? typed : formatFieldValue(field, value)}
              placeholder={field.isOptional ? t('common.none') : ''}
              aria-invalid={isInvalid}
              onChange={({ target }) => {
                setTyped(target.value);
                onChange(parseFieldValue(field, target.value));
              }}
              className="w-full min-w-0"
            />
            {unit !== null && <span className="text-xs text-ink-3">{unit}</span>}
          </span>
        );
      }}
    />
  );
}

function useRangeHint(field: FaultField): string {
  const t = useTranslate();
  const { count, elapsed } = useFormats();
  const { min, max, type, name } = field;
  if (type !== 'number') return '';
  if (isFraction(field)) return t('faults.between', { min: 0, max: 100 });
  if (min !== null && max !== null && name.endsWith('Ms'))
    return t('faults.between', { min: count(min), max: elapsed(max) });
  if (min !== null && max !== null) return t('faults.between', { min: count(min), max: count(max) });
  return min === null ? '' : t('faults.atLeast', { min: count(min) });
}
