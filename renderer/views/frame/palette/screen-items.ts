/** Palette items for screens, shortcuts, appearance, settings, runbook pages and drills. */

import {
  BookOpen,
  Contrast,
  Flag,
  Languages,
  Map as MapIcon,
  Palette,
  SlidersHorizontal,
  Zap,
} from 'lucide-react';
import { textIn } from '#api/drills/drills.ts';
import { settingName } from '#api/ensemble/setting-names.ts';
import { useLanguage, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectAbilities } from '#renderer/store/abilities.ts';
import { screens } from '#renderer/store/screens.ts';
import { selectContrast, selectPreferences, selectTheme } from '#renderer/store/selectors.ts';
import { groupOf, shortcuts } from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { settingRows } from '../../settings-screen/setting-fields.ts';
import { settingsSections } from '../../settings-screen/settings-sections.ts';
import { useUnavailableReason } from '../../shared/capabilities/use-capability.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useRunbook } from '../../shared/runbook/use-runbook.ts';
import { screenViews } from '../screen-views.ts';
import { useDestinations } from '../use-navigation.ts';
import type { PaletteItem } from './palette-item.ts';

export function useScreenItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const screenItems = useDestinations().map(
    ({ screen, open }): PaletteItem => ({
      id: `go.${screen}`,
      group: 'palette.group.screens',
      icon: screenViews[screen].icon,
      label: t(screens[screen].label),
      shortcut: `go.${screen}`,
      blocked: open === null ? t('nav.noLocalEnsemble') : null,
      run: () => open?.(),
    }),
  );
  return [...screenItems, ...useShortcutItems(), ...useAppearanceItems()];
}

/** One item per shortcut that is available on the current screen. */
function useShortcutItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { availableShortcuts, runShortcut } = useOperations();
  const { screen } = useSelect((state) => state.route);
  return availableShortcuts()
    .filter((name) => groupOf(name) !== 'go' && name !== 'everywhere.palette')
    .map(
      (name): PaletteItem => ({
        id: name,
        group: 'palette.group.commands',
        icon: groupOf(name) === 'everywhere' ? Zap : screenViews[screen].icon,
        label: t(shortcuts[name].label),
        ...(groupOf(name) === 'everywhere' ? {} : { hint: t(screens[screen].label) }),
        shortcut: name,
        run: () => runShortcut(name),
      }),
    );
}

function useAppearanceItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { setPreferences, dispatch } = useOperations();
  const { language } = useSelect(selectPreferences);
  const theme = useSelect(selectTheme);
  const contrast = useSelect(selectContrast);
  return [
    {
      id: 'theme switch dark light',
      group: 'palette.group.commands',
      icon: Palette,
      label: theme === 'dark' ? t('palette.light') : t('palette.dark'),
      run: () => setPreferences({ theme: theme === 'dark' ? 'light' : 'dark' }),
    },
    {
      id: 'contrast high',
      group: 'palette.group.commands',
      icon: Contrast,
      label: contrast === 'high' ? t('palette.normalContrast') : t('palette.highContrast'),
      run: () => setPreferences({ contrast: contrast === 'high' ? 'normal' : 'high' }),
    },
    {
      id: 'language English Chinese 中文',
      group: 'palette.group.commands',
      icon: Languages,
      label: language === 'en' ? '切换到简体中文' : 'Switch to English',
      run: () => setPreferences({ language: language === 'en' ? 'zh' : 'en' }),
    },
    {
      id: 'tour',
      group: 'palette.group.commands',
      icon: MapIcon,
      label: t('tour.show'),
      run: () => dispatch({ kind: 'frame.changed', change: { tour: 0 } }),
    },
  ];
}

export function useSettingItems(): readonly PaletteItem[] {
  const localize = useLocalize();
  const t = useTranslate();
  const { navigate } = useOperations();
  const { settings: available } = useSelect(selectAbilities);
  const hasSettings = useUnavailableReason('settings') === null;
  const sections = available.map(
    (section): PaletteItem => ({
      id: `settings ${section}`,
      group: 'palette.group.settings',
      icon: SlidersHorizontal,
      label: t(settingsSections[section]),
      hint: t('nav.settings'),
      run: () => navigate({ screen: 'settings', section, find: null }),
    }),
  );
  const settings = Object.keys(settingRows).map(
    (name): PaletteItem => ({
      id: `setting ${name}`,
      group: 'palette.group.settings',
      icon: SlidersHorizontal,
      label: localize(settingName(name)),
      hint: t('nav.settings'),
      run: () => navigate({ screen: 'settings', section: 'ensemble', find: name }),
    }),
  );
  return available.includes('ensemble') && hasSettings ? [...sections, ...settings] : sections;
}

export function useRunbookItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const contents = { name: 'index', title: t('runbook.search') } as const;
  return [contents, ...(useRunbook() ?? [])].map(({ name: page, title }) => ({
    id: `runbook ${page}`,
    group: 'palette.group.runbook',
    icon: BookOpen,
    label: title,
    hint: t('runbook.title'),
    run: () => dispatch({ kind: 'frame.changed', change: { runbook: page } }),
  }));
}

export function useDrillItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const language = useLanguage();
  const { navigate } = useOperations();
  const { query } = useQuery('drill.list', {});
  return (query.last?.value ?? []).map(({ id, title, level, keywords = '' }) => ({
    id: `drill ${id}`,
    keywords: `${textIn(keywords, 'en')} ${textIn(keywords, 'zh')}`,
    group: 'palette.group.drills',
    icon: Flag,
    label: t('palette.drill', { id, title: textIn(title, language) }),
    hint: t('palette.drillLevel', { level }),
    run: () => navigate({ screen: 'drills', drill: id, run: null }),
  }));
}
