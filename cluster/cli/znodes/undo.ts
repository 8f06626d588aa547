/** `undo`: lists the undo files of a remote cluster, and previews or applies one. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { RestorePlan } from '../../api/recovery/backups.ts';
import { type UndoList, undoId } from '../../api/tree/write-impact.ts';
import { subjectText } from '../../api/tree/write-preview.ts';
import { shellQuote } from '../../base/command-text.ts';
import { ok } from '../../base/result.ts';
import { sizeText } from '../../base/size-text.ts';
import { planLines, printWritten } from '../recovery/restore.ts';
import {
  type UndoOptions,
  undoCommand,
  undoPreviewLines,
  withUndo,
  withUndoOption,
  withVersionsOption,
} from '../shared/bulk-write.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import { exitCodes, formatOf, printResult, withInstalledCommand } from '../shared/outcome.ts';
import { selectConnection } from '../shared/select-connection.ts';
import { table } from '../shared/table.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';

interface Options extends TreeOptions, UndoOptions {
  readonly keepVersions?: true;
  readonly dryRun?: true;
  readonly confirm?: string;
  readonly forget?: true;
}

const help = `
A znode that another client has changed since the write is kept and listed, and the exit code is then 1.
It is also 1 if the undo needs --confirm. On a local ensemble, use \`muster backup restore\` instead.

Examples:
  $ muster undo --connection prod
  $ muster undo 20260301-140500-3f9c --connection prod
  $ muster undo 20260301-140500-3f9c --connection prod --allow-writes prod --confirm 3f9c0a12b7de`;

export function addUndoCommand(program: Command): void {
  withUndoOption(withVersionsOption(withTreeOptions(program.command('undo'), { writes: true })))
    .description('undo a restore, import, copy, move, recursive delete or ACL change on a remote cluster')
    .argument('[id]', 'the undo file; omit to list them', parseId)
    .option('--dry-run', 'only preview the changes')
    .option('--confirm <plan>', 'apply the plan with this id')
    .addOption(
      new Option('--forget', 'delete the undo file instead').conflicts(['confirm', 'dryRun', 'keepVersions']),
    )
    .addHelpText('after', help)
    .action(undo);
}

function undo(id: string | undefined, options: Options, command: Command): Promise<void> {
  const { keepVersions, confirm, dryRun, forget } = options;
  if (options.connection === undefined)
    command.error('undo needs --connection; on a local ensemble, use `muster backup restore`');
  if (id === undefined) {
    if ((confirm ?? dryRun ?? forget ?? keepVersions ?? options.allowWrites) !== undefined)
      command.error('these options need the id of an undo file; omit them to list the files');
    return withTree(options, async ({ send }) => {
      const list = await send('undo.list', {});
      if (list.ok) printList(list.value, options);
      return list.ok ? ok(null) : list;
    });
  }
  if (forget)
    return withTree(options, async ({ send }) => {
      const deleted = await send('undo.forget', { id });
      if (deleted.ok) printResult(formatOf(options), { human: `Deleted the undo file ${id}.`, json: { id } });
      return deleted;
    });
  if (confirm === undefined || dryRun)
    return withTree(options, async (client) => {
      const plan = await client.send('undo.plan', { id, keepVersions });
      if (plan.ok) printPreview(client, { id, plan: plan.value }, options);
      return plan.ok ? ok(null) : plan;
    });
  const apply = async (client: TargetClient) => {
    const request = { kind: 'undo', file: id, keepVersions, confirm } as const;
    const written = await withUndo(options, async (rule) =>
      finishTreeJob(client, await client.send('tree.begin', { ...request, undo: rule }), 'written'),
    );
    if (!written.ok) return written;
    printWritten(written.value, { ...options, existing: 'replace', move: false });
    if (isPartial(written.value.plan)) process.exitCode = exitCodes.refused;
    return ok(null);
  };
  return withTree(options, apply, { writes: true });
}

const isPartial = ({ difference: { kept, warnings = [] } }: RestorePlan): boolean =>
  kept > 0 || warnings.some(({ kind }) => kind === 'undoDenied');

function printPreview(
  { connection }: TargetClient,
  { id, plan }: { readonly id: string; readonly plan: RestorePlan },
  options: Options,
): void {
  // A command that only reads gets a read-only connection, so the saved one tells whether writes need its name.
  const saved = selectConnection({ connection: options.connection ?? '' }, true);
  const words = [
    undoCommand(id, options),
    ...(saved.ok ? [] : [`--allow-writes ${shellQuote(connection?.name ?? '')}`]),
    ...(options.keepVersions ? ['--keep-versions'] : []),
    ...(options.undo === false ? ['--no-undo'] : []),
    `--confirm ${plan.id}`,
  ];
  const next = plan.destroys
    ? [
        ...undoPreviewLines(plan.impact, options),
        withInstalledCommand(`Nothing was changed. To apply the plan: ${words.join(' ')}`),
      ]
    : [isPartial(plan) ? 'Nothing else can be put back.' : 'The write is already undone.'];
  printResult(formatOf(options), {
    human: [...planLines(plan), ...next].join('\n'),
    isUserData: true,
    json: { dryRun: true, ...plan },
  });
  if (!options.dryRun && (plan.destroys || isPartial(plan))) process.exitCode = exitCodes.refused;
}

function printList(list: UndoList, options: Options): void {
  const rows = list.writes.map((write) => [write.id, sizeText(write.sizeBytes), String(subjectText(write))]);
  const lines = [
    rows.length === 0
      ? 'This computer has no undo file for this cluster.'
      : table([['id (UTC)', 'size', 'undoes'], ...rows]),
    ...list.unreadable.map(({ file, problem }) => `${file}: ${problem}`),
  ];
  printResult(formatOf(options), { human: lines.join('\n'), isUserData: true, json: list });
}

function parseId(text: string): string {
  if (undoId.safeParse(text).success) return text;
  throw new InvalidArgumentError(
    'Expected an id such as 20260301-140500-3f9c. Omit it to list the undo files.',
  );
}
