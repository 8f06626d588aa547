/** `backup take|list|verify|compare|delete|schedule|import`. For `backup restore`, see restore.ts. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import type { ServerImport, TreeSource } from '../api/backups.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { parseId } from '../base/ids.ts';
import { fail, ok } from '../base/result.ts';
import { parseDuration, parseWhole, parseZxid } from './option-values.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { backupTable, backupText, differenceText, scheduleText } from './tree-words.ts';

interface CompareOptions extends ReachOptions {
  readonly path: string;
}

interface ScheduleOptions extends ReachOptions {
  /** Milliseconds; 0 disables the schedule. */
  readonly every?: number;
  readonly keep?: number;
}

interface ImportOptions extends ReachOptions {
  readonly logs?: string;
  readonly upTo?: string;
}

/** Returns the `backup` command so that more subcommands can be added. */
export function addBackupCommands(program: Command): Command {
  const backup = program.command('backup').description('take, verify and restore backups');
  withReachOptions(backup.command('take'))
    .description('take and verify a backup that includes all acknowledged writes')
    .option('--to <file>', 'also write a copy to this file', (file) => resolve(file))
    .addHelpText('after', takeHelp)
    .action(take);
  withReachOptions(backup.command('list'))
    .description('list backups and their point-in-time restore ranges')
    .addHelpText('after', '\nExample:\n  $ muster backup list')
    .action(list);
  withReachOptions(backup.command('verify'))
    .description('verify a backup by restoring it into a temporary store')
    .argument('[backup]', 'backup name or file (default: all backups)')
    .addHelpText(
      'after',
      '\nExit code 1 if a backup fails verification.\n\nExample:\n  $ muster backup verify',
    )
    .action(verify);
  withReachOptions(backup.command('compare'))
    .description('show the differences between two trees')
    .argument('<from>', 'backup name, file, zxid (0x…) or "now"')
    .argument('[to]', 'tree to compare with, in the same format', 'now')
    .option('--path <path>', 'compare only this subtree', '/')
    .addHelpText('after', '\nExample:\n  $ muster backup compare 0x1000002a --path /config')
    .action(compare);
  withReachOptions(backup.command('delete'))
    .description('delete a backup')
    .argument('<backup>', 'backup name')
    .addHelpText(
      'after',
      '\nPoint-in-time restore between this backup and the next depends on it.\n\nExample:\n  $ muster backup delete NAME',
    )
    .action(remove);
  withReachOptions(backup.command('schedule'))
    .description('set the backup schedule; without options, show it')
    .option('--every <time>', 'interval such as 90s, 10m or 6h, or "off"', parseEvery)
    .option('--keep <count>', 'number of scheduled backups to keep', parseWhole({ min: 1, max: 10_000 }))
    .addHelpText('after', '\nExample:\n  $ muster backup schedule --every 10m --keep 48')
    .action(schedule);
  withReachOptions(backup.command('import'))
    .description('create a backup from an Apache ZooKeeper data directory')
    .argument('<place>', 'dataDir, its version-2 folder or a snapshot file', (place) => resolve(place))
    .option('--logs <folder>', 'dataLogDir, if it differs from dataDir', (folder) => resolve(folder))
    .option('--up-to <zxid>', 'last transaction to include', parseZxid)
    .addHelpText('after', importHelp)
    .action(importServer);
  return backup;
}

const takeHelp = `
It is in the folder "backups" of the data folder. \`gunzip\` turns it into a snapshot of ZooKeeper's own, and
a real server starts on the file itself under the name snapshot.ZXID.gz.

Example:
  $ muster backup take --to /mnt/usb/today.gz`;

const importHelp = `
Reads the newest snapshot that is whole, and the transaction logs behind it; the server may run meanwhile.
A snapshot's file alone is enough when the server stood still while it wrote it; otherwise it is refused.
Then: \`muster backup restore NAME\`.

Example:
  $ muster backup import /var/lib/zookeeper`;

async function take(options: ReachOptions & { readonly to?: string }): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const taken = await ask('backup.take', { to: options.to ?? null });
    if (!taken.ok) return taken;
    printResult(formatOf(options), { human: backupText(taken.value), json: { backup: taken.value } });
    return ok(null);
  });
}

async function list(options: ReachOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const listed = await ask('backup.list', {});
    if (!listed.ok) return listed;
    printResult(formatOf(options), { human: backupTable(listed.value), json: listed.value });
    return ok(null);
  });
}

const wordsOfParts = 'verified, but too large for a full restore; restore subtrees with --path';

async function verify(place: string | undefined, options: ReachOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const listed = place === undefined ? await ask('backup.list', {}) : null;
    if (listed?.ok === false) return listed;
    const places = listed?.value.backups.map(({ name }) => name) ?? [placeOf(place ?? '')];
    const unreadable = listed?.value.unreadable.map(({ name, problem }) => ({ backup: name, problem })) ?? [];
    const checked: {
      readonly backup: string;
      readonly problem: DisplayText | null;
      readonly partsOnly?: boolean;
    }[] = [...unreadable];
    for (const backup of places) {
      const answer = await ask('backup.verify', { backup });
      if (!answer.ok) return answer;
      const { problem, partsOnly } = answer.value;
      checked.push({ backup, problem, partsOnly });
    }
    const lines = checked.map(({ backup, problem, partsOnly }) => {
      const whole = partsOnly === true ? wordsOfParts : 'verified';
      return `${backup}: ${problem ?? whole}`;
    });
    printResult(formatOf(options), { human: lines.join('\n') || 'There are no backups.', json: { checked } });
    if (checked.some(({ problem }) => problem !== null)) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

async function compare(from: string, to: string, options: CompareOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const answer = await ask('backup.compare', {
      from: sourceOf(from),
      to: sourceOf(to),
      path: options.path,
    });
    if (!answer.ok) return answer;
    printResult(formatOf(options), { human: differenceText(answer.value), json: answer.value });
    return ok(null);
  });
}

async function remove(backup: string, options: ReachOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const removed = await ask('backup.delete', { backup });
    if (!removed.ok) return removed;
    printResult(formatOf(options), { human: `Deleted ${backup}.`, json: { backup } });
    return ok(null);
  });
}

async function schedule(options: ScheduleOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const present = await ask('backup.schedule', { schedule: null });
    if (!present.ok) return present;
    const { everyMs, kept } = present.value;
    const wish = {
      everyMs: options.every === 0 ? null : (options.every ?? everyMs),
      kept: options.keep ?? kept,
    };
    const isWish = options.every !== undefined || options.keep !== undefined;
    const answer = isWish ? await ask('backup.schedule', { schedule: wish }) : present;
    if (!answer.ok) return answer;
    printResult(formatOf(options), { human: scheduleText(answer.value), json: { schedule: answer.value } });
    return ok(null);
  });
}

async function importServer(place: string, options: ImportOptions): Promise<void> {
  await withInstance(options, async ({ ask }) => {
    const found = await ask('backup.import', {
      place,
      logs: options.logs ?? null,
      upTo: options.upTo ?? null,
    });
    if (!found.ok) return found;
    printResult(formatOf(options), { human: importText(found.value), json: found.value });
    return found.value.digest === 'differs' ? fail(digestDiffers(found.value)) : ok(null);
  });
}

function importText({ backup, snapshot, transactions, digest, passedOver }: ServerImport): string {
  return [
    backupText(backup),
    `  from ${snapshot} and ${transactions} later transactions`,
    ...passedOver.map((line) => `  skipped ${line}`),
    ...(digest === 'matches' ? ['  the digest matches the one recorded by the server'] : []),
    '',
    `Preview a restore: muster backup restore ${backup.name} --dry-run`,
  ].join('\n');
}

function digestDiffers({ backup }: ServerImport): CliFailure {
  return {
    exit: exitCodes.refused,
    code: 'digestDiffers',
    what: 'The digest of the imported tree differs from the one in the server\'s last transaction.',
    meaning: 'The snapshot or the transaction logs are incomplete or corrupt.',
    todo: 'Compare with an import from another server of that ensemble before using this backup.',
    facts: { backup: backup.name },
  };
}

/** An existing file takes precedence over a backup with the same name. */
export function placeOf(text: string): string {
  return existsSync(text) || /[\\/]/.test(text) ? resolve(text) : text;
}

function sourceOf(text: string): TreeSource {
  if (text === 'now') return { backup: null, upTo: null };
  return /^0x/i.test(text) || (parseId(text) !== null && !existsSync(text))
    ? { backup: null, upTo: parseZxid(text) }
    : { backup: placeOf(text), upTo: null };
}

function parseEvery(text: string): number {
  return text === 'off' ? 0 : parseDuration(text);
}
