/** `requests`: prints, follows, groups and traces the recorded requests of a local ensemble. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { type GroupField, groupFields, type RequestFilter, requestRowsMax } from '#api/traffic/requests.ts';
import { isValidPath } from '#base/path.ts';
import { type OperationName, operationNames } from '#base/request-kinds.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { integerParser, parsePositiveInteger, parseSince, parseZxid } from '../shared/option-values.ts';
import { muster } from '../shared/wording.ts';
import { followRows } from './follow.ts';
import { printGroups } from './groups.ts';
import { printRows } from './rows.ts';
import { printTrace, type TracedWrite } from './trace.ts';

const defaultCounts = { rows: 50, groups: 200 };
const rowsMax = 100_000;

interface RequestOptions extends InstanceOptions {
  readonly follow?: true;
  readonly count?: number;
  readonly client?: string;
  readonly path?: string;
  readonly operation?: OperationName;
  readonly result?: string;
  readonly failed?: true;
  readonly withConsole?: true;
  readonly since?: number;
  readonly until?: number;
  readonly group?: true | readonly GroupField[];
  readonly trace?: TracedWrite;
}

const help = () => `
Only a running local ensemble or drill has this record. A row marked "counted" stands for several requests, and a line
marked "gap" for a time in which requests may be missing.

Examples:
  $ ${muster()} requests --group
  $ ${muster()} requests --failed --since 5min
  $ ${muster()} requests --follow --client orders.py --path /config
  $ ${muster()} requests --group operation,result
  $ ${muster()} requests --trace 42`;

export function addRequestsCommand(program: Command): void {
  const filters = ['client', 'path', 'operation', 'result', 'failed', 'withConsole'];
  withInstanceOptions(program.command('requests'))
    .description('print, follow, group or trace the requests of the clients')
    .addOption(
      new Option('-f, --follow', 'print new rows until Ctrl-C; with --json, one object per line').conflicts(
        'until',
      ),
    )
    .option(
      '-n, --count <count>',
      `number of newest rows (default: ${defaultCounts.rows}) or of largest groups (default: ${defaultCounts.groups})`,
      integerParser({ min: 1, max: rowsMax }),
    )
    .option('--client <client>', 'only this client: a name or a part of one, a pid or a session id')
    .option('--path <path>', 'only this subtree, or a pattern that --group has printed', parsePath)
    .option('--operation <name>', 'only this operation, such as getData or notification', parseOperation)
    .option('--result <name>', 'only this result, such as NoNode')
    .addOption(new Option('--failed', 'only requests that have failed').conflicts('result'))
    .option('--since <duration|time>', 'only rows newer than this, such as 5min', parseSince)
    .option('--until <duration|time>', 'only rows older than this', parseSince)
    .option('--with-console', "include the requests of Muster's console and commands")
    .addOption(
      new Option('--group [fields]', `count all requests by some of ${groupFields.join(',')} (default: all)`)
        .argParser(parseFields)
        .conflicts(['follow', 'since', 'until']),
    )
    .addOption(
      new Option('--trace <id>', 'follow one write through the ensemble: the id of its row, or its 0x zxid')
        .argParser(parseWrite)
        .conflicts(['follow', 'count', 'since', 'until', 'group', ...filters]),
    )
    .addOption(new Option('--connection <name>').hideHelp().argParser(refuseConnection))
    .addHelpText('after', help())
    .action(run);
}

function run(options: RequestOptions, command: Command): Promise<void> {
  const { group, trace, count, since: fromMs = null, until: toMs = null } = options;
  if (fromMs !== null && toMs !== null && fromMs > toMs) command.error('--since is later than --until');
  if (group !== undefined && count !== undefined && count > requestRowsMax)
    command.error(`--count must be at most ${requestRowsMax} with --group`);
  const filter: RequestFilter = {
    client: options.client ?? null,
    path: options.path ?? null,
    operation: options.operation ?? null,
    result: options.failed ? 'failed' : (options.result ?? null),
    withConsole: options.withConsole === true,
  };
  return withInstance(options, (client) => {
    if (trace !== undefined) return printTrace(client, trace, options);
    if (group !== undefined) {
      const by = [...(group === true ? groupFields : group)];
      return printGroups(client, { ...filter, by, count: count ?? defaultCounts.groups }, options);
    }
    const query = { ...filter, fromMs, toMs, count: count ?? defaultCounts.rows };
    return (options.follow ? followRows : printRows)(client, query, options);
  });
}

function parsePath(text: string): string {
  const path = text.replace(/(?<=.)\/$/, '');
  if (isValidPath(path)) return path;
  throw new InvalidArgumentError('Expected an absolute znode path.');
}

function parseOperation(text: string): OperationName {
  const name = operationNames.find((it) => it.toLowerCase() === text.toLowerCase());
  if (name !== undefined) return name;
  throw new InvalidArgumentError(`Expected one of ${operationNames.join(', ')}.`);
}

function parseFields(text: string): readonly GroupField[] {
  const names = new Set(text.split(',').map((name) => name.trim()));
  const fields = groupFields.filter((field) => names.has(field));
  if (fields.length === names.size) return fields;
  throw new InvalidArgumentError(`Expected some of ${groupFields.join(',')}, separated by commas.`);
}

const parseWrite = (text: string): TracedWrite =>
  /^0x/i.test(text) ? { zxid: parseZxid(text) } : { id: parsePositiveInteger(text) };

function refuseConnection(): never {
  throw new InvalidArgumentError(
    `Muster does not proxy a remote cluster, so it sees none of its requests. \`${muster()} session list --rates --connection NAME\` shows what the servers report. To see the requests of an application, point it at \`${muster()} up\`.`,
  );
}
