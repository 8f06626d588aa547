/** `find`: searches a subtree by path, value, type, owner and time of change. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import {
  hitsListedMax,
  type SearchRequest,
  searchRequest,
  type TreeOperationOutcome,
  type TreeOperationView,
} from '#api/tree/tree-operations.ts';
import { isValidPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type { TextEncoding } from '#base/text-encodings.ts';
import { resolveBackup } from '../recovery/check-backups.ts';
import {
  type FileOptions,
  hasPointInTime,
  noRemoteHistory,
  resolvePoint,
  withFileOptions,
} from '../shared/file-options.ts';
import { parseSession } from '../shared/ids.ts';
import { parseEncoding, parseSince } from '../shared/option-values.ts';
import {
  exitCodes,
  formatOf,
  printError,
  printResult,
  reportFailure,
  toCliFailure,
} from '../shared/outcome.ts';
import {
  finishTreeJob,
  type TreeOptions,
  terminalReporter,
  withTree,
  withTreeOptions,
} from '../shared/tree-job.ts';
import { unreadableLines, warningLines } from '../shared/tree-text.ts';
import { muster } from '../shared/wording.ts';

interface FindOptions extends TreeOptions, FileOptions {
  readonly since?: number;
  readonly olderThan?: number;
  readonly in: SearchRequest['where'];
  readonly regex?: true;
  readonly matchCase?: true;
  readonly encoding?: TextEncoding;
  readonly type?: SearchRequest['kinds'];
  readonly owner?: string;
  readonly backup?: string;
}

type Matches = Pick<TreeOperationView, 'found' | 'hits'>;
type SearchOutcome = Extract<TreeOperationOutcome, { readonly kind: 'search' }>;

const deletionsNote = () =>
  `Deletions and ACL changes appear only in a transaction log: use \`${muster()} log\`, with --dir for the files of a remote server.`;

const help = () => `
A percent-encoded name matches as stored and decoded, and is printed as stored.
--since and --older-than compare the mtime, which a change of children does not affect. --since lists the
newest first.
${deletionsNote()}
Exit code 1 if a part of the tree could not be read, or if more than ${hitsListedMax} znodes match.

Examples:
  $ ${muster()} find / --since 5m
  $ ${muster()} find /locks --older-than 7d
  $ ${muster()} find /config db-old --in value --connection staging
  $ ${muster()} find / --type ephemeral --dir zk1.tar.gz`;

export function addFindCommand(program: Command): void {
  withFileOptions(withTreeOptions(program.command('find')), { hasPast: true })
    .description('search a subtree by path, value, type, owner or time of change')
    .argument('<path>', 'absolute path')
    .argument('[text]', 'text that the path or the value contains', '')
    .option(
      '--since <duration|time>',
      'only znodes that were created or set since then, such as 5m',
      parseSince,
    )
    .option(
      '--older-than <duration|time>',
      'only znodes that were last set before then, such as 30d',
      parseSince,
    )
    .addOption(
      new Option('--in <part>', 'where to look for the text')
        .choices(searchRequest.shape.where.options)
        .default('anywhere'),
    )
    .option('--regex', 'the text is a JavaScript regular expression')
    .option('--match-case', 'distinguish upper and lower case')
    .option('--encoding <name>', 'also search the values in this encoding, such as gbk', parseEncoding)
    .option(
      '--type <types>',
      'only these types, separated by commas: persistent, ephemeral, container, ttl',
      parseTypes,
    )
    .option('--owner <session>', 'only the ephemeral znodes of this session', parseSession)
    .option('--backup <backup>', 'search this backup instead of the live tree')
    .addHelpText('after', help())
    .action(find);
}

async function find(path: string, text: string, options: FindOptions, command: Command): Promise<void> {
  const from = {
    backup: options.backup === undefined ? null : resolveBackup(options.backup),
    upTo: null,
  };
  const request: SearchRequest = {
    from,
    path,
    text,
    where: options.in,
    syntax: options.regex ? 'pattern' : 'text',
    matchCase: options.matchCase === true,
    encoding: options.encoding,
    kinds: options.type ?? [],
    owner: options.owner ?? null,
    sinceMs: options.since,
    olderThanMs: options.olderThan,
  };
  if ((options.since ?? 0) >= (options.olderThan ?? Number.POSITIVE_INFINITY))
    command.error('no znode can match, because --since must be further in the past than --older-than');
  if (!isValidPath(path)) command.error(`"${path}" is not an absolute znode path`);
  if (options.dir !== undefined) return findInFiles(request, options);
  if (options.connection !== undefined) {
    if (from.backup !== null || hasPointInTime(options))
      return reportFailure(noRemoteHistory, formatOf(options));
    if (request.kinds.some((kind) => kind === 'container' || kind === 'ttl'))
      command.error(
        'a remote server reports container and TTL znodes as persistent; search its files with --dir',
      );
  }
  await withTree(options, async (client) => {
    const point = await resolvePoint(client, options);
    if (!point.ok) return point;
    const started = await client.send('tree.search', { ...request, from: { ...from, upTo: point.value } });
    if (!started.ok) return started;
    const outcome = await finishTreeJob(client, started, 'search');
    if (!outcome.ok) return outcome;
    const matches = await client.send('tree.progress', { ...started.value, after: 0 });
    if (!matches.ok) return matches;
    printMatches(matches.value, outcome.value, options);
    return ok(null);
  });
}

async function findInFiles(request: SearchRequest, options: FindOptions): Promise<void> {
  const { searchLoadedTree } = await import('#features/shared/znodes/worker/tree-handlers.ts');
  const { withFiles } = await import('../shared/open-files.ts');
  await withFiles(options, async (files) => {
    const matches: Matches = { found: 0, hits: [] };
    const outcome = await searchLoadedTree(files.loaded, request, {
      ...terminalReporter(),
      found(count, hits) {
        matches.found = count;
        matches.hits.push(...hits);
      },
    });
    if (!outcome.ok) return fail(toCliFailure(outcome.error));
    printMatches(matches, outcome.value, options);
    return ok(null);
  });
}

/** Notes go to standard error, so that the output has one znode per line. */
function printMatches(
  { found, hits }: Matches,
  { kind: _, ...outcome }: SearchOutcome,
  options: FindOptions,
): void {
  const isByTime = options.since !== undefined;
  const znodes = hits.toSorted(
    (a, b) => (isByTime ? b.mtimeMs - a.mtimeMs : 0) || (a.path < b.path ? -1 : 1),
  );
  const lines = znodes.map(({ path, mtimeMs }) =>
    isByTime ? `${new Date(mtimeMs).toISOString()}  ${path}` : path,
  );
  printResult(formatOf(options), {
    human: lines.join('\n'),
    json: { ...outcome, found, znodes },
  });
  const omissions = [
    ...(found > hits.length
      ? [
          `Only the ${isByTime ? 'newest' : 'first'} ${hits.length} of ${found} matches are listed. Narrow the search.`,
        ]
      : []),
    ...unreadableLines(outcome.unreadable),
    ...warningLines(outcome.warnings),
  ];
  if (omissions.length > 0) process.exitCode = exitCodes.refused;
  const notes = [
    ...(found === 0 ? ['No znodes match.'] : []),
    ...omissions,
    ...(isByTime ? [deletionsNote()] : []),
  ];
  if (notes.length > 0 && !options.json) printError(notes.join('\n'));
}

function parseTypes(text: string): SearchRequest['kinds'] {
  const kinds = searchRequest.shape.kinds.safeParse(text.split(','));
  if (kinds.success) return kinds.data;
  throw new InvalidArgumentError('Expected persistent, ephemeral, container or ttl, separated by commas.');
}
