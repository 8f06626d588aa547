/** `setacl`: sets the ACL of a znode, or of a subtree. */

import { type Command, InvalidArgumentError } from 'commander';
import { aclError, lostAccess, parseAclList } from '../../api/acl.ts';
import type { AclOutcome } from '../../api/tree-operations.ts';
import type { ZnodeAcl } from '../../api/znode.ts';
import { fail, ok } from '../../base/result.ts';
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

interface AclOptions extends TreeOptions {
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
  todo: 'Add an entry that grants you READ and ADMIN, or repeat the command with --yes.',
  facts: {},
};

export function addSetAclCommand(program: Command): void {
  withTreeOptions(program.command('setacl'), { writes: true })
    .description("replace a znode's ACL")
    .argument('<path>', 'absolute path')
    .argument(
      '<entries...>',
      'ACL entries as scheme:id:permissions, separated by spaces or commas',
      parseEntries,
    )
    .option('-r, --recursive', 'also set the ACL of every descendant')
    .option('--dry-run', 'with -r: only preview')
    .option('-y, --yes', 'on a terminal: do not ask before removing your own READ or ADMIN permission')
    .addHelpText(
      'after',
      '\nExample:\n  $ muster setacl -r /config world:anyone:r sasl:kafka:cdrwa --connection staging',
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
    if (lost.length > 0 && !dryRun && !options.yes && format === 'human' && isInteractive()) {
      printError(warningLines(lost.map((text) => ({ text }))).join('\n'));
      if (!(await confirm(`Set this ACL on ${path}${recursive ? ' and all its descendants' : ''}?`)))
        return fail(notConfirmed);
    }
    if (!recursive) {
      const warnings = lost.map((text) => ({
        kind: 'lostAccess',
        count: 1,
        paths: [path],
        text,
      }));
      const set = await client.send('znode.setAcl', { path, acl, version: -1 });
      if (!set.ok) return set;
      printResult(format, {
        human: [`${path} has ACL version ${set.value.stat.aversion}.`, ...warningLines(warnings)].join('\n'),
        isUserData: true,
        json: warnings.length === 0 ? set.value : { ...set.value, warnings },
      });
      return ok(null);
    }
    const started = await (dryRun
      ? client.send('tree.read', { kind: 'planAcl', path, acl })
      : client.send('tree.setAcls', { path, acl }));
    const outcome = await finishTreeJob(client, started, 'acl');
    if (!outcome.ok) return outcome;
    printResult(format, {
      human: outcomeText(outcome.value, dryRun),
      isUserData: true,
      json: { dryRun, ...outcome.value },
    });
    if (outcome.value.failed > 0) process.exitCode = exitCodes.refused;
    failIfUnreadable(outcome.value.unreadable);
    return ok(null);
  };
  await withTree(options, run, { writes: !dryRun });
}

function outcomeText(
  { changed, unchanged, paths, failed, failedListed, unreadable, warnings }: AclOutcome,
  dryRun: boolean,
): string {
  const failures = failedListed.map(({ path, why }) => `${path}: ${failureReasons[why]}`);
  return [
    `ACLs ${dryRun ? 'to change' : 'changed'}: ${changed} (${unchanged} already equal)`,
    ...(dryRun ? truncatedList(paths, changed) : []),
    ...(failed === 0 ? [] : [`ACLs not changed: ${failed}`, ...truncatedList(failures, failed)]),
    ...unreadableLines(unreadable),
    ...warningLines(warnings),
  ].join('\n');
}

function parseEntries(text: string, previous: readonly ZnodeAcl[] = []): readonly ZnodeAcl[] {
  const entries = parseAclList(text);
  if (entries === null)
    throw new InvalidArgumentError('Expected scheme:id:permissions, such as world:anyone:cdrwa.');
  return [...previous, ...entries];
}
