/** Message lookup with type-checked parameters: `t('health.healthy', { working: 3, … })`. */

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

export type Translate = <Key extends MessageKey>(key: Key, ...parameters: Arguments<Key>) => string;

export type Catalogue = Readonly<Record<MessageKey, Template>>;

/** Numeric parameters are formatted for the locale. */
export function createTranslate(language: Language, catalogue: Catalogue): Translate {
  const tag = languageTags[language];
  const number = new Intl.NumberFormat(tag);

  return (key, ...[parameters]) => {
    const values: Readonly<Record<string, string | number>> = parameters ?? {};
    const formatParameter = (name: string) => {
      const value = values[name];
      return typeof value === 'number' ? number.format(value) : (value ?? '');
    };
    const parts = expand(catalogue[key], values['count'], formatParameter);
    return language === 'zh' ? parts.reduce(appendSpaced) : parts.join('');
  };
}
