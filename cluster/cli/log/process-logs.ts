/** `logs`: prints, searches and follows the members' process logs. */

import { setTimeout as delay } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import {
  type ProcessLogEntry,
  type ProcessLogLevel,
  type ProcessLogPage,
  type ProcessLogQuery,
  processLogLevels,
  processLogPageEntriesMax,
} from '#api/history/process-logs.ts';
import { ok, type Result } from '#base/result.ts';
import { parseMember } from '../member/members.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import { integerParser, parseSince } from '../shared/option-values.ts';
import { type CliFailure, printLine } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';

const followPeriodMs = 300;
const countMax = 100_000;

interface LogsOptions extends InstanceOptions {
  readonly follow?: true;
  readonly count: number;
  readonly level?: ProcessLogLevel;
  readonly search?: string;
  readonly since?: number;
}

export function addProcessLogsCommand(program: Command): void {
  withInstanceOptions(program.command('logs'))
    .description('print, search or follow the process logs of running and stopped members')
    .argument('[members...]', 'member ids (default: all)', (text, ids: number[] = []) => [
      ...ids,
      parseMember(text),
    ])
    .option('-f, --follow', 'print new entries until Ctrl-C; with --json, one object per batch')
    .option('-n, --count <count>', 'number of newest entries', integerParser({ min: 1, max: countMax }), 100)
    .addOption(new Option('--level <level>', 'minimum level').choices(processLogLevels))
    .option('--search <text>', 'only entries that contain this text, ignoring case')
    .option('--since <duration|time>', 'only entries newer than this, such as 5min', parseSince)
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} logs 2 --follow\n  $ ${muster()} logs --level warn --since 5min`,
    )
    .action((members: number[], options: LogsOptions) =>
      withInstance(options, (client) => printLogs(client, members, options)),
    );
}

async function printLogs(
  client: InstanceClient,
  members: number[],
  options: LogsOptions,
): Promise<Result<null, CliFailure>> {
  const filter: ProcessLogQuery = {
    members: members.length === 0 ? undefined : members,
    level: options.level,
    search: options.search,
    since: options.since,
  };
  const print = (entries: readonly ProcessLogEntry[]) =>
    printLine(options.json ? JSON.stringify({ ok: true, entries }) : entries.map(formatEntry).join('\n'));
  let page = await readNewest(client, filter, options.count);
  if (page.ok && !options.follow) {
    if (page.value.entries.length > 0 || options.json) print(page.value.entries);
    else process.stderr.write('No log entries match.\n');
    return ok(null);
  }
  // A closed pipe (`muster logs -f | head`) ends the command.
  let isClosed = false;
  process.stdout.once('error', () => {
    isClosed = true;
  });
  while (page.ok) {
    if (isClosed) return ok(null);
    const { entries, hasMore, newer: cursor } = page.value;
    if (entries.length > 0) print(entries);
    if (!hasMore) await delay(followPeriodMs);
    page = await client.send('processLog.read', { ...filter, direction: 'newer', cursor });
  }
  return page;
}

async function readNewest(
  { send }: InstanceClient,
  filter: ProcessLogQuery,
  count: number,
): Promise<Result<ProcessLogPage, CliFailure>> {
  let all: ProcessLogPage | undefined;
  do {
    const found: readonly ProcessLogEntry[] = all?.entries ?? [];
    const limit = Math.min(processLogPageEntriesMax, count - found.length);
    const page: Result<ProcessLogPage, CliFailure> = await send('processLog.read', {
      ...filter,
      cursor: all?.older,
      limit,
    });
    if (!page.ok) return page;
    all = { ...page.value, entries: [...page.value.entries, ...found], newer: (all ?? page.value).newer };
  } while (all.hasMore && all.entries.length < count);
  return ok(all);
}

/** Continuation lines are indented, so that they cannot be mistaken for entries. */
function formatEntry({ at, member, level, text }: ProcessLogEntry): string {
  return `${new Date(at).toISOString()} [${member}] ${level.toUpperCase().padEnd(5)} ${text.replaceAll('\n', '\n    ')}`;
}
