/** What recovery has done on files by the offline program. */
import { z } from 'zod';
import { displayText } from '../../api/display-text.ts';
import { directoryAct } from '../../api/faults.ts';
import { member } from '../../api/member-id.ts';
import { rebuildSource, recoveryOutcome, recoveryPreview, refounding } from '../../api/recovery.ts';

const dataFolder = z.string();

export const recoveryJobs = {
  /** What every directory holds, and what going on from one of them would mean. Members may run meanwhile. */
  planRecovery: {
    input: z.object({ dataFolder, survivor: z.union([member, z.literal('recommended')]).nullable() }),
    output: recoveryPreview,
  },
  /** What an operator could do by hand to the directory of a member that does not run. */
  actOnDirectory: {
    input: z.object({ dataFolder, act: directoryAct }),
    output: z.object({ what: displayText }),
  },
  /** Prepares a new founding from a backup, under the id of its plan. Null: only plans it, and members may run. */
  prepareRefounding: {
    input: rebuildSource
      .omit({ backup: true })
      .extend({ dataFolder, file: z.string(), termSeen: z.number(), plan: z.string().nullable() }),
    output: refounding,
  },
  /** Carries out a forced recovery, under the id of its plan. No member may run. */
  recover: { input: z.object({ dataFolder, plan: z.string() }), output: recoveryOutcome },
} as const;
