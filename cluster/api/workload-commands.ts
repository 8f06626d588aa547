/** API commands for the client workload. */
import { z } from 'zod';
import { permittedRollback, workloadRequest, workloadVerdict, workloadView } from './workload.ts';

export const workloadCommands = {
  'workload.start': {
    description: 'Starts the client workload. Only one runs at a time.',
    access: 'write',
    timeoutMinutes: 3,
    input: workloadRequest,
    output: z.null(),
  },
  'workload.stop': {
    description:
      'Stops the workload and checks its history. Without `cuts`, losses from recoveries and restores are permitted.',
    access: 'write',
    timeoutMinutes: 10,
    input: z.object({ cuts: z.array(permittedRollback).max(100).default([]) }),
    output: workloadVerdict,
  },
  'workload.refresh': {
    description: 'Sends the current server list to the workload’s clients.',
    access: 'write',
    input: z.object({}),
    output: z.null(),
  },
  'workload.read': {
    description: 'Returns the workload’s state and statistics.',
    access: 'read',
    input: z.object({}),
    output: workloadView,
  },
} as const;
