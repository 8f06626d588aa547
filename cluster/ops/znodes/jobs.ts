/** Work on the whole tree that a process of its own does: what each job is asked, and what it answers. */
import { z } from 'zod';
import { decimalId } from '../../api/bytes.ts';
import { deletion, searchHit, searchRequest, subtreeSurvey } from '../../api/tree-work.ts';
import { jobSource, ownersAccess, ownMoment } from '../backup/jobs.ts';

/** What a search tells on its way, beside how many znodes it looked at. */
export const searchPart = z.object({ found: z.number(), hits: z.array(searchHit) });

export const treeJobs = {
  /** Hits come on the way, as parts. */
  searchTree: {
    input: z.object({ source: jobSource, query: searchRequest.omit({ from: true }) }),
    output: z.object({ zxid: decimalId, found: z.number(), looked: z.number() }),
  },
  surveyTree: { input: z.object({ live: ownMoment, paths: z.array(z.string()) }), output: subtreeSurvey },
  /** Deletes what is there since before `seen` or at it, from the bottom up. */
  deleteTrees: {
    input: ownersAccess.extend({
      live: ownMoment,
      paths: z.array(z.string()),
      seen: decimalId,
      /** Ephemeral znodes stay, and what is above them. */
      sparesEphemerals: z.boolean(),
      servers: z.string(),
    }),
    output: deletion,
  },
} as const;
