import { expect, it } from 'vitest';
import { participantOf } from '../testing/serving-ensemble.ts';
import { editedLines, ineffectiveLines } from './ineffective-edits.ts';

const twice = ['maxCnxns=9', 'maxCnxns=5'];

/** `before` is what the check knows of the old process, and `after` what the new one reports. */
it.each<[string, readonly string[], { before?: string[]; after?: string[] }, RegExp]>([
  ['a misspelled key', ['maxClientCnxn=9'], {}, /maxClientCnxn/],
  [
    'a misspelled key that the old process had',
    ['maxClientCnxn=9'],
    { before: ['recordedSettings=maxClientCnxn=9'] },
    /^$/,
  ],
  [
    'a line that a later one replaces',
    twice,
    { before: ['recordedSettings=maxCnxns=5'] },
    /later line replaces/,
  ],
  ['two lines of which either can be new', twice, {}, /later line replaces/],
  ['an appended line that replaces an old one', twice, { before: ['runningSettings=maxCnxns=9'] }, /^$/],
  [
    'two old lines',
    twice,
    { before: ['recordedSettings=maxCnxns=5', 'recordedReplacedLines=maxCnxns=9'] },
    /^$/,
  ],
  [
    'a value that the new process does not take',
    ['initLimit=9'],
    { before: ['runningSettings=initLimit=5'], after: ['runningSettings=initLimit=5'] },
    /runs with 5/,
  ],
  [
    'a value that stands for the default',
    ['minSessionTimeout=-1'],
    { before: ['runningSettings=minSessionTimeout=4000'], after: ['runningSettings=minSessionTimeout=4000'] },
    /^$/,
  ],
])(
  'decides whether an edit is without effect with %s',
  (_, config, { before = [], after = [] }, expected) => {
    const keys = editedLines(participantOf(1, { config, facts: ['editedConfig=yes', ...before] }));
    const lines = ineffectiveLines(participantOf(1, { config, facts: after }));
    expect(lines.flatMap(({ key, text }) => (keys.includes(key) ? text : [])).join()).toMatch(expected);
  },
);
