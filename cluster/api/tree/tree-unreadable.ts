/** The znodes that an ACL hides from a client of a remote ensemble. */
import { z } from 'zod';

/** Limits the list only; the count includes all. */
export const unreadableListedMax = 1_000;

export const unreadableZnodes = z.object({
  count: z.number(),
  listed: z.array(
    z.object({
      path: z.string(),
      /**
       * - `noAuth`: no READ permission, which also hides the descendants.
       * - `maskedAcl`: no ADMIN permission, so the server replaced the password hashes in the ACL with `x`.
       */
      why: z.enum(['noAuth', 'maskedAcl']),
    }),
  ),
});
export type UnreadableZnodes = z.infer<typeof unreadableZnodes>;

export function addUnreadable(all: UnreadableZnodes, znode: UnreadableZnodes['listed'][number]): void {
  all.count += 1;
  if (all.listed.length < unreadableListedMax) all.listed.push(znode);
}
