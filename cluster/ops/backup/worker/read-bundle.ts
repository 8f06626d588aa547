/** Reads a part of a tree as text, line by line: a bundle (`bundle.ts`), or properties (`zkui-lines.ts`). */
import { MalformedInput } from '../../../base/bytes.ts';
import { backupMessages } from '../../../base/i18n/messages/backup.en.ts';
import { readLines } from '../../../node/text-file.ts';
import type { ForeignTree } from '../../../zk/apache-files/foreign-tree.ts';
import { BundleReader } from './bundle.ts';
import { type ToldParts, ZkuiReader } from './zkui-lines.ts';

/** The data and the ACL of the largest znode, with every byte escaped. */
const lineLengthMax = 16 * 1024 * 1024;
const unpackedBytesMax = 64 * 1024 * 1024;

export interface ReadBundle {
  readonly foreign: ForeignTree;
  /** Where its top was. */
  readonly path: string;
  /** Null: everything is told of every znode. */
  readonly told: ToldParts | null;
}

/** Throws `MalformedInput` that names the line. */
export async function readBundle(file: string): Promise<ReadBundle> {
  const found: { reader?: BundleReader | ZkuiReader } = {};
  const lastLine = await readLines(file, { lineLengthMax, unpackedBytesMax }, (line, at) => {
    found.reader ??= line.trimStart().startsWith('{') ? new BundleReader() : new ZkuiReader();
    found.reader.take(line, at);
  });
  if (found.reader === undefined) throw new MalformedInput(backupMessages.empty);
  return found.reader.finish(lastLine);
}
