/** `log`: prints or searches a member's decoded log. */

import { type Command, Option } from 'commander';
import type { CommandInput } from '#api/commands.ts';
import { type EngineTerms, engineTerms } from '#api/engine/engine-terms.ts';
import { type EntryState, entryState, rejectionOf, withRejection } from '#api/history/entry-state.ts';
import {
  type LogEntryView,
  type LogFiles,
  type LogOperation,
  type LogPage,
  logOperation,
  logSearchResultsMax,
} from '#api/history/log.ts';
import { countIndexes } from '#api/history/log-ranges.ts';
import { hex, hexId } from '#base/ids.ts';
import { logPageEntriesMax } from '#base/limits.ts';
import { isValidPath } from '#base/path.ts';
import { ok, type Result } from '#base/result.ts';
import { parseMember } from '../member/members.ts';
import { type FileOptions, requireOption, withFileOptions } from '../shared/file-options.ts';
import { parseLogIndex, parseSession } from '../shared/ids.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import { parsePositiveInteger, parseSince } from '../shared/option-values.ts';
import { type CliFailure, formatOf, printResult } from '../shared/outcome.ts';
import { singleLine } from '../shared/request-text.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';

interface LogOptions extends InstanceOptions, FileOptions {
  readonly since?: number;
  readonly summary?: true;
  readonly operation?: LogOperation;
  readonly from?: number;
  readonly count: number;
  readonly path?: string;
  readonly recursive?: true;
  readonly session?: string;
  readonly term?: number;
  readonly rejected?: true;
}

const fileEntriesMax = 5_000;

const help = () => `
Examples:
  $ ${muster()} log 1 --from 1 --count 5
  $ ${muster()} log 1 --path /config --recursive
  $ ${muster()} log --dir /var/lib/zookeeper --path /config --recursive --operation delete
  $ ${muster()} log --dir zk1.tar.gz --summary --since 2026-03-01T14:00Z --before 2026-03-01T15:00Z`;

export function addLogCommand(program: Command): void {
  withFileOptions(withInstanceOptions(program.command('log')))
    .description('print or search the log of a member, or the transaction logs in files')
    .argument('[member]', 'member id; omit with --dir', parseMember)
    .option('--from <index>', 'first index or zxid (default: show the newest entries)', parseLogIndex)
    .option(
      '--count <count>',
      `number of entries, at most ${logPageEntriesMax}, or ${fileEntriesMax} with --dir`,
      parsePositiveInteger,
      20,
    )
    .option('--path <path>', 'only entries for this znode')
    .option('--recursive', 'include the descendants of --path')
    .option('--session <id>', 'only entries from this session', parseSession)
    .option('--epoch, --term <term>', 'only entries of this term, ballot or epoch', parsePositiveInteger)
    .option('--rejected', 'only rejected writes whose result is still retained')
    .addOption(
      new Option('--operation <name>', 'only entries with this operation').choices(logOperation.options),
    )
    .option('--since <duration|time>', 'with --dir: start this long ago or at this time', parseSince)
    .option('--summary', 'with --dir: show which paths, sessions and minutes fill the log')
    .addHelpText('after', help())
    .action(async (member: number | undefined, options: LogOptions, command: Command) => {
      requireOption(command, 'dir', ['since', 'summary']);
      if ((member === undefined) === (options.dir === undefined))
        command.error('specify either a member or --dir');
      if (options.path !== undefined && !isValidPath(options.path))
        command.error(`"${options.path}" is not an absolute znode path`);
      if (member === undefined) {
        const { from = null, since: sinceMs = null, count, summary: summarize = false } = options;
        if (count > fileEntriesMax) command.error(`--count must be at most ${fileEntriesMax}`);
        const { printLogFiles } = await import('./log-files.ts');
        return printLogFiles({ filter: filterOf(options), from, sinceMs, count, summarize }, options);
      }
      await withInstance(options, async ({ send }) => {
        const filter = filterOf(options);
        const page =
          filter === null
            ? await send('log.read', { member, from: options.from ?? null, count: options.count })
            : await search(send, { member, filter, from: options.from ?? null, count: options.count });
        if (!page.ok) return page;
        const view = await send('ensemble.read', {});
        if (!view.ok) return view;
        printResult(formatOf(options), {
          human:
            page.value.files === undefined
              ? pageText(page.value, engineTerms[view.value.engine])
              : transactionsText(page.value, page.value.files),
          json: { ...page.value },
        });
        return ok(null);
      });
    });
}

/** Returns null if no filter option is set. */
function filterOf({ path, recursive, session, term, rejected, operation }: LogOptions): Filter | null {
  const hasFilter = [path, session, term, rejected, operation].some((option) => option !== undefined);
  if (!hasFilter && recursive === undefined) return null;
  return {
    path: path ?? (recursive === true ? '/' : null),
    below: recursive === true,
    session: session ?? null,
    term: term ?? null,
    operations: operation === undefined ? [] : [operation],
    refused: rejected === true,
  };
}

type Filter = CommandInput<'log.search'>['filter'];

/**
 * Finds the newest matches, or the first ones starting at `from`. Uses bounded requests to avoid blocking the
 * member.
 */
async function search(
  send: InstanceClient['send'],
  query: {
    readonly member: number;
    readonly filter: Filter;
    readonly from: number | null;
    readonly count: number;
  },
): Promise<Result<LogPage, CliFailure>> {
  const { member, filter, count } = query;
  const direction = query.from === null ? 'older' : 'newer';
  const entries: LogEntryView[] = [];
  for (let from = query.from; ; ) {
    const remaining = Math.min(logSearchResultsMax, count - entries.length);
    const found = await send('log.search', {
      member,
      filter,
      from,
      direction,
      count: remaining,
      data: false,
    });
    if (!found.ok) return found;
    entries.push(...found.value.entries);
    from = found.value.next;
    if (from !== null && entries.length < count) continue;
    const { looked: _looked, next: _next, ...page } = found.value;
    return ok({ ...page, entries: entries.sort((a, b) => a.index - b.index) });
  }
}

function pageText(page: LogPage, { index, term, commit, committed }: EngineTerms): string {
  const rows = page.entries.flatMap((entry) => [entryRow(entry, page, committed), ...partRows(entry)]);
  return [
    table([
      [
        index,
        term,
        'zxid',
        'time (UTC)',
        'state',
        'operation',
        'path',
        'session',
        'bytes',
        ...clientHeading(page.entries),
      ],
      ...rows,
    ]),
    '',
    `Member ${page.member} has entries ${page.first} to ${page.last}; ${commit} ${index} ${page.commit}, applied ${index} ${page.applied}.`,
  ].join('\n');
}

function transactionsText({ member, first, last, applied, entries }: LogPage, files: LogFiles): string {
  const rows = entries.flatMap((entry) => {
    const [, , zxid = '', time = '', reached = '', ...rest] = entryRow(entry, { applied, commit: applied });
    const state = entry.problem !== undefined ? '-' : entry.index <= applied ? reached : 'logged';
    const parts = partRows(entry).map((row) => row.slice(1));
    return [[zxid, String(entry.term), time, state, ...rest], ...parts];
  });
  const total = countIndexes(files.ranges);
  return [
    table([
      [
        'zxid',
        'epoch',
        'time (UTC)',
        'state',
        'operation',
        'path',
        'session',
        'bytes',
        ...clientHeading(entries),
      ],
      ...rows,
    ]),
    '',
    total === 0
      ? `Member ${member} has no logged transactions.`
      : `The log files of member ${member} hold zxids ${hex(first)} to ${hex(last)}, ${total} in total.`,
    ...files.corrupt.map(
      ({ index, file, offset }) => `Corrupt record: ${file} at byte ${offset}, probably zxid ${hex(index)}.`,
    ),
  ].join('\n');
}

function entryRow(
  entry: LogEntryView,
  page: Pick<LogPage, 'applied' | 'commit'>,
  committed = 'committed',
): readonly string[] {
  const states: Record<EntryState, string> = {
    applied: 'applied',
    rejected: 'rejected',
    void: 'no effect',
    unknown: 'result unknown',
    committed,
    uncommitted: `not ${committed}`,
  };
  return [
    String(entry.index),
    String(entry.term),
    entry.zxid === null ? '-' : hexId(entry.zxid),
    entry.timeMs === null ? '-' : new Date(entry.timeMs).toISOString().slice(11, 23),
    states[entryState(entry, page)],
    withRejection(entry.operation, rejectionOf(entry)),
    singleLine(entry.path ?? '-'),
    entry.session === null ? '-' : hexId(entry.session),
    String(entry.sizeBytes),
    singleLine(entry.client ?? ''),
  ];
}

const clientHeading = (entries: readonly LogEntryView[]): readonly string[] =>
  entries.some(({ client }) => client !== undefined) ? ['client'] : [];

/** Rows for the operations of a `multi`. */
function partRows({ parts, result }: LogEntryView): readonly (readonly string[])[] {
  if (parts === null) return [];
  const { total, first } = parts;
  const row = (operation: string, path: string) => ['', '', '', '', '', `  ${operation}`, path, '', ''];
  const more = total - first.length;
  return [
    ...first.map(({ operation, path }, at) =>
      row(
        withRejection(
          operation,
          result?.kind === 'refused' && result.part === at ? rejectionOf({ result }) : undefined,
        ),
        path,
      ),
    ),
    ...(more > 0 ? [row('…', `and ${more} more; see \`${muster()} wal export\``)] : []),
  ];
}
