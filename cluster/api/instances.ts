/** The ensembles that run on this machine, each with a console of its own: who knows one may go to the others. */
import { z } from 'zod';
import { health } from './health.ts';

export const runningInstance = z.object({
  /** Of its console; the token is in the fragment. */
  address: z.string(),
  name: z.string(),
  dataFolder: z.string(),
  startedAtMs: z.number(),
  /** The run of the drill that it exists for; null: it is an ensemble of its own. */
  drill: z.string().nullable(),
  /** It is the one that was asked. */
  isAsked: z.boolean(),
  /** Null: it does not answer now. */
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
