/** `archive list|prune`: manages the data directories of replaced and removed members. */
import { createHash } from 'node:crypto';
import type { Command } from 'commander';
import { type ArchiveListing, toArchiveListing } from '#api/recovery/archive.ts';
import { fail, ok } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { integerParser, parseDuration } from '../shared/option-values.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';

interface PruneOptions extends InstanceOptions {
  readonly olderThan?: number;
  readonly keep: number;
  readonly dryRun?: true;
  readonly confirm?: string;
}

export function addArchiveCommands(program: Command): void {
  const archive = program
    .command('archive')
    .description('show or prune the data directories of replaced and removed members');
  withInstanceOptions(archive.command('list'))
    .description('show the archived directories and their sizes')
    .addHelpText('after', `\nExample:\n  $ ${muster()} archive list`)
    .action(list);
  withInstanceOptions(archive.command('prune'))
    .description('delete archived directories; only previews without --confirm')
    .option('--older-than <duration>', 'only entries older than this, such as 7d', parseDuration)
    .option('--keep <count>', 'number of newest entries to keep', integerParser({ min: 0 }), 0)
    .option('--dry-run', 'only preview, even with --confirm')
    .option('--confirm <plan>', 'apply the plan with this id')
    .addHelpText('after', `\nExample:\n  $ ${muster()} archive prune --older-than 7d --keep 1`)
    .action(prune);
}

function list(options: InstanceOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const listing = await send('archive.list', {});
    if (!listing.ok) return listing;
    const human = listing.value.entries.length === 0 ? 'The archive is empty.' : listingText(listing.value);
    printResult(formatOf(options), { human, json: listing.value });
    return ok(null);
  });
}

function prune(options: PruneOptions): Promise<void> {
  return withInstance(options, async ({ send }) => {
    const listing = await send('archive.list', {});
    if (!listing.ok) return listing;
    const cutoffMs = Date.now() - (options.olderThan ?? 0);
    const selected = toArchiveListing(
      listing.value.entries.filter(
        ({ archivedAtMs }, index, all) => archivedAtMs <= cutoffMs && index < all.length - options.keep,
      ),
    );
    const id = createHash('sha256').update(JSON.stringify(selected)).digest('hex').slice(0, 12);
    const dryRun = options.dryRun === true || options.confirm === undefined;
    if (!dryRun) {
      if (options.confirm !== id) return fail(planChanged);
      const pruned = await send('archive.prune', { names: selected.entries.map(({ name }) => name) });
      if (!pruned.ok) return pruned;
    }
    const outcome = dryRun
      ? 'Nothing was deleted. These may hold the only copy of writes that a recovery discarded.\n' +
        `To delete them permanently, repeat with --confirm ${id}.`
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
