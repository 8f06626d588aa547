/** `log`: prints or searches a member's decoded Raft log. */
import { type Command, InvalidArgumentError } from 'commander';
import type { CommandInput } from '../api/commands.ts';
import { type LogEntryView, type LogPage, logFoundMax } from '../api/log.ts';
import { logPageEntriesMax } from '../base/limits.ts';
import { ok, type Result } from '../base/result.ts';
import { parseMember } from './members.ts';
import { type CliFailure, formatOf, printResult } from './outcome.ts';
import { type Reached, type ReachOptions, withInstance, withReachOptions } from './reach.ts';
import { hexSession, parseSession } from './session-id.ts';
import { table } from './table.ts';

interface LogOptions extends ReachOptions {
  readonly from?: number;
  readonly count: number;
  readonly path?: string;
  readonly below?: true;
  readonly session?: string;
  readonly term?: number;
  readonly refused?: true;
}

export function addLogCommand(program: Command): void {
  withReachOptions(program.command('log'))
    .description('print or search the Raft log of a member')
    .argument('<member>', 'member id', parseMember)
    .option('--from <index>', 'first index (default: show the newest entries)', parseNumber)
    .option('--count <count>', `number of entries, at most ${logPageEntriesMax}`, parseNumber, 20)
    .option('--path <path>', 'only entries for this znode')
    .option('--below', 'include the descendants of --path')
    .option('--session <id>', 'only entries from this session', parseSession)
    .option('--term <term>', 'only entries of this term', parseNumber)
    .option('--refused', 'only entries rejected when applied, if their result is still retained')
    .addHelpText(
      'after',
      '\nExamples:\n  $ muster log 1 --from 1 --count 5\n  $ muster log 1 --path /config --below',
    )
    .action(async (member: number, options: LogOptions) => {
      await withInstance(options, async ({ ask }) => {
        const filter = filterOf(options);
        const page =
          filter === null
            ? await ask('log.read', { member, from: options.from ?? null, count: options.count })
            : await search(ask, { member, filter, from: options.from ?? null, count: options.count });
        if (!page.ok) return page;
        printResult(formatOf(options), {
          human: describe(page.value),
          isUserData: true,
          json: { ...page.value },
        });
        return ok(null);
      });
    });
}

/** Returns null if no filter option is set. */
function filterOf({ path, below, session, term, refused }: LogOptions): Filter | null {
  const isAsked = [path, session, term, refused].some((wish) => wish !== undefined);
  if (!isAsked && below === undefined) return null;
  return {
    path: path ?? (below === true ? '/' : null),
    below: below === true,
    session: session ?? null,
    term: term ?? null,
    operations: [],
    refused: refused === true,
  };
}

type Filter = CommandInput<'log.search'>['filter'];

/**
 * Finds the newest matches, or the first ones starting at `from`. Uses bounded requests to avoid blocking the
 * member.
 */
async function search(
  ask: Reached['ask'],
  wish: {
    readonly member: number;
    readonly filter: Filter;
    readonly from: number | null;
    readonly count: number;
  },
): Promise<Result<LogPage, CliFailure>> {
  const { member, filter, count } = wish;
  const direction = wish.from === null ? 'older' : 'newer';
  const entries: LogEntryView[] = [];
  for (let from = wish.from; ; ) {
    const left = Math.min(logFoundMax, count - entries.length);
    const found = await ask('log.search', { member, filter, from, direction, count: left, data: false });
    if (!found.ok) return found;
    entries.push(...found.value.entries);
    from = found.value.next;
    if (from !== null && entries.length < count) continue;
    const { first, last, commit, applied } = found.value;
    return ok({ member, first, last, commit, applied, entries: entries.sort((a, b) => a.index - b.index) });
  }
}

function describe(page: LogPage): string {
  const rows = page.entries.flatMap((entry) => [entryRow(entry, page), ...partRows(entry)]);
  return [
    table([
      ['index', 'term', 'zxid', 'time (UTC)', 'state', 'operation', 'path', 'session', 'bytes'],
      ...rows,
    ]),
    '',
    `Member ${page.member} has entries ${page.first} to ${page.last}; commit index ${page.commit}, applied index ${page.applied}.`,
  ].join('\n');
}

function entryRow(entry: LogEntryView, page: LogPage): readonly string[] {
  return [
    String(entry.index),
    String(entry.term),
    entry.zxid === null ? '-' : `0x${BigInt(entry.zxid).toString(16)}`,
    entry.timeMs === null ? '-' : new Date(entry.timeMs).toISOString().slice(11, 23),
    entry.index <= page.applied ? 'applied' : entry.index <= page.commit ? 'committed' : 'not committed',
    entry.operation,
    entry.path ?? '-',
    entry.session === null ? '-' : hexSession(entry.session),
    String(entry.sizeBytes),
  ];
}

/** Rows for the operations of a `multi`. */
function partRows({ parts }: LogEntryView): readonly (readonly string[])[] {
  if (parts === null) return [];
  const { total, first } = parts;
  const row = (operation: string, path: string) => ['', '', '', '', '', `  ${operation}`, path, '', ''];
  const more = total - first.length;
  return [
    ...first.map(({ operation, path }) => row(operation, path)),
    ...(more > 0 ? [row('…', `and ${more} more; see \`muster wal export\``)] : []),
  ];
}

function parseNumber(text: string): number {
  if (/^[1-9][0-9]{0,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a positive integer.');
}
