/** Runs one `muster` command line, under Node or in the desktop app. The result is in `process.exitCode`. */

import { CommanderError } from 'commander';
import { capitalize } from '#i18n/template.ts';
import { intendedCommand } from './intended-command.ts';
import { createProgram } from './program.ts';
import {
  type CliFailure,
  checkExitCodes,
  clearWarnings,
  exitCodes,
  formatOf,
  printError,
  reportFailure,
  usageFailure,
} from './shared/outcome.ts';
import { UsageError } from './shared/usage-error.ts';

/** A closed pipe (`muster … | head`) or terminal is not an error, but a full disk is. */
export function ignoreClosedOutput(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (failure: NodeJS.ErrnoException) => {
      if (failure.code === 'EPIPE' || failure.code === 'EIO') return;
      if (stream === process.stdout)
        printError(`muster: Cannot write to standard output: ${failure.message}.`);
      process.exitCode = exitCodes.refused;
    });
  }
}

export async function runCli(args: readonly string[]): Promise<void> {
  clearWarnings();
  // The arguments after `--` can be those of an application.
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const format = formatOf({ json: own.includes('--json') });
  const mistake = await intendedCommand(args);
  if (mistake !== null) return reportFailure(mistake, format);
  try {
    const program = await createProgram(runCli, args[0]);
    await program.parseAsync(args, { from: 'user' });
  } catch (failure) {
    if (!(failure instanceof CommanderError)) throw failure;
    // Commander throws after printing help: exit code 0 if it was requested, nonzero after a usage error.
    if (failure.exitCode === 0) return;
    if (failure.code === 'commander.help') process.exitCode = exitCodes.usage;
    else reportFailure(usageOf(failure, args), format);
  }
}

export function usageOf(error: CommanderError, args: readonly string[]): CliFailure {
  const what =
    error instanceof UsageError
      ? error.text
      : capitalize(error.message.replace(/^error: /, '').replace(/([^.])$/, '$1.'));
  const failure = usageFailure(what, 'Add --help for the usage and an example.');
  // For `check`, the normal usage exit code means UNKNOWN.
  return args[0] === 'check' ? { ...failure, exit: checkExitCodes.badInput } : failure;
}
