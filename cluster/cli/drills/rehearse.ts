/** `rehearse`: runs a new local ensemble with a copy of a remote tree or of an outage's files, in the foreground. */

import type { Command } from 'commander';
import { Option } from 'commander';
import { defaultEngine } from '#api/engine/engines.ts';
import type { Outcome } from '#api/errors.ts';
import { apiError } from '#api/errors.ts';
import type { ExportOutcome } from '#api/recovery/backups.ts';
import type { RehearsalOptions } from '#api/tree/tree-remote-commands.ts';
import { shellQuote } from '#base/command-text.ts';
import { fail, ok } from '#base/result.ts';

import { drillTreeFile } from '#drills/service/folders.ts';
import type { Rehearsal } from '#drills/service/rehearsals.ts';
import { containFailures } from '../ensemble/contain-failures.ts';
import { withEngineOptions } from '../ensemble/engine-options.ts';
import { withTerminalOption } from '../ensemble/terminal-option.ts';
import { announce } from '../ensemble/up.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import { instanceContext, rehearsalService } from '../shared/instance-context.ts';
import { printError, toCliFailure } from '../shared/outcome.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import {
  finishTreeJob,
  showProgress,
  type TreeOptions,
  withRateOption,
  withTree,
} from '../shared/tree-job.ts';
import { unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster } from '../shared/wording.ts';
import { type OutageOptions, rehearseOutage } from './rehearse-outage.ts';

interface RehearseOptions extends TreeOptions, OutageOptions {
  readonly keepAcls?: true;
  readonly openAcls?: true;
}

const help = () => `
The source is only read. What was protected there needs the login that this command prints.

--from starts Apache ZooKeeper servers on copies of data directories, as broken as they are. Try a
repair, see what it lost with --check, and start again with --reset. The exit code of --check is 1
unless every server serves and has lost nothing.

--connection omits ephemeral znodes, /zookeeper and values above the default jute.maxbuffer. Drills
started from the new ensemble's console load the same copy under /rehearsal.

Examples:
  $ ${muster()} rehearse --from zk1 zk2 zk3 --terminal
  $ ${muster()} rehearse --check
  $ ${muster()} rehearse --connection kafka --engine zookeeper`;

export function addRehearseCommand(program: Command): void {
  const command = program
    .command('rehearse')
    .description('start a local ensemble on a copy of an outage or of a remote tree; Ctrl-C stops it')
    .argument('[path]', 'subtree to copy', '/')
    .addOption(
      new Option('--from <paths...>', 'data directories of the servers: folders or archives').conflicts([
        'connection',
        'check',
        'reset',
        'keepAcls',
        'openAcls',
        'data',
      ]),
    )
    .option('--stopped', 'with --from or --reset: do not start the servers')
    .addOption(
      new Option('--check', 'show what the running rehearsal has kept and lost').conflicts([
        'connection',
        'reset',
      ]),
    )
    .addOption(
      new Option('--reset', 'restore the original files of the running rehearsal').conflicts('connection'),
    )
    .option('--data <folder>', 'with --check or --reset: data folder of the rehearsal')
    .option('--connection <name>', 'source cluster: a saved connection or a connection string')
    .option('--keep-acls', 'copy the ACLs exactly, although any local user matches an ip entry for loopback')
    .addOption(
      new Option(
        '--open-acls',
        'give every znode the open ACL, so that any local user can read it',
      ).conflicts('keepAcls'),
    )
    .option('--no-open', 'print the address of the console instead of opening the browser')
    .option('--json', 'print one JSON object on one line when ready');
  withRateOption(withEngineOptions(withTerminalOption(command)))
    .addHelpText('after', help())
    .action(rehearse);
}

async function rehearse(path: string, options: RehearseOptions): Promise<void> {
  const { connection, engine = defaultEngine } = options;
  if (connection === undefined) return rehearseOutage(options);
  const acls = { keepAcls: options.keepAcls === true, openAcls: options.openAcls };
  const context = instanceContext(options);
  const service = rehearsalService(() => context);
  const signals = stopSignals();
  const abort = new AbortController();
  void signals.requested.then(() => abort.abort());
  let step: 'starting' | 'writing' = 'starting';
  const created: Rehearsal[] = [];
  try {
    // The connection closes once the copy exists.
    await withTree(options, async (client) => {
      const rehearsal = await service.create(
        {
          connection,
          engine,
          keepAcls: acls.keepAcls,
          exportTo: (file) => exportCopy(client, { path, file, acls }),
        },
        {
          signal: abort.signal,
          step: (next) => {
            step = next;
            showProgress({ step, done: 0, total: 0 });
          },
          progress: ({ done, total }) => showProgress({ step, done, total }),
        },
      );
      showProgress(null);
      if (rehearsal.ok) created.push(rehearsal.value);
      return rehearsal.ok ? ok(null) : fail(toCliFailure(rehearsal.error));
    });
    for (const { instance, exported } of created) {
      containFailures((failure) => instance.supervisor.backgroundTasks.report(failure));
      signals.onForce(() => instance.kill());
      printError(summaryText(exported, instance.supervisor.dataFolder));
      await announce(instance, { ...options, consolePort: 0 });
      await signals.requested;
    }
  } finally {
    await service.close();
    await context.connections.close();
    signals.release();
  }
}

async function exportCopy(
  client: TargetClient,
  { path, file, acls }: { readonly path: string; readonly file: string; readonly acls: RehearsalOptions },
): Outcome<ExportOutcome> {
  const started = await client.send('tree.read', { kind: 'export', path, file, rehearsal: acls });
  const exported = await finishTreeJob(client, started, 'export');
  return exported.ok
    ? exported
    : fail({ ...exported.error, code: apiError.shape.code.catch('refused').parse(exported.error.code) });
}

function summaryText({ znodes, skipped, unreadable, warnings }: ExportOutcome, dataFolder: string): string {
  return [
    `Znodes copied: ${znodes} (${skipped} ephemeral skipped)`,
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
    `Run a drill on this tree in the console, or with \`${muster()} drill run D01 --tree ${shellQuote(drillTreeFile(dataFolder))}\`.`,
  ].join('\n');
}
