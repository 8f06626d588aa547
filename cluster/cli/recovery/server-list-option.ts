/** The value of `recover --server-list`: the servers that will receive a recovered data directory. */
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { parseProperties } from '#base/properties.ts';
import { publishedList } from '#base/published-list.ts';
import { parseServerSetting } from '#base/server-setting.ts';
import { previewText } from '#base/text-format.ts';

/** ZooKeeper names a dynamic file after the version of its list. The file is expected beside the copy of `zoo.cfg`. */
function readSettings(path: string): ReadonlyMap<string, string> {
  let text: string;
  try {
    // A comment may be in any encoding.
    text = previewText(readFileSync(path));
  } catch (error) {
    throw new InvalidArgumentError(`Cannot read ${path} (${(error as NodeJS.ErrnoException).code}).`);
  }
  const settings = parseProperties(text);
  const version = /\.dynamic\.([\da-f]+)$/.exec(path)?.[1];
  if (version !== undefined) return new Map([...settings, ['version', version]]);
  const dynamic = settings.get('dynamicConfigFile');
  const next = dynamic === undefined ? path : join(dirname(path), basename(dynamic));
  return basename(next) === basename(path) ? settings : readSettings(next);
}

/** Takes a configuration file, or its server lines separated by commas, as `reconfig -members` does. */
export function parseServerList(value: string): string {
  const settings = /^server\.\d+=/.test(value)
    ? parseProperties(value.replaceAll(',', '\n'))
    : readSettings(value);
  const [malformed] = [...settings].find((it) => parseServerSetting(...it)?.isWellFormed === false) ?? [];
  if (malformed !== undefined)
    throw new InvalidArgumentError(`Expected ${malformed}=HOST:PORT:PORT[:ROLE][;[HOST:]PORT].`);
  if (!/^[\da-f]{1,13}$/.test(settings.get('version') ?? '0'))
    throw new InvalidArgumentError('Expected a hexadecimal version, such as version=100000000.');
  const list = publishedList(settings);
  if (list === '')
    throw new InvalidArgumentError('The file has no server line. For a standalone server, omit this option.');
  return list;
}
