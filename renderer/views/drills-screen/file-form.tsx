/** Form for creating a custom drill from a template. */

import { type FormEvent, useState } from 'react';
import { drillFileName } from '#api/drills/drill-authoring.ts';
import { drillTemplate } from '#api/drills/drill-template.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';

export function FileForm(props: {
  readonly existingFiles: readonly string[];
  readonly onCreated: (file: string) => void;
  readonly onCancel: () => void;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const drills = useQuery('drill.list', {}).query.last?.value ?? [];
  const source = useCommand('drill.source');
  const save = useCommand('drill.save');
  const [name, setName] = useState('');
  const [template, setTemplate] = useState('');
  const file = `${name.trim()}.yaml`;
  const nameError =
    name.trim() === ''
      ? null
      : !/^[A-Za-z0-9][\w-]{0,63}$/.test(name.trim()) || !drillFileName.safeParse(file).success
        ? t('files.badName')
        : props.existingFiles.includes(file)
          ? t('files.nameTaken')
          : null;

  async function submit(event: FormEvent): Promise<void> {
    event.preventDefault();
    const id = name.trim();
    let text = drillTemplate(id, t('files.minimalTitle'));
    if (template !== '') {
      const copied = await source.send({ drill: template });
      if (!copied.ok) return;
      // The copy needs its own ID, because history and scores are keyed by it.
      text = copied.value.text.replace(/^id: .*$/m, `id: '${id}'`);
    }
    const saved = await save.send({ file, text, replace: false });
    if (saved.ok) props.onCreated(file);
  }

  return (
    <form
      aria-label={t('files.new')}
      onSubmit={(event) => void submit(event)}
      className="mx-auto flex w-full max-w-md flex-col gap-3 px-5 py-8"
    >
      <h2 className="text-lg font-semibold">{t('files.new')}</h2>
      <Field
        label={t('files.name')}
        help={t('files.nameHelp')}
        error={nameError}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus
            value={name}
            placeholder="paused-follower"
            onChange={({ target }) => setName(target.value)}
            className="font-mono"
          />
        )}
      />
      <Field
        label={t('files.template')}
        control={(ids) => (
          <Select {...ids} value={template} onChange={({ target }) => setTemplate(target.value)}>
            <option value="">{t('files.minimal')}</option>
            {drills.map(({ id, title }) => (
              <option key={id} value={id}>
                {id} {localText(title)}
              </option>
            ))}
          </Select>
        )}
      />
      <CommandError state={source.state} />
      <CommandError state={save.state} />
      <div className="flex justify-end gap-2">
        <Button onClick={props.onCancel}>{t('common.cancel')}</Button>
        <Button changes type="submit" tone="primary" disabled={name.trim() === '' || nameError !== null}>
          {t('files.create')}
        </Button>
      </div>
    </form>
  );
}
