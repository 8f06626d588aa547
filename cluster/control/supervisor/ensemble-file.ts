/** The format of `ensemble.json`: configuration, members and any membership change in progress. */

import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { engineName } from '#api/engine/engine-schemas.ts';
import { autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { announcedAddress, ensembleChange, memberEndpoints } from '#api/ensemble/changes.ts';
import { membershipStatus } from '#api/ensemble/membership.ts';
import { ensembleSettings } from '#api/ensemble/settings.ts';
import { member } from '#api/member-id.ts';
import { localizeProblem } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { memberTiming } from '#engine/member/protocol/member-messages.ts';
import { id48 } from '#engine/member/protocol/member-operations.ts';
import { restoreMessages } from '#i18n/envelope.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';

const port = z.number().int().min(1).max(65_535);

const memberRecord = z.object({
  id: member,
  clientPort: port,
  peerPort: port,
  /** 0 means not yet allocated, as in files of older versions. */
  adminPort: z.number().int().min(0).max(65_535).default(0),
  announced: announcedAddress.optional(),
  /** The expected incarnation, generated before the data directory is created. */
  incarnation: id48,
  /** The last known status. The membership in the Raft log is authoritative. */
  membership: membershipStatus,
});
export type MemberRecord = z.infer<typeof memberRecord>;

/** A removed incarnation, whose data directory must never rejoin. */
const tombstone = z.object({
  member,
  incarnation: id48,
  why: z.enum(['removed', 'replaced', 'recovered']),
  /** Wall-clock time. */
  atMs: z.number(),
  /** Null if the directory was missing or was left in place. */
  archive: z.string().nullable(),
  /** The former ports, if known. */
  endpoints: z.object({ clientPort: port, peerPort: port }).optional(),
});
export type Tombstone = z.infer<typeof tombstone>;

/** A membership change, with the additional state needed to resume it after a crash. */
const changeRecord = ensembleChange.extend({
  /** The incarnation to remove, if any. */
  oldIncarnation: id48.nullable(),
  /** The incarnation to add, if any. */
  newIncarnation: id48.nullable(),
  promote: z.boolean(),
  /** The new member's required ports; null picks free ones. */
  endpoints: memberEndpoints.nullable().default(null),
});
export type ChangeRecord = z.infer<typeof changeRecord>;

const ensembleRecord = z.object({
  format: z.literal(2),
  /**
   * `creating` until all initial data directories exist. Nothing is acknowledged before then, so an
   * interrupted bootstrap can start over.
   */
  state: z.enum(['creating', 'created']),
  name: z.string().min(1),
  /** Absent means Raft. */
  engine: engineName.optional(),
  clusterId: id48,
  /** The shared secret for peer authentication. Only the owner can read this file. */
  secret: z.string().regex(/^[0-9a-f]{64}$/),
  timing: memberTiming,
  settings: ensembleSettings,
  clientPortBase: z.number().int().min(0).max(65_535),
  members: z.array(memberRecord).min(1),
  removed: z.array(tombstone),
  /**
   * The term of the last forced recovery, or 0. Clients may have seen its zxids, so a rebuild must start in a
   * later term.
   */
  recoveredTerm: z.number().int().nonnegative().default(0),
  change: changeRecord.nullable(),
  /** The enabled policies. */
  autopilot: z.array(autopilotPolicy).default([]),
  /** The `readOnlyWhenFull` policy changed a setting and must revert it when space is freed. */
  readOnlyUntilRoom: z.boolean().optional(),
  /** The ensemble holds a copy of another cluster's data, whose protected znodes need a login. */
  isCopy: z.literal(true).optional(),
});
export type EnsembleRecord = z.infer<typeof ensembleRecord>;

/** `olderFormat` predates storing the membership in the log. */
export interface UnreadableRecord {
  readonly kind: 'damaged' | 'olderFormat' | 'newerFormat';
  readonly problem: DisplayText;
}

export function readEnsembleFile(path: string): Result<EnsembleRecord, UnreadableRecord> {
  try {
    const content: unknown = restoreMessages(JSON.parse(readFileSync(path, 'utf8')));
    const header = z.object({ format: z.number() }).safeParse(content);
    if (header.success && header.data.format !== 2) {
      const kind = header.data.format < 2 ? 'olderFormat' : 'newerFormat';
      return fail({
        kind,
        problem: supervisorMessages.unsupportedFormat({ format: header.data.format }),
      });
    }
    const parsed = ensembleRecord.safeParse(content);
    return parsed.success
      ? ok(parsed.data)
      : fail({ kind: 'damaged', problem: localizeProblem(parsed.error) });
  } catch (failure) {
    return fail({ kind: 'damaged', problem: errorText(failure) });
  }
}
