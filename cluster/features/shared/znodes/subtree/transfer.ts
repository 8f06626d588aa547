/** Import, restore, copy and move: plan, write, verify, and for a move delete the source. */

import type { ApiError, Outcome } from '#api/errors.ts';
import type { ImportRule, NewAclRule, RestorePlan } from '#api/recovery/backups.ts';
import type { Deletion, WrittenOutcome } from '#api/tree/tree-operations.ts';
import { addUnreadable, type UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { hasSameData } from '#engine/store/merge/compare-trees.ts';
import type { MergeStep } from '#engine/store/merge/merge-trees.ts';
import { isSession } from '#engine/store/owner.ts';
import { notConfirmed } from '#features/shared/tree-files/not-confirmed.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import type { WriteSubject } from '#features/shared/znodes/undo/files/undo-format.ts';
import { bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import { remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { treeFileErrors, treeFileMessages } from '#i18n/messages/tree-file.en.ts';
import { znodesMessages } from '#i18n/messages/znodes.en.ts';
import { applyMerge } from './apply-merge.ts';
import { batchesOf } from './batches.ts';
import { type DeleteCandidate, deleteZnodes, emptyDeletion, recordKept } from './delete-znodes.ts';
import { afterWrites, cancelled, exceedsLoadLimits, reservedPath, tooLarge, withNote } from './errors.ts';
import { PackedStack } from './packed-stack.ts';
import { type MergePlan, planMerge } from './plan-merge.ts';
import { saveMerge } from './save-merge.ts';
import {
  type MergeRequest,
  type MergeSource,
  recordsVersions,
  type TreeReader,
  type TreeTarget,
} from './target.ts';
import { versionAfter } from './transactions.ts';
import { type UndoLog, withUndoLog } from './undo-log.ts';
import { keepsVersions } from './versions.ts';
import { resultWarnings } from './warnings.ts';
import { isSystemZnode, matchesAcl } from './znode-facts.ts';

export interface Transfer {
  /** A path in the same ensemble, or a tree from a file. */
  readonly from: string | MergeSource;
  readonly to: string;
  readonly existing: ImportRule;
  readonly newAcl?: NewAclRule | undefined;
  readonly keepVersions?: boolean | undefined;
  readonly recreate?: boolean | undefined;
  readonly move?: boolean | undefined;
  /** Only lists the differences. */
  readonly compare?: boolean | undefined;
}

const verifiedPerBatch = 128;
const conditionalAttemptsMax = 5;

export async function planTransfer(
  reader: TreeReader,
  transfer: Transfer,
  reporter: Reporter,
): Outcome<RestorePlan> {
  const planned = await plan(reader, transfer, reporter);
  return planned.ok ? ok(planned.value.merge.plan) : planned;
}

type Confirmed = Transfer & {
  readonly confirm: string | null;
  readonly undo?: UndoRule;
  /** Set for a restore of one subtree of a file. */
  readonly subtree?: string | undefined;
  /** Called once the plan is confirmed. An error prevents the writes. */
  readonly beforeWriting?: (plan: RestorePlan) => Result<null, ApiError>;
};

/** With the rule `unchanged`, a concurrent write leads to a new plan, which keeps that write. */
export async function runTransfer(
  target: TreeTarget,
  transfer: Confirmed,
  reporter: Reporter,
): Outcome<WrittenOutcome> {
  const subject = { ...subjectOf(transfer), rule: transfer.undo, signal: reporter.signal };
  const logged = await withUndoLog(target, subject, async (log) => {
    for (let attempt = 1; ; attempt += 1) {
      const written = await attemptTransfer(target, { ...transfer, log }, reporter);
      const isConflict = !written.ok && written.error.facts['reason'] === 'changedMeanwhile';
      if (!isConflict || transfer.existing !== 'unchanged' || attempt === conditionalAttemptsMax)
        return written;
    }
  });
  if (!logged.ok) return logged;
  const { written, warnings: ofUndo, ...undo } = logged.value;
  const { warnings, ...counts } = written.plan.difference;
  const difference = { ...counts, ...resultWarnings(warnings, ofUndo) };
  return ok({ ...written, plan: { ...written.plan, difference }, ...undo });
}

function subjectOf({ from, to, move, subtree }: Confirmed): WriteSubject {
  if (typeof from === 'string')
    return { operation: move ? 'move' : 'copy', path: to, ...(move && { from }), copies: { from, to } };
  if (from.undoing) return from.undoing.subject;
  return { operation: subtree === undefined ? 'import' : 'restore', path: to, source: from.fingerprint };
}

async function attemptTransfer(
  target: TreeTarget,
  { log, ...transfer }: Confirmed & { readonly log: UndoLog },
  reporter: Reporter,
): Outcome<WrittenOutcome> {
  const planned = await plan(target, transfer, reporter);
  if (!planned.ok) return planned;
  const { request, merge } = planned.value;
  const { id, destroys, difference } = merge.plan;
  if (destroys && transfer.confirm !== id) return fail(confirmationError(planned.value, transfer.confirm));
  const unsaved = await saveMerge(target, { request, merge, log }, reporter);
  if (unsaved !== null) return fail(unsaved);
  const prepared = transfer.beforeWriting?.(merge.plan);
  if (prepared?.ok === false) return prepared;
  reporter.step('writing');
  const applied = await applyMerge(target, { ...merge, log }, reporter);
  if (!applied.ok) return applied;
  reporter.step('comparing');
  const verified = await verify(target, planned.value, reporter);
  const { added, changed, removed, kept } = difference;
  if (!verified.ok) return fail(afterWrites(verified.error, added + changed + removed));
  const { differing, unreadable, candidates, deletion } = verified.value;
  const written = {
    ...merge.plan,
    difference: unreadable.count === 0 ? difference : { ...difference, unreadable },
  };
  const hasVersions = comparesVersions(planned.value);
  const outcome = {
    kind: 'written',
    plan: written,
    before: null,
    differing,
    source: null,
    hasVersions,
  } as const;
  if (request.purpose !== 'move' || differing + kept > 0) return ok(outcome);
  const copyOf = (path: string) => absolutePath(relativePath(path, request.source.origin), request.to);
  const source = await deleteZnodes(target, { candidates, deletion, copyOf, log }, reporter);
  if (source.ok) return ok({ ...outcome, source: source.value });
  const error = afterWrites(source.error, added + changed + removed + deletion.deleted);
  return fail(request.existing === 'replace' ? withNote(error, znodesMessages.repeatMove) : error);
}

/** The error explains what must be confirmed, if that is not the loss of existing znodes. */
function confirmationError({ request, merge }: Planned, confirmed: string | null): ApiError {
  const { id, difference } = merge.plan;
  // The error has the plan id, so the user may never see another preview.
  const { decisions } = merge;
  const { deleted = 0, overwritten = 0, aclsChanged = 0 } = merge.plan.impact ?? {};
  const isOnlyDecision = decisions.length > 0 && deleted + overwritten + aclsChanged === 0;
  const unconfirmed = notConfirmed(merge.plan, confirmed);
  const error = (difference.warnings ?? [])
    .filter((it) => it.kind.startsWith('undo') || it.kind === 'notSaved' || decisions.includes(it))
    .reduce(
      (noted, { text }) => withNote(noted, text),
      isOnlyDecision && confirmed === null
        ? { ...unconfirmed, what: bulkWriteMessages.needsDecision, meaning: serverMessages.nothingChanged }
        : unconfirmed,
    );
  if (request.source.note === 'parentNotRecorded' && difference.changed + difference.removed === 0) {
    const todo = treeFileMessages.parentAdvice({ id });
    return {
      ...error,
      what: treeFileMessages.parentNotRecorded,
      meaning: serverMessages.nothingChanged,
      todo,
    };
  }
  const [path] = request.purpose === 'move' ? (difference.lostCounters?.paths ?? []) : [];
  return path === undefined ? error : { ...error, what: znodesMessages.moveLosesCounter({ path }) };
}

interface Planned {
  readonly request: MergeRequest;
  readonly merge: MergePlan;
}

/** Versions are verified only if the plan writes values, and restores the versions of all of them. */
function comparesVersions({ request, merge }: Planned): boolean {
  const { created = 0, overwritten = 0, versionsLost } = merge.plan.impact ?? {};
  const writesValues = created + overwritten > 0 || (keepsVersions(request) && merge.total > 0);
  return writesValues && recordsVersions(request.source) && versionsLost === 0;
}

async function plan(reader: TreeReader, transfer: Transfer, reporter: Reporter): Outcome<Planned> {
  const { from, to, existing, newAcl, keepVersions, recreate, move = false, compare = false } = transfer;
  const isCopy = typeof from === 'string';
  if (!compare) {
    if (isCopy && (isWithin(to, from) || isWithin(from, to)))
      return fail(remoteTreeErrors.overlap({ from, to }, {}));
    if (isCopy && isSystemZnode(reader, from) && (move || !reader.isOwner)) return fail(reservedPath(from));
    if (isSystemZnode(reader, to) && !reader.isOwner) return fail(reservedPath(to));
  }
  const loaded = isCopy ? await reader.loadSource(from, reporter) : ok(from);
  if (!loaded.ok) return loaded;
  if (existing === 'replace' && !compare && loaded.value.changes !== undefined)
    return fail(treeFileErrors.partialFile({ path: to }, { path: to }));
  const source = existing === 'unchanged' ? loaded.value : { ...loaded.value, changes: undefined };
  if (existing === 'unchanged' && source.changes === undefined)
    return fail(remoteTreeErrors.notHistoryExport());
  if (existing === 'unchanged' && reader.chroot + to !== '/')
    return fail(remoteTreeErrors.historyNeedsRoot());
  if (!reader.isOwner && exceedsLoadLimits(source.tree)) return fail(tooLarge(source.origin));
  reporter.step('looking');
  const writtenAs = isCopy ? 'copy' : 'import';
  const purpose = compare ? 'compare' : move ? 'move' : writtenAs;
  const request = { source, to, existing, newAcl, keepVersions, recreate, purpose } as const;
  const merge = await planMerge(reader, request, reporter);
  if (!merge.ok) return merge;
  const { count: hidden = 0, listed: [first] = [] } = merge.value.plan.difference.unreadable ?? {};
  if (move && first !== undefined)
    return fail(remoteTreeErrors.moveUnreadable({ count: hidden, path: first.path }, {}));
  return ok({ request, merge: merge.value });
}

interface Verification {
  differing: number;
  /** Includes the znodes that their new ACL hides. */
  readonly unreadable: UnreadableZnodes;
  /** For a move: the source znodes whose copy is equal, parents first, and those that must stay. */
  readonly candidates: PackedStack<DeleteCandidate>;
  readonly deletion: Deletion;
}

/** Reads back every znode that was written. */
async function verify(target: TreeTarget, planned: Planned, reporter: Reporter): Outcome<Verification> {
  const { request, merge } = planned;
  const { added, changed, unreadable = { count: 0, listed: [] } } = merge.plan.difference;
  const result: Verification = {
    differing: 0,
    unreadable,
    candidates: new PackedStack(),
    deletion: emptyDeletion(),
  };
  const isWritten = ({ after, writes }: MergeStep) => after !== undefined && writes.length > 0;
  const bytesOf = (step: MergeStep) => (isWritten(step) ? (step.after?.dataLength ?? 0) : 0);
  let done = 0;
  for (const batch of batchesOf(merge.steps(), { count: verifiedPerBatch, bytesOf })) {
    const count = batch.filter(isWritten).length;
    await target.throttle({ reads: 2 * count, writes: 0 }, reporter.signal);
    if (reporter.signal.aborted) return fail(cancelled());
    const copies = await Promise.all(
      batch.map(async (step) => ({
        step,
        copy: isWritten(step) ? await readBack(target, step, planned) : null,
      })),
    );
    for (const { step, copy } of copies) {
      if (copy?.ok === false) return copy;
      const { path, what, before, after } = step;
      const version = copy?.value ?? (what === 'unchanged' ? before?.version : undefined);
      if (version === 'differs') result.differing += 1;
      if (version === 'hidden') addUnreadable(unreadable, { path, why: 'noAuth' });
      if (request.purpose !== 'move' || after === undefined) continue;
      const original = absolutePath(relativePath(path, request.to), request.source.origin);
      const { mzxid, aversion, childrenCreated, owner } = after;
      if (typeof version === 'number')
        result.candidates.push({ path: original, mzxid, aversion, childrenCreated, copyVersion: version });
      else recordKept(result.deletion, { path: original, why: isSession(owner) ? 'ephemeral' : 'failed' });
    }
    done += count;
    reporter.progress({ done, total: added + changed });
  }
  return ok(result);
}

/**
 * Resolves to the version of the copy if it equals the source. A value that was not written is compared only for a
 * move, which deletes the original.
 */
async function readBack(
  { request, chroot }: TreeTarget,
  step: MergeStep,
  planned: Planned,
): Outcome<number | 'differs' | 'hidden'> {
  const { path, after, writes } = step;
  const hasValue = planned.request.purpose === 'move' || writes.some((write) => 'data' in write);
  const read = await request(path, async (client) => {
    const [value, header] = await Promise.all([
      hasValue ? client.getNullableData(path) : null,
      client.getAcl(path),
    ]);
    if (value?.ok === false) return value;
    return header.ok ? ok({ ...header.value, data: null, ...value?.value }) : header;
  });
  if (!read.ok) {
    if (read.error.code === 'noNode') return ok('differs');
    return read.error.code === 'noAuth' ? ok('hidden') : read;
  }
  const { data, stat, acl } = read.value;
  if (after === undefined || !matchesAcl(acl, after.acl.acl)) return ok('differs');
  if (!hasValue) return ok(stat.version);
  const hasVersion = !comparesVersions(planned) || stat.version === versionAfter(step, chroot);
  return ok(
    hasVersion && hasSameData({ data, dataLength: data?.length ?? 0 }, after) ? stat.version : 'differs',
  );
}
