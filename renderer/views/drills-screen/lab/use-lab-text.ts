/** Translates the Lab's messages. Both languages load with the screen. */

import { common, paxos, raft } from '#features/practice/lab/messages/explanations.zh.ts';
import { lessons } from '#features/practice/lab/messages/lessons.zh.ts';
import { recorded } from '#features/practice/lab/messages/recorded.zh.ts';
import { type DisplayText, type MessageCatalogue, renderText } from '#i18n/message.ts';
import type { Language } from '#renderer/i18n/language.ts';
import { useLanguage, useLocalize } from '#renderer/i18n/language-context.tsx';
import { lab } from '#renderer/i18n/messages/lab.zh.ts';

/** Several texts are joined as consecutive sentences. */
export type LabText = (...texts: readonly DisplayText[]) => string;

const chinese: MessageCatalogue = new Map(
  Object.entries({ common, paxos, raft, recorded, lessons, lab }).flatMap(([area, templates]) =>
    Object.entries(templates).map(([name, template]) => [`${area}.${name}`, template] as const),
  ),
);

export const labTranslations: Readonly<Record<Language, LabText>> = {
  en: (...texts) => texts.join(' '),
  zh: (...texts) => texts.map((text) => renderText(text, { catalogue: chinese })).join(''),
};

/** A recorded failure also has server messages, which the console's own catalogue translates. */
export function useLabText(): LabText {
  const language = useLanguage();
  const localize = useLocalize();
  return (...texts) =>
    labTranslations[language](
      ...texts.map((text) => (typeof text === 'string' || chinese.has(text.key) ? text : localize(text))),
    );
}
