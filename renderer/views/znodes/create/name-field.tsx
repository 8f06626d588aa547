/** Name field of the create dialog, with a preview of the full path. */
import { childPath } from '../../../format/znode-path.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { LabelKey } from '../../../i18n/translate.ts';
import { Field, TextInput } from '../../../ui/field.tsx';
import {
  type CreateForm,
  intermediateParents,
  type NameProblem,
  nameProblem,
  targetPath,
} from './create-plan.ts';

const problems = {
  missing: 'create.nameHelp',
  slashes: 'create.slash',
  reserved: 'create.reserved',
} as const satisfies Record<NameProblem, LabelKey>;

export function NameField(props: { readonly form: CreateForm; readonly onChange: (name: string) => void }) {
  const t = useTranslate();
  const { form } = props;
  const problem = nameProblem(form);
  const parents = intermediateParents(form);
  const isInvalid = problem !== null && problem !== 'missing';
  return (
    <div className="flex flex-col gap-1">
      <Field
        label={t('create.name')}
        help={problem === 'missing' ? t('create.nameHelp') : ''}
        error={isInvalid ? t(problems[problem]) : null}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus
            aria-invalid={isInvalid}
            value={form.name}
            onChange={({ target }) => props.onChange(target.value)}
            className="font-mono"
          />
        )}
      />
      <p className="text-xs text-ink-2">
        {t('create.fullPath')}{' '}
        <span className="font-mono break-all text-ink">
          {form.name === '' ? childPath(form.parent, '…') : targetPath(form)}
          {form.isSequential && <span className="text-accent">0000000042</span>}
        </span>
      </p>
      {form.isSequential && <p className="text-xs text-ink-3">{t('create.nameSequential')}</p>}
      {problem === null && parents.length > 0 && (
        <p className="text-xs text-ink-3">
          {t('create.parents')} <span className="font-mono break-all">{parents.join(' ')}</span>
        </p>
      )}
    </div>
  );
}
