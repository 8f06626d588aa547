/** `undo`: lists the undo files of a remote cluster, and previews or applies one. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { NewAclRule, RestorePlan } from '#api/recovery/backups.ts';
import type { UndoRequest } from '#api/tree/tree-operations.ts';
import { type UndoList, undoId } from '#api/tree/write-impact.ts';
import { originText, subjectText } from '#api/tree/write-preview.ts';
import { shellQuote } from '#base/command-text.ts';
import { ok } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { hasWarning, planLines, printWritten } from '../recovery/restore.ts';
import {
  type UndoOptions,
  undoCommand,
  undoPreviewLines,
  withUndo,
  withUndoOption,
  withVersionsOption,
} from '../shared/bulk-write.ts';
import type { TargetClient } from '../shared/instance-connection.ts';
import { exitCodes, formatOf, printResult } from '../shared/outcome.ts';
import { selectConnection } from '../shared/select-connection.ts';
import { table } from '../shared/table.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';
import { UsageError } from '../shared/usage-error.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';

interface Options extends TreeOptions, UndoOptions {
  readonly existing?: UndoRequest['existing'];
  readonly to?: string;
  readonly newAcl?: NewAclRule;
  readonly keepVersions?: boolean;
  readonly dryRun?: true;
  readonly confirm?: string;
  readonly forget?: true;
}

const planOptions = ['confirm', 'dryRun', 'keepVersions', 'existing', 'to', 'newAcl', 'requireUndo'] as const;

const help = () => `
A znode that another client has changed or deleted since is left as it is and listed, and so is the only
copy of a moved or copied znode. The exit code is 0 only if everything is back, so it is 1 if the undo needs
--confirm. On a local ensemble, use \`${muster()} backup restore\` instead.

Examples:
  $ ${muster()} undo --connection prod
  $ ${muster()} undo 20260301-140500-3f9c --connection prod
  $ ${muster()} undo 20260301-140500-3f9c --connection prod --to /recovered
  $ ${muster()} undo 20260301-140500-3f9c --connection prod --allow-writes prod --confirm 3f9c0a12b7de`;

export function addUndoCommand(program: Command): void {
  withUndoOption(withVersionsOption(withTreeOptions(program.command('undo'), { writes: true })))
    .description(
      'undo a restore, import, copy, move, delete, or change of a value or ACL on a remote cluster',
    )
    .argument('[id]', 'the undo file; omit to list them', parseId)
    .addOption(
      new Option(
        '--existing <rule>',
        'how to handle znodes that have changed since the write (default: keep)',
      ).choices(['keep', 'overwrite']),
    )
    .option('--to <path>', 'write the saved values to this path instead, and change nothing else')
    .addOption(
      new Option('--new-acl <rule>', 'the ACL of missing parents (default: parent)').choices([
        'parent',
        'open',
      ]),
    )
    .option('--dry-run', 'only preview the changes')
    .option('--confirm <plan>', 'apply the plan with this id')
    .addOption(new Option('--forget', 'delete the undo file instead').conflicts([...planOptions]))
    .addHelpText('after', help())
    .action(undo);
}

function undo(id: string | undefined, options: Options, command: Command): Promise<void> {
  const { keepVersions, existing, to, newAcl, confirm, dryRun, forget } = options;
  const choices = { keepVersions, existing, to, newAcl };
  if (options.connection === undefined)
    throw new UsageError(
      cliMessage`Undo needs --connection; on a local ensemble, use \`muster backup restore\`.`,
    );
  if (id === undefined) {
    if (([...planOptions, 'forget', 'allowWrites'] as const).some((name) => options[name] !== undefined))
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
      const plan = await client.send('undo.plan', { id, ...choices });
      if (plan.ok) printPreview(client, { id, plan: plan.value }, options);
      return plan.ok ? ok(null) : plan;
    });
  const apply = async (client: TargetClient) => {
    const request = { kind: 'undo', file: id, ...choices, confirm } as const;
    const written = await withUndo(options, async (rule) =>
      finishTreeJob(client, await client.send('tree.begin', { ...request, undo: rule }), 'written'),
    );
    if (!written.ok) return written;
    printWritten(
      written.value,
      { ...options, existing: 'replace', move: false },
      adviceLines(written.value.plan, options),
    );
    if (isPartial(written.value.plan)) process.exitCode = exitCodes.refused;
    return ok(null);
  };
  return withTree(options, apply, { writes: true });
}

/** On another cluster, a plan without writes does not show that the write is undone. */
const isPartial = (plan: RestorePlan): boolean =>
  plan.difference.kept > 0 ||
  plan.difference.lostCounters !== undefined ||
  hasWarning(plan, 'undoDenied') ||
  hasWarning(plan, 'versionsTooHigh') ||
  (hasWarning(plan, 'undoOtherHistory') && !plan.destroys);

function adviceLines(plan: RestorePlan, { existing }: Options): readonly string[] {
  const { placement } = plan;
  return [
    ...(placement ? [`The saved values of ${placement.from} go to ${placement.to}.`] : []),
    ...(hasWarning(plan, 'changedSince') && existing !== 'overwrite'
      ? ['--existing overwrite puts saved values back over later ones, and --to PATH writes them elsewhere.']
      : []),
    ...(hasWarning(plan, 'deletedSince')
      ? ['--existing overwrite also brings back what clients have deleted.']
      : []),
    ...(hasWarning(plan, 'undoDenied')
      ? ['For the denied znodes, use a connection that logs in as a user in their ACLs or as a super user.']
      : []),
  ];
}

function printPreview(
  { connection }: TargetClient,
  { id, plan }: { readonly id: string; readonly plan: RestorePlan },
  options: Options,
): void {
  // A command that only reads gets a read-only connection, so the saved one tells whether writes need its name.
  const saved = selectConnection({ connection: options.connection ?? '' }, true);
  const words = [
    shown(undoCommand(id, options)),
    ...(saved.ok ? [] : [`--allow-writes ${shellQuote(connection?.name ?? '')}`]),
    ...(options.existing ? [`--existing ${options.existing}`] : []),
    ...(options.to ? [`--to ${shellQuote(options.to)}`] : []),
    ...(options.newAcl ? [`--new-acl ${options.newAcl}`] : []),
    ...(options.requireUndo ? ['--require-undo'] : []),
    ...(options.keepVersions === undefined
      ? []
      : [options.keepVersions ? '--keep-versions' : '--no-keep-versions']),
    ...(options.undo === false ? ['--no-undo'] : []),
    `--confirm ${plan.id}`,
  ];
  const done = options.to === undefined ? 'The write is already undone.' : 'The values are already there.';
  const next = plan.destroys
    ? [
        ...undoPreviewLines(plan.impact, options),
        `Nothing was changed. To apply the plan: ${words.join(' ')}`,
      ]
    : [isPartial(plan) ? 'Nothing else can be put back.' : done];
  printResult(formatOf(options), {
    human: [...planLines(plan), ...adviceLines(plan, options), ...next].join('\n'),
    json: { dryRun: true, ...plan },
  });
  if (!options.dryRun && (plan.destroys || isPartial(plan))) process.exitCode = exitCodes.refused;
}

function printList(list: UndoList, options: Options): void {
  const rows = list.writes.map((write) => [
    write.id,
    sizeText(write.sizeBytes),
    shown(originText(write)),
    shown(subjectText(write)),
  ]);
  const lines = [
    rows.length === 0
      ? 'This computer has no undo file for this cluster.'
      : table([['id (UTC)', 'size', 'saved by', 'undoes'], ...rows]),
    ...list.unreadable.map(({ file, problem }) => `${file}: ${shown(problem)}`),
  ];
  printResult(formatOf(options), { human: lines.join('\n'), json: list });
}

function parseId(text: string): string {
  if (undoId.safeParse(text).success) return text;
  throw new InvalidArgumentError(
    'Expected an id such as 20260301-140500-3f9c. Omit it to list the undo files.',
  );
}
