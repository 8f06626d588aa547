/** What speaks against work on the tree, in words. */
import type { ApiError } from '../../api/errors.ts';
import type { CopyRequest } from '../../api/tree-work.ts';

export function notAPattern(pattern: string, problem: string): ApiError {
  return {
    code: 'badArguments',
    what: `"${pattern}" is no regular expression: ${problem}.`,
    meaning: 'Nothing was searched.',
    todo: 'Correct it, or search for it as plain text.',
    facts: { pattern },
  };
}

export function intoItself({ from, to }: Pick<CopyRequest, 'from' | 'to'>): ApiError {
  return {
    code: 'badArguments',
    what: `${from} cannot go to ${to}, which is the same place or below it.`,
    meaning: 'A copy would contain itself; nothing was done.',
    todo: 'Choose a place outside of it.',
    facts: { from, to },
  };
}
