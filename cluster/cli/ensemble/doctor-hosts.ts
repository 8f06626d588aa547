/** `doctor SOURCES`: says whether each server is safe to restart, and lists the risks. */

import { join } from 'node:path';
import { hasRepairCredentials } from '#api/remote/connection-rules.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { hostContext, incidentsFolder } from '#control/console-server/state-folder.ts';
import { withTemporaryFolder } from '#control/jobs/temporary-folder.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { checkHosts } from '#features/production/outage/incident/worker/check-hosts.ts';
import {
  type CliFailure,
  exitCodes,
  type FormatOptions,
  formatOf,
  printError,
  printResult,
  toCliFailure,
} from '../shared/outcome.ts';
import { progressPrinter } from '../shared/progress-printer.ts';
import { selectConnection } from '../shared/select-connection.ts';
import { shown } from '../shared/wording.ts';
import { reachOf, type SourceOptions, withHosts } from './diagnose-hosts.ts';
import { restartCheckText } from './doctor-hosts-text.ts';

export async function printRestartCheck(
  sources: readonly string[],
  options: SourceOptions & FormatOptions & { readonly trial?: boolean },
): Promise<Result<null, CliFailure>> {
  const saved =
    options.connection === undefined ? ok(null) : selectConnection({ connection: options.connection }, false);
  if (!saved.ok) return saved;
  const connection = saved.value && hasRepairCredentials(saved.value) ? options.connection : undefined;
  const home = join(incidentsFolder(hostContext()), '..');
  const onProgress = progressPrinter();
  const checked = await withHosts(
    sources,
    { ...options, onProgress, ...(saved.value?.sudo && { sudo: true }) },
    async (hosts, signal) => {
      const result = await catchFileErrors(() =>
        withTemporaryFolder((folder) =>
          checkHosts(hosts, {
            runner: reachOf(hosts, options, signal).runner,
            folder: join(folder, 'evidence'),
            earlier: [],
            home,
            sources,
            connection,
            withTrial: options.trial,
            operator: { report: (text) => printError(shown(text)) },
            onProgress,
            signal,
          }),
        ),
      );
      return result.ok ? ok(result.value.check) : fail(toCliFailure(result.error));
    },
  );
  if (!checked.ok) return checked;
  const target = [
    ...(String(saved.value?.hosts) === String(sources) ? [] : sources),
    ...(options.connection === undefined ? [] : ['--connection', options.connection]),
    ...(options.sudo ? ['--sudo'] : []),
  ];
  const { state: _, ...json } = checked.value;
  printResult(formatOf(options), { human: restartCheckText(checked.value, target), json });
  if (!checked.value.isSafe) process.exitCode = exitCodes.refused;
  return ok(null);
}
