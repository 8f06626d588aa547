/**
 * Message lookup with type-checked parameters: `t('health.healthy', { working: 3, … })`. A catalogue entry
 * `KEY@ENGINE` replaces `KEY` on that engine, so components need no conditions for an engine's terms.
 */

import { defaultEngine, type EngineName } from '#api/engine/engines.ts';
import { withMemberNoun } from '#api/engine/member-noun.ts';
import { escapeControls, withCommand } from '#base/command-text.ts';
import { appendSpaced, expand, formOf, type ParametersOf, type Template } from '#i18n/template.ts';
import type { en } from './catalogue.en.ts';
import { type Language, languageTags } from './language.ts';

type English = typeof en;
export type MessageKey = Exclude<keyof English, `${string}@${string}`>;

/** Keys of messages without parameters, for tables of labels. */
export type LabelKey = {
  [Key in MessageKey]: [ParametersOf<English[Key]>] extends [never] ? Key : never;
}[MessageKey];

export type Arguments<Message extends Template> = [ParametersOf<Message>] extends [never]
  ? []
  : [parameters: Readonly<Record<ParametersOf<Message>, string | number>>];

export type Translate = <Key extends MessageKey>(key: Key, ...parameters: Arguments<English[Key]>) => string;

export type Catalogue = Readonly<Record<MessageKey, Template>>;

export const defaultCommand = 'muster';

/** Gives templates the engine's noun and the installed command. */
export function adaptTemplates(engine: EngineName, command: string): (template: string) => string {
  if (command === defaultCommand) return (template) => withMemberNoun(template, engine);
  return (template) => withCommand(withMemberNoun(template, engine), command);
}

/**
 * Numeric parameters are formatted for the locale, except that `zxid {index}` is hexadecimal. Text parameters are
 * escaped, because a direction override in a znode's name would reverse the rest of the message.
 */
export function createTranslate(
  language: Language,
  catalogue: Catalogue,
  engine: EngineName = defaultEngine,
  command = defaultCommand,
): Translate {
  const adapt = adaptTemplates(engine, command);
  const variants: Readonly<Record<string, Template>> = catalogue;
  const tag = languageTags[language];
  const number = new Intl.NumberFormat(tag);

  return (key, ...[parameters]) => {
    const values: Readonly<Record<string, string | number>> = parameters ?? {};
    const template = variants[`${key}@${engine}`] ?? catalogue[key];
    const formatParameter = (name: string) => {
      const value = values[name];
      if (typeof value !== 'number') return escapeControls(value ?? '');
      const isZxid = typeof template === 'string' && template.includes(`zxid {${name}}`);
      return isZxid ? `0x${value.toString(16)}` : number.format(value);
    };
    const parts = expand(adapt(formOf(template, values['count'])), formatParameter);
    return language === 'zh' ? parts.reduce(appendSpaced) : parts.join('');
  };
}
