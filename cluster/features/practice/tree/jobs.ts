/** Input and output schemas of the subtree jobs. */

import { z } from 'zod';
import { decimalId } from '#api/bytes.ts';
import { deletion, searchRequest, subtreeScan } from '#api/tree/tree-operations.ts';
import { measurement, treeUsage } from '#api/tree/tree-usage.ts';
import { treeWarnings } from '#api/tree/tree-warnings.ts';
import { defineJobs } from '#control/jobs/jobs.ts';
import { ensembleSource, jobSource } from '#features/shared/tree-files/source.ts';
import { ownerAccess } from '../backups/jobs.ts';

export const treeJobs = defineJobs({
  /** Hits are streamed in progress messages. */
  searchTree: {
    input: z.object({ source: jobSource, query: searchRequest.omit({ from: true }) }),
    output: z.object({ zxid: decimalId, warnings: treeWarnings }),
  },
  measureTree: {
    input: measurement.extend({ source: jobSource }),
    output: treeUsage,
  },
  scanTree: {
    input: z.object({ live: ensembleSource, paths: z.array(z.string()) }),
    output: subtreeScan,
  },
  /** Deletes subtrees, except for znodes modified after the zxid `seen`. */
  deleteTrees: {
    input: ownerAccess.extend({
      live: ensembleSource,
      paths: z.array(z.string()),
      seen: decimalId,
      servers: z.string(),
    }),
    output: deletion,
  },
});
