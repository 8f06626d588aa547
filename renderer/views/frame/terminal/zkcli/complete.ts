/** Tab completion for shell command names and znode paths. */
import type { Operations } from '#renderer/bridge/operations.ts';

export interface Completion {
  /** The input, extended by the longest common prefix of the matches. */
  readonly line: string;
  /** All matches when there are several; otherwise empty. */
  readonly choices: readonly string[];
}

const choicesMax = 200;

export async function complete(
  line: string,
  {
    commands,
    sendCommand,
  }: { readonly commands: readonly string[]; readonly sendCommand: Operations['sendCommand'] },
): Promise<Completion> {
  const [, before = '', word = ''] = /^(.*\s)?(\S*)$/.exec(line) ?? [];
  const isCommand = before.trim() === '';
  const candidates = isCommand ? commands : await listSiblingPaths(word, sendCommand);
  const choices = candidates.filter((choice) => choice.startsWith(word));
  const [first, ...others] = choices;
  if (first === undefined) return { line, choices: [] };
  const prefix = others.reduce(commonPrefix, first);
  const isDone = others.length === 0 && isCommand;
  return {
    line: `${before}${prefix}${isDone ? ' ' : ''}`,
    choices: others.length === 0 ? [] : choices.slice(0, choicesMax),
  };
}

async function listSiblingPaths(
  word: string,
  sendCommand: Operations['sendCommand'],
): Promise<readonly string[]> {
  if (!word.startsWith('/')) return [];
  const parent = word.slice(0, word.lastIndexOf('/')) || '/';
  const page = await sendCommand('znode.children', {
    path: parent,
    offset: 0,
    limit: 1_000,
    detail: 'names',
  });
  if (!page.ok) return [];
  return page.value.children.map(({ name }) => (parent === '/' ? `/${name}` : `${parent}/${name}`));
}

function commonPrefix(a: string, b: string): string {
  let length = 0;
  while (length < a.length && a.charAt(length) === b.charAt(length)) length += 1;
  return a.slice(0, length);
}
