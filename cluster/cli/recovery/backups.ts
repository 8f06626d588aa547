/** `backup take|list|verify|compare|delete|schedule|import`. For `backup restore`, see restore.ts. */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import type { ServerImport } from '#api/recovery/backups.ts';
import { fail, ok } from '#base/result.ts';
import { requireOption } from '../shared/file-options.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { withTargetOptions } from '../shared/instance-connection.ts';
import { integerParser, parseDuration, parseZxid } from '../shared/option-values.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { type Output, withOutput, withReplaceOption } from '../shared/streams.ts';
import { withTreeOptions } from '../shared/tree-job.ts';
import { muster, shown } from '../shared/wording.ts';
import { backupTable, backupText, scheduleText } from './backup-text.ts';
import { compareBackups, verifyBackups } from './check-backups.ts';
import type { RemoteBackupOptions } from './remote-backups.ts';

interface ScheduleOptions extends InstanceOptions {
  /** Milliseconds; 0 disables the schedule. */
  readonly every?: number;
  readonly keep?: number;
}

interface ImportOptions extends InstanceOptions {
  readonly logs?: string;
  readonly upTo?: string;
}

/** Returns the `backup` command so that more subcommands can be added. */
export function addBackupCommands(program: Command): Command {
  const backup = program.command('backup').description('take, verify and restore backups');
  addTakeAndList(backup);
  withTargetOptions(backup.command('verify'))
    .description('verify a backup by restoring it into a temporary store')
    .argument('[backup]', 'backup name or file (default: all backups)')
    .addHelpText(
      'after',
      `\nExit code 1 if a backup fails verification.\n\nExamples:\n  $ ${muster()} backup verify\n  $ ${muster()} backup verify --connection prod`,
    )
    .action(verifyBackups);
  withTreeOptions(backup.command('compare'))
    .description('show the differences between two trees')
    .argument('<from>', 'backup name, file, zxid (0x…) or "now"')
    .argument('[to]', 'tree to compare with, in the same format', 'now')
    .option('--path <path>', 'compare only this subtree', '/')
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} backup compare 0x1000002a --path /config\n  $ ${muster()} backup compare NAME --connection prod`,
    )
    .action(compareBackups);
  withInstanceOptions(backup.command('delete'))
    .description('delete a backup')
    .argument('<backup>', 'backup name')
    .addHelpText(
      'after',
      `\nThis also removes the point-in-time restore range between this backup and the next.\n\nExample:\n  $ ${muster()} backup delete NAME`,
    )
    .action(remove);
  withInstanceOptions(backup.command('schedule'))
    .description('set the backup schedule; without options, show it')
    .option('--every <time>', 'interval such as 90s, 10m or 6h, or "off"', parseInterval)
    .option('--keep <count>', 'number of scheduled backups to keep', integerParser({ min: 1, max: 10_000 }))
    .addHelpText('after', `\nExample:\n  $ ${muster()} backup schedule --every 10m --keep 48`)
    .action(schedule);
  withInstanceOptions(backup.command('import'))
    .description('create a backup from an Apache ZooKeeper data directory')
    .argument('<source>', 'dataDir, its version-2 folder, an archive or a snapshot file', (location) =>
      resolve(location),
    )
    .option('--logs <folder>', 'dataLogDir, if it differs from dataDir', (folder) => resolve(folder))
    .option('--up-to <zxid>', 'last transaction to include', parseZxid)
    .addHelpText('after', importHelp())
    .action(importServer);
  return backup;
}

const withClusterOptions = (command: Command): Command =>
  withInstanceOptions(command)
    .argument('[servers...]', 'your own servers: ssh://HOST, docker://CONTAINER or k8s://NAMESPACE/POD')
    .option('--connection <name>', 'use the hosts of a saved connection');

/** Also rejects the options of the other kind of cluster. */
function isRemote(command: Command): boolean {
  const { connection, data, to } = command.opts();
  requireOption(command, 'to', ['replace']);
  const hasServers = command.args.length > 0 || connection !== undefined;
  if (!hasServers) requireOption(command, 'connection', ['folder', 'keep', 'sudo'], ' without servers');
  else if (data !== undefined) command.error('--data applies only to a local ensemble');
  else if (to !== undefined) command.error('--to applies only to a local ensemble; use --folder');
  return hasServers;
}

function addTakeAndList(backup: Command): void {
  const remote = () => import('./remote-backups.ts');
  withReplaceOption(withClusterOptions(backup.command('take')))
    .description('take and verify a backup that includes all acknowledged writes')
    .option('--to <file>', 'also write a copy to this file, or - for standard output')
    .option('--folder <folder>', "with servers: where to write it (default: in Muster's home)", (folder) =>
      resolve(folder),
    )
    .option(
      '--keep <count>',
      'with servers: after a success, delete all but this many backups',
      integerParser({ min: 1, max: 10_000 }),
    )
    .option('--sudo', 'with servers: use sudo on the hosts')
    .addHelpText('after', takeHelp())
    .action(async (servers: readonly string[], options: RemoteBackupOptions, command: Command) =>
      isRemote(command) ? (await remote()).takeFromHosts(servers, options) : take(options),
    );
  withClusterOptions(backup.command('list'))
    .description('list backups and their point-in-time restore ranges')
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} backup list\n  $ ${muster()} backup list --connection prod`,
    )
    .action(async (servers: readonly string[], options: RemoteBackupOptions, command: Command) =>
      isRemote(command) ? (await remote()).listRemoteBackups(servers, options) : list(options),
    );
}

const takeHelp = () => `
With servers, reads the newest snapshot and logs of one of them, a follower if possible. Otherwise it
backs up the local ensemble, to backups/ in its data folder. A backup is a gzipped ZooKeeper snapshot.
\`${muster()} recover --from BACKUP --out FOLDER\` turns it into a data directory for Apache ZooKeeper.
Exit code 1 if it may lack writes. The backup is then kept and marked as incomplete.

Examples:
  $ ${muster()} backup take ssh://zk-1 ssh://zk-2 ssh://zk-3 --folder /srv/backups --keep 48
  $ ${muster()} backup take --to /mnt/usb/today.gz`;

const importHelp = () => `
Reads the newest intact snapshot and the transaction logs after it. The server may be running.
A snapshot without logs is accepted only if no writes occurred while it was taken.
To load the result, run \`${muster()} backup restore NAME\`.

Example:
  $ ${muster()} backup import /var/lib/zookeeper`;

function take(options: InstanceOptions & { readonly to?: string }): Promise<void> {
  const run = (output: Output | null) =>
    withInstance(options, async ({ send }) => {
      const backup = await send('backup.take', { to: output?.file ?? null, replace: output?.replace });
      if (!backup.ok) return backup;
      if (backup.value.incomplete !== undefined) process.exitCode = exitCodes.refused;
      const result = { human: backupText(backup.value), json: { backup: backup.value } };
      if (output !== null) return output.finish(result);
      printResult(formatOf(options), result);
      return ok(null);
    });
  return options.to === undefined ? run(null) : withOutput(options.to, options, run);
}

async function list(options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const listing = await send('backup.list', {});
    if (!listing.ok) return listing;
    printResult(formatOf(options), { human: backupTable(listing.value), json: listing.value });
    return ok(null);
  });
}

async function remove(backup: string, options: InstanceOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const removed = await send('backup.delete', { backup });
    if (!removed.ok) return removed;
    printResult(formatOf(options), { human: `Deleted ${backup}.`, json: { backup } });
    return ok(null);
  });
}

async function schedule(options: ScheduleOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const current = await send('backup.schedule', { schedule: null });
    if (!current.ok) return current;
    const { everyMs, kept } = current.value;
    const update = {
      everyMs: options.every === 0 ? null : (options.every ?? everyMs),
      kept: options.keep ?? kept,
    };
    const hasUpdate = options.every !== undefined || options.keep !== undefined;
    const response = hasUpdate ? await send('backup.schedule', { schedule: update }) : current;
    if (!response.ok) return response;
    printResult(formatOf(options), {
      human: scheduleText(response.value),
      json: { schedule: response.value },
    });
    return ok(null);
  });
}

async function importServer(location: string, options: ImportOptions): Promise<void> {
  await withInstance(options, async ({ send }) => {
    const imported = await send('backup.import', {
      place: location,
      logs: options.logs ?? null,
      upTo: options.upTo ?? null,
    });
    if (!imported.ok) return imported;
    printResult(formatOf(options), { human: importText(imported.value), json: imported.value });
    if (imported.value.backup.incomplete !== undefined) process.exitCode = exitCodes.refused;
    return imported.value.digest === 'differs' ? fail(digestMismatch(imported.value)) : ok(null);
  });
}

function importText({ backup, snapshot, transactions, digest, passedOver }: ServerImport): string {
  return [
    backupText(backup),
    `  from ${snapshot} and ${transactions} later transactions`,
    ...passedOver.map((line) => `  skipped ${shown(line)}`),
    ...(digest === 'matches' ? ['  the digest matches the one recorded by the server'] : []),
    '',
    `Preview a restore: ${muster()} backup restore ${backup.name} --dry-run`,
  ].join('\n');
}

function digestMismatch({ backup }: ServerImport): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'digestDiffers',
    what: "The digest of the imported tree differs from the one in the server's last transaction.",
    meaning: 'The snapshot or the transaction logs are incomplete or corrupt.',
    todo: 'Compare with an import from another server of that ensemble before using this backup.',
    facts: { backup: backup.name },
  };
}

function parseInterval(text: string): number {
  return text === 'off' ? 0 : parseDuration(text);
}
