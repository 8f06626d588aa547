/** Selects the UI language from bilingual server text. */
import { useCallback } from 'react';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import { localTextOn } from '#api/engine/member-noun.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

/** `engine` is that of the run which the text describes. */
export function useLocalText(engine: EngineName = defaultEngine): (text: LocalText) => string {
  const { language } = useSelect(selectPreferences);
  return useCallback((text: LocalText) => textIn(localTextOn(engine, text), language), [language, engine]);
}
