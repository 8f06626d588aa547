/** Safety mechanisms that only a drill can disable, in order to demonstrate their purpose. */
import { z } from 'zod';

export const safeguards = z.object({
  /** `off`: a voter that lost its data directory creates an empty one and votes with the same identity. */
  emptyVoters: z.enum(['on', 'off']).default('on'),
  /** `off`: a member with mid-log corruption refuses to start instead of repairing from its peers. */
  logRepair: z.enum(['on', 'off']).default('on'),
  /** `off`: a log that lacks acknowledged entries is accepted. */
  truncatedLogs: z.enum(['on', 'off']).default('on'),
  /** `off`: a diverged member continues to serve clients. */
  divergence: z.enum(['on', 'off']).default('on'),
  /** `off`: a restored ensemble reuses the zxid epoch of its backup. */
  epochBump: z.enum(['on', 'off']).default('on'),
  /** `off`: a removed member is not notified of its removal. */
  removedMembers: z.enum(['on', 'off']).default('on'),
});
export type Safeguards = z.infer<typeof safeguards>;

export const allSafeguards: Safeguards = safeguards.parse({});
