/** Versions up to 0.10.0 stored a message without its English template. */
import { escapePattern } from '#base/escape-pattern.ts';
import type { LocalizedMessage } from '#i18n/message.ts';

/** Puts the names of the parameters back into the English text. With these parameters, the result gives that text. */
export function templateOf({ key, params, english, template }: LocalizedMessage): string | null {
  if (template !== null || key === 'sequence' || Object.keys(params).length === 0) return template;
  const names = new Map(Object.entries(params).map(([name, value]) => [String(value), name]));
  // The longest text comes first, because it may contain another.
  const texts = [...names.keys()].filter((text) => text !== '').sort((a, b) => b.length - a.length);
  if (texts.length === 0) return english;
  return english.replace(
    new RegExp(texts.map(escapePattern).join('|'), 'g'),
    (text) => `{${names.get(text)}}`,
  );
}
