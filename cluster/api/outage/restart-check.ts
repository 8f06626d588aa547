/** The result of checking whether each server of an ensemble can be restarted. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

const restartObstacle = z.object({
  kind: z.enum(['state', 'configuration', 'host', 'data', 'quorum']),
  safe: z.enum(['no', 'unknown']),
  /** The reason and the fix. */
  what: displayText,
  /** A rolling restart proceeds if a person accepts it. */
  isConfirmable: z.boolean(),
  /** A rolling restart tries this on one server at a time without a confirmation, and guards the last server. */
  isTriedByRestart: z.boolean().optional(),
  /** The settings on which the clients' access depends are known, so the last server needs no guard. */
  keepsAccess: z.boolean().optional(),
  /** The change affects clients with these credentials, so a request without them does not test it. */
  credentials: z.enum(['tls', 'login']).optional(),
  /** The process listens on this port, and its next start may not. */
  endingPort: z.number().optional(),
  /** The settings that it concerns, if it can come to concern fewer of them. */
  settings: z.array(z.string()).readonly().optional(),
  /** Its fix is `muster recover`. */
  needsRecovery: z.boolean().optional(),
});
export type RestartObstacle = z.infer<typeof restartObstacle>;

export const checkedServer = z.object({
  name: z.string(),
  id: z.number().nullable(),
  /** The server's answer to `srvr`. */
  mode: z.string().nullable(),
  safe: z.enum(['yes', 'no', 'unknown']),
  obstacles: z.array(restartObstacle).readonly(),
  pendingChanges: z.array(displayText).readonly(),
  /** What a "yes" rests on. */
  basis: displayText.optional(),
});
export type CheckedServer = z.infer<typeof checkedServer>;

export const restartCheck = z.object({
  checkedAtMs: z.number(),
  isSafe: z.boolean(),
  /** Whether the service is up. The JSON of the CLI leaves it out, because `servers` has the roles. */
  state: displayText.optional(),
  servers: z.array(checkedServer).readonly(),
  /** The most urgent comes first. `member` is null if several servers have it. */
  risks: z.array(z.object({ risk: z.string(), member: z.number().nullable(), what: displayText })).readonly(),
});
export type RestartCheck = z.infer<typeof restartCheck>;
