/** Reads a connection's password and passphrases. There are no options for them: arguments are visible in `ps`. */

import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { needsPassword, secretVariables as variables } from '#api/remote/connection-rules.ts';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { escapeControls } from '#base/command-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { secretEnvironment } from '#control/supervisor/secret-environment.ts';
import { requiredPassphrases } from '#features/production/connections/access/tls-files.ts';
import type { ConnectionSecrets } from '#features/production/connections/connection-target.ts';
import { type CliFailure, usageFailure } from './outcome.ts';

type SecretKind = keyof typeof variables;

/** Takes each secret from its environment variable if that is set, and otherwise prompts without echo. */
export async function readSecrets(
  { login, tls }: ConnectionSettings,
  prefix = 'MUSTER_',
): Promise<Result<ConnectionSecrets, CliFailure>> {
  const kinds: SecretKind[] = tls === null ? [] : requiredPassphrases(tls);
  if (needsPassword(login)) kinds.unshift('password');
  const owners = {
    password: login?.user,
    key: tls?.keyFile ?? tls?.certificateFile,
    trustStore: tls?.caFile,
  };
  const secrets: Partial<Record<SecretKind, string>> = {};
  let prompt: ReturnType<typeof openPrompt> | null = null;
  try {
    for (const kind of kinds) {
      const noun = kind === 'password' ? 'Password' : 'Passphrase';
      let secret = secretEnvironment()[prefix + variables[kind]];
      if (secret === undefined) {
        prompt ??= openPrompt();
        secret = await prompt.ask(`${noun} for ${owners[kind]}: `);
      }
      if (secret === undefined) {
        const todo = `Enter it at the prompt, or set ${prefix}${variables[kind]}.`;
        return fail(usageFailure(`No ${noun.toLowerCase()} was entered for ${owners[kind]}.`, todo));
      }
      secrets[kind] = secret;
    }
  } finally {
    prompt?.close();
  }
  const { password = null, ...passphrases } = secrets;
  return ok({ password, passphrases });
}

/** One reader serves all questions, so that piped lines are not lost between them. */
function openPrompt() {
  const terminal = createInterface({
    input: process.stdin,
    output: new Writable({ write: (_text, _encoding, done) => done() }),
    terminal: process.stdin.isTTY,
  });
  const lines = terminal[Symbol.asyncIterator]();
  return {
    /** Resolves to undefined at the end of the input. */
    async ask(question: string): Promise<string | undefined> {
      process.stderr.write(escapeControls(question));
      const line = await lines.next();
      process.stderr.write('\n');
      return line.done === true ? undefined : line.value;
    },
    close: () => terminal.close(),
  };
}
