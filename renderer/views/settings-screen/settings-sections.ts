/** Labels for the settings sections, in display order. */
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { SettingsSection } from '#renderer/store/route.ts';

export const settingsSections = {
  ensemble: 'settingsScreen.section.ensemble',
  recovery: 'settingsScreen.section.recovery',
  appearance: 'settingsScreen.section.appearance',
  shortcuts: 'settingsScreen.section.shortcuts',
  instance: 'settingsScreen.section.instance',
} as const satisfies Record<SettingsSection, LabelKey>;
