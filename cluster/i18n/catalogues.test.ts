// @module-tag slow-file
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { inChinese } from './chinese.ts';
import { type DisplayText, LocalizedMessage } from './message.ts';

type Entry = LocalizedMessage | ((params: Record<string, string>) => LocalizedMessage);

const root = join(import.meta.dirname, '../..');
const sources = ['cluster', 'electron', 'renderer']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  )
  .filter((file) => /\.tsx?$/.test(file) && !/\.test\.|\b(testing|e2e)\b|\.zh\.ts$/.test(file))
  .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));
/** Expands the `messages` alias to the name of the imported catalogue. */
const withoutAlias = (text: string) =>
  text.replace(/\bmessages(?=[.[])/g, /(\w+Messages) as messages/.exec(text)?.[1] ?? 'messages');
const code = sources.map(({ text }) => withoutAlias(text)).join('\n');
const references = new Set(code.match(/\w+(Messages|Errors)(\.\w+|\[)/g));
const parametersIn = (text: string) => [...new Set(text.match(/(?<=\{)\w+(?=\})/g))].sort();
const placeholders = Object.fromEntries(parametersIn(code).map((name) => [name, `{${name}}`]));
const areas = readdirSync(join(import.meta.dirname, 'messages')).flatMap(
  (file) => file.match(/^(?!terms\.)[\w-]+(?=\.en\.ts$)/) ?? [],
);

type ErrorEntry = (
  params: Record<string, string>,
) => Readonly<Record<'what' | 'meaning' | 'todo', DisplayText>>;

describe.each(areas)('the %s catalogue', async (area) => {
  const name = `${area.replace(/-(\w)/g, (_match, letter) => letter.toUpperCase())}Messages`;
  const errorsName = name.replace(/Messages$/, 'Errors');
  const catalogue = await import(`./messages/${area}.en.ts`);
  const entries = Object.entries<Entry>(catalogue[name] ?? {});
  const errors = Object.entries<ErrorEntry>(catalogue[errorsName] ?? {});
  const messages = [
    ...entries.map(([, entry]) => (typeof entry === 'function' ? entry(placeholders) : entry)),
    ...errors.flatMap(([, create]) => Object.values(create(placeholders))),
  ].filter((value) => value instanceof LocalizedMessage);

  it('has no unused error', () => {
    const isUsed = (key: string) =>
      references.has(`${errorsName}.${key}`) || references.has(`${errorsName}[`);
    expect(errors.map(([key]) => key).filter((key) => !isUsed(key))).toEqual([]);
  });

  it('has unique message keys', () => {
    const texts = new Map(messages.map(({ key, english }) => [key, english]));
    expect(messages.filter(({ key, english }) => texts.get(key) !== english).map(({ key }) => key)).toEqual(
      [],
    );
  });

  it('has no unused message', () => {
    const unused = entries.filter(
      ([key]) => !references.has(`${name}.${key}`) && !references.has(`${name}[`),
    );
    expect(unused.map(([key]) => key)).toEqual([]);
  });

  it('translates every message with the same parameters', () => {
    const untranslated = messages.filter((message) => {
      const chinese = inChinese(message);
      const isEnglish = chinese === message.english && /[a-z]+ [a-z]+/.test(chinese.replace(/`.*?`/g, ''));
      return isEnglish || parametersIn(chinese).join() !== parametersIn(message.english).join();
    });
    expect(untranslated.map(({ key }) => key)).toEqual([]);
  });
});

it('keeps Chinese text out of server and desktop code', () => {
  const embedded = sources.filter(
    ({ file, text }) => !file.startsWith('renderer') && /\p{Script=Han}/u.test(text),
  );
  expect(embedded.map(({ file }) => file)).toEqual([]);
});
