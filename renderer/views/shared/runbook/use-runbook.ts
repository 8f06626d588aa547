/** Loads the runbook on first use. It is bundled with the console, so it works during an outage. */
import { useEffect, useState } from 'react';
import { pageNames } from '#api/runbook/runbook.ts';
import { type RunbookPage, runbookPage } from '#api/runbook/runbook-search.ts';
import type { Language } from '#renderer/i18n/language.ts';
import { useLanguage } from '#renderer/i18n/language-context.tsx';

type Files = Readonly<Record<string, string>>;

const loaders: Readonly<Record<Language, () => Promise<{ readonly files: Files }>>> = {
  en: () => import('#renderer/i18n/runbook/files.en.ts'),
  zh: () => import('#renderer/i18n/runbook/files.zh.ts'),
};

/** Lets a link show its title on the first render once any component has loaded the runbook. */
const loaded = new Map<Language, readonly RunbookPage[]>();

/** The pages in the current language, or null while they load. */
export function useRunbook(): readonly RunbookPage[] | null {
  const language = useLanguage();
  const pages = loaded.get(language) ?? null;
  const [, setLastLoaded] = useState<Language | null>(null);
  useEffect(() => {
    if (pages !== null) return;
    void loaders[language]().then(({ files }) => {
      if (!loaded.has(language)) loaded.set(language, pagesIn(files));
      setLastLoaded(language);
    });
  }, [language, pages]);
  return pages;
}

function pagesIn(files: Files): readonly RunbookPage[] {
  const entries = Object.entries(files);
  return pageNames.map((name) => {
    const text = entries.find(([path]) => path.endsWith(`/${name}.md`))?.[1];
    if (text === undefined) throw new Error(`the runbook page ${name} has no file`);
    return runbookPage(name, text);
  });
}
