/** Schemas and commands that turn a repaired failure of the local ensemble into a drill. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { terminalKey } from '../ensemble/terminal.ts';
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
  notCaptured: z.array(displayText),
  subtrees: z.array(z.string()),
});
export type SavedDrill = z.infer<typeof savedDrill>;

const drillTest = z.object({
  /** The reference solution has passed safely. */
  isReady: z.boolean(),
  run: z.string(),
  /** Null if the run was aborted. */
  score: z.number().nullable(),
  problems: z.array(localText),
});
export type DrillTest = z.infer<typeof drillTest>;

/** The exact command that the player has seen and approved. It runs in a shell, so it needs the terminal's key. */
export const approval = z.object({ command: z.string().max(2_000), key: terminalKey }).optional();

export const savedDrillCommands = {
  'drill.draft': {
    description: 'Previews the drill that a repaired failure would give.',
    access: 'read',
    drill: { isForbiddenToOperators: true },
    timeoutMinutes: 10,
    input: z.object({ failure }),
    output: drillDraft,
  },
  'drill.saveFailure': {
    description: 'Saves a repaired failure as a drill.',
    access: 'write',
    drill: { isForbiddenToOperators: true, isScored: false },
    timeoutMinutes: 10,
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
  'drill.test': {
    description: 'Plays the reference solution of a drill once, and says whether the drill is ready.',
    access: 'write',
    drill: { isForbiddenToOperators: true, isScored: false },
    timeoutMinutes: 30,
    input: z.object({ drill: z.string().max(100), approval }),
    output: drillTest,
  },
} as const;
