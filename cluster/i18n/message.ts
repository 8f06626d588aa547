/** Server messages: English text together with the key and parameters that translate it. */
import { englishTerms } from './messages/terms.en.ts';
import { appendSpaced, capitalize, expand, formOf, type ParametersOf, type Template } from './template.ts';

export type Parameter = DisplayText | number | bigint | null | undefined;

/** Converts to its English text in template literals and in JSON. `envelope.ts` transports the key. */
export class LocalizedMessage {
  readonly key: string;
  readonly params: Readonly<Record<string, DisplayText>>;
  readonly english: string;
  /** The English template, with which a reader can word the message differently. A sequence and a constant have none. */
  readonly template: string | null;

  constructor(
    key: string,
    params: Readonly<Record<string, DisplayText>>,
    english: string,
    template: string | null = null,
  ) {
    this.key = key;
    this.params = params;
    this.english = english;
    this.template = template;
  }

  toString(): string {
    return this.english;
  }

  toJSON(): string {
    return this.english;
  }
}

/** A plain string is shown unchanged: user input, or text that was stored without a key. */
export type DisplayText = string | LocalizedMessage;

export function isDisplayText(value: unknown): value is DisplayText {
  return typeof value === 'string' || value instanceof LocalizedMessage;
}

type Messages<Templates> = {
  readonly [Name in keyof Templates]: [ParametersOf<Templates[Name]>] extends [never]
    ? LocalizedMessage
    : (params: Readonly<Record<ParametersOf<Templates[Name]>, Parameter>>) => LocalizedMessage;
};

function toParams(values: Readonly<Record<string, Parameter>> | readonly Parameter[]) {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, isDisplayText(value) ? value : String(value)]),
  );
}

/** Keeps only the values that the template uses, because the parameters are sent and stored with the message. */
export function createMessage(
  key: string,
  template: Template,
  values: Readonly<Record<string, Parameter>>,
): LocalizedMessage {
  const source = typeof template === 'string' ? template : `{count}${template.one}${template.other}`;
  const params = toParams(
    Object.fromEntries(Object.entries(values).filter(([name]) => source.includes(`{${name}}`))),
  );
  const form = formOf(template, params['count']);
  const english = expand(form, (name) => params[name]).join('');
  return new LocalizedMessage(key, params, english, Object.keys(params).length === 0 ? null : form);
}

/** Each template becomes a message with the key `area.name`, or a function if it has parameters. */
export function defineMessages<const Templates extends Record<string, Template>>(
  area: string,
  templates: Templates,
): Messages<Templates> {
  const entries = Object.entries(templates).map(([name, template]) => {
    const create = (values: Readonly<Record<string, Parameter>>) =>
      createMessage(`${area}.${name}`, template, values);
    return [name, typeof template === 'string' && !/\{\w+\}/.test(template) ? create({}) : create];
  });
  return Object.fromEntries(entries);
}

/** An enum value or a separator. English shows the value itself, unless `terms.en.ts` has words for it. */
export function termText(value: string): LocalizedMessage {
  return new LocalizedMessage(
    `terms.${value}`,
    {},
    Object.hasOwn(englishTerms, value) ? String(englishTerms[value]) : value,
  );
}

const sequenceKey = 'sequence';
const sequence = (parts: readonly Parameter[]) =>
  new LocalizedMessage(sequenceKey, toParams(parts), parts.join(''));

/** Like `Array.join`, but the items remain translatable. */
export function joinText(items: readonly Parameter[], separator: string): DisplayText {
  if (items.length === 0) return '';
  return sequence(items.flatMap((item, index) => (index === 0 ? [item] : [termText(separator), item])));
}

/** A template literal tag that combines messages with punctuation. Words belong in a catalogue. */
export function concatText(separators: TemplateStringsArray, ...values: readonly Parameter[]): DisplayText {
  const parts = separators.flatMap((separator, index) => [
    separator && termText(separator),
    values[index] ?? '',
  ]);
  return sequence(parts.filter((part) => part !== ''));
}

/** Capitalizes the English text. */
export function asTitle(text: DisplayText): DisplayText {
  const { key, params, english } = sequence([text]);
  return new LocalizedMessage(key, params, capitalize(english));
}

/** Capitalizes the English text and ends it with a period. */
export function asSentence(text: DisplayText): DisplayText {
  return asTitle(String(text).endsWith('.') ? text : concatText`${text}.`);
}

/** Removes duplicates. Messages are objects, so `===` and `Set` do not compare their text. */
export function uniqueTexts(texts: Iterable<DisplayText>): DisplayText[] {
  return [...new Map([...texts].map((text) => [String(text), text])).values()];
}

/** Templates by message key. */
export type MessageCatalogue = ReadonlyMap<string, Template>;

/** How a reader words messages. */
export interface Wording {
  /** The templates of the reader's language. English has none, because each message carries its own. */
  readonly catalogue?: MessageCatalogue | undefined;
  /** Adapts Muster's own words. It gets each template before its parameters are inserted, and never a plain string. */
  readonly adapt?: (template: string) => string;
}

/** Falls back to English if the key or a parameter is unknown, as in data stored by another version. */
export function renderText(text: DisplayText, wording: Wording): string {
  if (typeof text === 'string') return text;
  const { catalogue, adapt = String } = wording;
  if (catalogue === undefined)
    return inEnglish(
      text,
      mapParams(text, (param) => renderText(param, wording)),
      adapt,
    );
  const { key, params } = text;
  const render = (parts: readonly DisplayText[]) =>
    parts.map((part) => renderText(part, wording)).reduce(appendSpaced, '');
  if (key === sequenceKey) return render(Object.values(params));
  const template = catalogue.get(key);
  if (template === undefined) return renderText(text, { adapt });
  const parts = expand(adapt(formOf(template, params['count'])), (name) => params[name]);
  return parts.every(isDisplayText) ? render(parts) : renderText(text, { adapt });
}

/** The English of a message whose parameters have these texts. */
function inEnglish(
  message: LocalizedMessage,
  texts: LocalizedMessage['params'],
  adapt: (template: string) => string,
): string {
  const { key, params, english, template } = message;
  if (key === sequenceKey) {
    const isTitle = english !== Object.values(params).join('');
    const joined = Object.values(texts).join('');
    return isTitle ? capitalize(joined) : joined;
  }
  if (template === null) return Object.keys(params).length === 0 ? adapt(english) : english;
  const parts = expand(adapt(template), (name) => texts[name]);
  return parts.includes(undefined) ? english : parts.join('');
}

const mapParams = <Value>({ params }: LocalizedMessage, map: (param: DisplayText) => Value) =>
  Object.fromEntries(Object.entries(params).map(([name, param]) => [name, map(param)]));

/** Exchanges the messages for which `substitute` returns another, also where they are parameters. */
export function substituteMessages(
  text: DisplayText,
  substitute: (message: LocalizedMessage) => DisplayText | undefined,
): DisplayText {
  if (typeof text === 'string') return text;
  const other = substitute(text);
  if (other !== undefined) return other;
  const params = mapParams(text, (param) => substituteMessages(param, substitute));
  if (Object.keys(params).every((name) => params[name] === text.params[name])) return text;
  return new LocalizedMessage(text.key, params, inEnglish(text, params, String), text.template);
}
