/** `cp`, `mv` and `diff`: subtrees within one ensemble, or from another connection. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { ExportOutcome, RestorePlan, TreeDifference } from '#api/recovery/backups.ts';
import { assert } from '#base/assert.ts';
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import { ok, type Result } from '#base/result.ts';
import {
  importFile,
  type MergeOptions,
  printRestore,
  printWritten,
  withMergeOptions,
  writeMerge,
} from '../recovery/restore.ts';
import { type FileOptions, withFileOptions } from '../shared/file-options.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import { type CliFailure, exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';
import { failIfIncomplete, truncatedList, unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster } from '../shared/wording.ts';

interface SourceOptions extends TreeOptions, FileOptions {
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
      `\nExample:\n  $ ${muster()} cp /config /config --from-connection prod --connection staging`,
    )
    .action((from: string, to: string, options: MergeOptions & SourceOptions) =>
      copy({ from, to, move: false }, options),
    );
  withMergeOptions(withTreeOptions(program.command('mv'), { writes: true }), 'keep')
    .description('copy a subtree, verify the copy, then delete the source')
    .argument('<from>', 'source path')
    .argument('<to>', 'destination path')
    .addHelpText('after', `\nExample:\n  $ ${muster()} mv /jobs /archive/jobs --dry-run`)
    .action((from: string, to: string, options: MergeOptions) => copy({ from, to, move: true }, options));
  withFileOptions(withTreeOptions(program.command('diff')), { conflicts: ['fromConnection'] })
    .description('compare the data and ACLs of two subtrees; the exit code is 1 if they differ')
    .argument('<from>', 'source path')
    .argument('[to]', 'destination path (default: the same znode, allowing for chroots)')
    .option('--from-connection <name>', sourceHelp)
    .addHelpText('after', diffHelp())
    .action(diff);
}

const diffHelp = () => `
With --dir, the source is read from those files, at the point that --before or --up-to selects. The
destination is the cluster that --connection or --data names, a second --dir, or else the last state
of the same files. Paths in files are absolute, and those of a connection are relative to its chroot.

Examples:
  $ ${muster()} diff /config /config --from-connection prod --connection staging
  $ ${muster()} diff /config --dir zk1 --before 2026-03-01T14:05Z
  $ ${muster()} diff / --dir zk1 --dir zk2`;

function copy(
  { from, to, move }: { readonly from: string; readonly to: string; readonly move: boolean },
  options: MergeOptions & SourceOptions,
): Promise<void> {
  const { existing, newAcl, keepVersions, confirm = null, dryRun, fromConnection } = options;
  const run = async (client: TargetClient): Outcome => {
    if (fromConnection !== undefined)
      return withSourceFile(from, options, (file, exported) => {
        const amend = (plan: RestorePlan) => ({
          ...withSkipped(plan, exported, from),
          warnings: [...(exported.warnings ?? []), ...(plan.difference.warnings ?? [])],
        });
        return importFile(client, { file, path: to, amend }, options);
      });
    if (dryRun) {
      const plan = await client.send('tree.planCopy', { from, to, existing, newAcl, keepVersions, move });
      if (plan.ok) printRestore(plan.value, options, move ? [`The move then deletes ${from}.`] : []);
      return plan.ok ? ok(null) : plan;
    }
    const request = { kind: 'copy', from, to, existing, newAcl, keepVersions, move, confirm } as const;
    const written = await writeMerge(client, request, options);
    if (written.ok) printWritten(written.value, { ...options, move });
    return written.ok ? ok(null) : written;
  };
  return withTree(options, run, { writes: !dryRun });
}

async function diff(from: string, destination: string | undefined, options: SourceOptions): Promise<void> {
  const to = destination ?? from;
  if (options.dir !== undefined && (options.connection ?? options.data) === undefined) {
    const { diffFiles } = await import('./diff-files.ts');
    return diffFiles({ from, to }, options, (difference) => printDifference(difference, options));
  }
  const existing = 'replace';
  const print = (plan: Result<RestorePlan, CliFailure>, exported?: ExportOutcome) => {
    if (!plan.ok) return plan;
    const { difference } = plan.value;
    printDifference(exported === undefined ? difference : withSkipped(plan.value, exported, from), options);
    return ok(null);
  };
  return withTree(options, async ({ send }) =>
    (options.fromConnection ?? options.dir) === undefined
      ? print(await send('tree.planCopy', { from, to, existing, compare: true }))
      : withSourceFile(from, options, async (file, exported) =>
          print(
            await send('tree.plan', {
              file,
              path: destination ?? null,
              existing,
              confirm: null,
              compare: true,
            }),
            exported,
          ),
        ),
  );
}

/** Exports `path` from the source connection or files to a temporary file for `action`. */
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
    // These print any failure themselves.
    if (options.dir !== undefined)
      await (await import('../shared/open-files.ts')).withFiles(options, async ({ send }) => {
        const exported = await send('tree.export', { from: { backup: null, upTo: null }, path, file });
        return exported.ok ? action(file, exported.value) : exported;
      });
    else
      await withTree({ connection, json, ...(rate === undefined ? {} : { rate }) }, run, { isSource: true });
    return ok(null);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Adds the source's ephemeral znodes, which its export omits, under their destination paths. */
function withSkipped(
  { difference, placement }: RestorePlan,
  { skipped: total, skippedPaths = [] }: ExportOutcome,
  exportedPath: string,
): TreeDifference {
  assert(placement !== undefined, 'the plan of a file has no placement');
  const { root, from, to } = placement;
  const counted = new Set(difference.listed.filter(({ what }) => what === 'skipped').map(({ path }) => path));
  const paths = skippedPaths
    .map((path) => absolutePath(relativePath(path, exportedPath), root))
    .filter((path) => isWithin(path, from))
    .map((path) => absolutePath(relativePath(path, from), to));
  const skipped = from === root ? total : paths.length;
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
  printResult(formatOf(options), { human, json: { difference } });
  if (added + changed + removed + kept > 0) process.exitCode = exitCodes.refused;
  failIfIncomplete(difference);
}
