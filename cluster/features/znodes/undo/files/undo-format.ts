/**
 * The format of an undo file: one JSON object per line.
 *
 *   {"format":"muster-undo","version":1,"cluster":["zk-1:2181"],"operation":"restore","path":"/app",…}
 *   {"path":"/app/a","change":"deleted","old":{"text":"on","version":3,"aversion":0,"sequence":0}}
 *   {"path":"/app/b","change":"created","value":{"digest":"…","version":0},"acl":{"version":0}}
 *   {"sent":["/app/a"]}
 *   {"end":true,"zxid":4294967338}
 *
 * The header and the records are on disk before the first write. The other lines follow the writes, so a crash can
 * lose them. In a file without an end, every record may have been written.
 */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { undoSubject } from '../../../../api/tree/write-impact.ts';
import { znodePath } from '../../../../api/tree/znode.ts';
import { MalformedInput } from '../../../../base/bytes.ts';
import { readLines } from '../../../../engine/runtime/text-file.ts';
import { backupMessages } from '../../../../i18n/messages/backup.en.ts';
import { bulkWriteMessages } from '../../../../i18n/messages/bulk-write.en.ts';

const undoHeader = undoSubject.extend({
  format: z.literal('muster-undo'),
  version: z.literal(1),
  /** One key for each server, which includes the chroot and any SSH destination. */
  cluster: z.array(z.string()),
  savedAtMs: z.number(),
  /** The last transaction before the write. */
  zxid: z.number(),
});
export type UndoHeader = z.infer<typeof undoHeader>;

/** As `zkCli.sh` writes them. Absent for the open ACL. */
const aclEntries = z.array(z.string()).min(1).optional();

const undoRecord = z.strictObject({
  path: znodePath,
  change: z.enum(['created', 'changed', 'deleted']),
  /** The znode before the write. It has data, as in an export, only if the write destroys the value. */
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
  /** The value and the ACL that the write leaves, by which a later change is recognized. Absent if it sets none. */
  value: z.strictObject({ digest: z.string(), version: z.number() }).optional(),
  acl: z.strictObject({ entries: aclEntries, version: z.number() }).optional(),
});
export type UndoRecord = z.infer<typeof undoRecord>;

const undoLine = z.union([
  undoRecord,
  z.strictObject({ sent: z.array(z.string()) }),
  /** `zxid` is the last transaction after the write, or null if the connection was lost. */
  z.strictObject({ end: z.literal(true), zxid: z.number().nullable() }),
  undoHeader,
]);
export type UndoLine = z.infer<typeof undoLine>;

/** A value of 16 MiB with every byte escaped. */
const lineLengthMax = 96 * 1024 * 1024;

/** Null data differs from empty data. */
export function digestOf(data: Uint8Array | null): string {
  return data === null ? 'null' : createHash('sha256').update(data).digest('base64').slice(0, 22);
}

/** Throws `MalformedInput`. */
export function parseHeader(text: string): UndoHeader {
  const line = parseLine(text);
  if (line === null || !('format' in line)) throw damagedAt(1);
  return line;
}

/** Throws `MalformedInput` and system errors. A crash can leave the last line incomplete. */
export async function readUndoLines(file: string, take: (line: UndoLine) => void): Promise<void> {
  let damaged: MalformedInput | null = null;
  await readLines(file, { lineLengthMax, unpackedBytesMax: 0 }, (text, number) => {
    if (damaged !== null) throw damaged;
    const line = parseLine(text);
    if (line !== null) take(line);
    else if (/^\{"[se]/.test(text) || text.length < 3) damaged = damagedAt(number);
    else throw damagedAt(number);
  });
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
