/** React context for the UI language. */
import { createContext, type ReactNode, useContext, useEffect, useMemo, useState } from 'react';
import { type Localize, loadCatalogue, wordsOf } from './catalogues.ts';
import { type Language, languageTags } from './language.ts';
import { createTranslate, type Translate } from './translate.ts';

interface LanguageContextValue {
  readonly language: Language;
  /** BCP 47, for Intl. */
  readonly tag: string;
  readonly t: Translate;
  readonly localize: Localize;
}

const LanguageContext = createContext<LanguageContextValue | null>(null);

/**
 * Keeps showing the previous language until the new catalogue has loaded. The initial catalogue is loaded
 * before the first render.
 */
export function LanguageProvider(props: { readonly language: Language; readonly children: ReactNode }) {
  const wanted = props.language;
  const [spoken, setSpoken] = useState(wanted);
  useEffect(() => {
    let isWanted = true;
    void loadCatalogue(wanted).then(() => isWanted && setSpoken(wanted));
    return () => {
      isWanted = false;
    };
  }, [wanted]);
  const language = wordsOf(wanted) === null ? spoken : wanted;
  const words = wordsOf(language);
  const value = useMemo(
    () =>
      words === null
        ? null
        : {
            language,
            tag: languageTags[language],
            t: createTranslate(language, words.catalogue),
            localize: words.localize,
          },
    [language, words],
  );
  return value === null ? null : <LanguageContext value={value}>{props.children}</LanguageContext>;
}

function useLanguageContext(): LanguageContextValue {
  const value = useContext(LanguageContext);
  if (value === null) throw new Error('Missing LanguageProvider');
  return value;
}

export function useTranslate(): Translate {
  return useLanguageContext().t;
}

/** Translates server messages into the current language. */
export function useLocalize(): Localize {
  return useLanguageContext().localize;
}

export function useLanguage(): Language {
  return useLanguageContext().language;
}

/** BCP 47 tag of the current language, for Intl. */
export function useLanguageTag(): string {
  return useLanguageContext().tag;
}
