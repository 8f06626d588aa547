/** API commands for the client workload. */
import { z } from 'zod';
import { applicationAction, applicationJars, applicationName } from './applications.ts';
import { permittedRollback, workloadRequest, workloadVerdict, workloadView } from './workload.ts';

export const workloadCommands = {
  'workload.start': {
    description: 'Starts the client workload. Only one runs at a time. A remote cluster requires `path`.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    timeoutMinutes: 6,
    input: workloadRequest.extend({ path: z.string().max(1_000).optional() }),
    output: z.null(),
  },
  'workload.stop': {
    description:
      'Stops the workload and checks its history. By default, losses from recoveries and restores are permitted.',
    access: 'write',
    drill: { isScriptable: true, isForbiddenToOperators: true },
    timeoutMinutes: 10,
    input: z.strictObject({ permittedLosses: z.array(permittedRollback).max(100).default([]) }),
    output: workloadVerdict,
  },
  'workload.refresh': {
    description: 'Sends the current server list to the workload’s clients.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({}),
    output: z.null(),
  },
  'workload.read': {
    description: 'Returns the workload’s state and statistics.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({}),
    output: workloadView,
  },
  'workload.control': {
    description: 'Starts, stops or kills a process of the Kafka or HDFS workload.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: applicationAction,
    output: z.null(),
  },
  'jars.read': {
    description: 'Returns the download state of the jars for Kafka or HDFS.',
    access: 'read',
    input: z.object({ profile: applicationName }),
    output: applicationJars,
  },
  'jars.download': {
    description: 'Downloads the jars for Kafka or HDFS with Maven and returns their folder.',
    access: 'write',
    timeoutMinutes: 16,
    input: z.object({ profile: applicationName }),
    output: z.string(),
  },
  'jars.cancel': {
    description: 'Cancels the running downloads.',
    access: 'write',
    input: z.object({}),
    output: z.null(),
  },
} as const;
