/** Reads the password of a remote connection. There is no option for it, because arguments are visible in `ps`. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { escapeControls } from '../base/command-text.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { type CliFailure, usageFailure } from './outcome.ts';
import { runtime } from './runtime.ts';

/** Uses the environment variable if it is set, and otherwise prompts without echo. */
export function readPassword(user: string, prefix = 'MUSTER_'): Promise<Result<string, CliFailure>> {
  const password = process.env[`${prefix}PASSWORD`];
  if (password !== undefined) return Promise.resolve(ok(password));
  process.stderr.write(`Password for ${escapeControls(user)}: `);
  const mutedOutput = new Writable({ write: (_text, _encoding, done) => done() });
  const terminal = createInterface({
    input: runtime.stdin(),
    output: mutedOutput,
    terminal: runtime.stdin().isTTY,
  });
  return new Promise((resolve) => {
    terminal.once('line', (line) => {
      resolve(ok(line));
      terminal.close();
    });
    terminal.once('close', () => {
      process.stderr.write('\n');
      const todo = `Enter it at the prompt, or set ${prefix}PASSWORD.`;
      resolve(fail(usageFailure(`No password was entered for ${user}.`, todo)));
    });
  });
}
