/** Type, TTL and sequential fields of the create dialog. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { type CreateForm, type Kind, kinds, toCreateMode, type Unit, units } from './create-plan.ts';

const labels = {
  persistent: 'create.persistent',
  ephemeral: 'create.ephemeral',
  container: 'create.container',
  ttl: 'create.ttl',
} as const satisfies Record<Kind, LabelKey>;

const help = {
  persistent: 'create.persistentHelp',
  ephemeral: 'create.ephemeralHelp',
  container: 'create.containerHelp',
  ttl: 'create.ttlHelp',
} as const satisfies Record<Kind, LabelKey>;

const unitLabels = {
  s: 'create.seconds',
  min: 'create.minutes',
  h: 'create.hours',
  d: 'create.days',
} as const satisfies Record<Unit, LabelKey>;
const unitNames = Object.keys(units) as readonly Unit[];

export function KindFields(props: {
  readonly form: CreateForm;
  readonly onChange: (change: Partial<CreateForm>) => void;
}) {
  const t = useTranslate();
  const { form, onChange } = props;
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="pb-1 text-xs font-medium text-ink-2">{t('create.mode')}</legend>
      <div className="grid grid-cols-2 gap-2">
        {kinds.map((kind) => (
          <label
            key={kind}
            className={classNames(
              'flex items-start gap-2 rounded-md border p-2',
              form.kind === kind ? 'border-accent bg-accent-soft' : 'border-line hover:border-line-strong',
            )}
          >
            <input
              type="radio"
              name="kind"
              value={kind}
              checked={form.kind === kind}
              onChange={() =>
                onChange({ kind, isSequential: kind === 'container' ? false : form.isSequential })
              }
              className="mt-0.5 accent-accent"
            />
            <span>
              <span className="block font-medium">{t(labels[kind])}</span>
              <span className="block text-xs text-ink-2">{t(help[kind])}</span>
            </span>
          </label>
        ))}
      </div>
      {form.kind === 'ttl' && <TtlFields form={form} onChange={onChange} />}
      <Checkbox
        label={t('create.sequential')}
        checked={form.isSequential}
        disabled={form.kind === 'container'}
        onChange={(isSequential) => onChange({ isSequential })}
      />
    </fieldset>
  );
}

function TtlFields({ form, onChange }: Parameters<typeof KindFields>[0]) {
  const t = useTranslate();
  const isInvalid = toCreateMode(form) === null;
  return (
    <div className="flex items-center gap-2">
      <TextInput
        aria-label={t('create.ttl')}
        aria-invalid={isInvalid}
        inputMode="decimal"
        value={form.ttl}
        onChange={({ target }) => onChange({ ttl: target.value })}
        className="w-20 text-right"
      />
      <Select
        aria-label={t('create.unit')}
        value={form.unit}
        onChange={({ target }) =>
          onChange({ unit: unitNames.find((unit) => unit === target.value) ?? form.unit })
        }
      >
        {unitNames.map((unit) => (
          <option key={unit} value={unit}>
            {t(unitLabels[unit])}
          </option>
        ))}
      </Select>
      {isInvalid && (
        <span role="alert" className="text-xs text-bad">
          {t('create.ttlInvalid')}
        </span>
      )}
    </div>
  );
}
