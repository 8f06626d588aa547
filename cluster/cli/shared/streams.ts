/** Lets commands that work on regular files use standard input and output, pipes and devices. */
import { createReadStream, createWriteStream, fstatSync, mkdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Command } from 'commander';
import { fail, ok, type Result } from '#base/result.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import { errorText } from '#i18n/error.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printError,
  printResult,
  reportFailure,
  usageFailure,
} from './outcome.ts';
import { cliMessage } from './wording.ts';

export interface Output {
  /** What the user knows it as. */
  readonly name: string;
  /** The absolute path to write. For a stream, it is a temporary file. */
  readonly file: string;
  /** Whether an existing file may be replaced. */
  readonly replace: boolean;
  /** Sends a complete `file` to the stream, if there is one, and then prints the command's result. */
  finish(result: Parameters<typeof printResult>[1]): Promise<Result<null, CliFailure>>;
}

export const withReplaceOption = (command: Command): Command =>
  command.option('--replace', 'replace the output file if it exists');

/** Null if nothing can be reached under this name. The operation that uses the name reports why. */
function statOrNull(target: string | 1) {
  try {
    return target === 1 ? fstatSync(target) : statSync(target);
  } catch {
    return null;
  }
}

function streamFailure(what: string, failure: unknown): CliFailure {
  const todo = 'Check the other end of the pipe and the free space, then retry.';
  return {
    exit: exitCodes.refused,
    code: 'operationFailed',
    what: cliMessage`${what}: ${errorText(failure)}.`,
    meaning: '',
    todo,
    facts: {},
  };
}

function withTemporaryFile(name: string, action: (file: string) => Promise<void>): Promise<void> {
  return withTemporaryFolder((folder) => {
    mkdirSync(folder, { mode: 0o700 });
    return action(join(folder, basename(name)));
  });
}

async function copyToStandardOutput(file: string): Promise<void> {
  for await (const chunk of createReadStream(file))
    await new Promise((done, failed) =>
      process.stdout.write(chunk, (error) => (error ? failed(error) : done(null))),
    );
}

/** `-` is standard output. A pipe or a character device is written to, and a link is followed. */
export async function withOutput(
  name: string,
  options: FormatOptions & { readonly replace?: true },
  action: (output: Output) => Promise<void>,
): Promise<void> {
  const format = formatOf(options);
  const stats = name === '-' ? null : statOrNull(name);
  const standard = statOrNull(1);
  const isStandard =
    name === '-' || (stats !== null && stats.ino === standard?.ino && stats.dev === standard.dev);
  if (isStandard && format === 'json')
    return reportFailure(
      usageFailure('--json also uses standard output.', 'Omit it, or name a file.'),
      format,
    );
  const isStream = isStandard || stats?.isFIFO() || stats?.isCharacterDevice();
  const shownName = isStandard ? 'standard output' : resolve(name);
  const finish = async (file: string, result: Parameters<Output['finish']>[0]) => {
    try {
      if (isStandard) await copyToStandardOutput(file);
      else if (isStream) await pipeline(createReadStream(file), createWriteStream(name));
    } catch (failure) {
      return fail(streamFailure(`Cannot write everything to ${shownName}`, failure));
    }
    if (isStandard) printError(result.human);
    else printResult(format, result);
    return ok(null);
  };
  const replace = options.replace === true;
  const write = (file: string) =>
    action({ name: shownName, file, replace, finish: (result) => finish(file, result) });
  if (isStream) return withTemporaryFile(name, write);
  return write(stats === null ? resolve(name) : realpathSync(name));
}

/** `action` gets the absolute path of the input. `-` is standard input, which like a pipe is first copied to a file. */
export function withInput(
  name: string,
  options: FormatOptions,
  action: (file: string) => Promise<void>,
): Promise<void> {
  const isStandard = name === '-' || name === '/dev/stdin';
  if (!isStandard && !statOrNull(name)?.isFIFO()) return action(resolve(name));
  return withTemporaryFile('input', async (file) => {
    try {
      await pipeline(isStandard ? process.stdin : createReadStream(name), createWriteStream(file));
    } catch (failure) {
      return reportFailure(streamFailure('Cannot read the input', failure), formatOf(options));
    }
    return action(file);
  });
}
