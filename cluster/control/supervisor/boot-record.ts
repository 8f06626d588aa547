/**
 * Stores a member's last reported boot count outside its data directory. A directory with a lower count is an
 * outdated copy, such as a file backup, and may lack votes and acknowledged entries.
 */

import { rmSync } from 'node:fs';
import { z } from 'zod';
import { lastTransaction } from '#api/history/log-ranges.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import { bootRecordKind } from '#migrations/data-folder.ts';
import { keepInvalidFile, warnAboutFile } from './file-warnings.ts';
import { readJson } from './read-json.ts';
import { storedText } from './write-json.ts';

/** The highest commit index that a member reported, with the index and decimal zxid of its last applied entry. */
const reportedCommit = z.object({ commit: z.number(), applied: z.number(), zxid: z.string() });
export type ReportedCommit = z.infer<typeof reportedCommit>;

const bootRecord = z.object({
  /** Hexadecimal, as members report it. */
  incarnation: z.string(),
  life: z.number().int().positive(),
  /** Outlives the data directory, so that a recovery plan can count what was lost with it. */
  committed: reportedCommit.optional(),
  /** The highest zxid of an applied transaction. A new leader reports the start of its epoch, which is none. */
  seenZxid: z.number().optional(),
});
type BootRecord = z.infer<typeof bootRecord>;
const bootFile = { ...bootRecordKind, schema: bootRecord };

/** Best effort: without the record, an outdated copy goes undetected. */
export function saveBootRecord(file: string, report: BootRecord & Partial<ReportedCommit>): void {
  const { incarnation, life } = report;
  const { committed: stored, seenZxid: seenBefore = 0 } = readBootRecord(file, incarnation) ?? {};
  const reported = reportedCommit.safeParse(report).data;
  const committed = (reported?.commit ?? 0) > (stored?.commit ?? 0) ? reported : stored;
  const seenZxid = lastTransaction([seenBefore, Number(reported?.zxid ?? 0)]);
  try {
    const previous = readJson(file, bootFile);
    if (!previous.ok) keepInvalidFile(file, previous.error);
    replaceFile(file, storedText(bootFile, { incarnation, life, committed, seenZxid }));
  } catch {
    // A full or read-only disk, or a file that `readBootRecord` has reported, must not stop the member here.
  }
}

export function deleteBootRecord(file: string): void {
  rmSync(file, { force: true });
}

/** Returns 0 if nothing is recorded for this incarnation. */
export function recordedBootCount(file: string, incarnation: number): number {
  return readBootRecord(file, incarnation.toString(16))?.life ?? 0;
}

/** The last transaction that the member is known to have applied, or 0. */
export function recordedZxid(file: string, incarnation: number): number {
  const record = readBootRecord(file, incarnation.toString(16));
  return lastTransaction([record?.seenZxid ?? 0, Number(record?.committed?.zxid ?? 0)]);
}

export function readBootRecord(file: string, incarnation: string): BootRecord | null {
  const read = readJson(file, bootFile);
  if (!read.ok) warnAboutFile(supervisorMessages.bootRecordUnreadable({ reason: read.error.what }));
  return read.ok && read.value?.incarnation === incarnation ? read.value : null;
}
