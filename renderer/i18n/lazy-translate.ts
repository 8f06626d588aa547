/** Adds messages that load with their views, which keeps the first load small. */
import { assert } from '../../cluster/base/assert.ts';
import type { Template } from '../../cluster/i18n/template.ts';
import type { en as common } from './catalogue.en.ts';
import { loadedBundle } from './catalogues.ts';
import type { Language } from './language.ts';
import { useEngine, useLanguage } from './language-context.tsx';
import { type Arguments, createTranslate, type MessageKey } from './translate.ts';

type Messages = Readonly<Record<string, Template>>;
type Translate<Added extends Messages> = <Key extends MessageKey | keyof Added>(
  key: Key,
  ...parameters: Arguments<(Added & typeof common)[Key]>
) => string;

/** Returns a hook like `useTranslate` that also knows `messages`. */
export function createTranslateHook<Added extends Messages>(
  messages: Readonly<Record<Language, Messages>> & { readonly en: Added },
): () => Translate<Added> {
  const cache: Record<string, Translate<Added>> = {};
  return function useAddedTranslate() {
    const language = useLanguage();
    const engine = useEngine();
    const key = `${language} ${engine}`;
    const bundle = loadedBundle(language);
    assert(bundle !== null, 'the current language is loaded');
    cache[key] ??= createTranslate(
      language,
      { ...bundle.catalogue, ...messages[language] },
      engine,
    ) as Translate<Added>;
    return cache[key];
  };
}
