/** Schemas for the ensemble's membership. */
import { z } from 'zod';

/** A member id and the hexadecimal incarnation of its data directory. */
export const memberIdentityView = z.object({ id: z.number(), incarnation: z.string() });
export type MemberIdentityView = z.infer<typeof memberIdentityView>;

export const membershipView = z.object({
  /** During joint consensus, the new configuration. */
  voters: z.array(memberIdentityView),
  /** During joint consensus, the old configuration; otherwise empty. */
  outgoing: z.array(memberIdentityView),
  learners: z.array(memberIdentityView),
  /** Oldest first. */
  removed: z.array(memberIdentityView),
});
export type MembershipView = z.infer<typeof membershipView>;

/**
 * A member's status in `ensemble.json`. `creating`: its data directory is being created. `joining`: running but
 * not yet in the membership. `lost`: removed by a forced recovery.
 */
export const membershipStatus = z.enum(['creating', 'joining', 'learner', 'voter', 'lost']);
export type MembershipStatus = z.infer<typeof membershipStatus>;
