/** Reads copies of ZooKeeper's data directories in the CLI's own process. Commands load this module on demand. */

import { resolve } from 'node:path';
import type { CommandName, CommandOutput } from '#api/commands.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { dispatchCommand } from '#control/console-server/handlers.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import {
  type OpenHistory,
  openHistory,
  openTree,
} from '#features/production/outage/file-browser/worker/open-copies.ts';
import type { OpenState } from '#features/production/outage/file-browser/worker/open-state.ts';
import { stateHandlers } from '#features/production/outage/file-browser/worker/state-handlers.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import type { CollectOptions } from '#zookeeper-files/input/collect-files.ts';
import { currentFiles, resolveCopies } from '#zookeeper-files/input/resolve-paths.ts';
import { type FileOptions, selectionOf } from './file-options.ts';
import { showFileProgress } from './file-progress.ts';
import type { InstanceClient } from './instance-client.ts';
import {
  type CliFailure,
  type FormatOptions,
  formatOf,
  markIncomplete,
  reportFailure,
  showStatus,
  toCliFailure,
} from './outcome.ts';

type Done = Promise<Result<null, CliFailure>>;

export type OpenFiles = OpenState & Pick<InstanceClient, 'send'>;

/** Gives `action` the options for reading copies. Prints any failure, including a thrown `Refusal`. */
export async function withScanner(
  options: FormatOptions,
  action: (reading: CollectOptions) => Done,
): Promise<void> {
  const outcome = await withTemporaryFolder((temporaryFolder) =>
    catchFileErrors(async () => ok(await action({ temporaryFolder, onProgress: showFileProgress }))),
  );
  const result = outcome.ok ? outcome.value : fail(toCliFailure(outcome.error));
  if (!result.ok) reportFailure(result.error, formatOf(options));
}

const findCopies = ({ dir = [], logs = [] }: FileOptions, reading: CollectOptions) =>
  resolveCopies(
    [...dir, ...logs].map((path) => currentFiles(resolve(path))),
    reading,
  );

/** Like `withFiles`, for an action that reads only transactions. */
export function withHistory(options: FileOptions, action: (history: OpenHistory) => Done): Promise<void> {
  return withScanner(options, async (reading) => {
    const history = await openHistory(await findCopies(options, reading), selectionOf(options), reading);
    markIncomplete(history.warnings);
    return action(history);
  });
}

/**
 * Runs `action` on the state that the options select. The exit code is 1 if that state lacks transactions. With `only`,
 * it can read only those znodes and their children.
 */
export function withFiles(
  options: FileOptions,
  action: (files: OpenFiles) => Done,
  only?: readonly string[],
): Promise<void> {
  return withScanner(options, async (reading) => {
    const state = await openTree(
      await findCopies(options, reading),
      { ...selectionOf(options), only },
      reading,
    );
    showStatus(null);
    markIncomplete(state.warnings);
    const handlers = stateHandlers(state);
    const send = async <Name extends CommandName>(name: Name, input: unknown) => {
      const response = await dispatchCommand(handlers, { name, input }, copiesErrors.readOnly);
      return response.ok ? ok(response.value as CommandOutput<Name>) : fail(toCliFailure(response.error));
    };
    return action({ ...state, send });
  });
}
