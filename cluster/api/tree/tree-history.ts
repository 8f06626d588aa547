/** Schemas and commands for the past of the tree. A moment is a zxid, and means the state after that transaction. */

import { z } from 'zod';
import { decimalId } from '../bytes.ts';
import { logLocator, logOperation } from '../history/log.ts';
import { clientReference } from '../traffic/clients.ts';
import { childrenListing, childTable, listingRequest, tableRowsMax, znodeLifetime } from './tree-listing.ts';
import { znodeAcl, znodePath, znodeValue } from './znode.ts';

export const changesListedMax = 500;
export const densityBuckets = 200;
export const marksListedMax = 200;

/** Selects the history of a finished drill run instead of the console's own. */
const ofRun = z.object({ run: z.string().max(200).optional() });

export const treeMoment = z.object({
  zxid: decimalId,
  /** The time of the last change up to it. Null if the history has no time for it. */
  atMs: z.number().nullable(),
});
export type TreeMoment = z.infer<typeof treeMoment>;

/** A place at which the history does not follow from the clients' writes. The time from `fromMs` to `toMs` is unknown. */
export const historyMark = z.object({
  kind: z.enum(['gap', 'restore', 'recovery']),
  /** The last moment before it and the first one after it. */
  after: decimalId,
  zxid: decimalId,
  fromMs: z.number(),
  toMs: z.number(),
});
export type HistoryMark = z.infer<typeof historyMark>;

export const historyOverview = z.object({
  /** The oldest and the newest moment that have been read. */
  first: treeMoment,
  last: treeMoment,
  /** Older files are still being read. */
  isReading: z.boolean(),
  /** The history begins with the creation of the ensemble. */
  isComplete: z.boolean(),
  /** The number of changes in equal parts of the time from `fromMs` to `toMs`. */
  fromMs: z.number(),
  toMs: z.number(),
  density: z.array(z.number()),
  marks: z.array(historyMark),
});
export type HistoryOverview = z.infer<typeof historyOverview>;

export const changeKinds = ['created', 'data', 'acl', 'deleted'] as const;
export type ChangeKind = (typeof changeKinds)[number];

/** The size of a value, and a short part of it around the first difference. `text` is null for binary data. */
const valueExcerpt = z.object({ sizeBytes: z.number(), text: z.string().nullable() });
export type ValueExcerpt = z.infer<typeof valueExcerpt>;

/** `part` orders the changes of one transaction. */
export const changePosition = z.object({ zxid: decimalId, part: z.number().int().min(0) });
export type ChangePosition = z.infer<typeof changePosition>;

/** As `before`, it selects the changes up to and including those of this transaction. */
export const changePositionAfter = (zxid: string): ChangePosition => ({ zxid, part: 2 ** 31 });

export const treeChange = changePosition.extend({
  kind: z.enum(changeKinds),
  path: z.string(),
  atMs: z.number(),
  /** The position in the Raft log. On ZooKeeper it is the zxid. */
  index: z.number(),
  /** The transaction, such as `multi` or `expireSession`. */
  operation: logOperation,
  /** Null for an operation of the servers, such as the deletion of a container. */
  session: decimalId.nullable(),
  /** The session's client, if Muster has seen its requests. */
  client: clientReference.optional(),
  /** The member that received the request, or 0. */
  origin: z.number(),
  isEphemeral: z.boolean(),
  /** The data version after the change, or before a deletion. */
  version: z.number(),
  /** Null if the znode did not exist. */
  before: valueExcerpt.nullable(),
  after: valueExcerpt.nullable(),
});
export type TreeChange = z.infer<typeof treeChange>;

export const changesRequest = ofRun.extend({
  path: znodePath,
  isRecursive: z.boolean(),
  kind: z.enum(changeKinds).optional(),
  /** A session id, or on a local ensemble a client as in `request.list`. */
  client: z.string().max(200).optional(),
  sessions: z.array(decimalId).optional(),
  /** Only the changes after this moment. */
  after: decimalId.optional(),
  /** Only the changes before this one. */
  before: changePosition.optional(),
  isOldestFirst: z.boolean().optional(),
  count: z.number().int().min(1).max(changesListedMax),
});
export type ChangesRequest = z.infer<typeof changesRequest>;

export const changesPage = z.object({
  changes: z.array(treeChange),
  /** The marks in the part that was searched. */
  marks: z.array(historyMark).max(marksListedMax),
  /** The newest moment of the history. */
  upTo: decimalId,
  /** The `before` of the next page. A page can be short or empty, because a search of older files takes time. */
  next: changePosition.nullable(),
});
export type ChangesPage = z.infer<typeof changesPage>;

/** Why a path is missing. The subtree was whole for the last time at `restorePoint`. */
export const znodeFate = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('deleted'),
    change: treeChange,
    restorePoint: decimalId,
    znodes: z.number(),
  }),
  z.object({ kind: z.literal('vanished'), mark: historyMark, restorePoint: decimalId }),
  z.object({ kind: z.literal('absent'), since: treeMoment, isComplete: z.boolean() }),
  z.object({ kind: z.literal('present') }),
]);
export type ZnodeFate = z.infer<typeof znodeFate>;

export const treeHistoryCommands = {
  'history.read': {
    description: 'Returns the reach of the tree’s history, its marks and the density of its changes.',
    access: 'read',
    timeoutMinutes: 10,
    /** `spanMs` limits the density to the latest time. */
    input: ofRun.extend({ spanMs: z.number().positive().nullable() }),
    output: historyOverview,
  },
  'history.locate': {
    description: 'Returns the moment at, or just before, a transaction or a time.',
    access: 'read',
    timeoutMinutes: 10,
    input: ofRun.extend({ at: logLocator, isInclusive: z.boolean() }),
    output: treeMoment,
  },
  'history.changes': {
    description: 'Lists the changes to a znode or a subtree, newest first.',
    access: 'read',
    timeoutMinutes: 10,
    input: changesRequest,
    output: changesPage,
  },
  'history.fate': {
    description: 'Says why a path is missing at a moment, or now.',
    access: 'read',
    timeoutMinutes: 10,
    input: ofRun.extend({ path: znodePath, at: decimalId.nullable() }),
    output: znodeFate,
  },
  'history.znode': {
    description: 'Returns a znode at a moment, or now; null if it did not exist.',
    access: 'read',
    timeoutMinutes: 10,
    input: ofRun.extend({ path: znodePath, at: decimalId.nullable() }),
    output: znodeValue.extend({ acl: z.array(znodeAcl), nature: znodeLifetime }).nullable(),
  },
  'history.send': {
    description: 'Runs a command that reads znodes, such as `znode.get`, on the tree of a moment.',
    access: 'read',
    timeoutMinutes: 10,
    input: ofRun.extend({ at: decimalId, name: z.string().max(100), input: z.unknown() }),
    output: z.unknown(),
  },
  'history.children': {
    description: 'Returns a page of children at a moment, with their differences from another moment.',
    access: 'read',
    timeoutMinutes: 10,
    input: listingRequest.extend({
      ...ofRun.shape,
      at: decimalId,
      against: z.union([decimalId, z.literal('now')]).nullable(),
    }),
    output: childrenListing,
  },
  'history.table': {
    description: 'Returns a page of children at a moment, with their values and their positions in a lock.',
    access: 'read',
    timeoutMinutes: 10,
    input: listingRequest
      .pick({ path: true, offset: true })
      .extend({ ...ofRun.shape, at: decimalId, limit: z.number().int().min(1).max(tableRowsMax) }),
    output: childTable,
  },
} as const;
