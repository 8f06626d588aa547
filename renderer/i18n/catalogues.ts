/** Loads each language's messages on first use. */

import type { DisplayText, MessageCatalogue } from '#i18n/message.ts';
import type { Glossary } from './glossary/glossary.en.ts';
import type { Language } from './language.ts';
import type { Catalogue } from './translate.ts';

/** Translates a server message. */
export type Localize = (text: DisplayText) => string;

interface LanguageBundle {
  readonly catalogue: Catalogue;
  readonly glossary: Glossary;
  /** The translations of the server's messages. */
  readonly serverCatalogue?: MessageCatalogue;
}

const loaders: Readonly<Record<Language, () => Promise<LanguageBundle>>> = {
  en: async () => {
    const [{ en }, glossary] = await Promise.all([
      import('./catalogue.en.ts'),
      import('./glossary/glossary.en.ts'),
    ]);
    return { catalogue: en, glossary: glossary.en };
  },
  zh: async () => {
    const [{ zh }, glossary, { chineseCatalogue }] = await Promise.all([
      import('./catalogue.zh.ts'),
      import('./glossary/glossary.zh.ts'),
      import('#i18n/chinese.ts'),
    ]);
    return { catalogue: zh, glossary: glossary.zh, serverCatalogue: chineseCatalogue };
  },
};
const loaded = new Map<Language, LanguageBundle>();

export async function loadCatalogue(language: Language): Promise<void> {
  if (!loaded.has(language)) loaded.set(language, await loaders[language]());
}

/** Returns null until `loadCatalogue` has completed. */
export function loadedBundle(language: Language): LanguageBundle | null {
  return loaded.get(language) ?? null;
}
