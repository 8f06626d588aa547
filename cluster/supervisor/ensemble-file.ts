/** `ensemble.json`: what an ensemble is, and which change of its members is under way. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { autopilotPolicy } from '../api/autopilot.ts';
import { announcedAddress, ensembleChange, memberPlace } from '../api/changes.ts';
import { member } from '../api/member-id.ts';
import { standing } from '../api/membership.ts';
import { ensembleSettings } from '../api/settings.ts';
import { restoreMessages } from '../base/i18n/envelope.ts';
import { errorText } from '../base/i18n/error.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { supervisorMessages } from '../base/i18n/messages/supervisor.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { memberTiming } from '../member/protocol/member-messages.ts';

const id48 = z
  .number()
  .int()
  .nonnegative()
  .max(2 ** 48 - 1);
const port = z.number().int().min(1).max(65_535);

const memberRecord = z.object({
  id: member,
  clientPort: port,
  peerPort: port,
  /** HTTP: commands and metrics. 0, as in a file of an older version: not planned yet. */
  adminPort: z.number().int().min(0).max(65_535).default(0),
  announced: announcedAddress.optional(),
  /** Which life of its data directory belongs here: drawn before the directory is made. */
  incarnation: id48,
  /** As far as the supervisor knows; what counts is the membership in the members' logs. */
  standing,
});
export type MemberRecord = z.infer<typeof memberRecord>;

/** A seat that was given up: its data directory must never take part again. */
const tombstone = z.object({
  member,
  incarnation: id48,
  why: z.enum(['removed', 'replaced', 'recovered']),
  /** Wall milliseconds. */
  atMs: z.number(),
  /** Where its directory was archived; null when there was none to archive, or it is where it was. */
  archive: z.string().nullable(),
  /** Where it was reached, if that is known. */
  place: z.object({ clientPort: port, peerPort: port }).optional(),
});
export type Tombstone = z.infer<typeof tombstone>;

/** A change of members as it must be known after a crash: what the console sees, and what only the next step needs. */
const changeRecord = ensembleChange.extend({
  /** The seat to be given up; null when there is none. */
  oldIncarnation: id48.nullable(),
  /** The seat to be taken; null when there is none. */
  newIncarnation: id48.nullable(),
  /** Whether the learner is to become a voter. */
  promote: z.boolean(),
  /** The ports that a new member must have; null: any that are free. */
  place: memberPlace.nullable().default(null),
});
export type ChangeRecord = z.infer<typeof changeRecord>;

const ensembleRecord = z.object({
  format: z.literal(2),
  /**
   * `creating` until every founder's directory exists. Nothing was acknowledged before that, so a
   * creation that broke off is simply begun again.
   */
  state: z.enum(['creating', 'created']),
  name: z.string().min(1),
  clusterId: id48,
  /** Members prove it to each other; the file is readable by its owner only. */
  secret: z.string().regex(/^[0-9a-f]{64}$/),
  timing: memberTiming,
  settings: ensembleSettings,
  clientPortBase: z.number().int().min(0).max(65_535),
  members: z.array(memberRecord).min(1),
  removed: z.array(tombstone),
  /**
   * A recovery went on in this term: clients may have seen zxids of it, and a new founding must begin above
   * them. 0: there was none.
   */
  recoveredTerm: z.number().int().nonnegative().default(0),
  change: changeRecord.nullable(),
  /** Policies that are on. */
  autopilot: z.array(autopilotPolicy).default([]),
  /** Of these, `readOnlyWhenFull` changed a setting that it has to put back. */
  readOnlyUntilRoom: z.boolean().optional(),
});
export type EnsembleRecord = z.infer<typeof ensembleRecord>;

/** `olderFormat`: of a version whose logs do not say who belongs to the ensemble. */
export interface UnreadableRecord {
  readonly kind: 'damaged' | 'olderFormat' | 'newerFormat';
  readonly problem: DisplayText;
}

/** The record in a file, or what is wrong with it. */
export function readEnsembleFile(path: string): Result<EnsembleRecord, UnreadableRecord> {
  try {
    const content: unknown = restoreMessages(JSON.parse(readFileSync(path, 'utf8')));
    const written = z.object({ format: z.number() }).safeParse(content);
    if (written.success && written.data.format !== 2) {
      const kind = written.data.format < 2 ? 'olderFormat' : 'newerFormat';
      return fail({
        kind,
        problem: supervisorMessages.formatAndThis({ format: written.data.format }),
      });
    }
    const parsed = ensembleRecord.safeParse(content);
    return parsed.success
      ? ok(parsed.data)
      : fail({ kind: 'damaged', problem: z.prettifyError(parsed.error) });
  } catch (failure) {
    return fail({ kind: 'damaged', problem: errorText(failure) });
  }
}
