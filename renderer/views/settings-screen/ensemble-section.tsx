import { Search } from 'lucide-react';
import { useState } from 'react';
import { settingName } from '#api/ensemble/setting-names.ts';
import { needsRestart, type RedactedSettings } from '#api/ensemble/settings.ts';
import { fuzzyScore } from '#renderer/format/fuzzy.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectEnsemble, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useUnavailableReason } from '../shared/capabilities/use-capability.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { IdentitiesPanel } from './identities-panel.tsx';
import { type SettingDraft, settingText, toSettingsUpdate, withSetting } from './setting-draft.ts';
import { SettingField } from './setting-field.tsx';
import { type SettingName, settingGroups, settingRows } from './setting-fields.ts';

export function EnsembleSection() {
  const localize = useLocalize();
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const route = useSelect(selectRoute);
  const find = route.screen === 'settings' ? route.find : null;
  const unavailable = useUnavailableReason('settings');
  if (ensemble === null) return <Message kind="waiting" title={t('app.loading')} />;
  if (unavailable !== null)
    return (
      <Message kind="empty" title={t('settingsScreen.unavailable')} detail={unavailable}>
        <a href={routeHash(entryRoutes.recovery)} className="text-accent underline underline-offset-2">
          {t('serverFiles.open')}
        </a>
      </Message>
    );
  const initialQuery = find !== null && Object.hasOwn(settingRows, find) ? localize(settingName(find)) : '';
  return <SettingsForm key={initialQuery} settings={ensemble.settings} initialQuery={initialQuery} />;
}

function SettingsForm({
  settings,
  initialQuery,
}: {
  readonly settings: RedactedSettings;
  readonly initialQuery: string;
}) {
  const localize = useLocalize();
  const t = useTranslate();
  const { changeSettings } = useOperations();
  const [draft, setDraft] = useKeptState<SettingDraft>('settings', () => new Map());
  const [applying, setApplying] = useState(false);
  const [query, setQuery] = useState(initialQuery);
  const update = toSettingsUpdate(draft);

  async function apply(): Promise<void> {
    if (update === null) return;
    setApplying(true);
    if (await changeSettings(update)) setDraft(new Map());
    setApplying(false);
  }

  const matches = (name: SettingName) => {
    const { help } = settingRows[name];
    return draft.has(name) || fuzzyScore(query, `${localize(settingName(name))} ${t(help)} ${name}`) !== null;
  };
  const renderField = (name: SettingName) => (
    <SettingField
      key={name}
      name={name}
      value={draft.get(name) ?? settingText(settings, name)}
      changed={draft.has(name)}
      onChange={(text) => setDraft((before) => withSetting(before, settings, [name, text]))}
    />
  );
  const renderGroup = (title: LabelKey, names: readonly SettingName[]) => {
    const visible = names.filter(matches);
    return visible.length === 0 ? null : (
      <Panel title={t(title)}>
        <div className="grid gap-x-4 gap-y-2 px-3 pb-3 @2xl:grid-cols-2">{visible.map(renderField)}</div>
      </Panel>
    );
  };
  const identities = settingGroups.identities.filter(matches);
  const hasNoMatches = !Object.values(settingGroups).flat().some(matches);
  return (
    <form
      className="@container flex min-h-full flex-col"
      onSubmit={(event) => {
        event.preventDefault();
        void apply();
      }}
    >
      <Filter query={query} onQuery={setQuery} />
      <div className="flex grow flex-col gap-2.5 p-2.5">
        {hasNoMatches && <Message kind="empty" title={t('settingsScreen.noMatch')} />}
        {renderGroup('settingsScreen.clients', settingGroups.clients)}
        {renderGroup('settingsScreen.snapshots', settingGroups.snapshots)}
        {renderGroup('settingsScreen.consensus', settingGroups.consensus)}
        {identities.length > 0 && (
          <IdentitiesPanel identities={settings.identities}>{identities.map(renderField)}</IdentitiesPanel>
        )}
      </div>
      <ApplyBar draft={draft} ready={update !== null && !applying} onDiscard={() => setDraft(new Map())} />
    </form>
  );
}

function Filter(props: { readonly query: string; readonly onQuery: (query: string) => void }) {
  const t = useTranslate();
  return (
    <div className="relative mx-2.5 mt-2.5 max-w-96">
      <Search size="0.875rem" className="absolute top-1/2 left-2 -translate-y-1/2 text-ink-3" aria-hidden />
      <TextInput
        type="search"
        aria-label={t('settingsScreen.search')}
        placeholder={t('settingsScreen.search')}
        value={props.query}
        onChange={({ target }) => props.onQuery(target.value)}
        // Enter in the filter must not submit the settings form.
        onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
        className="w-full pl-7"
      />
    </div>
  );
}

/** Always rendered, so that the first edit does not shift the layout. */
function ApplyBar(props: {
  readonly draft: SettingDraft;
  readonly ready: boolean;
  readonly onDiscard: () => void;
}) {
  const t = useTranslate();
  const count = props.draft.size;
  const restartCount = [...props.draft.keys()].filter(needsRestart).length;
  return (
    <div className="sticky bottom-0 flex items-center justify-end gap-2 border-t border-line bg-surface px-3 py-2">
      <p role="status" className="mr-auto text-xs text-ink-2">
        {count === 0 ? t('settingsScreen.noChanges') : t('settingsScreen.changed', { count })}
        {restartCount > 0 && ` · ${t('settingsScreen.needRestart', { count: restartCount })}`}
      </p>
      <Button disabled={count === 0} onClick={props.onDiscard}>
        {t('settingsScreen.discard')}
      </Button>
      <Button type="submit" tone="primary" changes disabled={count === 0 || !props.ready}>
        {t('settingsScreen.apply')}
      </Button>
    </div>
  );
}
