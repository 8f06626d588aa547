/** Preference types and their allowed values. */
import type { EngineName } from '#api/engine/engines.ts';
import type { Language } from '#renderer/i18n/language.ts';
import type { MetricsPreferences } from './metrics-preferences.ts';
import type { ShortcutOverrides } from './shortcuts.ts';

export const themeChoices = ['system', 'light', 'dark'] as const;
export type ThemeChoice = (typeof themeChoices)[number];

export const contrastChoices = ['system', 'normal', 'high'] as const;
export type ContrastChoice = (typeof contrastChoices)[number];

export const textSizes = ['small', 'normal', 'large'] as const;
export type TextSize = (typeof textSizes)[number];

export const drawerHeightMin = 96;
export const drawerHeightMax = 480;

export const drillLevels = [1, 2, 3, 4, 5];

/** The form that starts a surprise drill. */
export interface SurpriseChoices {
  /** Null selects the engine of the console's ensemble. */
  readonly engine: EngineName | null;
  readonly unassisted: boolean;
  /** Null allows every level. */
  readonly level: number | null;
}

export interface Preferences {
  readonly theme: ThemeChoice;
  readonly contrast: ContrastChoice;
  readonly textSize: TextSize;
  readonly language: Language;
  /** Height of the open list of events in CSS pixels. */
  readonly timelineHeight: number;
  readonly surprise: SurpriseChoices;
  /** The Lab's lessons whose last step was reached. */
  readonly finishedLessons: readonly string[];
  /** Overrides of the default shortcuts. */
  readonly shortcuts: ShortcutOverrides;
  /** Makes the server reject all writes from this console. */
  readonly readOnly: boolean;
  /** Recently used palette items, newest first. */
  readonly recent: readonly string[];
  readonly metrics: MetricsPreferences;
}

export type PreferenceChange = Partial<Preferences>;
