/** `cp`, `mv` and `diff`: subtrees within one ensemble, or from another connection. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import type { Command } from 'commander';
import type { ExportOutcome, TreeDifference } from '../api/backups.ts';
import { ok, type Result } from '../base/result.ts';
import type { TargetClient } from './instance-connection.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from './outcome.ts';
import { importFile, type MergeOptions, printRestore, printWritten, withMergeOptions } from './restore.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from './tree-job.ts';
import { failIfIncomplete, truncatedList, unreadableLines, warningLines } from './tree-text.ts';

interface SourceOptions extends TreeOptions {
  readonly fromConnection?: string;
}

type Outcome = Promise<Result<null, CliFailure>>;

const sourceHelp = 'read the source from this connection; its password is MUSTER_SOURCE_PASSWORD';

export function addCopyCommands(program: Command): void {
  withMergeOptions(withTreeOptions(program.command('cp'), { writes: true }), 'keep')
    .description('copy a subtree')
    .argument('<from>', 'source path')
    .argument('<to>', 'destination path')
    .option('--from-connection <name>', sourceHelp)
    .addHelpText(
      'after',
      '\nExample:\n  $ muster cp /config /config --from-connection prod --connection staging',
    )
    .action((from: string, to: string, options: MergeOptions & SourceOptions) =>
      copy({ from, to, move: false }, options),
    );
  withMergeOptions(withTreeOptions(program.command('mv'), { writes: true }), 'keep')
    .description('copy a subtree, verify the copy, then delete the source')
    .argument('<from>', 'source path')
    .argument('<to>', 'destination path')
    .addHelpText('after', '\nExample:\n  $ muster mv /jobs /archive/jobs --dry-run')
    .action((from: string, to: string, options: MergeOptions) => copy({ from, to, move: true }, options));
  withTreeOptions(program.command('diff'))
    .description('compare the data and ACLs of two subtrees; the exit code is 1 if they differ')
    .argument('<from>', 'source path')
    .argument('<to>', 'destination path')
    .option('--from-connection <name>', sourceHelp)
    .addHelpText(
      'after',
      '\nExample:\n  $ muster diff /config /config --from-connection prod --connection staging',
    )
    .action(diff);
}

function copy(
  { from, to, move }: { readonly from: string; readonly to: string; readonly move: boolean },
  options: MergeOptions & SourceOptions,
): Promise<void> {
  const { existing, confirm = null, dryRun, fromConnection } = options;
  const run = async (client: TargetClient): Outcome => {
    if (fromConnection !== undefined)
      return withSourceFile(from, options, (file, exported) => {
        const amend = (difference: TreeDifference) => ({
          ...withSkipped(difference, exported, { from, to }),
          warnings: [...(exported.warnings ?? []), ...(difference.warnings ?? [])],
        });
        return importFile(client, { file, path: to, amend }, options);
      });
    if (dryRun) {
      const plan = await client.send('tree.planCopy', { from, to, existing, move });
      if (plan.ok) printRestore(plan.value, options, move ? [`The move then deletes ${from}.`] : []);
      return plan.ok ? ok(null) : plan;
    }
    const started = await client.send('tree.begin', { kind: 'copy', from, to, existing, move, confirm });
    const written = await finishTreeJob(client, started, 'written');
    if (written.ok) printWritten(written.value, { ...options, move });
    return written.ok ? ok(null) : written;
  };
  return withTree(options, run, { writes: !dryRun });
}

function diff(from: string, to: string, options: SourceOptions): Promise<void> {
  const existing = 'replace';
  const print = (
    plan: Result<{ readonly difference: TreeDifference }, CliFailure>,
    exported?: ExportOutcome,
  ) => {
    if (!plan.ok) return plan;
    const { difference } = plan.value;
    printDifference(
      exported === undefined ? difference : withSkipped(difference, exported, { from, to }),
      options,
    );
    return ok(null);
  };
  return withTree(options, async ({ send }) =>
    options.fromConnection === undefined
      ? print(await send('tree.planCopy', { from, to, existing, compare: true }))
      : withSourceFile(from, options, async (file, exported) =>
          print(
            await send('tree.plan', { file, path: to, existing, confirm: null, compare: true }),
            exported,
          ),
        ),
  );
}

/** Exports `path` from the source connection to a temporary file for `action`. */
async function withSourceFile(
  path: string,
  options: SourceOptions,
  action: (file: string, exported: ExportOutcome) => Outcome,
): Outcome {
  const { fromConnection: connection = '', json = false, rate } = options;
  const folder = mkdtempSync(join(tmpdir(), 'muster-source-'));
  const file = join(folder, 'tree.jsonl');
  const run = async (source: TargetClient): Outcome => {
    const exported = await finishTreeJob(
      source,
      await source.send('tree.read', { kind: 'export', path, file }),
      'export',
    );
    return exported.ok ? action(file, exported.value) : exported;
  };
  try {
    // This prints any failure itself.
    await withTree({ connection, json, ...(rate === undefined ? {} : { rate }) }, run, { isSource: true });
    return ok(null);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Adds the source's ephemeral znodes, which its export omits, under their destination paths. */
function withSkipped(
  difference: TreeDifference,
  { skipped, skippedPaths = [] }: ExportOutcome,
  { from, to }: { readonly from: string; readonly to: string },
): TreeDifference {
  const counted = new Set(difference.listed.filter(({ what }) => what === 'skipped').map(({ path }) => path));
  const paths = skippedPaths.map((path) => posix.join(to, posix.relative(from, path)));
  const added = paths
    .filter((path) => !counted.has(path))
    .map((path) => ({ path, what: 'skipped' as const }));
  return {
    ...difference,
    skipped: difference.skipped + skipped - (paths.length - added.length),
    listed: [...difference.listed, ...added],
  };
}

const differenceLabels = {
  added: 'only in the source',
  changed: 'differs',
  removed: 'only in the destination',
  kept: 'not compared',
  skipped: 'ephemeral',
} as const;

function printDifference(difference: TreeDifference, options: SourceOptions): void {
  const { added, changed, removed, unchanged, kept, skipped, listed, unreadable, warnings } = difference;
  const paths = listed.map(({ path, what }) => `${path}: ${differenceLabels[what]}`);
  const skippedText = skipped === 0 ? '' : `; ${skipped} ephemeral and skipped`;
  const human = [
    `${added} only in the source, ${changed} different, ${removed} only in the destination, ${unchanged} equal${skippedText}.`,
    ...truncatedList(paths, added + changed + removed + kept + skipped),
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
  ].join('\n');
  printResult(formatOf(options), { human, isUserData: true, json: { difference } });
  if (added + changed + removed + kept > 0) process.exitCode = exitCodes.refused;
  failIfIncomplete(difference);
}
