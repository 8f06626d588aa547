/** React context for the UI language. */
import { createContext, type ReactNode, useContext, useEffect, useMemo, useState } from 'react';
import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import { type MessageCatalogue, renderText } from '#i18n/message.ts';
import { type Localize, loadCatalogue, loadedBundle } from './catalogues.ts';
import type { Glossary } from './glossary/glossary.en.ts';
import { type Language, languageTags } from './language.ts';
import { adaptTemplates, createTranslate, defaultCommand, type Translate } from './translate.ts';

interface LanguageContextValue {
  readonly language: Language;
  /** BCP 47, for Intl. */
  readonly tag: string;
  readonly engine: EngineName;
  readonly command: string;
  readonly t: Translate;
  readonly glossary: Glossary;
  readonly serverCatalogue: MessageCatalogue | undefined;
}

const LanguageContext = createContext<LanguageContextValue | null>(null);

/**
 * Keeps showing the previous language until the new catalogue has loaded. The initial catalogue is loaded
 * before the first render.
 */
export function LanguageProvider(props: {
  readonly language: Language;
  /** Selects the engine's variants of messages. */
  readonly engine?: EngineName;
  /** What the user types to run Muster. The default is that of the enclosing provider. */
  readonly command?: string;
  readonly children: ReactNode;
}) {
  const outer = useContext(LanguageContext);
  const { language: requested, engine = defaultEngine, command = outer?.command ?? defaultCommand } = props;
  const [loaded, setLoaded] = useState(requested);
  useEffect(() => {
    let isCurrent = true;
    void loadCatalogue(requested).then(() => isCurrent && setLoaded(requested));
    return () => {
      isCurrent = false;
    };
  }, [requested]);
  const language = loadedBundle(requested) === null ? loaded : requested;
  const bundle = loadedBundle(language);
  const value = useMemo(
    () =>
      bundle === null
        ? null
        : {
            language,
            tag: languageTags[language],
            engine,
            command,
            t: createTranslate(language, bundle.catalogue, engine, command),
            glossary: bundle.glossary,
            serverCatalogue: bundle.serverCatalogue,
          },
    [language, bundle, engine, command],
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

/** Uses the terms of this engine, if given, instead of the live ensemble's. */
export function useEngineTranslate(engine: EngineName | undefined): Translate {
  const { language, t, command } = useLanguageContext();
  return useMemo(() => {
    const bundle = loadedBundle(language);
    return engine === undefined || bundle === null
      ? t
      : createTranslate(language, bundle.catalogue, engine, command);
  }, [language, t, engine, command]);
}

/** Translates server messages into the current language, in the terms of this engine or else the live ensemble's. */
export function useLocalize(engine?: EngineName): Localize {
  const { serverCatalogue, engine: liveEngine, command } = useLanguageContext();
  const used = engine ?? liveEngine;
  return useMemo(() => {
    const wording = { catalogue: serverCatalogue, adapt: adaptTemplates(used, command) };
    return (text) => renderText(text, wording);
  }, [used, serverCatalogue, command]);
}

/** The engine whose terms the messages use. */
export function useEngine(): EngineName {
  return useLanguageContext().engine;
}

export function useGlossary(): Glossary {
  return useLanguageContext().glossary;
}

export function useLanguage(): Language {
  return useLanguageContext().language;
}

/** BCP 47 tag of the current language, for Intl. */
export function useLanguageTag(): string {
  return useLanguageContext().tag;
}
