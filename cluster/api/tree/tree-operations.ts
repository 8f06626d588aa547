/**
 * Schemas for cancellable background operations on subtrees, whose progress clients poll. On a local
 * ensemble, each operation works from the tree as of a single transaction.
 */

import { z } from 'zod';
import { aclEntriesMax } from '#base/limits.ts';
import { textEncodings } from '#base/text-encodings.ts';
import { decimalId } from '../bytes.ts';
import { copyLogin } from '../copy-login.ts';
import { apiError } from '../errors.ts';
import {
  backupName,
  existingRule,
  exportOutcome,
  importRule,
  keepVersions,
  newAclRule,
  recreate,
  restorePlan,
  treeSource,
} from '../recovery/backups.ts';
import { znodeLifetime } from './tree-listing.ts';
import { unreadableZnodes } from './tree-unreadable.ts';
import { treeUsage } from './tree-usage.ts';
import { treeWarnings } from './tree-warnings.ts';
import { undoId, undoOption, writeImpact, writeResult } from './write-impact.ts';
import { znodeAcl, znodePath } from './znode.ts';

/** Limits the list only; the count includes all matches. */
export const hitsListedMax = 1_000;
/** The maximum number of subtrees in one operation. */
export const rootsMax = 1_000;

const znodeType = znodeLifetime.shape.kind;

export const searchRequest = z.object({
  from: treeSource,
  path: znodePath,
  /** Empty matches every znode. */
  text: z.string().max(1_000),
  where: z.enum(['anywhere', 'path', 'value']),
  /** `pattern` is a JavaScript regular expression. */
  syntax: z.enum(['text', 'pattern']),
  matchCase: z.boolean(),
  /** Values are searched in this encoding as well as in UTF-8. */
  encoding: z.enum(textEncodings).optional(),
  /** Empty matches all kinds. */
  kinds: z.array(znodeType).max(4),
  /** Only ephemeral znodes of this session. */
  owner: decimalId.nullable(),
  /** Only znodes that were created or had their data set at this wall-clock time or later. */
  sinceMs: z.number().optional(),
  /** Only znodes that were neither created nor had their data set at this time or later. */
  olderThanMs: z.number().optional(),
});
export type SearchRequest = z.infer<typeof searchRequest>;

export const searchHit = z.object({
  path: z.string(),
  kind: znodeType,
  /** The session that owns an ephemeral znode. */
  owner: decimalId.nullable(),
  dataLength: z.number(),
  mtimeMs: z.number(),
  /** Character offsets of the match; null if the data matched or the query is empty. */
  inPath: z.object({ from: z.number(), to: z.number() }).nullable(),
  /** The match with its context; null if the path matched or the data is binary. */
  inValue: z.object({ before: z.string(), found: z.string(), after: z.string() }).nullable(),
});
export type SearchHit = z.infer<typeof searchHit>;

/** What deleting subtrees would remove. */
export const subtreeScan = z.object({
  /** Znodes created or modified after this transaction will not be deleted. */
  zxid: decimalId,
  subtrees: z.array(
    z.object({
      path: z.string(),
      znodes: z.number(),
      ephemerals: z.number(),
      dataBytes: z.number(),
      /** The root and system znodes are never deleted. */
      isReserved: z.boolean(),
    }),
  ),
  znodes: z.number(),
  dataBytes: z.number(),
  ephemerals: z.number(),
  /** The sessions that own the most ephemeral znodes in the subtrees. */
  owners: z.array(z.object({ session: decimalId, znodes: z.number() })),
  ownersTotal: z.number(),
  /** Znodes whose deletion is restricted by an ACL. */
  guarded: z.number(),
  /** Sample paths, parents first. */
  paths: z.array(z.string()),
  /** Only for a remote ensemble. Their descendants are not counted. */
  unreadable: unreadableZnodes.optional(),
  warnings: treeWarnings,
  impact: writeImpact.optional(),
});
export type SubtreeScan = z.infer<typeof subtreeScan>;

/** The number of znodes whose deletion an undo could not take back, apart from the ephemeral ones. */
export const notSavedCount = ({ warnings }: Pick<SubtreeScan, 'warnings'>): number =>
  warnings?.find(({ kind }) => kind === 'notSaved')?.count ?? 0;

const copyRequest = z.object({
  from: znodePath,
  to: znodePath,
  existing: existingRule,
  newAcl: newAclRule.optional(),
  keepVersions,
});

/** `move` previews a move. `compare` only lists the differences, even if the copy would be refused. */
export const copyPreviewRequest = copyRequest.extend({
  move: z.boolean().optional(),
  compare: z.boolean().optional(),
});
export type CopyPreviewRequest = z.infer<typeof copyPreviewRequest>;

export const aclChange = z.object({
  path: znodePath,
  acl: z.array(znodeAcl).min(1).max(aclEntriesMax),
  ...undoOption,
});
export type AclChange = z.infer<typeof aclChange>;

const confirm = z.string().nullable();

const undoChoices = z.object({
  /** `overwrite` also puts back the znodes that have changed since the write. The default is `keep`. */
  existing: existingRule.exclude(['replace']).optional(),
  /** With this path, the saved values are written there, and the write itself stays in effect. */
  to: znodePath.optional(),
  /** The rule for missing parents. */
  newAcl: newAclRule.optional(),
  keepVersions,
});
export const undoRequest = undoChoices.extend({ id: undoId });
export type UndoRequest = z.infer<typeof undoRequest>;

export const treeOperationRequest = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('delete'),
    paths: z.array(znodePath).min(1).max(rootsMax),
    /** The zxid of the reviewed scan. Znodes written later are preserved. */
    seen: decimalId,
    /** The count of the preview's `notSaved` warning. The delete is refused if it finds more such znodes. */
    notSaved: z.number().int().nonnegative().optional(),
    withBackup: z.boolean(),
    /** On a local ensemble and without a backup: uses the console's session, so that ACLs apply. */
    inSession: z.boolean().optional(),
    ...undoOption,
  }),
  /** `move` deletes the source after the copy is verified. */
  copyRequest.extend({ kind: z.literal('copy'), move: z.boolean(), confirm, ...undoOption }),
  z.object({
    kind: z.literal('import'),
    file: z.string(),
    path: znodePath.nullable(),
    subtree: znodePath.optional(),
    newAcl: newAclRule.optional(),
    existing: importRule,
    keepVersions,
    recreate,
    confirm,
    ...undoOption,
  }),
  /** Only on a remote ensemble: puts back what the undo file with this id has. */
  undoChoices.extend({ kind: z.literal('undo'), file: undoId, confirm, ...undoOption }),
]);
export type TreeOperationRequest = z.infer<typeof treeOperationRequest>;

/** The input of `tree.begin` or `tree.setAcls`. */
export type TreeWriteRequest = TreeOperationRequest | (AclChange & { readonly kind: 'acl' });

const skippedZnode = z.object({
  path: z.string(),
  why: z.enum(['changed', 'hasChildren', 'ephemeral', 'unreadable', 'failed']),
});
export type SkippedZnode = z.infer<typeof skippedZnode>;

export const deletion = z.object({
  deleted: z.number(),
  /** Znodes that another client deleted first. */
  goneAlready: z.number(),
  /** The number of znodes not deleted; `leftListed` may be truncated. */
  left: z.number(),
  leftListed: z.array(skippedZnode),
  warnings: treeWarnings,
});
export type Deletion = z.infer<typeof deletion>;

/** What a recursive ACL change did or would do. The lists may be truncated. */
const aclOutcome = z.object({
  kind: z.literal('acl'),
  changed: z.number(),
  unchanged: z.number(),
  /** The znodes whose ACL differed, parents first. */
  paths: z.array(z.string()),
  failed: z.number(),
  /** `newChildren`: the ACL was set, but children were created after the znode was read. */
  failedListed: z.array(z.object({ path: z.string(), why: z.enum(['noAuth', 'badVersion', 'newChildren']) })),
  unreadable: unreadableZnodes,
  warnings: treeWarnings,
  ...writeResult,
});
export type AclOutcome = z.infer<typeof aclOutcome>;

export const treeOperationOutcome = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('search'),
    zxid: decimalId,
    unreadable: unreadableZnodes.optional(),
    warnings: treeWarnings,
  }),
  aclOutcome,
  treeUsage.extend({ kind: z.literal('usage') }),
  exportOutcome.extend({ kind: z.literal('export') }),
  /** `console` and `connect` are the addresses of the new ensemble. */
  exportOutcome.extend({
    kind: z.literal('rehearsal'),
    console: z.string(),
    connect: z.string(),
    dataFolder: z.string(),
    login: copyLogin.nullable(),
  }),
  deletion.extend({ kind: z.literal('delete'), backup: backupName.nullable(), undo: undoId.optional() }),
  z.object({
    kind: z.literal('written'),
    plan: restorePlan,
    /** The safety backup, if existing data was overwritten or deleted. */
    before: backupName.nullable(),
    /** The last transaction in the safety backup. */
    beforeZxid: decimalId.nullable().optional(),
    /** Znodes that still differ from the source because of concurrent writes. */
    differing: z.number(),
    /** The result of deleting the source of a move; null if it was not deleted. */
    source: deletion.nullable(),
    /** Whether the verification compared the data versions. */
    hasVersions: z.boolean().optional(),
    undo: undoId.optional(),
  }),
]);
export type TreeOperationOutcome = z.infer<typeof treeOperationOutcome>;
export type WrittenOutcome = Extract<TreeOperationOutcome, { readonly kind: 'written' }>;

export const treeOperationView = z.object({
  id: z.number(),
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  step: z.enum(['reading', 'backup', 'looking', 'saving', 'writing', 'comparing', 'deleting', 'starting']),
  startedAtMs: z.number(),
  endedAtMs: z.number().nullable(),
  /** Progress in znodes. `total` is 0 until it is known. */
  done: z.number(),
  total: z.number(),
  /** The total number of search matches. */
  found: z.number(),
  /** The matches beyond the request's `after` offset. */
  hits: z.array(searchHit),
  outcome: treeOperationOutcome.nullable(),
  error: apiError.nullable(),
});
export type TreeOperationView = z.infer<typeof treeOperationView>;
