/** `log`: a member's replicated log, decoded. */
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
    .argument('<member>', 'number of the member', parseMember)
    .option('--from <index>', 'first entry (default: the last ones)', parseNumber)
    .option('--count <count>', `entries, at most ${logPageEntriesMax}`, parseNumber, 20)
    .option('--path <path>', 'only entries about this znode')
    .option('--below', 'and about those below it')
    .option('--session <id>', 'only what this session asked for', parseSession)
    .option('--term <term>', 'only of this term', parseNumber)
    .option('--refused', 'only what was refused when it was applied, as far as that is remembered')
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

/** Null: all entries are wanted. */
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

/** The newest that fit, or the first ones from an index on: step by step, as no step holds a member up. */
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
    `Member ${page.member} holds entries ${page.first} to ${page.last}; committed to ${page.commit}, applied to ${page.applied}.`,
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

/** What a `multi` does, below it. */
function partRows({ parts }: LogEntryView): readonly (readonly string[])[] {
  if (parts === null) return [];
  const { total, first } = parts;
  const row = (operation: string, path: string) => ['', '', '', '', '', `  ${operation}`, path, '', ''];
  const more = total - first.length;
  return [
    ...first.map(({ operation, path }) => row(operation, path)),
    ...(more > 0 ? [row('…', `and ${more} more: muster wal export has them`)] : []),
  ];
}

function parseNumber(text: string): number {
  if (/^[1-9][0-9]{0,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It is a whole number from 1.');
}
