/** Schemas and commands that turn a repaired failure of the local ensemble into a drill. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { znodePath } from '../tree/znode.ts';
import { applicationCommand } from './drill-authoring.ts';
import { localText } from './drills.ts';
import { incidentCause } from './incident-causes.ts';

/** An id from `account.list`. Null is the latest failure, or a later restore of a subtree. */
const failure = z.number().int().nullable();

const drillDraft = z.object({
  /** The proposed diagnosis. */
  cause: incidentCause,
  method: z.array(localText),
  repair: z.array(localText),
  notCaptured: z.array(displayText),
  /** The top-level subtrees before the failure. The failure has changed those that are required. */
  subtrees: z.array(
    z.object({
      path: z.string(),
      znodes: z.number(),
      protectedZnodes: z.number(),
      characters: z.number(),
      isRequired: z.boolean(),
      isProposed: z.boolean(),
    }),
  ),
});
export type DrillDraft = z.infer<typeof drillDraft>;

const savedDrill = z.object({
  id: z.string(),
  file: z.string(),
  /** Its reference solution has been played, and has passed safely. */
  isReady: z.boolean(),
  /** That run, and its score. Null if it could not start. */
  run: z.string().nullable(),
  score: z.number().nullable(),
  problems: z.array(localText),
  notCaptured: z.array(displayText),
  subtrees: z.array(z.string()),
});
export type SavedDrill = z.infer<typeof savedDrill>;

export const savedDrillCommands = {
  'drill.draft': {
    description: 'Previews the drill that a repaired failure would give.',
    access: 'read',
    timeoutMinutes: 10,
    input: z.object({ failure }),
    output: drillDraft,
  },
  'drill.saveFailure': {
    description: 'Saves a repaired failure as a drill, and plays its reference solution once.',
    access: 'write',
    drill: { isForbiddenToOperators: true, isScored: false },
    timeoutMinutes: 30,
    input: z.object({
      failure,
      title: z.string().trim().min(1).max(200),
      alert: z.string().trim().min(1).max(1_000),
      /** These two default to the proposal. */
      cause: incidentCause.optional(),
      subtrees: z.array(znodePath).max(100).optional(),
      /** Includes the values that an ACL protects, and the ACLs with their password hashes. */
      withProtected: z.boolean().default(false),
      application: applicationCommand.optional(),
    }),
    output: savedDrill,
  },
} as const;
