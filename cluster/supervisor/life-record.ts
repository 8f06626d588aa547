/**
 * Remembers, outside a member's data directory, how often it had been started when it was last seen at
 * work. A directory that counts fewer starts is an older copy of itself, from a backup say: it may lack
 * what the member voted and acknowledged since.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { z } from 'zod';

/** The highest commit index that a member reported, with the index and decimal zxid of its last applied entry. */
const reportedCommit = z.object({ commit: z.number(), applied: z.number(), zxid: z.string() });
export type ReportedCommit = z.infer<typeof reportedCommit>;

const lifeRecord = z.object({
  /** Hexadecimal, as members report it. */
  incarnation: z.string(),
  life: z.number().int().positive(),
  /** Outlives the data directory, so that a recovery plan can count what was lost with it. */
  committed: reportedCommit.optional(),
});
type LifeRecord = z.infer<typeof lifeRecord>;

/** Never fails: what is not on record is merely not noticed. */
export function recordLife(file: string, report: LifeRecord & Partial<ReportedCommit>): void {
  const { incarnation, life } = report;
  const [known, reported] = [readLife(file, incarnation)?.committed, reportedCommit.safeParse(report).data];
  const committed = (reported?.commit ?? 0) > (known?.commit ?? 0) ? reported : known;
  try {
    // Replaced by a rename: a full disk must not empty the previous record.
    writeFileSync(`${file}.new`, JSON.stringify({ incarnation, life, committed }), { mode: 0o600 });
    renameSync(`${file}.new`, file);
  } catch {
    // The disk is full or read-only; the member's own life does not depend on this.
  }
}

export function forgetLife(file: string): void {
  rmSync(file, { force: true });
}

/** How many lives of this incarnation were seen; 0 when nothing is known of it. */
export function livesSeen(file: string, incarnation: number): number {
  return readLife(file, incarnation.toString(16))?.life ?? 0;
}

export function readLife(file: string, incarnation: string): LifeRecord | null {
  try {
    const parsed = lifeRecord.safeParse(JSON.parse(readFileSync(file, 'utf8')));
    return parsed.success && parsed.data.incarnation === incarnation ? parsed.data : null;
  } catch {
    // Absent, or cut short by a power cut.
    return null;
  }
}
