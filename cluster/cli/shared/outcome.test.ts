import { expect, it } from 'vitest';
import { failureLines } from './outcome.ts';

it('prints the meaning of an error only if it has one', () => {
  const failure = { what: 'No quorum.', meaning: 'Writes fail.', todo: 'Start a member.' };
  expect(failureLines(failure)).toEqual(['No quorum.', '  Writes fail.', '  Start a member.']);
  expect(failureLines({ ...failure, meaning: '' })).toEqual(['No quorum.', '  Start a member.']);
});
