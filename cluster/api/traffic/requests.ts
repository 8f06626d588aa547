/** Schemas and commands for the record of the requests of a local ensemble. All times are wall-clock times. */
import { z } from 'zod';
import { operationNames } from '#base/request-kinds.ts';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { znodePath } from '../tree/znode.ts';
import { clientReference } from './clients.ts';

export const requestRowsMax = 2_000;

const operation = z.object({
  operation: z.enum(operationNames),
  /** In a row or a group with several paths, `*` stands for a number or an id, and `**` for any names. */
  path: z.string().nullable(),
  /** The request sets a watch. */
  watch: z.boolean(),
  /** `ok`, the type of a notification, an error such as `noNode`, or `noReply`, `refused` or `dropped`. */
  result: z.string(),
  /** The mode of a create or of a watch, or the scheme of a login. */
  detail: z.string().optional(),
});

const figures = {
  count: z.number(),
  /** The times of the first and of the last request. */
  atMs: z.number(),
  untilMs: z.number(),
  /** From the member's reading of a request to its reply: the mean and the longest. */
  durationMs: z.number(),
  durationMaxMs: z.number(),
  /** Sums, without the length of each packet. */
  requestBytes: z.number(),
  replyBytes: z.number(),
} as const;

/** One request, notification or event of a session. A row that is not `isListed` stands for `count` of them. */
export const requestRow = operation.extend({
  ...figures,
  /** Increases in the order in which the rows were recorded. It is 0 in a sum of dropped rows. */
  id: z.number(),
  isListed: z.boolean(),
  client: clientReference,
  /** The following three are null in a row that sums up the dropped rows of a client. */
  session: decimalId.nullable(),
  member: z.number().nullable(),
  address: z.string().nullable(),
  /** Why a connection was refused or has ended, or why a session has ended. */
  reason: displayText.optional(),
  xid: z.number().optional(),
  zxid: decimalId.optional(),
  /** The first operations of a `multi`, and the number of all. */
  parts: z.array(operation).readonly().optional(),
  partCount: z.number().optional(),
});
export type RequestRow = z.infer<typeof requestRow>;

/** A time in which requests may be neither listed nor counted. `toMs` is null while it lasts. */
export const requestGap = z.object({
  kind: z.enum(['memberExited', 'memberUnresponsive', 'unobserved']),
  member: z.number().nullable(),
  fromMs: z.number(),
  toMs: z.number().nullable(),
  text: displayText,
});
export type RequestGap = z.infer<typeof requestGap>;

export const requestFilter = z.object({
  /** A client's `id` after `#`, a session id, a pid, or a name or a part of one. */
  client: z.string().max(200).nullable().default(null),
  /** The root of a subtree, or a pattern from a group. */
  path: znodePath.nullable().default(null),
  operation: z.enum(operationNames).nullable().default(null),
  /** `failed` matches every failure. Case is ignored. */
  result: z.string().max(40).nullable().default(null),
  /** Includes the requests of Muster's console and its checks. A filter by `client` does so too. */
  withConsole: z.boolean().default(false),
});
export type RequestFilter = z.infer<typeof requestFilter>;

export const groupFields = ['client', 'path', 'operation', 'result'] as const;
export type GroupField = (typeof groupFields)[number];

/** A field by which the requests are not grouped is null. `watch` belongs to the operation. */
export const requestGroup = z.object({
  ...figures,
  client: clientReference.nullable(),
  path: z.string().nullable(),
  operation: z.enum(operationNames).nullable(),
  watch: z.boolean().nullable(),
  result: z.string().nullable(),
  failures: z.number(),
  /** The mean from the first request to the last. Null if less than a second lies between them. */
  perSecond: z.number().nullable(),
});
export type RequestGroup = z.infer<typeof requestGroup>;

/** The times are in milliseconds after the member has read the request, and null if they were not observed. */
export const writeTrace = z.object({
  write: requestRow,
  /** Empty on Apache ZooKeeper, and for a write that has failed. */
  members: z
    .array(
      z.object({
        member: z.number(),
        appendedMs: z.number().nullable(),
        storedMs: z.number().nullable(),
        /** When this member has learned of the commit. The earliest of these times is the commit itself. */
        committedMs: z.number().nullable(),
      }),
    )
    .readonly(),
  /** The first of the listed notifications, and the number of all listed ones. */
  deliveries: z
    .array(
      z.object({
        client: clientReference,
        member: z.number(),
        path: z.string(),
        event: z.string(),
        sentMs: z.number(),
      }),
    )
    .readonly(),
  deliveryCount: z.number(),
  /** What the trace cannot show. */
  notes: z.array(displayText).readonly(),
});
export type WriteTrace = z.infer<typeof writeTrace>;

const gaps = z.array(requestGap).readonly();
const rowCount = z.number().int().min(1).max(requestRowsMax).default(200);

export const requestCommands = {
  'request.list': {
    description: 'Lists the latest recorded requests, or those that follow a row.',
    access: 'read',
    input: requestFilter.extend({
      /** Returns the first rows with a higher id. Null returns the last rows. */
      after: z.number().nullable().default(null),
      /** Returns only rows with a lower id. */
      before: z.number().nullable().default(null),
      fromMs: z.number().nullable().default(null),
      toMs: z.number().nullable().default(null),
      count: rowCount,
    }),
    output: z.object({
      /** Ordered by time, the oldest first. */
      rows: z.array(requestRow).readonly(),
      /** More rows match: later ones if `after` was given, and otherwise earlier ones. */
      hasMore: z.boolean(),
      /** The `after` of a call that continues this one. */
      next: z.number(),
      /** The sums of dropped rows that did not fit into the response. The groups include them. */
      omittedSums: z.number(),
      gaps,
    }),
  },
  'request.groups': {
    description: 'Counts the recorded requests in groups, the largest first.',
    access: 'read',
    input: requestFilter.extend({
      by: z.array(z.enum(groupFields)).default([...groupFields]),
      count: rowCount,
    }),
    output: z.object({ groups: z.array(requestGroup).readonly(), total: z.number(), gaps }),
  },
  'request.trace': {
    description: 'Follows a listed write through the ensemble. It takes the id of a row, or a zxid.',
    access: 'read',
    input: z.union([z.object({ id: z.number() }), z.object({ zxid: decimalId })]),
    output: writeTrace,
  },
} as const;
