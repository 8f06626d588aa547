/** Asks a yes-or-no question on a terminal. */
import { createInterface } from 'node:readline';
import { escapeControls } from '#base/command-text.ts';

/** A command with any redirected stream probably runs in a script, which must not wait for an answer. */
export function isInteractive(): boolean {
  return process.stdout.isTTY && process.stderr.isTTY && process.stdin.isTTY === true;
}

/** Ctrl-C and the end of the input count as no. */
export async function confirm(question: string): Promise<boolean> {
  const prompt = `${escapeControls(question)} [y/N] `;
  const terminal = createInterface({ input: process.stdin, output: process.stderr, prompt });
  terminal.prompt();
  const answer = await terminal[Symbol.asyncIterator]().next();
  terminal.close();
  if (answer.done === true) process.stderr.write('\n');
  return answer.done !== true && /^y(es)?$/i.test(answer.value.trim());
}
