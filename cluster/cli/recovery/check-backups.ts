/** `backup verify` and `backup compare`. Files need no running ensemble, and `--connection` selects a real cluster. */

import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import type { BackupCheck, BackupList, TreeDifference, TreeSource } from '#api/recovery/backups.ts';
import { chrootOf } from '#base/connect-string.ts';
import { parseId } from '#base/ids.ts';
import { absolutePath, isValidPath, rootPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { incompleteText } from '#features/shared/tree-files/incomplete-tree.ts';
import type { DisplayText } from '#i18n/message.ts';
import { withInstance } from '../shared/instance-client.ts';
import type { TargetOptions } from '../shared/instance-connection.ts';
import { parseZxid } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { type TreeOptions, withTree } from '../shared/tree-job.ts';
import { failIfIncomplete } from '../shared/tree-text.ts';
import { cliMessage, shown } from '../shared/wording.ts';
import { differenceText } from './backup-text.ts';

type Outcome<Value> = Promise<Result<Value, CliFailure>>;
type Verify = (backup: string) => Outcome<Omit<BackupCheck, 'title'>>;

interface CompareOptions extends TreeOptions {
  readonly path: string;
}

const remote = () => import('./remote-backups.ts');
const subtreesOnlyText = 'verified, but too large for a full restore; restore subtrees with --path';

/** An existing file takes precedence over a backup with the same name. */
export function resolveBackup(text: string): string {
  return existsSync(text) || /[\\/]/.test(text) ? resolve(text) : text;
}

export async function verifyBackups(location: string | undefined, options: TargetOptions): Promise<void> {
  if (options.connection !== undefined) {
    const verified = await verifyOfConnection(location, options);
    return verified.ok ? undefined : reportFailure(verified.error, formatOf(options));
  }
  const named = location === undefined ? [] : [resolveBackup(location)];
  const fallback = () => verifyEach({ locations: named }, verifyFile, options);
  await withInstance(
    options,
    async ({ send }) => {
      const verify: Verify = (backup) => send('backup.verify', { backup });
      if (location !== undefined) return verifyEach({ locations: named }, verify, options);
      const listing = await send('backup.list', {});
      if (!listing.ok) return listing;
      return verifyEach(
        { ...listing.value, locations: listing.value.backups.map(({ name }) => name) },
        verify,
        options,
      );
    },
    named.some(isAbsolute) ? { fallback } : {},
  );
}

async function verifyOfConnection(location: string | undefined, options: TargetOptions): Outcome<null> {
  const { findBackupFile, knownBackups } = await remote();
  if (location !== undefined) {
    const file = await findBackupFile(location, options);
    return file.ok ? verifyEach({ locations: [file.value] }, verifyFile, options) : file;
  }
  const list = await knownBackups([], options);
  if (!list.ok) return list;
  return verifyEach(
    { ...list.value, locations: list.value.backups.map(({ file }) => file) },
    verifyFile,
    options,
  );
}

const verifyFile: Verify = async (file) => {
  const { verifyBackupJob } = await import('#features/practice/backups/worker/backup-jobs.ts');
  const verified = await verifyBackupJob({ file });
  // The size limit of a full restore applies only to a local ensemble.
  return ok({
    problem: verified.ok ? incompleteText(verified.value.title) : verified.error.what,
    partsOnly: false,
  });
};

async function verifyEach(
  {
    locations,
    unreadable = [],
  }: { readonly locations: readonly string[]; readonly unreadable?: BackupList['unreadable'] },
  verify: Verify,
  options: TargetOptions,
): Outcome<null> {
  const checked: {
    readonly backup: string;
    readonly problem: DisplayText | null;
    readonly partsOnly?: boolean;
  }[] = unreadable.map(({ name, problem }) => ({ backup: name, problem }));
  for (const backup of locations) {
    const response = await verify(backup);
    if (!response.ok) return response;
    const { problem, partsOnly } = response.value;
    checked.push({ backup, problem, partsOnly });
  }
  const lines = checked.map(({ backup, problem, partsOnly }) => {
    const successText = partsOnly === true ? subtreesOnlyText : 'verified';
    return `${backup}: ${shown(problem ?? successText)}`;
  });
  printResult(formatOf(options), { human: lines.join('\n') || 'There are no backups.', json: { checked } });
  if (checked.length === 0 || checked.some(({ problem }) => problem !== null))
    process.exitCode = exitCodes.refused;
  return ok(null);
}

export async function compareBackups(
  fromText: string,
  toText: string,
  options: CompareOptions,
): Promise<void> {
  const from = parseTreeSource(fromText);
  const to = parseTreeSource(toText);
  const { path } = options;
  const areFiles = [from, to].every(({ backup }) => backup !== null && isAbsolute(backup));
  if (options.connection === undefined && !areFiles)
    return withInstance(options, async ({ send }) =>
      printDifference(await send('backup.compare', { from, to, path }), options),
    );
  const compared = await compareWithoutInstance([from, to], options);
  if (!compared.ok) reportFailure(compared.error, formatOf(options));
}

async function compareWithoutInstance(sides: readonly TreeSource[], options: CompareOptions): Outcome<null> {
  if (!isValidPath(options.path))
    return fail(usageFailure('--path is not an absolute znode path.', 'Correct it.'));
  const files: string[] = [];
  for (const { backup, upTo } of sides) {
    if (upTo !== null) return fail(needsBackup);
    if (backup === null) continue;
    const file = await (await remote()).findBackupFile(backup, options);
    if (!file.ok) return file;
    files.push(file.value);
  }
  const [file, second] = files;
  if (file === undefined) return fail(needsBackup);
  if (second !== undefined) return printDifference(await compareFiles(file, second, options), options);
  await withTree(options, async ({ send }) => {
    const request = { file, path: null, subtree: options.path, confirm: null, compare: true };
    // The plan of a replacement lists the changes from the current tree to the backup.
    const plan = await send('tree.plan', { ...request, existing: 'replace' });
    if (!plan.ok) return plan;
    const { difference } = plan.value;
    return printDifference(ok(sides[0]?.backup === null ? difference : reversed(difference)), options);
  });
  return ok(null);
}

const needsBackup = usageFailure(
  'With --connection, a backup is compared with "now" or with another backup.',
  cliMessage`To compare past states, use \`muster diff\` with --dir and a copy of a server's files.`,
);

async function compareFiles(from: string, to: string, options: CompareOptions): Outcome<TreeDifference> {
  const { selectConnection } = await import('../shared/select-connection.ts');
  const connection = options.connection === undefined ? ok(null) : selectConnection(options, false);
  if (!connection.ok) return connection;
  const { compareJob } = await import('#features/practice/backups/worker/compare-job.ts');
  const compared = await compareJob({
    from: { kind: 'file', file: from },
    to: { kind: 'file', file: to },
    path: absolutePath(options.path, chrootOf(connection.value?.servers ?? '') || rootPath),
  });
  return compared.ok ? compared : fail(toCliFailure(compared.error));
}

function reversed({ added, removed, listed, ...rest }: TreeDifference): TreeDifference {
  const opposite = { added: 'removed', removed: 'added' } as const;
  return {
    ...rest,
    added: removed,
    removed: added,
    listed: listed.map(({ path, what }) => ({
      path,
      what: what === 'added' || what === 'removed' ? opposite[what] : what,
    })),
  };
}

function printDifference(compared: Result<TreeDifference, CliFailure>, options: CompareOptions) {
  if (!compared.ok) return compared;
  printResult(formatOf(options), { human: differenceText(compared.value), json: compared.value });
  failIfIncomplete(compared.value);
  return ok(null);
}

function parseTreeSource(text: string): TreeSource {
  if (text === 'now') return { backup: null, upTo: null };
  return /^0x/i.test(text) || (parseId(text) !== null && !existsSync(text))
    ? { backup: null, upTo: parseZxid(text) }
    : { backup: resolveBackup(text), upTo: null };
}
