/** `archive list|prune`: manages the data directories of replaced and removed members. */
import { createHash } from 'node:crypto';
import type { Command } from 'commander';
import { type ArchiveListing, listingOf } from '../api/archive.ts';
import { fail, ok } from '../base/result.ts';
import { parseDuration, parseWhole } from './option-values.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from './outcome.ts';
import { type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { table } from './table.ts';
import { sizeText } from './tree-words.ts';

interface PruneOptions extends ReachOptions {
  readonly olderThan?: number;
  readonly keep: number;
  readonly dryRun?: true;
  readonly confirm?: string;
}

export function addArchiveCommands(program: Command): void {
  const archive = program
    .command('archive')
    .description('show or prune the data directories of replaced and removed members');
  withReachOptions(archive.command('list'))
    .description('show the archived directories and their sizes')
    .addHelpText('after', '\nExample:\n  $ muster archive list')
    .action(list);
  withReachOptions(archive.command('prune'))
    .description('delete archived directories; only previews without --confirm')
    .option('--older-than <duration>', 'only entries older than this, such as 7d', parseDuration)
    .option('--keep <count>', 'number of newest entries to keep', parseWhole({ min: 0 }), 0)
    .option('--dry-run', 'only preview, even with --confirm')
    .option('--confirm <plan>', 'apply the plan with this id')
    .addHelpText('after', '\nExample:\n  $ muster archive prune --older-than 7d --keep 1')
    .action(prune);
}

function list(options: ReachOptions): Promise<void> {
  return withInstance(options, async ({ ask }) => {
    const listed = await ask('archive.list', {});
    if (!listed.ok) return listed;
    const human = listed.value.entries.length === 0 ? 'The archive is empty.' : listingText(listed.value);
    printResult(formatOf(options), { human, json: listed.value });
    return ok(null);
  });
}

function prune(options: PruneOptions): Promise<void> {
  return withInstance(options, async ({ ask }) => {
    const listed = await ask('archive.list', {});
    if (!listed.ok) return listed;
    const cutoffMs = Date.now() - (options.olderThan ?? 0);
    const selected = listingOf(
      listed.value.entries.filter(
        ({ archivedAtMs }, at, all) => archivedAtMs <= cutoffMs && at < all.length - options.keep,
      ),
    );
    const id = createHash('sha256').update(JSON.stringify(selected)).digest('hex').slice(0, 12);
    const dryRun = options.dryRun === true || options.confirm === undefined;
    if (!dryRun) {
      if (options.confirm !== id) return fail(planChanged);
      const pruned = await ask('archive.prune', { names: selected.entries.map(({ name }) => name) });
      if (!pruned.ok) return pruned;
    }
    const outcome = dryRun
      ? `Nothing was deleted. These may hold the only copy of writes that a recovery discarded.\nTo delete them permanently, repeat with --confirm ${id}.`
      : 'Deleted.';
    const human =
      selected.entries.length === 0 ? 'Nothing to prune.' : `${listingText(selected)}\n${outcome}`;
    printResult(formatOf(options), { human, json: { dryRun, id, ...selected } });
    return ok(null);
  });
}

function listingText({ entries, sizeBytes }: ArchiveListing): string {
  return table([
    ['entry', 'size'],
    ...entries.map((entry) => [entry.name, sizeText(entry.sizeBytes)]),
    ['total', sizeText(sizeBytes)],
  ]);
}

const planChanged: CliFailure = {
  exit: exitCodes.refused,
  code: 'planChanged',
  what: 'The selected entries differ from those of that preview.',
  meaning: 'Nothing was deleted.',
  todo: 'Repeat without --confirm for a new preview.',
  facts: {},
};
