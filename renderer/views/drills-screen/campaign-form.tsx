/** Form for naming a new campaign and selecting its drills. */

import type { FormEvent } from 'react';
import { useState } from 'react';
import { searchDrills } from '#api/drills/drill-search.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { defaultEngine } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { EnginePicker } from './drill-engine.tsx';
import { Level } from './drill-tags.tsx';

export function CampaignForm(props: {
  readonly drills: readonly DrillSummary[];
  readonly onCreated: () => void;
  readonly onCancel: () => void;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const { state, send } = useCommand('drill.beginCampaign');
  const [title, setTitle] = useKeptState('campaign title', () => '');
  const [selected, setSelected] = useKeptState<ReadonlySet<string>>('campaign drills', () => new Set());
  const [engine, setEngine] = useKeptState('campaign engine', () => defaultEngine);
  const [search, setSearch] = useState('');
  const available = props.drills.filter(({ engines }) => engines.includes(engine));
  const drills = available.map(({ id }) => id).filter((id) => selected.has(id));

  async function submit(event: FormEvent): Promise<void> {
    event.preventDefault();
    if (!(await send({ title: title.trim(), drills, engine })).ok) return;
    setTitle('');
    setSelected(new Set());
    props.onCreated();
  }

  function updateSelection(ids: readonly string[], isSelected: boolean): void {
    const next = new Set(selected);
    for (const id of ids)
      if (isSelected) next.add(id);
      else next.delete(id);
    setSelected(next);
  }

  return (
    <form
      aria-label={t('campaigns.new')}
      onSubmit={(event) => void submit(event)}
      className="mb-4 flex flex-col gap-3 rounded-lg border border-accent bg-surface p-4"
    >
      <Field
        label={t('campaigns.title')}
        control={(ids) => (
          <TextInput
            {...ids}
            autoFocus
            maxLength={100}
            placeholder={t('campaigns.titleExample')}
            value={title}
            onChange={({ target }) => setTitle(target.value)}
            className="max-w-sm"
          />
        )}
      />
      <EnginePicker engine={engine} onChoose={setEngine} />
      <fieldset>
        <legend className="text-xs font-medium text-ink-2">{t('campaigns.choose')}</legend>
        <p className="mt-1 mb-2 flex flex-wrap gap-2">
          <TextInput
            type="search"
            aria-label={t('campaigns.search')}
            placeholder={t('campaigns.search')}
            value={search}
            onChange={({ target }) => setSearch(target.value)}
            className="w-56"
          />
          {[1, 2, 3, 4, 5].map((level) => {
            const ids = available.filter((drill) => drill.level === level).map(({ id }) => id);
            const allSelected = ids.length > 0 && ids.every((id) => selected.has(id));
            return (
              <Button
                key={level}
                aria-pressed={allSelected}
                disabled={ids.length === 0}
                onClick={() => updateSelection(ids, !allSelected)}
              >
                {t('campaigns.level', { level })}
              </Button>
            );
          })}
        </p>
        <ul className="grid grid-cols-[repeat(auto-fill,minmax(16rem,1fr))] gap-x-4 gap-y-1">
          {searchDrills(available, search).map(({ id, title: name, level }) => (
            <li key={id}>
              <Checkbox
                checked={selected.has(id)}
                onChange={(isSelected) => updateSelection([id], isSelected)}
                label={
                  <>
                    <span className="mr-1.5 font-mono text-xs text-ink-3">{id}</span>
                    {localText(name)}
                    <span className="ml-2 inline-block">
                      <Level level={level} />
                    </span>
                  </>
                }
              />
            </li>
          ))}
        </ul>
      </fieldset>
      <CommandError state={state} />
      <div className="flex items-center justify-end gap-2">
        <span role="status" className="mr-auto text-ink-3">
          {t('campaigns.selected', { count: drills.length })}
        </span>
        <Button onClick={props.onCancel}>{t('common.cancel')}</Button>
        <Button
          changes
          type="submit"
          tone="primary"
          disabled={title.trim() === '' || drills.length === 0 || state.kind === 'running'}
        >
          {t('campaigns.create')}
        </Button>
      </div>
    </form>
  );
}
