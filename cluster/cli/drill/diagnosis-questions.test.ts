import { describe, expect, it } from 'vitest';
import { askDiagnosis } from './diagnosis-questions.ts';

async function asked(...typed: readonly string[]) {
  const lines = [...typed];
  const printed: string[] = [];
  const terminal = { ask: async () => lines.shift() ?? null, print: (text: string) => printed.push(text) };
  return { answered: await askDiagnosis(terminal), questions: printed.length };
}

describe('the diagnosis prompt', () => {
  it.each([
    ['2', 'diskSlow', ['2', 'diskSlow']],
    [' 1, 3 ', 'partition', ['1,3', 'partition']],
    ['1 3', 'Partition', ['1,3', 'Partition']],
    ['None', 'overload', ['none', 'overload']],
  ])('accepts %j and %j', async (members, cause, args) => {
    expect(await asked(members, cause)).toEqual({ answered: { args }, questions: 2 });
  });

  it('returns a command that was typed instead of an answer', async () => {
    expect(await asked('start 1')).toEqual({ answered: { instead: 'start 1' }, questions: 1 });
    expect(await asked('1', 'start 1')).toEqual({ answered: { instead: 'start 1' }, questions: 2 });
  });

  it('is cancelled by an empty line or the end of input', async () => {
    expect(await asked('')).toEqual({ answered: { instead: '' }, questions: 1 });
    expect(await asked('1')).toEqual({ answered: { instead: '' }, questions: 2 });
  });
});
