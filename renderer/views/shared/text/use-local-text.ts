/** Selects the UI language from bilingual server text. */
import { useCallback } from 'react';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

export function useLocalText(): (text: LocalText) => string {
  const { language } = useSelect(selectPreferences);
  return useCallback((text: LocalText) => textIn(text, language), [language]);
}
