/** `du`: the largest subtrees, values and child lists, compared with `jute.maxbuffer`. */
import { isAbsolute, resolve } from 'node:path';
import type { Command } from 'commander';
import { type Measurement, type TreeUsage, usageQuery } from '#api/tree/tree-usage.ts';
import { clientFrameBytesMax, usageEntriesMax } from '#base/limits.ts';
import { fail, ok } from '#base/result.ts';
import type { LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import { resolveBackup } from '../recovery/check-backups.ts';
import {
  type FileOptions,
  hasPointInTime,
  noRemoteHistory,
  resolvePoint,
  withFileOptions,
} from '../shared/file-options.ts';
import { integerParser } from '../shared/option-values.ts';
import {
  exitCodes,
  formatOf,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import {
  finishTreeJob,
  showProgress,
  type TreeOptions,
  terminalReporter,
  withTree,
  withTreeOptions,
} from '../shared/tree-job.ts';
import { muster } from '../shared/wording.ts';
import { usageText } from './usage-text.ts';

interface UsageOptions extends TreeOptions, FileOptions {
  readonly backup?: string;
  readonly top: number;
  readonly depth?: number;
  readonly maxPacket?: number;
}

const help = () => `
A backup file, --dir and --connection need no running instance. Values are not fetched.
Exit code 1 if a part of the tree could not be read. Sizes above the limit do not change it.

Examples:
  $ ${muster()} du
  $ ${muster()} du /brokers --connection kafka --depth 1
  $ ${muster()} du --dir /var/lib/zookeeper --max-packet 4194304 --json`;

export function addUsageCommand(program: Command): void {
  const limitHelp = `the jute.maxbuffer to compare with (default: the local ensemble's, or ${clientFrameBytesMax})`;
  withFileOptions(withTreeOptions(program.command('du')), { hasPast: true })
    .description(
      'show the largest subtrees, values and child lists, and how close they are to jute.maxbuffer',
    )
    .argument('[path]', 'absolute path', '/')
    .option('--backup <backup>', 'read this backup or export file instead of the live tree')
    .option('--top <count>', 'entries in each list', integerParser({ min: 1, max: usageEntriesMax }), 10)
    .option(
      '--depth <levels>',
      'list only subtrees up to this depth below the path',
      integerParser({ min: 1 }),
    )
    .option('--max-packet <bytes>', limitHelp, integerParser({ min: 1 }))
    .addHelpText('after', help())
    .action(measure);
}

async function measure(path: string, options: UsageOptions): Promise<void> {
  const { dir, top, depth = null, maxPacket: limitBytes = null } = options;
  const backup = options.backup === undefined ? null : resolveBackup(options.backup);
  const format = formatOf(options);
  if (options.connection !== undefined && (backup !== null || hasPointInTime(options)))
    return reportFailure(noRemoteHistory, format);
  if (!usageQuery.shape.path.safeParse(path).success) {
    const advice = 'Specify an absolute znode path without a trailing slash. For a folder, use --dir.';
    return reportFailure(usageFailure(`"${path}" is not a znode path.`, advice), format);
  }
  if (dir !== undefined || (backup !== null && isAbsolute(backup) && !hasPointInTime(options))) {
    const { requestedLimit } = await import('#features/shared/znodes/usage-limit.ts');
    return measureFiles({ path, top, depth, limit: requestedLimit(limitBytes) }, options);
  }
  await withTree(options, async (client) => {
    const point = await resolvePoint(client, options);
    if (!point.ok) return point;
    const request = {
      kind: 'usage',
      from: { backup, upTo: point.value },
      path,
      top,
      depth,
      limitBytes,
    } as const;
    const measured = await finishTreeJob(client, await client.send('tree.read', request), 'usage');
    if (!measured.ok) return measured;
    const { kind: _, ...usage } = measured.value;
    printUsage(usage, options);
    return ok(null);
  });
}

/** Reads `--dir` or the `--backup` file in this process. */
async function measureFiles(measurement: Measurement, options: UsageOptions): Promise<void> {
  const { measureLoadedTree } = await import('#features/shared/znodes/worker/file-usage.ts');
  const { openFile } = await import('#features/shared/tree-files/worker/load-tree.ts');
  const { withFiles, withScanner } = await import('../shared/open-files.ts');
  const print = async (loaded: LoadedTree) => {
    const measured = await measureLoadedTree(loaded, measurement, terminalReporter());
    if (!measured.ok) return fail(toCliFailure(measured.error));
    printUsage(measured.value, options);
    return ok(null);
  };
  const { backup } = options;
  showProgress({ step: 'reading', done: 0, total: 0 });
  return backup === undefined
    ? withFiles(options, ({ loaded }) => print(loaded))
    : withScanner(options, async () => print(await openFile(resolve(backup), { hasApacheLimits: true })));
}

function printUsage(usage: TreeUsage, options: UsageOptions): void {
  printResult(formatOf(options), { human: usageText(usage), json: usage });
  if (usage.unreadable.count > 0 || usage.warnings !== undefined) process.exitCode = exitCodes.refused;
}
