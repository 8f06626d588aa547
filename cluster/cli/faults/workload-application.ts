/** Workload commands for Kafka and HDFS: download their jars and control their processes. */
import { Argument, type Command } from 'commander';
import {
  type ApplicationAction,
  type ApplicationName,
  type ApplicationProcessName,
  applicationAction,
  applicationName,
  applicationProcessName,
  applicationTitles,
} from '#api/workload/applications.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { JarDownloads } from '#features/shared/workload/applications/runtime.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import {
  type CliFailure,
  type FormatOptions,
  formatOf,
  printError,
  printResult,
  reportFailure,
  toCliFailure,
} from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { muster } from '../shared/wording.ts';

const progressPeriodMs = 3_000;
const actionResults = { start: 'Starting', stop: 'Stopped', kill: 'Killed' };

export function addApplicationCommands(workload: Command): void {
  workload
    .command('download')
    .description('download the jars for Kafka or HDFS with Maven')
    .addArgument(new Argument('<profile>', 'the application').choices(applicationName.options))
    .option('--json', 'print one JSON object instead of text')
    .addHelpText('after', `\nExample:\n  $ ${muster()} workload download kafka`)
    .action(async (name: ApplicationName, options: FormatOptions) => {
      const folder = await downloadJars(name);
      if (!folder.ok) return reportFailure(folder.error, formatOf(options));
      const human = `${applicationTitles[name]} is in "${folder.value}".`;
      printResult(formatOf(options), { human, json: { folder: folder.value } });
    });
  withInstanceOptions(workload.command('process'))
    .description('start, stop or kill a Kafka or HDFS process')
    .addArgument(new Argument('<action>', 'what to do').choices(applicationAction.shape.action.options))
    .addArgument(new Argument('<process>', 'the process').choices(applicationProcessName.options))
    .addHelpText('after', `\nExample:\n  $ ${muster()} workload process kill broker-1`)
    .action(
      (action: ApplicationAction['action'], process: ApplicationProcessName, options: InstanceOptions) =>
        withInstance(options, async ({ send }) => {
          const response = await send('workload.control', { process, action });
          if (!response.ok) return response;
          printResult(formatOf(options), {
            human: `${actionResults[action]} ${process}.`,
            json: { process, action },
          });
          return ok(null);
        }),
    );
}

/** Needs no instance. Prints progress to standard error; Ctrl-C cancels. */
export async function downloadJars(name: ApplicationName): Promise<Result<string, CliFailure>> {
  const downloads = new JarDownloads();
  const signals = stopSignals();
  void signals.requested.then(() => downloads.cancel());
  if (downloads.read(name).state === 'missing')
    printError(`Downloading ${applicationTitles[name]} with Maven…`);
  const timer = setInterval(
    () => printError(`  files received: ${downloads.read(name).files}`),
    progressPeriodMs,
  );
  const folder = await downloads.download(name);
  clearInterval(timer);
  signals.release();
  return folder.ok ? folder : fail(toCliFailure(folder.error));
}
