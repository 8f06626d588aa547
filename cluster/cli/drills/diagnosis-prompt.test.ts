import { describe, expect, it } from 'vitest';
import { confirmDiagnosis, promptDiagnosis } from './diagnosis-prompt.ts';

async function promptWith(...input: readonly string[]) {
  const lines = [...input];
  const printed: string[] = [];
  const terminal = {
    readLine: async () => lines.shift() ?? null,
    print: (text: string) => printed.push(text),
  };
  return { result: await promptDiagnosis(terminal), prompts: printed.length };
}

describe('the diagnosis prompt', () => {
  it.each([
    ['2', 'diskSlow', ['2', 'diskSlow']],
    [' 1, 3 ', 'partition', ['1,3', 'partition']],
    ['1 3', 'Partition', ['1,3', 'Partition']],
    ['2', 'corruptlog', ['2', 'corruptlog']],
    ['2', 'corruptLog', ['2', 'corruptLog']],
    ['None', 'overload', ['none', 'overload']],
  ])('accepts %j and %j', async (members, cause, args) => {
    expect(await promptWith(members, cause)).toEqual({ result: { args }, prompts: 2 });
  });

  it('asks for the setting of a misconfiguration, which is optional', async () => {
    const args = ['2', 'misconfiguration'];
    expect((await promptWith(...args, '-Xmx')).result).toEqual({ args: [...args, '--setting=-Xmx'] });
    expect((await promptWith(...args, '')).result).toEqual({ args });
  });

  it('returns a command that was typed instead of an answer', async () => {
    expect(await promptWith('start 1')).toEqual({ result: { otherInput: 'start 1' }, prompts: 1 });
    expect(await promptWith('1', 'start 1')).toEqual({ result: { otherInput: 'start 1' }, prompts: 2 });
  });

  it('is cancelled by an empty line or the end of input', async () => {
    expect(await promptWith('')).toEqual({ result: { otherInput: '' }, prompts: 1 });
    expect(await promptWith('1')).toEqual({ result: { otherInput: '' }, prompts: 2 });
  });
});

describe('the confirmation', () => {
  async function confirmWith(words: string, reply: string | null) {
    const printed: string[] = [];
    const terminal = { readLine: async () => reply, print: (text: string) => printed.push(text) };
    return { ...(await confirmDiagnosis(terminal, words.split(' '))), printed };
  }

  it.each(['2 diskFull', '2 disk full', '2 crashed', '2 misconfiguration --setting myid', '2 died --yes'])(
    'is not needed for "%s"',
    async (words) => {
      expect(await confirmWith(words, null)).toEqual({ args: words.split(' '), printed: [] });
    },
  );

  it.each([
    ['y', { args: ['2', 'died', '--yes'] }],
    ['no', { otherInput: '' }],
    [null, { otherInput: '' }],
    ['start 2', { otherInput: 'start 2' }],
  ])('shows the interpretation of other words, and takes the reply %j', async (reply, expected) => {
    expect(await confirmWith('2 died', reply)).toEqual({
      ...expected,
      printed: ['Submit "process crashed or stopped: member 2"? [y/N]'],
    });
  });
});
