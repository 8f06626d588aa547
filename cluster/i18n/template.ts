/** Message templates with `{parameters}`, shared by the server, the console and the desktop shell. */

/** A template, or its plural forms, which are selected by the parameter `count`. */
export type Template = string | { readonly one: string; readonly other: string };

/** A translation of an English catalogue: every key, and no other. */
export type Translation<English> = { readonly [Key in keyof English]: Template };

type ParametersIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Name | ParametersIn<Rest>
  : never;

export type ParametersOf<Entry> = Entry extends { readonly other: infer Text }
  ? ParametersIn<Text> | 'count'
  : ParametersIn<Entry>;

/** The plural form for `count`. */
export function formOf(template: Template, count: unknown): string {
  return typeof template === 'string' ? template : template[Number(count) === 1 ? 'one' : 'other'];
}

/** The template's literal text, alternating with the values of its parameters. */
export function expand<Value>(template: string, lookUp: (name: string) => Value) {
  return template.split(/\{(\w+)\}/).map((part, index) => (index % 2 === 0 ? part : lookUp(part)));
}

/** Concatenates with a space between Chinese and Latin text, and none between Chinese characters. */
export function appendSpaced(before: string, after: string): string {
  if (before === '' || after === '') return before + after;
  if (/[。，；：]$/.test(before) && after === ' ') return before;
  const isChinese = /^\p{Script=Han}/u.test(after);
  if (isChinese && /\p{Script=Han} $/u.test(before)) return before.slice(0, -1) + after;
  if (/^ \p{Script=Han}/u.test(after) && /\p{Script=Han}$/u.test(before)) return before + after.slice(1);
  const isApart = isChinese
    ? /[\w%`]$/.test(before)
    : /^[\w`/]/.test(after) && /\p{Script=Han}$/u.test(before);
  return isApart ? `${before} ${after}` : before + after;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
