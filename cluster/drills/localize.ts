/** Combines catalogue messages with the `{ en, zh }` texts of drill files and reports. */
import { type LocalText, textIn } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { localizeOn } from '#api/engine/member-noun.ts';
import type { ApiError } from '#api/errors.ts';
import { chineseCatalogue, inChinese } from '#i18n/chinese.ts';
import type { DisplayText } from '#i18n/message.ts';
import { concatText, LocalizedMessage } from '#i18n/message.ts';

export function localize(text: LocalText | DisplayText, language: 'en' | 'zh'): string {
  if (!(text instanceof LocalizedMessage)) return textIn(text, language);
  return language === 'zh' ? inChinese(text) : text.english;
}

/** Renders messages in a language, with the engine's noun for a member. */
export function localizeIn(language: 'en' | 'zh', engine: EngineName): (text: DisplayText) => string {
  return localizeOn(engine, language === 'zh' ? chineseCatalogue : undefined);
}

/** A message in both languages, with the engine's noun for a member. */
export function localTextOn(
  engine: EngineName,
  text: DisplayText,
): { readonly en: string; readonly zh: string } {
  return { en: localizeIn('en', engine)(text), zh: localizeIn('zh', engine)(text) };
}

/** Builds a message once per language, because an `{ en, zh }` text cannot be a message parameter. */
export function composeOn(
  engine: EngineName,
  build: (translate: (text: LocalText | DisplayText) => string) => DisplayText,
): LocalText {
  const render = (language: 'en' | 'zh') => {
    const word = localizeIn(language, engine);
    return word(build((text) => (text instanceof LocalizedMessage ? word(text) : textIn(text, language))));
  };
  return { en: render('en'), zh: render('zh') };
}

export function apiErrorText({ what, meaning }: ApiError): DisplayText {
  return meaning === '' ? what : concatText`${what} ${meaning}`;
}
