/** The API for the members' process logs. `log.ts` covers the Raft log. */
import { z } from 'zod';
import { terminalKey } from '../ensemble/terminal.ts';
import { member } from '../member-id.ts';

/** Least severe first. */
export const processLogLevels = ['debug', 'info', 'warn', 'error'] as const;
export type ProcessLogLevel = (typeof processLogLevels)[number];

export const processLogPageEntriesMax = 1_000;
export const processLogSearchLengthMax = 200;

const processLogEntry = z.object({
  /** Unique, and stable across rotation. */
  id: z.string(),
  member: z.number(),
  /** Epoch milliseconds. A line without a timestamp has the time of a neighbouring line or of its file. */
  at: z.number(),
  level: z.enum(processLogLevels),
  /** May have several lines. Control characters are escaped. */
  text: z.string(),
});
export type ProcessLogEntry = z.infer<typeof processLogEntry>;

/** A byte offset in each file. Clients pass it back unchanged, with the same `members`. */
const cursor = z.record(z.string().max(100), z.number().int().min(0));

const processLogQuery = z.object({
  members: z.array(member).min(1).max(255).optional().describe('Default: all, including removed members.'),
  level: z.enum(processLogLevels).optional().describe('The minimum level.'),
  search: z
    .string()
    .max(processLogSearchLengthMax)
    .optional()
    .describe('A case-insensitive substring of the text.'),
  since: z.number().optional().describe('The earliest time, in epoch milliseconds.'),
  direction: z
    .enum(['older', 'newer'])
    .optional()
    .describe(
      'Without a cursor, `older` (the default) starts at the end, and `newer` at `since` or the beginning.',
    ),
  cursor: cursor.optional().describe('The `older` or `newer` value of a previous page.'),
  key: terminalKey.optional().describe('Required for the logs of a connection’s hosts.'),
  limit: z.number().int().min(1).max(processLogPageEntriesMax).optional(),
});
export type ProcessLogQuery = z.infer<typeof processLogQuery>;

const processLogPage = z.object({
  /** Oldest first. */
  entries: z.array(processLogEntry),
  /** The cursors that continue before and after this page. */
  older: cursor,
  newer: cursor,
  /** Lines remain in the requested direction. A call scans a bounded amount, so even an empty page can have more. */
  hasMore: z.boolean(),
  /** All members whose logs can be requested. */
  members: z.array(z.number()),
});
export type ProcessLogPage = z.infer<typeof processLogPage>;

export const processLogCommands = {
  'processLog.read': {
    description: 'Reads one page of the members’ process logs, merged by time.',
    access: 'read',
    drill: { isScriptable: true },
    input: processLogQuery,
    output: processLogPage,
  },
} as const;
