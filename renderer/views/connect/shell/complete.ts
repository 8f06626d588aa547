/** Tab completion for shell command names and znode paths. */
import type { Operations } from '../../../bridge/operations.ts';

export interface Completion {
  /** The input, extended by the longest common prefix of the matches. */
  readonly line: string;
  /** All matches when there are several; otherwise empty. */
  readonly choices: readonly string[];
}

const choicesMax = 200;

export async function complete(
  line: string,
  { commands, ask }: { readonly commands: readonly string[]; readonly ask: Operations['ask'] },
): Promise<Completion> {
  const [, before = '', word = ''] = /^(.*\s)?(\S*)$/.exec(line) ?? [];
  const isCommand = before.trim() === '';
  const found = isCommand ? commands : await pathsLike(word, ask);
  const choices = found.filter((choice) => choice.startsWith(word));
  const [only, ...others] = choices;
  if (only === undefined) return { line, choices: [] };
  const certain = others.reduce(commonStart, only);
  const isDone = others.length === 0 && isCommand;
  return {
    line: `${before}${certain}${isDone ? ' ' : ''}`,
    choices: others.length === 0 ? [] : choices.slice(0, choicesMax),
  };
}

async function pathsLike(word: string, ask: Operations['ask']): Promise<readonly string[]> {
  if (!word.startsWith('/')) return [];
  const parent = word.slice(0, word.lastIndexOf('/')) || '/';
  const page = await ask('znode.children', { path: parent, offset: 0, limit: 1_000, detail: 'names' });
  if (!page.ok) return [];
  return page.value.children.map(({ name }) => (parent === '/' ? `/${name}` : `${parent}/${name}`));
}

function commonStart(one: string, other: string): string {
  let length = 0;
  while (length < one.length && one.charAt(length) === other.charAt(length)) length += 1;
  return one.slice(0, length);
}
