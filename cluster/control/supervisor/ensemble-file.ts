/** The format of `ensemble.json`: configuration, members and any membership change in progress. */

import { z } from 'zod';
import { engineName } from '#api/engine/engine-schemas.ts';
import { autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { announcedAddress, ensembleChange, memberEndpoints } from '#api/ensemble/changes.ts';
import { membershipStatus } from '#api/ensemble/membership.ts';
import { ensembleSettings } from '#api/ensemble/settings.ts';
import { member } from '#api/member-id.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { memberTiming } from '#engine/member/protocol/member-messages.ts';
import { id48 } from '#engine/member/protocol/member-operations.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import { ensembleKind } from '#migrations/data-folder.ts';
import { readJson, type UnreadableFile } from './read-json.ts';
import { writeJson } from './write-json.ts';

const port = z.number().int().min(1).max(65_535);

const memberRecord = z.object({
  id: member,
  clientPort: port,
  peerPort: port,
  /** 0 means not yet allocated. */
  adminPort: z.number().int().min(0).max(65_535),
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
  endpoints: memberEndpoints.nullable(),
});
export type ChangeRecord = z.infer<typeof changeRecord>;

const ensembleRecord = z.object({
  /**
   * `creating` until all initial data directories exist. Nothing is acknowledged before then, so an
   * interrupted bootstrap can start over.
   */
  state: z.enum(['creating', 'created']),
  name: z.string().min(1),
  engine: engineName,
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
  recoveredTerm: z.number().int().nonnegative(),
  change: changeRecord.nullable(),
  /** The enabled policies. */
  autopilot: z.array(autopilotPolicy),
  /** The `readOnlyWhenFull` policy changed a setting and must revert it when space is freed. */
  readOnlyUntilRoom: z.boolean().optional(),
  /** The ensemble holds a copy of another cluster's data, whose protected znodes need a login. */
  isCopy: z.literal(true).optional(),
});
export type EnsembleRecord = z.infer<typeof ensembleRecord>;

export function readEnsembleFile(path: string): Result<EnsembleRecord, UnreadableFile> {
  const read = readJson(path, { ...ensembleKind, schema: ensembleRecord });
  if (!read.ok) return read;
  if (read.value !== null) return ok(read.value);
  const problem = supervisorMessages.missingFile;
  return fail({ kind: 'io', problem, what: serverMessages.unreadableFile({ file: path, problem }) });
}

/** Throws on I/O errors. */
export function writeEnsembleFile(path: string, record: EnsembleRecord): void {
  writeJson(path, ensembleKind, record);
}
