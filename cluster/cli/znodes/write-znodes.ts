/** `create`, `set` and `rm`: modifies znodes. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { EncodedBytes } from '#api/bytes.ts';
import { aclError, isMasked, parseAclList } from '#api/tree/acl.ts';
import type { ZnodeAcl, ZnodeCreateMode } from '#api/tree/znode.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { isValidPath, parentPath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { encodeText, findUnencodable, loadEncoders } from '#base/text-encoders.ts';
import { decodeText, type TextEncoding } from '#base/text-encodings.ts';
import { readBytes } from '#engine/runtime/text-file.ts';
import { treeFileErrors } from '#i18n/messages/tree-file.en.ts';
import { znodesErrors } from '#i18n/messages/znodes.en.ts';
import { type UndoOptions, withSingleUndo, withUndoOption } from '../shared/bulk-write.ts';
import type { InstanceClient } from '../shared/instance-client.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { parseEncoding, parseMilliseconds } from '../shared/option-values.ts';
import {
  type CliFailure,
  formatOf,
  printError,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { withTree, withTreeOptions } from '../shared/tree-job.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import { afterParents, createParents, findMissingParents } from './create-parents.ts';
import { type DeleteSubtreeOptions, deleteListed, deleteSubtrees } from './delete-subtree.ts';

interface DataOptions extends TargetOptions {
  readonly file?: string;
  readonly encoding?: TextEncoding;
}

interface VersionOptions extends UndoOptions {
  readonly version: number;
}

const versionHelp = 'expected data version; -1 matches any';
const standardInput = 0;

const encodingOption = () =>
  new Option('--encoding <name>', 'store the text in this encoding, such as gbk (default: utf-8)')
    .argParser(parseEncoding)
    .conflicts('file');

export function addWriteCommands(program: Command): void {
  withTargetOptions(program.command('create'), { writes: true })
    .description('create a znode')
    .argument('<path>', 'absolute path')
    .argument('[data]', 'value as text (default: empty)')
    .option('-p, --parents', 'create missing parents as empty persistent znodes')
    .option('-e, --ephemeral', `owned by the console's session; deleted when \`${muster()} up\` exits`)
    .option('-s, --sequential', 'append a sequence number to the path')
    .option('-c, --container', 'delete automatically after its last child is deleted')
    .option('-t, --ttl <ms>', 'delete after this time without changes or children', parseTtl)
    .option('--file <file>', 'read the value from a file, or - for standard input')
    .addOption(encodingOption())
    .option(
      '--acl <entries|parent>',
      "ACL entries as scheme:id:permissions, separated by commas, or the parent's ACL (default: parent)",
    )
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} create -s /jobs/job- "first one"\n  $ ${muster()} create /db/password --file - --acl sasl:app:cdrwa\n  $ ${muster()} create -p /app/config/db on`,
    )
    .action(create);
  withUndoOption(withTargetOptions(program.command('set'), { writes: true }))
    .description("replace a znode's value")
    .argument('<path>', 'absolute path')
    .argument('[data]', 'value as text')
    .option('--file <file>', 'read the value from a file, or - for standard input')
    .addOption(encodingOption())
    .option('-v, --version <version>', versionHelp, parseVersion, -1)
    .addHelpText('after', `\nExample:\n  $ ${muster()} set -v 3 /config "on"`)
    .action(set);
  withUndoOption(withTreeOptions(program.command('rm'), { writes: true }))
    .description('delete znodes, or subtrees with --recursive')
    .argument('<path...>', 'absolute paths')
    .option('-v, --version <version>', versionHelp, parseVersion, -1)
    .addOption(
      new Option('-r, --recursive', 'delete the subtrees; only previews without --confirm').conflicts(
        'version',
      ),
    )
    .option('--confirm <plan>', 'with -r: apply the plan with this id')
    .option('--dry-run', 'with -r: only preview, even with --confirm')
    .option('--no-backup', 'with -r on a local ensemble: do not take a backup first')
    .addHelpText('after', removeHelp())
    .action(remove);
}

const write: typeof withTarget = (options, action) => withTarget(options, action, { writes: true });

interface CreateOptions extends DataOptions {
  readonly parents?: true;
  readonly ephemeral?: boolean;
  readonly sequential?: boolean;
  readonly container?: boolean;
  readonly ttl?: number;
  readonly acl?: string;
}

async function create(path: string, text: string | undefined, options: CreateOptions): Promise<void> {
  const data = await readData(path, text, options);
  if (!data.ok) {
    reportFailure(data.error, formatOf(options));
    return;
  }
  const mode = modeOf(options);
  if (mode === null) {
    reportFailure(conflictingTypes, formatOf(options));
    return;
  }
  if (options.ephemeral && options.connection !== undefined)
    return reportFailure(ephemeralOnConnection, formatOf(options));
  await write(options, async ({ send }) => {
    // An invalid path or ACL must not leave new parents behind. A sequential path may end with a slash.
    const hasParents = options.parents && isValidPath(options.sequential ? `${path}0` : path);
    const missing = hasParents ? await findMissingParents({ send }, `${path}0`) : ok([]);
    if (!missing.ok) return missing;
    const chosen = await chooseAcl({ send }, missing.value[0] ?? path, options);
    if (!chosen.ok) return chosen;
    const acl = chosen.value;
    const refusal = hasParents ? aclError(path, acl ?? []) : null;
    if (refusal !== null) return fail(toCliFailure(refusal));
    const parents = await createParents({ send }, { missing: missing.value, acl });
    if (!parents.ok) return parents;
    const created = await send('znode.create', { path, data: data.value, mode, acl });
    if (!created.ok && created.error.code === 'noNode' && !options.parents)
      return fail({
        ...created.error,
        todo: cliMessage`${created.error.todo} --parents creates missing parents.`,
      });
    if (!created.ok) return fail(afterParents(created.error, parents.value));
    printResult(formatOf(options), {
      human: created.value.path,
      json: {
        path: created.value.path,
        mode,
        ...(options.parents && { parents: parents.value }),
      },
    });
    return ok(null);
  });
}

/** Without `--acl`, the result is undefined, which takes the parent's ACL unless that locks the session out. */
async function chooseAcl(
  { send }: Pick<InstanceClient, 'send'>,
  path: string,
  options: CreateOptions,
): Promise<Result<ZnodeAcl[] | undefined, CliFailure>> {
  if (options.acl === undefined) return ok(undefined);
  if (options.acl !== 'parent') {
    const acl = parseAclList(options.acl);
    // The text is not repeated, because it may have a password.
    return acl === null ? fail(invalidAcl) : ok(acl);
  }
  const parent = parentPath(path);
  const read = await send('znode.acl', { path: parent });
  if (!read.ok && read.error.code !== 'noAuth') return read;
  return read.ok && !isMasked(read.value.acl)
    ? ok(read.value.acl)
    : fail(toCliFailure(treeFileErrors.parentAclHidden({ parent })));
}

const invalidAcl = usageFailure(
  'The value of --acl is not an ACL.',
  'Use "parent", or scheme:id:permissions such as sasl:app:cdrwa.',
);

async function set(
  path: string,
  text: string | undefined,
  options: DataOptions & VersionOptions,
): Promise<void> {
  const data =
    text === undefined && options.file === undefined ? fail(noData) : await readData(path, text, options);
  if (!data.ok) {
    reportFailure(data.error, formatOf(options));
    return;
  }
  await write(options, async ({ send }) => {
    if (options.encoding === undefined && /\P{ASCII}/u.test(text ?? '')) await warnIfNotUtf8({ send }, path);
    return withSingleUndo(
      options,
      (rule) => send('znode.set', { path, data: data.value, version: options.version, ...rule }),
      ({ stat, warnings }) =>
        printResult(formatOf(options), {
          human: `${path} has version ${stat.version}.`,
          json: { path, stat, warnings },
        }),
    );
  });
}

/** Without READ permission, the current encoding is unknown. The write reports any other failure. */
async function warnIfNotUtf8({ send }: Pick<InstanceClient, 'send'>, path: string): Promise<void> {
  const current = await send('znode.get', { path });
  if (current.ok && decodeText(Buffer.from(current.value.data.base64, 'base64'), 'utf-8') === null)
    printError(
      'Warning: The current value is not UTF-8, but the new one is. Use --encoding to store another encoding.',
    );
}

const removeHelp = () => `
A recursive delete is not atomic; Ctrl-C cancels the rest. Znodes created or modified after the preview
are kept, along with their ancestors, and the exit code is then 1. Several paths share one plan and one undo file.

Examples:
  $ ${muster()} rm -v 3 /config
  $ ${muster()} rm -r /jobs /locks
  $ ${muster()} rm -r /jobs /locks --confirm 3f9c0a12b7de-4294967338`;

async function remove(
  paths: [string, ...string[]],
  options: VersionOptions & DeleteSubtreeOptions & { readonly recursive?: true },
): Promise<void> {
  if (options.recursive) {
    const writes = options.confirm !== undefined && !options.dryRun;
    return withTree(options, (client) => deleteSubtrees(client, paths, options), { writes });
  }
  if (options.dryRun || options.confirm !== undefined || !options.backup) {
    const failure = usageFailure('--dry-run, --confirm and --no-backup require --recursive.', 'Add -r.');
    return reportFailure(failure, formatOf(options));
  }
  const [path, ...others] = paths;
  if (others.length > 0 && options.version !== -1)
    return reportFailure(
      usageFailure('--version applies to one znode.', 'Specify one path.'),
      formatOf(options),
    );
  if (others.length > 0)
    return withTree(options, (client) => deleteListed(client, paths, options), { writes: true });
  await write(options, ({ send }) =>
    withSingleUndo(
      options,
      (rule) => send('znode.delete', { path, version: options.version, ...rule }),
      (deleted) =>
        printResult(formatOf(options), {
          human: `Deleted ${path}.`,
          json: { path, warnings: deleted?.warnings },
        }),
    ),
  );
}

const noData = usageFailure('No value was specified.', 'Pass it as an argument or with --file.');

async function readData(
  path: string,
  text: string | undefined,
  { file, connection, encoding = 'utf-8' }: DataOptions,
): Promise<Result<EncodedBytes, CliFailure>> {
  if (text !== undefined && file !== undefined) {
    return fail(usageFailure('The value was specified twice.', 'Use either an argument or --file.'));
  }
  if (encoding !== 'utf-8') await loadEncoders();
  const lacking = findUnencodable(text ?? '', encoding);
  if (lacking !== null)
    return fail(usageFailure(`${encoding} has no character "${lacking}".`, 'Choose another encoding.'));
  if (file === undefined) return ok(encode(Buffer.from(encodeText(text ?? '', encoding))));
  try {
    const bytes = readBytes(file === '-' ? standardInput : file, 64 * 1024 * 1024);
    // The console of a local ensemble would not accept the request either.
    const isTooLarge = connection === undefined && bytes.length > clientFrameBytesMax;
    return isTooLarge
      ? fail(toCliFailure(znodesErrors.aboveLocalLimit({ size: bytes.length, path })))
      : ok(encode(bytes));
  } catch (failure) {
    const problem = failure instanceof Error ? failure.message : String(failure);
    return fail(usageFailure(`Cannot read the value: ${problem}.`, 'Check the name and size of the file.'));
  }
}

function encode(bytes: Buffer): EncodedBytes {
  return { base64: bytes.toString('base64'), length: bytes.length };
}

const ephemeralOnConnection = usageFailure(
  'With --connection, an ephemeral znode would be deleted as soon as this command exits.',
  cliMessage`Create it in the console of \`muster connect\`, whose session stays open.`,
);

const conflictingTypes = usageFailure(
  'Conflicting znode types.',
  'Use only one of --ephemeral, --container and --ttl. A container cannot be sequential.',
);

/** Returns null if the options conflict. */
function modeOf(options: CreateOptions): ZnodeCreateMode | null {
  const { ephemeral = false, container = false, ttl = null } = options;
  const isSequential = options.sequential === true;
  if (Number(ephemeral) + Number(container) + Number(ttl !== null) > 1) return null;
  if (container) return isSequential ? null : 'container';
  if (ttl !== null) return { ttlMs: ttl, isSequential };
  if (ephemeral) return isSequential ? 'ephemeralSequential' : 'ephemeral';
  return isSequential ? 'persistentSequential' : 'persistent';
}

function parseTtl(text: string): number {
  const ttlMs = parseMilliseconds(text);
  if (ttlMs >= 1 && ttlMs < 2 ** 40) return ttlMs;
  throw new InvalidArgumentError('Expected a TTL between 1 ms and 34 years.');
}

function parseVersion(text: string): number {
  const version = Number(text);
  if (/^-?[0-9]{1,10}$/.test(text) && version >= -1) return version;
  throw new InvalidArgumentError('Expected a non-negative integer, or -1 for any version.');
}
