/** Bringing an ensemble back that lost its majority for good: what is left, what would be done, what came of it. */
import { z } from 'zod';
import { backupPlace } from './backups.ts';
import { decimalId } from './bytes.ts';
import { displayText } from './display-text.ts';
import { snapshotView } from './ensemble.ts';
import { logEntryView } from './log.ts';
import { member } from './member-id.ts';
import { membershipView, standing } from './membership.ts';

const logPoint = z.object({ index: z.number(), term: z.number() });

/** A data directory without its entries. */
export const directoryContent = z.object({
  /** Cluster and incarnation hexadecimal. */
  identity: z.object({ cluster: z.string(), member: z.number(), incarnation: z.string() }),
  /** How often it was started. */
  lives: z.number(),
  /** The newest term that it knows of. */
  term: z.number(),
  votedFor: z.number().nullable(),
  /** The first entry that is held. */
  first: z.number(),
  last: logPoint,
  /** The newest in the log, committed or not. `cause` null: a snapshot tells of it. */
  membership: membershipView.extend({
    index: z.number(),
    cause: z.enum(['founded', 'changed', 'recovered']).nullable(),
  }),
  /** Newest first. */
  snapshots: z.array(snapshotView.extend({ path: z.string() })),
  /** Not null: it lost something that it had promised to keep, up to here as far as that is known. */
  votingBound: z
    .discriminatedUnion('kind', [
      logPoint.extend({ kind: z.literal('point') }),
      z.object({ kind: z.literal('unknown') }),
    ])
    .nullable(),
  /** Why it keeps out of everything for good, or null. */
  fenced: displayText.nullable(),
  /** What the next start cuts off: a last write that was never acknowledged. */
  torn: z.object({ file: z.string(), offset: z.number(), bytes: z.number() }).nullable(),
  damage: z.array(
    z.object({
      file: z.string(),
      offset: z.number().nullable(),
      what: displayText,
      cure: z.enum(['secondCopy', 'olderSnapshot', 'snapshotCovers', 'peers']),
    }),
  ),
});
export type DirectoryContent = z.infer<typeof directoryContent>;

/** What is in the place of a member's data directory. */
export const surveyedDirectory = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('absent') }),
  z.object({ kind: z.literal('empty') }),
  z.object({
    kind: z.literal('unreadable'),
    error: z.object({
      code: z.string(),
      file: z.string(),
      offset: z.number().nullable(),
      what: displayText,
      meaning: displayText,
      todo: displayText,
    }),
  }),
  /** Another directory than the one that belongs here. */
  directoryContent.extend({ kind: z.literal('foreign') }),
  directoryContent.extend({
    kind: z.literal('readable'),
    /** The store at its last entry, committed or not; null: it cannot be rebuilt, and `problem` says why. */
    state: z
      .object({ zxid: decimalId, digest: z.string(), znodes: z.number(), sessions: z.number() })
      .nullable(),
    /** The last zxid of each of the latest terms in its log, oldest first. */
    termEnds: z.array(decimalId).optional(),
    problem: displayText.nullable(),
  }),
]);
export type SurveyedDirectory = z.infer<typeof surveyedDirectory>;

const surveyedMember = z.object({
  member,
  /** Of its data directory. */
  folder: z.string(),
  standing,
  recordedIncarnation: z.string(),
  /** Its process runs: the end of its log may be seen unfinished. */
  runs: z.boolean(),
  /** The directory was started less often than the member was seen at work. */
  olderCopy: z.boolean(),
  /** What lies there, whatever it is worth: neither tells how far its log goes. Null: nothing. */
  files: z.object({ sizeBytes: z.number(), changedAtMs: z.number() }).nullable(),
  directory: surveyedDirectory,
});

export type SurveyedMember = z.infer<typeof surveyedMember>;

export const recoverySurvey = z.object({
  /** The member whose log is furthest by term and index; null: no directory can be read. */
  recommended: member.nullable(),
  /** Members that can be started and are a majority: then nothing has to be recovered. Null: too few can. */
  majority: z.array(member).nullable(),
  members: z.array(surveyedMember),
});
export type RecoverySurvey = z.infer<typeof recoverySurvey>;

/** Entries of a range that are shown; the range counts all. */
export const recoveryEntriesMax = 1_000;

/** Entries, both ends included, with the last of them in log order. */
const entryRange = z.object({ from: z.number(), to: z.number(), entries: z.array(logEntryView) });

/** What has to be so before data may be given up. */
const precondition = z.object({
  kind: z.enum(['permanence', 'fence', 'backup']),
  /** `holds` already; `planned`: the recovery sees to it first; `yours`: who confirms the plan answers for it. */
  state: z.enum(['holds', 'planned', 'yours']),
  what: displayText,
});
export type RecoveryPrecondition = z.infer<typeof precondition>;

/** A forced recovery: one survivor's log becomes the ensemble's. */
export const recoveryPlan = z.object({
  /** Names exactly this plan: in another situation it is another one. */
  id: z.string(),
  survivor: member,
  preconditions: z.array(precondition),
  kept: z.object({ first: z.number(), last: logPoint, committedAtLeast: z.number() }),
  /** Entries that no majority is seen to hold, and that count as committed afterwards. */
  committed: entryRange.nullable(),
  /** Committed entries that the survivor lacks, by the members' last reports. */
  lostAtLeast: z.number().default(0),
  /** Entries that only others hold. */
  lost: z.array(entryRange.extend({ holder: z.string() })),
  /** Members whose directories cannot be read: what only they held is gone. */
  unseen: z.array(member),
  /** The entry that makes the survivor the only voter. */
  appended: logPoint,
  givenUp: z.array(member),
  /** Data directories, earlier ones included, that can never come back. */
  seatsGivenUp: z.number(),
  /** In English, for the command line; what they say is in the survey, in `unseen` and in `contradictions`. */
  warnings: z.array(displayText),
  /** Members that hold different entries of one term there: one of them is wrong. */
  contradictions: z.array(z.object({ members: z.array(member), index: z.number() })),
});
export type RecoveryPlan = z.infer<typeof recoveryPlan>;

/**
 * What only a person can know, and answers for: such as that no copy of a directory exists any more. Kept while the
 * instance runs, so that whoever looks next sees it as well.
 */
export const givenWord = z.object({
  /** What it is about, in the words of who asks: such as `gone 2 5f1c`, with the incarnation. */
  about: z.string().regex(/^[\w .:-]{1,100}$/),
  atMs: z.number(),
});
export type GivenWord = z.infer<typeof givenWord>;

/** Words that are kept; the oldest go first. */
export const givenWordsMax = 100;

const recoveryRefusal = z.object({
  code: z.string(),
  what: displayText,
  meaning: displayText,
  todo: displayText,
});
export type RecoveryRefusal = z.infer<typeof recoveryRefusal>;

/** What everyone holds, and what going on from one of them would mean. */
export const recoveryPreview = z.object({
  survey: recoverySurvey,
  /** Null: no survivor was named, or it is refused. */
  plan: recoveryPlan.nullable(),
  /** Everything that speaks against going on from the survivor that was named. */
  refusals: z.array(recoveryRefusal),
});
export type RecoveryPreview = z.infer<typeof recoveryPreview>;

export const recoveryOutcome = z.object({
  survivor: member,
  /** The survivor's directory as it was, relative to the data folder. */
  archive: z.string(),
  /** Members that were given up: each comes back by `member replace`. */
  lost: z.array(member),
  /** Zxids go on above it. */
  term: z.number(),
});
export type RecoveryOutcome = z.infer<typeof recoveryOutcome>;

/** A new founding from a backup, when every data directory is lost: what is asked for before it is planned. */
export const rebuildSource = z.object({
  backup: backupPlace,
  /**
   * `new`: zxids go on above everything that clients can have seen. `kept`: from the backup's own epoch, so that
   * clients that have seen more are refused. Only where a drill takes the guard `epochBump` away.
   */
  epoch: z.enum(['new', 'kept']).default('new'),
});
export type RebuildSource = z.infer<typeof rebuildSource>;

/** `plan`: what was looked at and confirmed. */
export const refoundRequest = rebuildSource.extend({ plan: z.string() });
export type RefoundRequest = z.infer<typeof refoundRequest>;

/** A new founding as it is planned, and as it was done. */
export const refounding = z.object({
  /** Names exactly this plan: in another situation, or from another backup, it is another one. */
  plan: z.string(),
  /** Everything up to this transaction is back, and nothing after it. */
  zxid: decimalId,
  znodes: z.number(),
  /** Zxids go on above it. */
  term: z.number(),
  preconditions: z.array(precondition),
  members: z.array(member),
  /** Members whose old directories, of no use any more, are moved to the archive. */
  archived: z.array(member),
});
export type Refounding = z.infer<typeof refounding>;
