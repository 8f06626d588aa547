/** The operator's preferences: defaults, changes and validation. */
import { engineNames } from '#api/engine/engines.ts';
import { type Language, languages } from '#renderer/i18n/language.ts';
import type { Action } from './action.ts';
import { defaultMetricsPreferences, parseMetricsPreferences } from './metrics-preferences.ts';
import {
  contrastChoices,
  drawerHeightMax,
  drawerHeightMin,
  drillLevels,
  type PreferenceChange,
  type Preferences,
  type SurpriseChoices,
  textSizes,
  themeChoices,
} from './preference-values.ts';
import { type ShortcutOverrides, shortcutNames } from './shortcuts.ts';

export interface PreferencesState {
  readonly chosen: Preferences;
  readonly systemTheme: 'light' | 'dark';
  readonly systemContrast: 'normal' | 'high';
}

const recentItemsMax = 12;

export function initialPreferences(
  language: Language,
  systemTheme: PreferencesState['systemTheme'],
): PreferencesState {
  return {
    chosen: {
      theme: 'system',
      contrast: 'system',
      textSize: 'normal',
      language,
      timelineHeight: 132,
      surprise: parseSurprise({}),
      finishedLessons: [],
      shortcuts: {},
      readOnly: false,
      recent: [],
      metrics: defaultMetricsPreferences,
    },
    systemTheme,
    systemContrast: 'normal',
  };
}

export function reducePreferences(state: PreferencesState, action: Action): PreferencesState {
  switch (action.kind) {
    case 'preference.changed':
      return { ...state, chosen: { ...state.chosen, ...action.change } };
    case 'systemTheme.changed':
      return { ...state, systemTheme: action.theme };
    case 'systemContrast.changed':
      return { ...state, systemContrast: action.contrast };
    default:
      return state;
  }
}

/** Invalid values fall back to their defaults. */
export function parsePreferences(stored: Readonly<Record<string, unknown>>): PreferenceChange {
  const theme = themeChoices.find((choice) => choice === stored['theme']);
  const language = languages.find((choice) => choice === stored['language']);
  const contrast = contrastChoices.find((choice) => choice === stored['contrast']);
  const textSize = textSizes.find((choice) => choice === stored['textSize']);
  const height = stored['timelineHeight'];
  return {
    ...(theme === undefined ? {} : { theme }),
    ...(language === undefined ? {} : { language }),
    ...(contrast === undefined ? {} : { contrast }),
    ...(textSize === undefined ? {} : { textSize }),
    shortcuts: parseKeys(stored['shortcuts']),
    readOnly: stored['readOnly'] === true,
    metrics: parseMetricsPreferences(stored['metrics']),
    recent: parseStrings(stored['recent']).slice(0, recentItemsMax),
    finishedLessons: parseStrings(stored['finishedLessons']),
    surprise: parseSurprise(stored['surprise']),
    ...(typeof height === 'number' ? { timelineHeight: clampDrawerHeight(height) } : {}),
  };
}

export function withRecent(recent: readonly string[], item: string): readonly string[] {
  return [item, ...recent.filter((other) => other !== item)].slice(0, recentItemsMax);
}

function parseStrings(stored: unknown): readonly string[] {
  return Array.isArray(stored) ? stored.filter((item) => typeof item === 'string') : [];
}

function parseSurprise(stored: unknown): SurpriseChoices {
  const chosen = new Map<string, unknown>(Object.entries(stored ?? {}));
  return {
    engine: engineNames.find((engine) => engine === chosen.get('engine')) ?? null,
    unassisted: chosen.get('unassisted') === true,
    level: drillLevels.find((level) => level === chosen.get('level')) ?? null,
  };
}

/** Drops overrides for unknown shortcuts. */
function parseKeys(stored: unknown): ShortcutOverrides {
  if (typeof stored !== 'object' || stored === null) return {};
  const chosen = new Map<string, unknown>(Object.entries(stored));
  return Object.fromEntries(
    shortcutNames.flatMap((name) => {
      const keys = chosen.get(name);
      return typeof keys === 'string' ? [[name, keys]] : [];
    }),
  );
}

export function clampDrawerHeight(height: number): number {
  return Math.round(Math.min(drawerHeightMax, Math.max(drawerHeightMin, height)));
}
