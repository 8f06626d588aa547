/** Removes the secrets from data that users share, such as a diagnosis or a report. */

import { type DisplayText, isDisplayText, LocalizedMessage } from '#i18n/message.ts';
import { isSecretName, removed, type SecretRemover, secretRemover } from './secrets.ts';

type Clean = (text: DisplayText) => DisplayText;

/**
 * Returns a copy in which messages can still be translated. The fields with a name in `keptFields` are unchanged,
 * because a program or a person needs their exact values.
 */
export function withoutSecrets<Value>(value: Value, keptFields: readonly string[] = []): Value {
  // A first pass collects the texts, because a secret may be recognizable in only one of them.
  const texts = new Set<string>();
  mapTexts(value, keptFields, (text) => {
    texts.add(String(text));
    return text;
  });
  const remover = secretRemover([...texts]);
  return mapTexts(value, keptFields, (text) => cleanText(text, remover)) as Value;
}

function mapTexts(value: unknown, keptFields: readonly string[], clean: Clean): unknown {
  if (isDisplayText(value)) return clean(value);
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, keptFields, clean));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  // The name of a setting, or the path of a znode, describes the value beside it.
  const { name: setting = '', path = '' }: { name?: unknown; path?: unknown } = value;
  const described = new Map([
    ['value', String(setting)],
    ['text', String(path)],
  ]);
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => {
      if (keptFields.includes(name)) return [name, field];
      if (typeof field !== 'string' || field === '' || !isSecretName(described.get(name) ?? name))
        return [name, mapTexts(field, keptFields, clean)];
      // This lets the first pass recognize the value.
      clean(`password=${field}`);
      return [name, removed];
    }),
  );
}

/** The words of a template have no secret, but they can name one that is in a parameter. */
function cleanText(text: DisplayText, remover: SecretRemover): DisplayText {
  if (typeof text === 'string') return remover.fromText(text);
  const cleaned = remover.fromText(text.english);
  if (cleaned === text.english) return text;
  const params = Object.entries(text.params).map(([name, param]) => {
    const own = cleanText(param, remover);
    const isSecret =
      typeof own === 'string' && own === param && text.english.includes(own) && !cleaned.includes(own);
    return [name, isSecret ? removed : own] as const;
  });
  const isUnchanged = params.every(([name, param]) => param === text.params[name]);
  if (isUnchanged) return text;
  const template = text.template && remover.fromText(text.template);
  return new LocalizedMessage(text.key, Object.fromEntries(params), cleaned, template);
}
