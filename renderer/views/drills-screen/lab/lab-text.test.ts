import { expect, it } from 'vitest';
import { commonText, paxosText, raftText } from '#features/practice/lab/messages/explanations.en.ts';
import { lessonText } from '#features/practice/lab/messages/lessons.en.ts';
import { recordedText } from '#features/practice/lab/messages/recorded.en.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { labTranslations } from './use-lab-text.ts';

type Entry = LocalizedMessage | ((values: never) => LocalizedMessage);

const names = [
  'member',
  'from',
  'to',
  'term',
  'current',
  'index',
  'entries',
  'votes',
  'majority',
  'ballot',
  'slot',
  'firstSlot',
  'votedFor',
  'ownTerm',
  'ownIndex',
  'lastTerm',
  'lastIndex',
  'limit',
  'size',
  'step',
  'steps',
  'algorithm',
  'value',
  'action',
  'number',
];
const placeholders = Object.fromEntries(names.map((name) => [name, `{${name}}`]));
const parametersIn = (text: string) => [...new Set(text.match(/\{\w+\}/g))].sort().join();

it('translates every message into Chinese with the same parameters', () => {
  const messages = [commonText, paxosText, raftText, recordedText, lessonText, labText]
    .flatMap((table) => Object.values<Entry>(table))
    .map((entry) => (typeof entry === 'function' ? entry(placeholders as never) : entry));
  const untranslated = messages.filter((message) => {
    const chinese = labTranslations.zh(message);
    return !/\p{Script=Han}/u.test(chinese) || parametersIn(chinese) !== parametersIn(message.english);
  });
  expect(untranslated.map(({ key }) => key)).toEqual([]);
});
