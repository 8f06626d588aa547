/**
 * The ZooKeeper manual calls a member a server. Each template is written once, with "member", and gets the engine's
 * noun before its parameters are inserted.
 */
import { type DisplayText, type MessageCatalogue, renderText } from '#i18n/message.ts';
import type { EngineName } from './engines.ts';
import { chineseNouns } from './member-noun.zh.ts';

/** Matches code in backticks, or the noun outside a parameter, a path, an option or a name. */
const codeOrNoun = /`[^`]*`|(?<![\w/.${-])[Mm]ember(?=s?(?![\w/=-]|\.\w))/g;
const serverNouns: Readonly<Record<string, string>> = { member: 'server', Member: 'Server' };

/** For Muster's own words. Text that a user or a server has written must not pass through it. */
export function withMemberNoun(words: string, engine: EngineName): string {
  if (engine !== 'zookeeper') return words;
  return words
    .replace(codeOrNoun, (found) => serverNouns[found] ?? found)
    .replace(chineseNouns.member, chineseNouns.server);
}

/** Renders messages with the engine's noun. Their plain parameters, such as the name of a client, stay as they are. */
export function localizeOn(engine: EngineName, catalogue?: MessageCatalogue): (text: DisplayText) => string {
  if (engine !== 'zookeeper' && catalogue === undefined) return String;
  const wording = { catalogue, adapt: (template: string) => withMemberNoun(template, engine) };
  return (text) => renderText(text, wording);
}
