/**
 * Schemas for reading and searching a member's log. In a ZooKeeper transaction log, an index is a zxid and a
 * term is an epoch.
 *
 * Each `log.search` scans a bounded range and returns a cursor, so it never blocks the member and needs no
 * cancellation. For the history of one znode, use `{ path, below: false }` with `data`.
 */
import { z } from 'zod';
import { decimalId, encodedBytes } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { member } from '../member-id.ts';
import { znodePath } from '../tree/znode.ts';

/** The requests of clients that change or check znodes. */
export const znodeOperations = ['create', 'delete', 'setData', 'setAcl', 'check', 'multi'] as const;

/**
 * `noop` starts a leader's term; `unknown` marks an entry that could not be decoded. In a transaction log,
 * `error` is a failed request and `corrupt` an unreadable record.
 */
export const logOperation = z.enum([
  'noop',
  'membership',
  'createSession',
  'attachSession',
  'closeSession',
  'expireSession',
  'describeEnsemble',
  'deleteContainer',
  'restore',
  ...znodeOperations,
  'unknown',
  'error',
  'corrupt',
]);
export type LogOperation = z.infer<typeof logOperation>;

/** Fields shared by a single write and a part of a `multi`. */
const writeView = {
  /** Null unless the operation is a create. */
  mode: z
    .enum([
      'persistent',
      'ephemeral',
      'persistentSequential',
      'ephemeralSequential',
      'container',
      'ttl',
      'ttlSequential',
    ])
    .nullable(),
  /** The expected znode version; null if any version matches or none applies. */
  version: z.number().nullable(),
} as const;

/** The result of applying an entry. Members retain it only for entries that they applied recently. */
export const logResult = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('done') }),
  /** `path` includes the assigned sequence number. */
  z.object({ kind: z.literal('created'), path: z.string() }),
  /** `error` is a ZooKeeper error such as `noNode`; `part` is the 0-based index in a `multi`. */
  z.object({ kind: z.literal('refused'), error: z.string(), part: z.number().nullable() }),
  /** Ignored as a duplicate, or because it came from a former leader or an earlier process. */
  z.object({ kind: z.literal('void') }),
]);
export type LogResult = z.infer<typeof logResult>;

export const logEntryView = z.object({
  index: z.number(),
  term: z.number(),
  kind: z.enum(['command', 'noop', 'membership']),
  operation: logOperation,
  session: decimalId.nullable(),
  /** The name of the session's client, if Muster has observed it. */
  client: displayText.optional(),
  /** For a `multi`, the path of its first part. */
  path: z.string().nullable(),
  /** Set only for a `multi`. The list may be truncated. */
  parts: z
    .object({
      total: z.number(),
      first: z.array(z.object({ operation: logOperation, path: z.string(), ...writeView })),
    })
    .nullable(),
  ...writeView,
  /** The actual or prospective zxid; null for entries that consume none. */
  zxid: decimalId.nullable(),
  sizeBytes: z.number(),
  /** Member ids; set only for membership entries. */
  membership: z
    .object({
      voters: z.array(z.number()),
      outgoing: z.array(z.number()),
      learners: z.array(z.number()),
      cause: z.enum(['founded', 'changed', 'recovered']),
    })
    .nullable(),
  /** The proposer's wall-clock time; null unless a client requested the entry. */
  timeMs: z.number().nullable(),
  /** The member that received the client's request, if any. */
  origin: z.number().nullable(),
  /** Null if the entry is not applied or its result is no longer retained. */
  result: logResult.nullable(),
  /** The position of a transaction log record. The zxid of a corrupt record is inferred from its predecessor. */
  location: z.object({ file: z.string(), offset: z.number() }).optional(),
  /** Why the record is corrupt. */
  problem: displayText.optional(),
});
export type LogEntryView = z.infer<typeof logEntryView>;

/** Inclusive. */
const indexRange = z.object({ from: z.number(), to: z.number() });
export type IndexRange = z.infer<typeof indexRange>;

/** The content of a server's transaction log files. Absent for a Raft log, which has no gaps. */
const logFiles = z.object({
  /** The logged zxids in ascending order. Each epoch starts a new range. */
  ranges: z.array(indexRange),
  /** The zxids in the names of the snapshot files. */
  snapshots: z.array(z.number()),
  /** The first corrupt records. */
  corrupt: z.array(z.object({ index: z.number(), file: z.string(), offset: z.number() })),
});
export type LogFiles = z.infer<typeof logFiles>;

/** Consecutive entries of one member, with its log indexes at the time of the read. */
export const logPage = z.object({
  member: z.number(),
  first: z.number(),
  last: z.number(),
  commit: z.number(),
  applied: z.number(),
  files: logFiles.optional(),
  entries: z.array(logEntryView),
});
export type LogPage = z.infer<typeof logPage>;

export const logSearchResultsMax = 500;

/** An entry must match all conditions. */
export const logFilter = z.object({
  /** Also matches the parts of a `multi`. */
  path: znodePath.nullable().default(null),
  /** Includes descendants of `path`. */
  below: z.boolean().default(false),
  session: decimalId.nullable().default(null),
  term: z.number().int().positive().nullable().default(null),
  /** Empty matches all. Also matches the parts of a `multi`. */
  operations: z.array(logOperation).max(logOperation.options.length).default([]),
  /** Matches only entries whose retained result is a rejection. */
  refused: z.boolean().default(false),
});
export type LogFilter = z.infer<typeof logFilter>;

export const logSearch = z.object({
  /** Null selects the leader, or else the member with the highest applied index. */
  member: member.nullable().default(null),
  filter: logFilter,
  /** The first index to scan; null starts at the newest or oldest entry, according to `direction`. */
  from: z.number().int().min(1).nullable().default(null),
  direction: z.enum(['older', 'newer']).default('older'),
  count: z.number().int().min(1).max(logSearchResultsMax).default(100),
  /** Includes the data that each entry wrote to `filter.path` itself. */
  data: z.boolean().default(false),
});
export type LogSearch = z.infer<typeof logSearch>;

export const writtenData = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('given'), data: encodedBytes }),
  /** `acl`: not world-readable. `gone`: the ACL is no longer known. `size`: too large to send. */
  z.object({ kind: z.literal('withheld'), why: z.enum(['acl', 'gone', 'size']) }),
]);
export type WrittenData = z.infer<typeof writtenData>;

/** One page of search results, in scan order. */
export const logSearchResult = z.object({
  member: z.number(),
  /** The member's current log indexes. */
  first: z.number(),
  last: z.number(),
  commit: z.number(),
  applied: z.number(),
  files: logFiles.optional(),
  entries: z.array(logEntryView.extend({ written: writtenData.nullable() })),
  /** The number of entries scanned. */
  looked: z.number(),
  /** `from` for the next page; null at the end of the log. */
  next: z.number().nullable(),
});
export type LogSearchResult = z.infer<typeof logSearchResult>;

/** Locates a transaction, or the first entry proposed at or after a time. */
export const logLocator = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('zxid'), zxid: decimalId }),
  z.object({ kind: z.literal('time'), timeMs: z.number().nonnegative() }),
]);
export type LogLocator = z.infer<typeof logLocator>;
