/** API commands for the log, past operations and the jobs that read them. */
import { z } from 'zod';
import { logPageEntriesMax } from '#base/limits.ts';
import { runningJobView } from '../jobs.ts';
import { member } from '../member-id.ts';
import { logLocator, logPage, logSearch, logSearchResult } from './log.ts';
import { znodeVersions, znodeVersionsRequest } from './znode-versions.ts';

export const historyCommands = {
  'moment.get': {
    description: 'Returns one znode at two points in time.',
    access: 'read',
    timeoutMinutes: 10,
    input: znodeVersionsRequest,
    output: znodeVersions,
  },
  'work.list': {
    description: 'Lists the running background jobs.',
    access: 'read',
    input: z.object({}),
    output: z.array(runningJobView),
  },
  'work.end': {
    description: 'Cancels a background job.',
    access: 'write',
    input: z.object({ id: z.string().max(100) }),
    output: z.null(),
  },
  'log.read': {
    description: 'Reads a member’s log from `from`, or its last `count` entries if that is null.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({
      member,
      from: z.number().int().min(1).nullable(),
      count: z.number().int().min(1).max(logPageEntriesMax),
    }),
    output: logPage,
  },
  'log.search': {
    description: 'Searches a bounded range of a member’s log.',
    access: 'read',
    drill: { isScriptable: true },
    input: logSearch,
    output: logSearchResult,
  },
  'log.find': {
    description: 'Returns the log index of a transaction or a time; null if it is not in the log.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ member: member.nullable().default(null), position: logLocator }),
    output: z.object({ member: z.number(), index: z.number().nullable() }),
  },
} as const;
