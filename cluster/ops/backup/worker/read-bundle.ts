/** Reads a text file as a subtree: a Muster export (`bundle.ts`) or zkui properties (`zkui-lines.ts`). */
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
  /** Original path of the subtree. */
  readonly path: string;
  /** Null if the file specifies every field of every znode. */
  readonly told: ToldParts | null;
}

/** Throws `MalformedInput` with the line number. */
export async function readBundle(file: string): Promise<ReadBundle> {
  const found: { reader?: BundleReader | ZkuiReader } = {};
  const lastLine = await readLines(file, { lineLengthMax, unpackedBytesMax }, (line, at) => {
    found.reader ??= line.trimStart().startsWith('{') ? new BundleReader() : new ZkuiReader();
    found.reader.take(line, at);
  });
  if (found.reader === undefined) throw new MalformedInput(backupMessages.fileIsEmpty);
  return found.reader.finish(lastLine);
}
