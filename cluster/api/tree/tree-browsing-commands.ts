/** API commands for browsing the tree and for operations on subtrees. */
import { z } from 'zod';
import { encodedBytes } from '../bytes.ts';
import { absoluteFile, exportOutcome, exportRequest, restorePlan } from '../recovery/backups.ts';
import { applicationStates } from './application-state.ts';
import { childrenListing, childTable, listingRequest, tableRowsMax, znodeLifetime } from './tree-listing.ts';
import {
  copyPreviewRequest,
  hitsListedMax,
  rootsMax,
  searchRequest,
  subtreeScan,
  treeOperationRequest,
  treeOperationView,
} from './tree-operations.ts';
import { znodePath } from './znode.ts';

/** The transfer chunk size, which fits into one message as base64. */
export const filePartBytesMax = 512 * 1024;
export const uploadBytesMax = 512 * 1024 * 1024;

const operationId = z.object({ id: z.number() });

export const treeBrowsingCommands = {
  'tree.children': {
    description: 'Returns a page of children with their stats and types.',
    access: 'read',
    timeoutMinutes: 1,
    input: listingRequest,
    output: childrenListing,
  },
  'tree.table': {
    description: 'Returns a page of children with their values and their positions in a lock.',
    access: 'read',
    timeoutMinutes: 1,
    input: listingRequest
      .pick({ path: true, offset: true })
      .extend({ limit: z.number().int().min(1).max(tableRowsMax) }),
    output: childTable,
  },
  'tree.applications': {
    description: 'Describes the Kafka or HDFS cluster at a path. For the root, also searches below it.',
    access: 'read',
    timeoutMinutes: 10,
    input: z.object({ path: znodePath }),
    output: applicationStates,
  },
  'tree.natures': {
    description: 'Returns the type, TTL and owner of znodes; null for a missing one.',
    access: 'read',
    input: z.object({ paths: z.array(znodePath).max(1_000) }),
    output: z.array(znodeLifetime.nullable()),
  },
  'tree.search': {
    description: 'Starts a search. It is cancelled when its progress is no longer polled.',
    access: 'read',
    input: searchRequest,
    output: operationId,
  },
  'tree.scan': {
    description: 'Previews a recursive delete.',
    access: 'read',
    timeoutMinutes: 10,
    input: z.object({ paths: z.array(znodePath).min(1).max(rootsMax) }),
    output: subtreeScan,
  },
  'tree.planCopy': {
    description: 'Previews a copy or a move.',
    access: 'read',
    timeoutMinutes: 10,
    input: copyPreviewRequest,
    output: restorePlan,
  },
  'tree.begin': {
    description: 'Starts a recursive delete, a copy, a move, an import or an undo.',
    access: 'write',
    input: treeOperationRequest,
    output: operationId,
  },
  'tree.progress': {
    description: 'Returns the progress of a tree operation, omitting the first `after` hits.',
    access: 'read',
    input: operationId.extend({ after: z.number().int().min(0).max(hitsListedMax) }),
    output: treeOperationView,
  },
  'tree.giveUp': {
    description: 'Cancels a tree operation. Completed writes remain.',
    access: 'read',
    input: operationId,
    output: z.null(),
  },

  'tree.openFile': {
    description: 'Creates a temporary file for an upload or a download.',
    access: 'read',
    input: z.object({ name: z.string().max(200) }),
    output: z.object({ file: absoluteFile }),
  },
  'tree.pack': {
    description: 'Exports a subtree to a temporary file for download.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 20,
    input: exportRequest.omit({ file: true, replace: true }).extend({ name: z.string().max(200) }),
    output: exportOutcome.extend({ file: absoluteFile }),
  },
  'tree.writeFile': {
    description: 'Appends to a temporary file, whose length must be `at`.',
    access: 'read',
    input: z.object({ file: absoluteFile, at: z.number().int().nonnegative(), data: encodedBytes }),
    output: z.null(),
  },
  'tree.readFile': {
    description: 'Reads part of a temporary file.',
    access: 'read',
    input: z.object({ file: absoluteFile, at: z.number().int().nonnegative() }),
    output: z.object({ data: encodedBytes, sizeBytes: z.number() }),
  },
} as const;
