/** `reset`: replaces the local ensemble with a new one, and archives the old data. */

import { join } from 'node:path';
import type { Command } from 'commander';
import { terminateOrphans } from '#app/orphans.ts';
import { ensembleMembersMax } from '#base/limits.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readEnsembleFile } from '#control/supervisor/ensemble-file.ts';
import { resetFolder, substituteRecord } from '#features/practice/recovery/reset.ts';
import { nextStepMessages } from '#i18n/messages/next-step.en.ts';
import { confirm, isInteractive } from '../shared/confirm.ts';
import { withInstance } from '../shared/instance-client.ts';
import { type FolderOptions, lockDamagedFolder, withFolderOptions } from '../shared/offline-folder.ts';
import { type CliFailure, exitCodes, formatOf, printError, printResult } from '../shared/outcome.ts';
import { muster, shown } from '../shared/wording.ts';

interface ResetOptions extends FolderOptions {
  readonly yes?: true;
}

type Outcome = Promise<Result<null, CliFailure>>;

const help = () => `
The new ensemble is empty, and has the same engine, settings and ports. The old data is moved to the archive, and
backups are kept. It also works while Muster is not running. It never acts on a connection or a drill.

Example:
  $ ${muster()} reset`;

export function addResetCommand(program: Command): void {
  withFolderOptions(program.command('reset'))
    .description('start again: archive the local ensemble and create a new one')
    .option('--yes', 'do not ask for confirmation')
    .addHelpText('after', help())
    .action((options: ResetOptions) =>
      withInstance(
        options,
        async ({ instance, send }) => {
          const confirmed = await askToReset(instance.dataFolder, options);
          const done = confirmed.ok ? await send('ensemble.reset', {}) : confirmed;
          if (!done.ok) return done;
          return printReset(join(instance.dataFolder, done.value.archive), { ...options, isRunning: true });
        },
        { fallback: () => resetStopped(options) },
      ),
    );
}

async function resetStopped(options: ResetOptions): Outcome {
  const folder = lockDamagedFolder(options);
  if (!folder.ok) return folder;
  const { path, release } = folder.value;
  try {
    const confirmed = await askToReset(path, options);
    if (!confirmed.ok) return confirmed;
    const ids = Array.from({ length: ensembleMembersMax }, (_, index) => ({ id: index + 1 }));
    const stored = readEnsembleFile(join(path, 'ensemble.json'));
    const stopped = await terminateOrphans(path, stored.ok ? stored.value.members : ids);
    const done = stopped.ok
      ? await resetFolder(path, stored.ok ? stored.value : substituteRecord(path))
      : stopped;
    if (!done.ok) return fail({ exit: exitCodes.refused, ...done.error });
    return printReset(join(path, done.value.archive), { ...options, isRunning: false });
  } finally {
    release();
  }
}

async function askToReset(folder: string, { yes }: ResetOptions): Outcome {
  if (yes) return ok(null);
  if (isInteractive()) {
    printError(shown(nextStepMessages.resetPreview));
    if (await confirm(`Replace the ensemble in ${folder}?`)) return ok(null);
  }
  return fail({
    exit: exitCodes.refused,
    code: 'notConfirmed',
    what: `The ensemble in ${folder} was not replaced.`,
    meaning: nextStepMessages.resetPreview,
    todo: 'To confirm, repeat with --yes.',
    facts: { folder },
  });
}

function printReset(
  archive: string,
  options: ResetOptions & { readonly isRunning: boolean },
): Result<null, never> {
  const next = options.isRunning
    ? 'The new ensemble is healthy.'
    : `The next \`${muster()} up\` on this folder creates the new one.`;
  printResult(formatOf(options), {
    human: `Archived the old ensemble in ${archive}.\n${next}`,
    json: { archive },
  });
  return ok(null);
}
