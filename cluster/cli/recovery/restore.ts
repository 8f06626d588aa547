/** `backup restore`, `export` and `import`. */

import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import {
  type ExistingRule,
  type ExportOutcome,
  existingRule,
  type ImportRule,
  importRule,
  type NewAclRule,
  type RestoreOutcome,
  type RestorePlan,
  type RestoreRequest,
  type TreeDifference,
} from '#api/recovery/backups.ts';
import type { TreeOperationRequest, WrittenOutcome } from '#api/tree/tree-operations.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { isVerified, verifiedText } from '#api/tree/write-preview.ts';
import { hexId } from '#base/ids.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import {
  impactLines,
  type UndoOptions,
  undoPreviewLines,
  undoResultLines,
  withUndo,
  withUndoOption,
  withVersionsOption,
} from '../shared/bulk-write.ts';
import {
  type FileOptions,
  hasPointInTime,
  noRemoteHistory,
  type PointInTimeOptions,
  requireOption,
  resolvePoint,
  withFileOptions,
  withPointInTimeOptions,
} from '../shared/file-options.ts';
import { withInstance } from '../shared/instance-client.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { type Output, withInput, withOutput, withReplaceOption } from '../shared/streams.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';
import {
  deletionLines,
  failIfIncomplete,
  failIfUnreadable,
  unreadableLines,
  warningLines,
} from '../shared/tree-text.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';
import { differenceText, incompleteLines } from './backup-text.ts';
import { addBackupCommands } from './backups.ts';
import { resolveBackup } from './check-backups.ts';
import { hasLostLines, wouldLoseLines } from './lost-writes-text.ts';

export interface MergeOptions<Rule = ExistingRule> extends TreeOptions, UndoOptions {
  readonly existing: Rule;
  readonly keepVersions?: boolean;
  readonly recreate?: true;
  /** Not an option: what the user calls the source file. */
  readonly sourceName?: string;
  /** Not an option: whether the command has `--recreate`. A command with a source file has it. */
  readonly canRecreate?: true;
  readonly newAcl?: NewAclRule;
  readonly dryRun?: true;
  readonly confirm?: string;
}

interface RestoreOptions extends MergeOptions, PointInTimeOptions {
  readonly path: string;
}

interface ImportOptions extends MergeOptions<ImportRule> {
  readonly check?: true;
}

interface ExportOptions extends TreeOptions, FileOptions {
  readonly backup?: string;
}

export function addRestoreCommands(program: Command): void {
  const backup = addBackupCommands(program);
  withMergeOptions(
    withPointInTimeOptions(withTreeOptions(backup.command('restore'), { writes: true })),
    'replace',
  )
    .description('restore the tree or a subtree from a backup or to a point in time')
    .argument('[backup]', 'backup name or file; optional with --up-to or --before')
    .option('--path <path>', 'restore only this subtree, using ordinary writes', '/')
    .option('--recreate', recreateHelp)
    .addHelpText('after', restoreHelp())
    .action(restore);
  withReplaceOption(withFileOptions(withTreeOptions(program.command('export')), { hasPast: true }))
    .description('export a subtree as JSON lines')
    .argument('<path>', 'absolute path')
    .argument('<file>', 'output file, compressed if it ends in .gz, or - for standard output')
    .option('--backup <backup>', 'export from this backup instead of the live tree')
    .addHelpText('after', exportHelp())
    .action((path: string, file: string, options: ExportOptions) =>
      withOutput(file, options, (output) => exportTree(path, output, options)),
    );
  withMergeOptions(
    withTreeOptions(program.command('import'), { writes: true }),
    'overwrite',
    importRule.options,
  )
    .description('import an export of Muster, zkui or ZooNavigator')
    .argument('<file>', 'input file, or - for standard input')
    .argument('[path]', 'destination path (default: the original path)')
    .option('--check', 'change nothing, and exit with 1 unless the import is complete')
    .option('--recreate', recreateHelp)
    .addHelpText('after', importHelp())
    .action((name: string, path: string | undefined, options: ImportOptions) =>
      withInput(name, options, (file) =>
        importTree({ file, path: path ?? null }, { ...options, sourceName: name }),
      ),
    );
}

const recreateHelp = 'also create what clients have deleted since an earlier run with this file';

const exportHelp = () => `
On a remote cluster, znodes that an ACL hides are listed, and the exit code is then 1.
Container and TTL znodes are exported from it as persistent znodes, because a client cannot identify them.

Examples:
  $ ${muster()} export /config config.jsonl
  $ ${muster()} export / kafka.jsonl --connection kafka --rate 5000
  $ ${muster()} export /config config.jsonl --dir /var/lib/zookeeper --before 2026-03-01T14:05Z`;

const importHelp = () => `
Without a path, the znodes return to their original place, also through a chroot. If the file does
not record that place, the command asks for the path. The path is the new root of a Muster export, and
the parent of the znodes in a ZooNavigator export.
"--existing unchanged" applies a file of \`${muster()} recover --export\`. It overwrites or deletes a znode
only if that is still as in the compared copies, and lists the others as kept. It needs --confirm or
--keep-versions only if a data version is too high to keep.

Examples:
  $ ${muster()} import config.jsonl /staging/config --dry-run
  $ ${muster()} import other.jsonl --connection prod --allow-writes prod --existing unchanged`;

const restoreHelp = () => `
With --path, only that subtree changes. Otherwise the whole tree is replaced atomically and all
sessions expire; Apache ZooKeeper servers are restarted for this. Ephemeral znodes are not restored.
A restore that overwrites or deletes data requires --confirm with the plan id from --dry-run, and takes
a backup first.

With --connection, --path is required and is relative to the chroot. An undo file is saved instead
of a backup; see \`${muster()} undo\`.

To find the zxid of a write, use \`${muster()} log\` or \`${muster()} wal export\`.

Examples:
  $ ${muster()} backup restore NAME --path /app --connection prod --allow-writes prod
  $ ${muster()} backup restore --path /config --before 0x1000002a
  $ ${muster()} backup restore NAME --dry-run
  $ ${muster()} backup restore NAME --confirm 3f9c0a12b7de-41`;

export function withMergeOptions(
  command: Command,
  existing: ExistingRule,
  rules: readonly ImportRule[] = existingRule.options,
): Command {
  return withUndoOption(withVersionsOption(command))
    .addOption(
      new Option(
        '--existing <rule>',
        'how to handle existing znodes; "replace" also deletes those missing from the source',
      )
        .choices(rules)
        .default(existing),
    )
    .addOption(
      new Option(
        '--new-acl <rule>',
        'the ACL of new znodes for which the source has none (default: parent)',
      ).choices(['parent', 'open']),
    )
    .option('--dry-run', 'only preview the changes')
    .option('--confirm <plan>', 'apply the plan with this id');
}

async function restore(backup: string | undefined, options: RestoreOptions, command: Command): Promise<void> {
  if ((options.connection ?? options.allowWrites) !== undefined)
    return restoreSubtree(backup, options, command);
  requireOption(command, 'connection', ['newAcl']);
  await withInstance(options, async ({ send }) => {
    const point = await resolvePoint({ send }, options);
    if (!point.ok) return point;
    const upTo = point.value;
    if (backup === undefined && upTo === null)
      return fail(
        usageFailure(
          'No restore source was specified.',
          'Specify a backup, or a zxid or a time with --up-to or --before.',
        ),
      );
    const request: RestoreRequest = {
      backup: backup === undefined ? null : resolveBackup(backup),
      upTo,
      path: options.path,
      existing: options.existing,
      recreate: options.recreate,
      confirm: options.confirm ?? null,
    };
    const response = await send(options.dryRun === true ? 'backup.plan' : 'backup.restore', request);
    if (response.ok) printRestore(response.value, { ...options, canRecreate: true });
    return response.ok ? ok(null) : response;
  });
}

/** Returns a subtree of a backup to a cluster that keeps running. */
async function restoreSubtree(backup: string | undefined, options: RestoreOptions, command: Command) {
  const hasPath = command.getOptionValueSource('path') !== 'default';
  if (backup === undefined || hasPointInTime(options) || !hasPath) {
    const what = 'With --connection, a restore takes a backup and --path, and no point in time.';
    const todo = cliMessage`To restore a whole backup, also on new hosts, run \`muster recover ssh://HOST ... --verify BACKUP\`.`;
    return reportFailure(usageFailure(what, todo), formatOf(options));
  }
  const file = await (await import('./remote-backups.ts')).findBackupFile(backup, options);
  if (!file.ok) return reportFailure(file.error, formatOf(options));
  const target = { file: file.value, path: null, subtree: options.path };
  return withTree(options, (client) => importFile(client, target, { ...options, sourceName: backup }), {
    writes: !options.dryRun,
  });
}

function importTree(
  target: { readonly file: string; readonly path: string | null },
  options: ImportOptions,
): Promise<void> {
  if (!options.check)
    return withTree(options, (client) => importFile(client, target, options), { writes: !options.dryRun });
  return withTree(options, async ({ send }) => {
    // The check compares values and ACLs, and not versions.
    const { existing, newAcl, recreate } = options;
    const request = { ...target, existing, newAcl, recreate, keepVersions: false, confirm: null };
    const response = await send('tree.plan', request);
    if (!response.ok) return response;
    const { difference } = response.value;
    const isComplete = isImported(difference) && !lacksDeleted(response.value, options);
    const human = isComplete
      ? 'The import is complete.'
      : `${differenceText(difference)}\nThe import is not complete.`;
    printResult(formatOf(options), { human, json: { isComplete, difference } });
    if (!isComplete) process.exitCode = exitCodes.refused;
    return ok(null);
  });
}

const isImported = ({ added, changed, removed, unreadable, warnings = [] }: TreeDifference): boolean =>
  added + changed + removed + (unreadable?.count ?? 0) === 0 &&
  !warnings.some(({ kind }) => kind === 'maskedValues');

/** The import of another history leaves every later change of a client, so a deletion does not make it incomplete. */
const lacksDeleted = (plan: RestorePlan, { existing }: Pick<ImportOptions, 'existing'>): boolean =>
  existing !== 'unchanged' && hasWarning(plan, 'deletedSince');

/** `amend` adds what the file itself lacks to the printed difference. */
export async function importFile(
  client: TargetClient,
  {
    amend = ({ difference }) => difference,
    ...target
  }: {
    readonly file: string;
    readonly path: string | null;
    readonly subtree?: string;
    readonly amend?: (plan: RestorePlan) => TreeDifference;
  },
  options: MergeOptions<ImportRule>,
): Promise<Result<null, CliFailure>> {
  const { existing, newAcl, keepVersions, recreate, confirm = null, dryRun } = options;
  const request = { ...target, existing, newAcl, keepVersions, recreate, confirm };
  const amended = (plan: RestorePlan) => ({ ...plan, difference: amend(plan) });
  if (dryRun) {
    const response = await client.send('tree.plan', request);
    if (response.ok) printRestore(amended(response.value), options);
    return response.ok ? ok(null) : response;
  }
  const written = await writeMerge(client, { kind: 'import', ...request }, options);
  if (written.ok)
    printWritten({ ...written.value, plan: amended(written.value.plan) }, { ...options, move: false });
  return written.ok ? ok(null) : written;
}

/** Starts an import, a copy or a move, and waits for its result. */
export function writeMerge(
  client: TargetClient,
  request: Extract<TreeOperationRequest, { readonly kind: 'import' | 'copy' }>,
  options: MergeOptions<ImportRule>,
): Promise<Result<WrittenOutcome, CliFailure>> {
  return withUndo(options, async (undo) =>
    finishTreeJob(client, await client.send('tree.begin', { ...request, undo }), 'written'),
  );
}

async function exportTree(path: string, output: Output, options: ExportOptions): Promise<void> {
  const backup = options.backup === undefined ? null : resolveBackup(options.backup);
  if (options.connection !== undefined && (backup !== null || hasPointInTime(options)))
    return reportFailure(noRemoteHistory, formatOf(options));
  const request = { path, file: output.file, replace: output.replace };
  const print = async (written: Result<ExportOutcome, CliFailure>) => {
    if (!written.ok) return written;
    const { znodes, skipped, sizeBytes, zxid, unreadable, incomplete } = written.value;
    const warnings = written.value.warnings?.filter(({ kind }) => kind !== 'incompleteTree');
    const skippedText = skipped === 0 ? '' : `; skipped ${skipped} ephemeral znodes`;
    const moment = `${hexId(zxid)}${options.connection === undefined ? '' : ' or later'}`;
    const summary = `${output.name}: ${znodes} znodes as of ${moment}, ${sizeText(sizeBytes)}${skippedText}.`;
    const finished = await output.finish({
      human: [
        summary,
        ...unreadableLines(unreadable),
        ...warningLines(warnings),
        ...incompleteLines(written.value),
      ].join('\n'),
      json: { file: output.name, znodes, skipped, sizeBytes, zxid, unreadable, incomplete, warnings },
    });
    if (incomplete !== undefined) process.exitCode = exitCodes.refused;
    failIfUnreadable(unreadable);
    return finished;
  };
  if (options.dir !== undefined) {
    const { checkOutputFile } = await import('#features/shared/tree-files/output-file.ts');
    const inputs = [...options.dir, ...(options.logs ?? [])].map((input) => resolve(input));
    const checked = await checkOutputFile(request, inputs);
    if (!checked.ok) return reportFailure(toCliFailure(checked.error), formatOf(options));
    const { withFiles } = await import('../shared/open-files.ts');
    return withFiles(options, async ({ send }) =>
      print(await send('tree.export', { from: { backup, upTo: null }, ...request })),
    );
  }
  await withTree(options, async (client) => {
    if (client.connection !== null)
      return print(
        await finishTreeJob(client, await client.send('tree.read', { kind: 'export', ...request }), 'export'),
      );
    const point = await resolvePoint(client, options);
    return point.ok
      ? print(await client.send('tree.export', { from: { backup, upTo: point.value }, ...request }))
      : point;
  });
}

/** The exit code is 1 unless the destination matches the source and, for a move, the source is gone. */
export function printWritten(
  { plan, before, beforeZxid = null, differing, source, hasVersions = false, undo }: WrittenOutcome,
  options: MergeOptions<ImportRule> & { readonly move: boolean },
  notes: readonly string[] = [],
): void {
  const sourceLines =
    source === null ? ['The source was kept because the copy does not match it.'] : deletionLines(source);
  const isConditional = options.existing === 'unchanged';
  const human = [
    ...planLines(plan, options.sourceName),
    ...(isConditional ? conditionalLines(plan.difference) : []),
    ...(isVerified({ plan, differing }) ? [verifiedText({ hasVersions })] : []),
    ...(differing === 0 ? [] : [`Znodes that differ because of concurrent writes: ${differing}`]),
    ...(before === null ? [] : [`The previous state is in backup ${before}.`]),
    ...(options.move ? sourceLines : []),
    ...notes,
    ...undoResultLines(undo, options),
  ]
    .map(shown)
    .join('\n');
  const json = { dryRun: false, ...plan, zxid: null, before, beforeZxid, differing, source, undo };
  printResult(formatOf(options), { human, json });
  const hasSurplusCopies = source?.warnings?.some(({ kind }) => kind === 'copiesOfDeleted');
  if ((differing > 0 && !isConditional) || (options.move && source?.left !== 0) || hasSurplusCopies)
    process.exitCode = exitCodes.refused;
  failIfIncomplete(plan.difference);
  const lacksVersions = options.keepVersions && !isConditional && hasWarning(plan, 'versionsTooHigh');
  if (lacksVersions || lacksDeleted(plan, options)) process.exitCode = exitCodes.refused;
}

export const hasWarning = ({ difference }: RestorePlan, kind: TreeWarning['kind']): boolean =>
  difference.warnings?.some((warning) => warning.kind === kind) === true;

/** What a preview and its result have in common. */
export function planLines(
  plan: RestorePlan,
  sourceName?: string,
  canRecreate = sourceName !== undefined,
): readonly string[] {
  return [
    differenceText(plan.difference),
    ...(hasWarning(plan, 'versionsReset')
      ? ['--keep-versions keeps these versions, with one write for each.']
      : []),
    ...(canRecreate && hasWarning(plan, 'deletedSince') ? ['--recreate creates those znodes again.'] : []),
    ...impactLines(plan.impact, sourceName),
  ];
}

function conditionalLines(difference: TreeDifference): readonly string[] {
  return [
    ...(difference.kept === 0
      ? []
      : [
          'A znode is kept if both histories changed it, or if a client has changed it since. Compare each with the file.',
        ]),
    ...(isImported(difference) ? ['The import is already done.'] : []),
  ];
}

/** `notes` follow the differences of a preview. */
export function printRestore(
  result: RestorePlan | RestoreOutcome,
  options: MergeOptions<ImportRule>,
  notes: readonly string[] = [],
): void {
  const { difference, unreadable } = result;
  const warning =
    unreadable === undefined ? '' : `Warning: compared with an empty tree. ${shown(unreadable)}\n`;
  const differences = warning + planLines(result, options.sourceName, options.canRecreate).join('\n');
  const json = { dryRun: options.dryRun === true, ...result };
  if (!('before' in result)) {
    const next = result.destroys
      ? `Plan ${result.id}. Nothing was changed. To apply it, repeat with --confirm ${result.id}.`
      : options.existing === 'unchanged'
        ? 'Nothing was changed. Repeat without --dry-run to apply.'
        : 'Nothing was changed. No existing data would be lost. Repeat without --dry-run to apply.';
    const { added, changed, removed } = difference;
    const undo = added + changed + removed + notes.length > 0 ? undoPreviewLines(result.impact, options) : [];
    printResult(formatOf(options), {
      human: [differences, ...wouldLoseLines(result.lostWrites), ...notes, ...undo, next].join('\n'),
      json,
    });
    return;
  }
  failIfIncomplete(difference);
  if (lacksDeleted(result, options)) process.exitCode = exitCodes.refused;
  const restoredLines =
    result.zxid === null ? [] : [`Restored the tree at zxid ${hexId(result.zxid)}; all sessions expired.`];
  printResult(formatOf(options), {
    human: [differences, ...restoredLines, ...hasLostLines(result.lostWrites), ...undoLines(result)].join(
      '\n',
    ),
    json,
  });
}

/** Clients can write between the safety backup and the restore. Only the log has those writes. */
function undoLines({ before, beforeZxid, zxid, archived }: RestoreOutcome): readonly string[] {
  if (archived !== undefined)
    return [
      ...(before === null ? [] : [`The previous state is in backup ${before}.`]),
      ...archived.map((folder) => `Old data files: ${folder}`),
    ];
  if (before === null) return [];
  if (zxid === null || beforeZxid === null || BigInt(beforeZxid) + 1n === BigInt(zxid))
    return [`The previous state is in backup ${before}.`];
  return [
    `Backup ${before} has the previous state up to zxid ${hexId(beforeZxid)}.`,
    'It lacks the writes between that zxid and the restore.',
    `To undo the restore before the log is compacted: ${muster()} backup restore --before ${hexId(zxid)}`,
  ];
}
