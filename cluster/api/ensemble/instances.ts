/** The command that lists the instances on this machine, so that a console can link to the others. */
import { z } from 'zod';
import { health } from '../findings/health.ts';

export const runningInstance = z.object({
  /** The console URL, with the token in the fragment. */
  address: z.string(),
  name: z.string(),
  dataFolder: z.string(),
  startedAtMs: z.number(),
  /** The drill run that owns the instance, if any. */
  drill: z.string().nullable(),
  isRehearsal: z.boolean().optional(),
  /** True for the instance that handled this request. */
  isAsked: z.boolean(),
  /** Null if the instance is unresponsive. */
  health: health.nullable(),
});
export type RunningInstance = z.infer<typeof runningInstance>;

export const instanceCommands = {
  'instance.list': {
    description: 'Lists the instances running on this machine, oldest first.',
    access: 'read',
    input: z.object({}),
    output: z.array(runningInstance),
  },
} as const;
