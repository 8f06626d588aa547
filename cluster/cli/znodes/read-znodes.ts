/** `ls`, `get`, `stat` and `getacl`: reads znodes. */

import { type Command, Option } from 'commander';
import type { CommandOutput } from '#api/commands.ts';
import { formatAclEntry } from '#api/tree/acl.ts';
import type { ZnodeStat, ZnodeValue } from '#api/tree/znode.ts';
import { hexId } from '#base/ids.ts';
import { childrenPageMax } from '#base/limits.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { decodeText, type TextEncoding } from '#base/text-encodings.ts';
import {
  type FileOptions,
  hasPointInTime,
  noRemoteHistory,
  resolvePoint,
  withFileOptions,
} from '../shared/file-options.ts';
import type { InstanceClient } from '../shared/instance-client.ts';
import { type TargetOptions, withTarget, withTargetOptions } from '../shared/instance-connection.ts';
import { parseEncoding } from '../shared/option-values.ts';
import {
  type CliFailure,
  exitCodes,
  formatOf,
  printLine,
  printResult,
  reportFailure,
} from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';

type ReadOptions = TargetOptions & FileOptions;
type GetOptions = ReadOptions & { readonly encoding?: TextEncoding };
type Source = Pick<InstanceClient, 'send'>;

/** Maximum length of the hex dump of a binary value. */
const maxHexBytes = 256;

export function addReadCommands(program: Command): void {
  withFileOptions(withTargetOptions(program.command('ls')), { hasPast: true })
    .description('list the children of a znode, one per line')
    .argument('<path>', 'absolute path')
    .addHelpText(
      'after',
      `\nExamples:\n  $ ${muster()} ls /\n  $ ${muster()} ls /services --before 2026-03-01T14:05:00Z\n  $ ${muster()} ls /brokers --dir zk1.tar.gz --before 0x10000002a`,
    )
    .action(async (path: string, options: ReadOptions) => {
      await withSource(path, options, async (client) => {
        const names = await allChildren(client, path);
        if (!names.ok) return names;
        printResult(formatOf(options), {
          human: names.value.join('\n'),
          json: { path, total: names.value.length, children: names.value },
        });
        return ok(null);
      });
    });
  withFileOptions(withTargetOptions(program.command('get')), { hasPast: true })
    .description('print the data of a znode; raw bytes when redirected')
    .argument('<path>', 'absolute path')
    .addOption(
      new Option('--encoding <name>', 'convert the data from this encoding, such as gbk, to UTF-8')
        .argParser(parseEncoding)
        .conflicts('json'),
    )
    .addHelpText('after', `\nExample:\n  $ ${muster()} get /config > config.bin`)
    .action(async (path: string, options: GetOptions) => {
      await withSource(path, options, async ({ send }) => {
        const value = await send('znode.get', { path });
        return value.ok ? printValue(value.value, options) : value;
      });
    });
  withFileOptions(withTargetOptions(program.command('stat')), { hasPast: true })
    .description("print a znode's Stat")
    .argument('<path>', 'absolute path')
    .addHelpText('after', `\nExample:\n  $ ${muster()} stat /config --json | jq .stat.version`)
    .action(async (path: string, options: ReadOptions) => {
      await withSource(path, options, async ({ send }) => {
        const found = await send('znode.stat', { path });
        if (!found.ok) return found;
        printResult(formatOf(options), { human: statText(found.value.stat), json: found.value });
        return ok(null);
      });
    });

  withFileOptions(withTargetOptions(program.command('getacl')), { hasPast: true })
    .description("print a znode's ACL, one entry per line, in the form that setacl takes")
    .argument('<path>', 'absolute path')
    .addHelpText('after', `\nExample:\n  $ ${muster()} getacl /config --connection staging`)
    .action(async (path: string, options: ReadOptions) => {
      await withSource(path, options, async ({ send }) => {
        const found = await send('znode.acl', { path });
        if (!found.ok) return found;
        const human = found.value.acl.map(formatAclEntry).join('\n');
        printResult(formatOf(options), { human, json: found.value });
        return ok(null);
      });
    });
}

async function withSource(
  path: string,
  options: ReadOptions,
  action: (source: Source) => Promise<Result<null, CliFailure>>,
): Promise<void> {
  if (options.dir !== undefined)
    return (await import('../shared/open-files.ts')).withFiles(options, action, [path]);
  if (options.connection !== undefined && hasPointInTime(options))
    return reportFailure(noRemoteHistory, formatOf(options));
  return withTarget(options, async (client) => {
    const point = await resolvePoint(client, options);
    if (!point.ok) return point;
    return action(point.value === null ? client : pastSource(client, point.value));
  });
}

/** Sends the same reads to the tree of an earlier moment. */
function pastSource({ send }: Source, at: string): Source {
  return {
    async send(name, input) {
      const read = await send('history.send', { at, name, input });
      return read.ok ? ok(read.value as CommandOutput<typeof name>) : read;
    },
  };
}

/** Reads page by page, so the result is not atomic if the children change meanwhile. */
async function allChildren({ send }: Source, path: string): Promise<Result<readonly string[], CliFailure>> {
  const names: string[] = [];
  for (;;) {
    const page = await send('znode.children', {
      path,
      offset: names.length,
      limit: childrenPageMax,
      detail: 'names',
    });
    if (!page.ok) return page;
    names.push(...page.value.children.map(({ name }) => name));
    if (names.length >= page.value.total || page.value.children.length === 0) return ok(names);
  }
}

function printValue(value: ZnodeValue, options: GetOptions): Result<null, CliFailure> {
  const { encoding } = options;
  const stored = Buffer.from(value.data.base64, 'base64');
  const text = encoding === undefined ? undefined : decodeText(stored, encoding);
  if (text === null)
    return fail({
      exit: exitCodes.refused,
      code: 'invalidEncoding',
      what: `The value is not valid ${encoding}.`,
      meaning: '',
      todo: 'Choose another encoding, or omit --encoding to get the stored bytes.',
      facts: {},
    });
  const bytes = text === undefined ? stored : Buffer.from(text);
  if (options.json === true) printResult('json', { human: '', json: { ...value } });
  else if (process.stdout.isTTY && bytes.length > 0) printLine(displayValue(bytes));
  else process.stdout.write(bytes);
  return ok(null);
}

/** Returns printable UTF-8 as text and anything else as a hex dump. */
export function displayValue(bytes: Buffer): string {
  const text = decodeText(bytes, 'utf-8')?.replaceAll('\r\n', '\n');
  // The terminal would interpret control characters.
  if (text !== undefined && !/[^\P{Cc}\n\t]/u.test(text)) return text;
  const rows =
    bytes
      .subarray(0, maxHexBytes)
      .toString('hex')
      .match(/.{1,64}/g) ?? [];
  const more = bytes.length > maxHexBytes ? [`… ${bytes.length - maxHexBytes} more`] : [];
  return [
    `${bytes.length} bytes of binary data; redirect the output to save them, or use --encoding for text:`,
    ...rows,
    ...more,
  ].join('\n');
}

/** Uses the field names and order of zkCli. */
export function statText(stat: ZnodeStat): string {
  const lines: readonly (readonly [string, string | number])[] = [
    ['cZxid', hexId(stat.czxid)],
    ['ctime', new Date(stat.ctimeMs).toISOString()],
    ['mZxid', hexId(stat.mzxid)],
    ['mtime', new Date(stat.mtimeMs).toISOString()],
    ['pZxid', hexId(stat.pzxid)],
    ['cversion', stat.cversion],
    ['dataVersion', stat.version],
    ['aclVersion', stat.aversion],
    ['ephemeralOwner', hexId(stat.ephemeralOwner)],
    ['dataLength', stat.dataLength],
    ['numChildren', stat.numChildren],
  ];
  return lines.map(([name, value]) => `${name} = ${value}`).join('\n');
}
