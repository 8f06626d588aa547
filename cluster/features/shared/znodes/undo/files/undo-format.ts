/**
 * The format of an undo file: one JSON object per line.
 *
 *   {"format":"muster-undo","version":2,"cluster":["zk-1:2181"],"operation":"restore","path":"/app",…}
 *   {"path":"/app/a","change":"deleted","old":{"text":"on","version":3,"aversion":0,"sequence":0}}
 *   {"path":"/app/b","change":"created","value":{"digest":"…","version":0},"acl":{"version":0}}
 *   {"sending":"/app/b","parent":{"path":"/app","czxid":…,"childrenDeleted":0}}
 *   {"sent":["/app/a","/app/b"]}
 *   {"end":true,"zxid":4294967338}
 *
 * The header and the records are on disk before the first write. The other lines follow the writes, so a crash can
 * lose them. In a file without an end, every record may have been written.
 */

import { createHash } from 'node:crypto';
import { z } from 'zod';
import { type UndoSubject, undoSubject } from '#api/tree/write-impact.ts';
import { znodePath } from '#api/tree/znode.ts';
import { MalformedInput } from '#base/bytes.ts';
import { parseJson } from '#base/json.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { isSystemError } from '#control/jobs/file-errors.ts';
import { readLines, readRange } from '#engine/runtime/text-file.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { backupMessages } from '#i18n/messages/backup.en.ts';
import { bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import { undoHeaderKind } from '#migrations/home.ts';
import { migrate } from '#migrations/migrate.ts';

const knownZnode = z.object({ path: znodePath, czxid: z.number(), ctimeMs: z.number() });
export type KnownZnode = z.infer<typeof knownZnode>;

const undoHeader = undoSubject.extend({
  format: z.literal('muster-undo'),
  version: z.literal(2),
  /** The address of each server, with the chroot and any SSH destination. */
  cluster: z.array(z.string()),
  /** The name of the connection that saved the file. If these two are unknown, the file applies only at its addresses. */
  connection: z.string().nullable(),
  chroot: z.string().nullable(),
  /** The znodes by which the cluster is recognized. */
  knownZnodes: z.array(knownZnode),
  /** The values that the write puts below `to` are copies of those below `from`. */
  copies: z.object({ from: znodePath, to: znodePath }).optional(),
  /** The fingerprint of an imported file, by which a repetition of the import is recognized. */
  source: z.string().optional(),
  savedAtMs: z.number(),
  /** The last transaction before the write. */
  zxid: z.number(),
});
export type UndoHeader = z.infer<typeof undoHeader>;

/** The description that a write gives of itself. */
export type WriteSubject = UndoSubject &
  Pick<UndoHeader, 'copies' | 'source'> & { readonly isSingle?: boolean };

/** The entries have the syntax of `zkCli.sh`, and are absent for the open ACL. */
const aclEntries = z.array(z.string()).min(1).optional();

const undoRecord = z.strictObject({
  path: znodePath,
  change: z.enum(['created', 'changed', 'deleted']),
  isEphemeral: z.literal(true).optional(),
  /**
   * The znode before the write, which has data only if the write destroys the value. A bulk write omits this field
   * for a deleted znode that is unreadable or ephemeral.
   */
  old: z
    .strictObject({
      text: z.string().nullable().optional(),
      base64: z.string().optional(),
      acl: aclEntries,
      version: z.number(),
      aversion: z.number(),
      sequence: z.number(),
    })
    .optional(),
  /** The data version of a deleted znode that is unreadable. */
  version: z.number().optional(),
  /** The value and the ACL that the write leaves, by which a later change is recognized. */
  value: z.strictObject({ digest: z.string(), version: z.number() }).optional(),
  acl: z.strictObject({ entries: aclEntries, version: z.number() }).optional(),
});
export type UndoRecord = z.infer<typeof undoRecord>;

/**
 * The parent of the first znode that a transaction creates, just before that transaction. If it has lost too few
 * children since, the transaction was not applied.
 */
const parentState = z.strictObject({ path: z.string(), czxid: z.number(), childrenDeleted: z.number() });
export type ParentState = z.infer<typeof parentState>;

const undoLine = z.union([
  undoRecord,
  /** Precedes a transaction that creates the znodes of the records up to this path. */
  z.strictObject({ sending: z.string(), parent: parentState.optional() }),
  z.strictObject({ sent: z.array(z.string()) }),
  /** `zxid` is the last transaction after the write, or null if the connection was lost. */
  z.strictObject({ end: z.literal(true), zxid: z.number().nullable() }),
]);
export type UndoLine = z.infer<typeof undoLine> | UndoHeader;

/** The header has a few paths, which are far shorter in practice. */
const headerBytesMax = 64 * 1024;
/** A line can hold a value of 16 MiB with every byte escaped. */
const lineLengthMax = 96 * 1024 * 1024;

/** Returns the digest of a znode's data. Null data differs from empty data. */
export function digestOf(data: Uint8Array | null): string {
  return data === null ? 'null' : createHash('sha256').update(data).digest('base64').slice(0, 22);
}

export const connectionOf = ({ connection, cluster }: UndoHeader): string => connection ?? cluster.join(',');

export function readHeader(file: string): Result<UndoHeader, DisplayText> {
  try {
    const [text = ''] = readRange(file, 0, headerBytesMax).toString().split('\n', 1);
    return ok(parseHeader(text));
  } catch (failure) {
    if (!isSystemError(failure) && !(failure instanceof MalformedInput)) throw failure;
    return fail(errorText(failure));
  }
}

/**
 * Parses the lines that `isWanted` selects. A crash can leave the last line incomplete. Throws `MalformedInput` and
 * system errors.
 */
export async function readUndoLines(
  file: string,
  take: (line: UndoLine) => void,
  isWanted: (text: string) => boolean = () => true,
): Promise<void> {
  let damaged: MalformedInput | null = null;
  await readLines(file, { lineLengthMax, unpackedBytesMax: 0 }, (text, number) => {
    if (damaged !== null) throw damaged;
    if (!isWanted(text)) return;
    const line = number === 1 ? parseHeader(text) : parseLine(text);
    if (line !== null) take(line);
    else if (/^\{"[se]/.test(text) || text.length < 3) damaged = damagedAt(number);
    else throw damagedAt(number);
  });
}

/** Throws `MalformedInput`. */
function parseHeader(text: string): UndoHeader {
  const migrated = migrate(undoHeaderKind, parseJson(text));
  if (!migrated.ok) throw new MalformedInput(migrated.error.problem);
  const header = undoHeader.safeParse(migrated.value);
  if (header.success) return header.data;
  throw damagedAt(1);
}

function parseLine(text: string): UndoLine | null {
  try {
    return undoLine.safeParse(JSON.parse(text)).data ?? null;
  } catch (failure) {
    if (failure instanceof SyntaxError) return null;
    throw failure;
  }
}

function damagedAt(line: number): MalformedInput {
  return new MalformedInput(backupMessages.atLine({ line, problem: bulkWriteMessages.notUndoLine }));
}
