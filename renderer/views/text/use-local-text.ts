/** Selects the UI language from bilingual server text. */
import { useCallback } from 'react';
import { type LocalText, textIn } from '../../../cluster/api/drills/drills.ts';
import { selectPreferences } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';

export function useLocalText(): (text: LocalText) => string {
  const { language } = useSelect(selectPreferences);
  return useCallback((text: LocalText) => textIn(text, language), [language]);
}
