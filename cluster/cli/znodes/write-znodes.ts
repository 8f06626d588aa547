/** `create`, `set` and `rm`: modifies znodes. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import type { EncodedBytes } from '../../api/bytes.ts';
import type { ZnodeCreateMode } from '../../api/znode.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { readBytes } from '../../engine/runtime/text-file.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { parseMilliseconds } from '../shared/option-values.ts';
import { type CliFailure, formatOf, printResult, reportFailure, usageFailure } from '../shared/outcome.ts';
import { withTree, withTreeOptions } from '../shared/tree-job.ts';
import { type DeleteSubtreeOptions, deleteSubtree } from './delete-subtree.ts';

interface DataOptions extends TargetOptions {
  readonly file?: string;
}

interface VersionOptions extends TargetOptions {
  readonly version: number;
}

const versionHelp = 'expected data version; -1 matches any';
const standardInput = 0;

export function addWriteCommands(program: Command): void {
  withTargetOptions(program.command('create'), { writes: true })
    .description('create a znode with the open ACL')
    .argument('<path>', 'absolute path; its parent must exist')
    .argument('[data]', 'value as text (default: empty)')
    .option('-e, --ephemeral', "owned by the console's session; deleted when `muster up` exits")
    .option('-s, --sequential', 'append a sequence number to the path')
    .option('-c, --container', 'delete automatically after its last child is deleted')
    .option('-t, --ttl <ms>', 'delete after this time without changes or children', parseTtl)
    .option('--file <file>', 'read the value from a file, or - for standard input')
    .addHelpText('after', '\nExample:\n  $ muster create -s /jobs/job- "first one"')
    .action(create);
  withTargetOptions(program.command('set'), { writes: true })
    .description("replace a znode's value")
    .argument('<path>', 'absolute path')
    .argument('[data]', 'value as text')
    .option('--file <file>', 'read the value from a file, or - for standard input')
    .option('-v, --version <version>', versionHelp, parseVersion, -1)
    .addHelpText('after', '\nExample:\n  $ muster set -v 3 /config "on"')
    .action(set);
  withTreeOptions(program.command('rm'), { writes: true })
    .description('delete a znode, or a subtree with --recursive')
    .argument('<path>', 'absolute path')
    .option('-v, --version <version>', versionHelp, parseVersion, -1)
    .addOption(
      new Option('-r, --recursive', 'delete the subtree; only previews without --confirm').conflicts(
        'version',
      ),
    )
    .option('--confirm <plan>', 'with -r: apply the plan with this id')
    .option('--dry-run', 'with -r: only preview, even with --confirm')
    .option('--no-backup', 'with -r: do not take a backup first; a remote cluster has none')
    .addHelpText('after', removeHelp)
    .action(remove);
}

const write: typeof withTarget = (options, action) => withTarget(options, action, { writes: true });

interface CreateOptions extends DataOptions {
  readonly ephemeral?: boolean;
  readonly sequential?: boolean;
  readonly container?: boolean;
  readonly ttl?: number;
}

async function create(path: string, text: string | undefined, options: CreateOptions): Promise<void> {
  const data = readData(text, options);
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
    const created = await send('znode.create', { path, data: data.value, mode, acl: null });
    if (!created.ok) return created;
    printResult(formatOf(options), {
      human: created.value.path,
      isUserData: true,
      json: { path: created.value.path, mode },
    });
    return ok(null);
  });
}

async function set(
  path: string,
  text: string | undefined,
  options: DataOptions & VersionOptions,
): Promise<void> {
  const data = text === undefined && options.file === undefined ? fail(noData) : readData(text, options);
  if (!data.ok) {
    reportFailure(data.error, formatOf(options));
    return;
  }
  await write(options, async ({ send }) => {
    const response = await send('znode.set', { path, data: data.value, version: options.version });
    if (!response.ok) return response;
    const { version } = response.value.stat;
    printResult(formatOf(options), {
      human: `${path} has version ${version}.`,
      isUserData: true,
      json: response.value,
    });
    return ok(null);
  });
}

const removeHelp = `
A recursive delete is not atomic; Ctrl-C cancels the rest. Znodes created or modified after the preview
are kept, along with their ancestors, and the exit code is then 1.

Examples:
  $ muster rm -v 3 /config
  $ muster rm -r /jobs
  $ muster rm -r /jobs --confirm 3f9c0a12b7de-4294967338`;

async function remove(
  path: string,
  options: VersionOptions & DeleteSubtreeOptions & { readonly recursive?: true },
): Promise<void> {
  if (options.recursive) {
    const writes = options.confirm !== undefined && !options.dryRun;
    return withTree(options, (client) => deleteSubtree(client, path, options), { writes });
  }
  if (options.dryRun || options.confirm !== undefined || !options.backup) {
    const failure = usageFailure('--dry-run, --confirm and --no-backup require --recursive.', 'Add -r.');
    return reportFailure(failure, formatOf(options));
  }
  await write(options, async ({ send }) => {
    const response = await send('znode.delete', { path, version: options.version });
    if (!response.ok) return response;
    printResult(formatOf(options), { human: `Deleted ${path}.`, isUserData: true, json: { path } });
    return ok(null);
  });
}

const noData = usageFailure('No value was specified.', 'Pass it as an argument or with --file.');

function readData(text: string | undefined, { file }: DataOptions): Result<EncodedBytes, CliFailure> {
  if (text !== undefined && file !== undefined) {
    return fail(usageFailure('The value was specified twice.', 'Use either an argument or --file.'));
  }
  if (file === undefined) return ok(encode(Buffer.from(text ?? '')));
  try {
    return ok(encode(readBytes(file === '-' ? standardInput : file, 64 * 1024 * 1024)));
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
  'Create it in the console of `muster connect`, whose session stays open.',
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
