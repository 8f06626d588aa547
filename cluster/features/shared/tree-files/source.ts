/** Schemas that tell a job which tree to read, and from which files. */
import { z } from 'zod';
import { decimalId } from '#api/bytes.ts';

export const serverDirectories = z.object({ data: z.string(), logs: z.string() });

/** The files from which the past of an ensemble is read. */
export const historySource = z.object({
  engine: z.enum(['raft', 'zookeeper']),
  /** The hexadecimal cluster ID. Null is that of the first directory. */
  cluster: z.string().nullable(),
  /** In order of preference. They include the retained files that the members have deleted. */
  directories: z.array(serverDirectories),
  /** Zxids that members have applied. */
  committed: z.array(z.number()),
  replacements: z.array(
    z.object({ kind: z.enum(['restore', 'recovery']), afterZxid: z.number(), atMs: z.number() }),
  ),
  backups: z.array(z.string()),
});
export type HistorySource = z.infer<typeof historySource>;

const sourceFields = {
  kind: z.literal('own'),
  /** Target zxid, or null for the state at `settled`. */
  upTo: decimalId.nullable(),
  /** With `upTo`: the backup to replay from, possibly of another ensemble. Null selects one automatically. */
  from: z.string().nullable(),
  /** With `upTo`: has the moments that the members' files and the backups no longer give. */
  history: historySource.optional(),
} as const;

const raftSource = z.object({
  ...sourceFields,
  engine: z.literal('raft'),
  /** Hexadecimal cluster ID. Index and term alone do not distinguish the logs of two ensembles. */
  cluster: z.string(),
  /** Data directories in order of preference. */
  directories: z.array(z.string()),
  /** The last entry known to be committed. Null if no member is running: the entire log is used. */
  settled: z.object({ index: z.number(), term: z.number() }).nullable(),
  /** Without a leader: the last transaction that any member is known to have applied. */
  seenZxid: z.number().optional(),
  /** Backup files, used for entries that the members have compacted. */
  backups: z.array(z.string()),
});
export type RaftSource = z.infer<typeof raftSource>;

const zooKeeperSource = z.object({
  ...sourceFields,
  engine: z.literal('zookeeper'),
  /** In order of preference. */
  servers: z.array(serverDirectories),
  /** The last zxid known to be committed. Null if no server is serving: the most recent log is used. */
  settled: z.number().nullable(),
  /** The last transaction that any server is known to have applied, or 0. */
  seenZxid: z.number(),
});
export type ZooKeeperSource = z.infer<typeof zooKeeperSource>;

/** Identifies the ensemble's current or past state, and the files to rebuild it from. */
export const ensembleSource = z.discriminatedUnion('engine', [raftSource, zooKeeperSource]);
export type EnsembleSource = z.infer<typeof ensembleSource>;

/** `file` is a backup, a text export or Apache ZooKeeper data. */
export const jobSource = z.discriminatedUnion('kind', [
  ensembleSource,
  z.object({
    kind: z.literal('file'),
    file: z.string(),
    /** Loads the tree for a local copy, whose protected znodes need this `user:password`. */
    credential: z.string().optional(),
  }),
]);
export type JobSource = z.infer<typeof jobSource>;
