/** Combines catalogue messages with the `{ en, zh }` texts of drill files and reports. */
import { type LocalText, localText, textIn } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { localizeOn, localTextOn } from '#api/engine/member-noun.ts';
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

/** Builds a message once per language, because an `{ en, zh }` text cannot be a message parameter. */
export function composeBilingual(
  build: (translate: (text: LocalText | DisplayText) => string) => DisplayText,
): LocalText {
  const render = (language: 'en' | 'zh') =>
    localize(
      build((text) => localize(text, language)),
      language,
    );
  return { en: render('en'), zh: render('zh') };
}

/** Gives every `{ en, zh }` text in a report the engine's noun for a member. */
export function withTextsOn<Value>(engine: EngineName, value: Value): Value {
  const visit = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(visit);
    if (typeof part !== 'object' || part === null || part.constructor !== Object) return part;
    const text = 'en' in part ? localText.safeParse(part).data : undefined;
    if (text !== undefined) return localTextOn(engine, text);
    return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, visit(field)]));
  };
  return visit(value) as Value;
}

export function apiErrorText({ what, meaning }: ApiError): DisplayText {
  return meaning === '' ? what : concatText`${what} ${meaning}`;
}
