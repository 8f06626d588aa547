import { expect, it } from 'vitest';
import type { Action } from './action.ts';
import { type FileDrafts, reduceFileDrafts } from './file-drafts.ts';

const file = 'mine.yaml';
const edited = (text: string, version: string): Action => ({ kind: 'file.edited', file, text, version });
const draftAfter = (...actions: readonly Action[]) =>
  actions.reduce<FileDrafts>(reduceFileDrafts, new Map()).get(file);

it('keeps the version at which the editing began', () => {
  expect(draftAfter(edited('a', 'v1'), edited('ab', 'v2'))).toEqual({ text: 'ab', version: 'v1' });
});

it('keeps only what was typed during a save', () => {
  const saved: Action = { kind: 'file.saved', file, text: 'a', version: 'v2' };
  expect(draftAfter(edited('a', 'v1'), saved)).toBeUndefined();
  expect(draftAfter(edited('a', 'v1'), edited('ab', 'v1'), saved)).toEqual({ text: 'ab', version: 'v2' });
});
