/** Settings screen: section navigation and the selected section. */
import type { ComponentType } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectAbilities, selectSettingsSections } from '#renderer/store/abilities.ts';
import { routeHash, type SettingsSection } from '#renderer/store/route.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { AppearanceSection } from './appearance-section.tsx';
import { AutopilotSection } from './autopilot-section.tsx';
import { EnsembleSection } from './ensemble-section.tsx';
import { InstanceSection } from './instance-section.tsx';
import { settingsSections } from './settings-sections.ts';
import { ShortcutsSection } from './shortcuts-section.tsx';

const contents: Readonly<Record<SettingsSection, ComponentType>> = {
  ensemble: EnsembleSection,
  recovery: AutopilotSection,
  appearance: AppearanceSection,
  shortcuts: ShortcutsSection,
  instance: InstanceSection,
};

export function SettingsScreen() {
  const t = useTranslate();
  const route = useSelect(selectRoute);
  const available = useSelect(selectSettingsSections);
  const requested = route.screen === 'settings' ? route.section : null;
  // A link to a section that is not listed explains why it does not apply.
  const section =
    useSelect(selectAbilities).settings.find((name) => name === requested) ?? available[0] ?? 'appearance';
  const Content = contents[section];
  return (
    <div className="flex h-full min-h-0">
      <nav
        aria-label={t('settingsScreen.sections')}
        className="flex w-44 shrink-0 flex-col gap-0.5 overflow-y-auto border-r border-line p-2.5"
      >
        {available.map((name) => (
          <a
            key={name}
            href={routeHash({ screen: 'settings', section: name, find: null })}
            aria-current={name === section ? 'page' : undefined}
            className={classNames(
              'rounded-md px-2.5 py-1.5 hover:bg-hover',
              name === section ? 'bg-accent-soft font-medium text-accent' : 'text-ink-2',
            )}
          >
            {t(settingsSections[name])}
          </a>
        ))}
      </nav>
      <div className="min-w-0 grow overflow-y-auto">
        <Content />
      </div>
    </div>
  );
}
