/** Decides from its name and first bytes whether a file is a server's data, may hide such data, or is unrelated. */

import { previewText } from '#base/text-format.ts';
import type { DisplayText } from '#i18n/message.ts';
import { copiesMessages as messages } from '#i18n/messages/copies.en.ts';
import { fileHeaderBytes } from '#zookeeper-files/format/txn-log.ts';
import { isLeftByPlan } from './collection.ts';
import { dataTypeOf } from './file-type.ts';

export type FileKind = 'snapshot' | 'log' | 'epoch' | 'myid' | 'configuration' | 'backup';

interface FileStart {
  readonly name: string;
  readonly head: Buffer;
}

const archiveName = /\.(?:tar|tgz|tbz2?|txz|zip|7z|rar)\b/i;
const unrelatedNames = [
  /\.(?:log|out|err|txt|cfg|jar|xml|properties|sock|pid|sh)\b/,
  /\.(?:jsonl?|md|html|env|lock|swp|jks|p12|pfx|der|keytab|hprof|jfr|pcap|journal|so|class|png|jpe?g|gif|ico|pdf|woff2?|ttf)$/i,
  /(?:lost\+found|myid|conf|keystore|truststore|\.DS_Store|Thumbs\.db)$/,
];
/** The start of gzip, zip and ZooKeeper's files as text: with replaced bytes, in UTF-16 or in Base64. */
const encodedStarts = ['\x1f', 'PK\x03\x04', 'ZKLG\0', 'ZKSN\0', 'H4sI', 'UEsDB', 'WktMR', 'WktTT'];

export const isArchiveName = (name: string): boolean => archiveName.test(splitName(name).file);

/** Such a file cannot hold transactions, so it does not matter whether it is readable. */
export function isUnrelated(name: string): boolean {
  const { file } = splitName(name);
  // macOS stores the attributes of a file under its name with this prefix.
  if (file.startsWith('._') || /[/:]\.git\//.test(name)) return true;
  return !archiveName.test(file) && unrelatedNames.some((pattern) => pattern.test(file));
}

/** For a file that is neither a data file nor a readable archive: why it may hold or stand for transactions, or null. */
export function unreadProblem({ name, head }: FileStart): DisplayText | null {
  const { file } = splitName(name);
  const type = dataTypeOf(head);
  if (isLeftByPlan(file) && /(?:log|snapshot)\.[\da-f]/.test(file) && !archiveName.test(file)) return null;
  if (type === 'log') return isPatchedLog(file) ? messages.patchedLog : messages.renamedLog;
  if (type === 'snapshot') return messages.renamedSnapshot;
  if (isUnrelated(name)) return null;
  const isArchive = archiveName.test(file);
  // The output of a failed `ssh` is usually named after its server.
  if (head.length === 0)
    return isArchive || /^(?!log\.).*(?:\d|\.gz$)/.test(file) ? messages.emptyArchive : null;
  const text = previewText(head);
  if (encodedStarts.some((start) => text.startsWith(start))) return messages.encodedArchive;
  if (!isText(text)) return messages.unknownFormat;
  return isArchive && !/\.(?:sha\d*(?:sum)?|md5|asc|log|err|txt)$/.test(file) ? messages.textArchive : null;
}

/** Text has no control characters below the bell. */
export const isText = (text: string): boolean => [...text].every((character) => character >= '\x07');

export function splitName(name: string): { readonly folder: string; readonly file: string } {
  const at = Math.max(name.lastIndexOf('/'), name.lastIndexOf(':'));
  return { folder: at === -1 ? '.' : name.slice(0, at), file: name.slice(at + 1) };
}

/** `zkTxnLogToolkit --recover` writes `log.N.fixed`, in which corrupt records have valid checksums. */
export const isPatchedLog = (name: string): boolean => name.endsWith('.fixed');

export function dataFileKind({ name, head }: FileStart): FileKind | null {
  const { file } = splitName(name);
  if (file === 'myid') return 'myid';
  if (file === 'zoo.cfg') return 'configuration';
  if (/^(current|accepted)Epoch(\.tmp)?$/.test(file)) return 'epoch';
  if (/^snapshot\.[\da-f]{1,14}(\.[\w.-]+)?$/.test(file)) return 'snapshot';
  if (!/^log\.[\da-f]{1,14}(\.[\w.-]+)?$/.test(file) || isPatchedLog(file)) return null;
  // `log.1` is also a name for a rotated text log.
  const isTextLog = head.length >= fileHeaderBytes && !head.includes(0) && head.includes('\n');
  return !name.includes('version-2') && (isTextLog || (head.length === 0 && file.length < 9)) ? null : 'log';
}
