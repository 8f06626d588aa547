/** `setacl`: sets the ACL of a znode, or of a subtree. */

import { type Command, InvalidArgumentError } from 'commander';
import { aclError, lostAccess, opensToEveryone, parseAclList } from '#api/tree/acl.ts';
import type { AclOutcome } from '#api/tree/tree-operations.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { fail, ok } from '#base/result.ts';
import {
  impactLines,
  type UndoOptions,
  undoPreviewLines,
  undoResultLines,
  withSingleUndo,
  withUndo,
  withUndoOption,
} from '../shared/bulk-write.ts';
import { confirm, isInteractive } from '../shared/confirm.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printError,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { finishTreeJob, type TreeOptions, withTree, withTreeOptions } from '../shared/tree-job.ts';
import { failIfUnreadable, truncatedList, unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster } from '../shared/wording.ts';

interface AclOptions extends TreeOptions, UndoOptions {
  readonly recursive?: true;
  readonly dryRun?: true;
  readonly yes?: true;
}

const failureReasons = {
  noAuth: 'no ADMIN permission',
  badVersion: 'another client changed its ACL',
  newChildren: 'children were created during the change and may have another ACL',
} as const;

const notConfirmed: CliFailure = {
  exit: exitCodes.refused,
  code: 'notConfirmed',
  what: 'The new ACL was not confirmed.',
  meaning: 'Nothing was changed.',
  todo: 'Change the entries or the path, or repeat the command with --yes.',
  facts: {},
};

export function addSetAclCommand(program: Command): void {
  withUndoOption(withTreeOptions(program.command('setacl'), { writes: true }))
    .description("replace a znode's ACL")
    .argument('<path>', 'absolute path')
    .argument(
      '<entries...>',
      'ACL entries as scheme:id:permissions, separated by spaces or commas',
      parseEntries,
    )
    .option('-r, --recursive', 'also set the ACL of every descendant')
    .option('--dry-run', 'with -r: only preview')
    .option(
      '-y, --yes',
      'on a terminal: do not ask before removing your own access, or opening a subtree to everyone',
    )
    .addHelpText(
      'after',
      `\nExample:\n  $ ${muster()} setacl -r /config world:anyone:r sasl:kafka:cdrwa --connection staging`,
    )
    .action(setAcl);
}

async function setAcl(path: string, acl: ZnodeAcl[], options: AclOptions): Promise<void> {
  const { recursive, dryRun = false } = options;
  const format = formatOf(options);
  if (dryRun && !recursive)
    return reportFailure(usageFailure('--dry-run requires --recursive.', 'Add -r.'), format);
  const run: Parameters<typeof withTree>[1] = async (client) => {
    const refusal = aclError(path, acl);
    if (refusal !== null) return fail(toCliFailure(refusal));
    const identity = await client.send('identity.read', {});
    if (!identity.ok) return identity;
    const lost = lostAccess(acl, identity.value.identities);
    const preview = async () =>
      finishTreeJob(client, await client.send('tree.read', { kind: 'planAcl', path, acl }), 'acl');
    if (!dryRun && !options.yes && format === 'human' && isInteractive()) {
      const planned = recursive && opensToEveryone(acl, []) ? await preview() : null;
      if (planned?.ok === false) return planned;
      const opened = planned?.value.warnings?.filter(({ kind }) => kind === 'openedToEveryone') ?? [];
      const risks = warningLines([...lost.map((text) => ({ text })), ...opened]);
      if (risks.length > 0) printError(risks.join('\n'));
      const question = `Set this ACL on ${path}${recursive ? ' and all its descendants' : ''}?`;
      if (risks.length > 0 && !(await confirm(question))) return fail(notConfirmed);
    }
    if (!recursive) {
      const warnings = lost.map((text) => ({
        kind: 'lostAccess',
        count: 1,
        paths: [path],
        text,
      }));
      return withSingleUndo(
        options,
        (rule) => client.send('znode.setAcl', { path, acl, version: -1, ...rule }),
        ({ stat, warnings: ofUndo = [] }) => {
          // The warning about the login belongs to the undo command, which is on standard error.
          const all = [...warnings, ...ofUndo.filter(({ kind }) => kind !== 'undoNeedsLogin')];
          printResult(format, {
            human: [`${path} has ACL version ${stat.aversion}.`, ...warningLines(warnings)].join('\n'),
            json: { path, stat, ...(all.length > 0 && { warnings: all }) },
          });
        },
      );
    }
    const apply = async (undo: UndoRule) =>
      finishTreeJob(client, await client.send('tree.setAcls', { path, acl, undo }), 'acl');
    const outcome = await (dryRun ? preview() : withUndo(options, apply));
    if (!outcome.ok) return outcome;
    printResult(format, {
      human: outcomeText(outcome.value, options),
      json: { dryRun, ...outcome.value },
    });
    if (outcome.value.failed > 0) process.exitCode = exitCodes.refused;
    failIfUnreadable(outcome.value.unreadable);
    return ok(null);
  };
  await withTree(options, run, { writes: !dryRun });
}

function outcomeText(
  { changed, unchanged, paths, failed, failedListed, unreadable, warnings, impact, undo }: AclOutcome,
  options: AclOptions,
): string {
  const { dryRun } = options;
  const failures = failedListed.map(({ path, why }) => `${path}: ${failureReasons[why]}`);
  return [
    `ACLs ${dryRun ? 'to change' : 'changed'}: ${changed} (${unchanged} already equal)`,
    ...(dryRun ? truncatedList(paths, changed) : []),
    ...(failed === 0 ? [] : [`ACLs not changed: ${failed}`, ...truncatedList(failures, failed)]),
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
    ...(dryRun && changed > 0 ? [...impactLines(impact), ...undoPreviewLines(impact, options)] : []),
    ...undoResultLines(undo, options),
  ].join('\n');
}

function parseEntries(text: string, previous: readonly ZnodeAcl[] = []): readonly ZnodeAcl[] {
  const entries = parseAclList(text);
  if (entries === null)
    throw new InvalidArgumentError('Expected scheme:id:permissions, such as world:anyone:cdrwa.');
  return [...previous, ...entries];
}
