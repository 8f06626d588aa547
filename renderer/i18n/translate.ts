/** Messages with their parameters checked by type: `t('health.healthy', { working: 3, … })`. */

import { appendSpaced, expand, type ParametersOf, type Template } from '../../cluster/base/i18n/template.ts';
import type { en } from './catalogue.en.ts';
import { type Language, languageTags } from './language.ts';

type English = typeof en;
export type MessageKey = keyof English;

/** Keys of messages without parameters, for tables of labels. */
export type LabelKey = {
  [Key in MessageKey]: [ParametersOf<English[Key]>] extends [never] ? Key : never;
}[MessageKey];

type Arguments<Key extends MessageKey> = [ParametersOf<English[Key]>] extends [never]
  ? []
  : [parameters: Readonly<Record<ParametersOf<English[Key]>, string | number>>];

/** The message of this key in the language that the function was made for. */
export type Translate = <Key extends MessageKey>(key: Key, ...parameters: Arguments<Key>) => string;

/** Every message in one language. */
export type Catalogue = Readonly<Record<MessageKey, Template>>;

/** The messages of a language; numbers among the parameters are written in its digits and groups. */
export function createTranslate(language: Language, catalogue: Catalogue): Translate {
  const tag = languageTags[language];
  const number = new Intl.NumberFormat(tag);

  return (key, ...[parameters]) => {
    const values: Readonly<Record<string, string | number>> = parameters ?? {};
    const shown = (name: string) => {
      const value = values[name];
      return typeof value === 'number' ? number.format(value) : (value ?? '');
    };
    const parts = expand(catalogue[key], values['count'], shown);
    return language === 'zh' ? parts.reduce(appendSpaced) : parts.join('');
  };
}
