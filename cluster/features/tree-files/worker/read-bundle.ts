/** Reads a text file as a subtree: a Muster export (`bundle.ts`) or zkui properties (`zkui-lines.ts`). */

import { MalformedInput } from '../../../base/bytes.ts';
import { readLines } from '../../../engine/runtime/text-file.ts';
import { backupMessages } from '../../../i18n/messages/backup.en.ts';
import { ImportedTree, type SizeCheck } from '../../../zookeeper-files/format/imported-tree.ts';
import { BundleReader, type ParsedBundle } from './bundle.ts';
import { ZkuiReader } from './zkui-lines.ts';

/** The data and the ACL of the largest znode, with every byte escaped. */
const lineLengthMax = 16 * 1024 * 1024;
const unpackedBytesMax = 64 * 1024 * 1024;

/** Throws `MalformedInput` with the line number. */
export async function readBundle(file: string, checkSize?: SizeCheck): Promise<ParsedBundle> {
  const imported = new ImportedTree(checkSize);
  const state: { reader?: BundleReader | ZkuiReader } = {};
  const lastLine = await readLines(file, { lineLengthMax, unpackedBytesMax }, (line, lineNumber) => {
    state.reader ??= line.trimStart().startsWith('{') ? new BundleReader(imported) : new ZkuiReader(imported);
    state.reader.readLine(line, lineNumber);
  });
  if (state.reader === undefined) throw new MalformedInput(backupMessages.fileIsEmpty);
  return state.reader.finish(lastLine);
}
