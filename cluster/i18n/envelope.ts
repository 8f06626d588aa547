/**
 * Carries message keys through JSON and IPC. Text fields keep their English string, and one additional top-level
 * field, `i18n`, lists the path, key, parameters and template of each. Readers that need only English can ignore it.
 */
import { type DisplayText, LocalizedMessage } from './message.ts';

const depthMax = 32;

function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value);
}

/** The latest template of each key in one envelope. An entry has a template only if it differs from that. */
type Templates = Map<string, string>;

function encode({ key, params, template }: LocalizedMessage, templates: Templates): object {
  const isNew = template !== null && templates.get(key) !== template;
  if (isNew) templates.set(key, template);
  const entries = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'string' ? value : { ...encode(value, templates), english: value.english },
  ]);
  return { key, params: Object.fromEntries(entries), ...(isNew && { template }) };
}

function decode(
  entry: Record<string, unknown>,
  english: string,
  templates: Templates,
  depth: number,
): DisplayText {
  const { key, params } = entry;
  if (typeof key !== 'string' || !isContainer(params) || depth > depthMax) return english;
  if (typeof entry['template'] === 'string') templates.set(key, entry['template']);
  const template = Object.keys(params).length === 0 ? null : templates.get(key);
  const decoded: [string, DisplayText][] = [];
  for (const [name, value] of Object.entries(params)) {
    if (typeof value === 'string') decoded.push([name, value]);
    else if (!isContainer(value) || typeof value['english'] !== 'string') return english;
    else decoded.push([name, decode(value, value['english'], templates, depth + 1)]);
  }
  return new LocalizedMessage(key, Object.fromEntries(decoded), english, template);
}

/** Adds `i18n` to an object that is about to be serialized, if it contains messages. */
export function attachMessageKeys<Value>(value: Value): Value {
  if (!isContainer(value) || Array.isArray(value)) return value;
  const i18n: object[] = [];
  const templates: Templates = new Map();
  const path: string[] = [];
  const visit = (container: Record<string, unknown>) => {
    for (const name of Object.keys(container)) {
      const child = container[name];
      if (!isContainer(child)) continue;
      path.push(name);
      if (child instanceof LocalizedMessage) i18n.push({ path: [...path], ...encode(child, templates) });
      else visit(child);
      path.pop();
    }
  };
  visit(value);
  return i18n.length === 0 ? value : { ...value, i18n };
}

function ownField(parent: unknown, name: unknown): unknown {
  return isContainer(parent) && typeof name === 'string' && Object.hasOwn(parent, name)
    ? parent[name]
    : undefined;
}

/** Reverses `attachMessageKeys` on a deserialized value. A malformed entry leaves its field in English. */
export function restoreMessages(value: unknown): unknown {
  if (!isContainer(value) || !Array.isArray(value['i18n'])) return value;
  const { i18n: _, ...restored } = value;
  const templates: Templates = new Map();
  for (const entry of value['i18n']) {
    if (!isContainer(entry) || !Array.isArray(entry['path'])) continue;
    const parent: unknown = entry['path'].slice(0, -1).reduce(ownField, restored);
    const name = entry['path'].at(-1);
    const field = ownField(parent, name);
    // Structured cloning ignores `toJSON` and copies the fields of the message.
    const english = ownField(field, 'english') ?? field;
    if (isContainer(parent) && typeof english === 'string')
      parent[name] = decode(entry, english, templates, 0);
  }
  return restored;
}
