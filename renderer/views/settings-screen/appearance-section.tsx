/** Appearance preferences for this browser. Changes apply immediately. */
import type { ReactNode } from 'react';
import type { Language } from '#renderer/i18n/language.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ContrastChoice, TextSize, ThemeChoice } from '#renderer/store/preference-values.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { languageChoices } from '../frame/appearance-menu.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

export function AppearanceSection() {
  const t = useTranslate();
  const { setPreferences, dispatch } = useOperations();
  const { theme, contrast, language, textSize } = useSelect(selectPreferences);
  return (
    <div className="p-2.5">
      <Panel title={t('settingsScreen.section.appearance')}>
        <div className="flex flex-col gap-3 px-3 pb-3">
          <Row label={t('settings.theme')} help={t('settings.theme.help')}>
            <Segmented<ThemeChoice>
              label={t('settings.theme')}
              value={theme}
              choices={[
                { value: 'system', label: t('settings.theme.system') },
                { value: 'light', label: t('settings.theme.light') },
                { value: 'dark', label: t('settings.theme.dark') },
              ]}
              onChoose={(selected) => setPreferences({ theme: selected })}
            />
          </Row>
          <Row label={t('settings.contrast')} help={t('settings.contrast.help')}>
            <Segmented<ContrastChoice>
              label={t('settings.contrast')}
              value={contrast}
              choices={[
                { value: 'system', label: t('settings.theme.system') },
                { value: 'normal', label: t('settings.contrast.normal') },
                { value: 'high', label: t('settings.contrast.high') },
              ]}
              onChoose={(selected) => setPreferences({ contrast: selected })}
            />
          </Row>
          <Row label={t('settings.textSize')} help={t('settings.textSize.help')}>
            <Segmented<TextSize>
              label={t('settings.textSize')}
              value={textSize}
              choices={[
                { value: 'small', label: t('settings.textSize.small') },
                { value: 'normal', label: t('settings.contrast.normal') },
                { value: 'large', label: t('settings.textSize.large') },
              ]}
              onChoose={(selected) => setPreferences({ textSize: selected })}
            />
          </Row>
          <Row label={t('settings.language')} help={t('settings.language.help')}>
            <Segmented<Language>
              label={t('settings.language')}
              value={language}
              choices={languageChoices}
              onChoose={(selected) => setPreferences({ language: selected })}
            />
          </Row>
          <Row label={t('tour.title')} help={t('tour.help')}>
            <Button onClick={() => dispatch({ kind: 'frame.changed', change: { tour: 0 } })}>
              {t('tour.show')}
            </Button>
          </Row>
        </div>
      </Panel>
    </div>
  );
}

function Row(props: { readonly label: string; readonly help: string; readonly children: ReactNode }) {
  return (
    <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-1">
      <div>
        <p className="font-medium">{props.label}</p>
        <p className="text-xs text-ink-3">{props.help}</p>
      </div>
      {props.children}
    </div>
  );
}
