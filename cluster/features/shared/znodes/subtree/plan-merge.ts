/** Compares a source tree with a subtree of an ensemble and plans the writes that merge them. */

import { createHash, type Hash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Outcome } from '#api/errors.ts';
import type { RestorePlan } from '#api/recovery/backups.ts';
import { isMasked, type KnownIdentity } from '#api/tree/acl.ts';
import { addUnreadable, type UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { absolutePath, isSpecialPath, isWithin, relativePath, systemPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { maskAcl } from '#engine/store/acl.ts';
import {
  compareTrees,
  isSameAcl,
  resolveInSubtree,
  type SubtreeRef,
} from '#engine/store/merge/compare-trees.ts';
import { mergeHistory } from '#engine/store/merge/merge-history.ts';
import { type MergeStep, mergeTrees } from '#engine/store/merge/merge-trees.ts';
import type { TreeWrite } from '#engine/store/requests.ts';
import type { Znode } from '#engine/store/znode.ts';
import { DifferenceCounter } from '#features/shared/tree-files/worker/difference-counter.ts';
import { preserveUnspecified } from '#features/shared/tree-files/worker/partial-tree.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { decisionsOf } from './decisions.ts';
import { cancelled } from './errors.ts';
import { type NewAcls, prepareNewAcls } from './missing-acls.ts';
import { readQuotas } from './quotas.ts';
import { MergeReview } from './review-merge.ts';
import {
  type Destination,
  type EarlierWrites,
  type MergeRequest,
  maskedPaths,
  type TreeReader,
} from './target.ts';
import { hasTemporaryEntry, isInterimAcl } from './temporary-acl.ts';
import { withOwnerVersions, withVersions } from './versions.ts';
import { warningsField } from './warnings.ts';
import { isSystemZnode } from './znode-facts.ts';

export interface MergePlan {
  readonly plan: RestorePlan;
  /** The warnings that need confirmation, even if no existing data is lost. */
  readonly decisions: readonly TreeWarning[];
  readonly identities: readonly KnownIdentity[];
  /** The znodes on which an earlier run left a temporary ACL entry. */
  readonly unfinished: ReadonlySet<string>;
  /** The number of znodes to write, including temporary children. */
  readonly total: number;
  /** In the order of the writes, including the unchanged znodes. Computed on each call, to save memory. */
  steps(onCounterLost?: (path: string) => void): Iterable<MergeStep>;
}

/** Planning may share the event loop with the consoles of this process. */
const stepsPerTurn = 2_000;
const lostCountersListedMax = 10;
const noEarlierWrites: EarlierWrites = { versions: new Map(), deleted: new Set(), unread: [] };

/** Fails if the merge could not be completed, or would harm the ensemble. */
export async function planMerge(
  reader: TreeReader,
  request: MergeRequest,
  reporter: Reporter,
): Outcome<MergePlan> {
  const { source, to, existing, purpose } = request;
  const { undoing } = source;
  const destination = undoing
    ? ok(undoing.destination)
    : await reader.loadDestination(to, { ...reporter, source });
  if (!destination.ok) return destination;
  const identities = await reader.identities();
  if (!identities.ok) return identities;
  const { tree } = destination.value;
  const newAcls = await prepareNewAcls(reader, { tree, identities: identities.value }, request);
  if (!newAcls.ok) return newAcls;
  const known = purpose === 'compare' ? undefined : await reader.earlierWrites?.(request, destination.value);
  if (known?.ok === false) return known;
  const earlier = known?.value ?? noEarlierWrites;
  const context = { ...destination.value, identities: identities.value, newAcls: newAcls.value, earlier };
  const { steps, unreadable, unfinished } = await prepare(reader, request, context);
  const quotas = purpose === 'compare' ? ok(null) : await readQuotas(reader, reporter);
  if (!quotas.ok) return quotas;
  const review = new MergeReview(reader, request, { ...context, quotas: quotas.value ?? [] });
  const lost: string[] = [];
  const counter = new DifferenceCounter(existing === 'unchanged' ? 'kept' : null);
  const id = createHash('sha256').update(`${reader.name} ${to}\n`);
  // Another cluster can be behind the same address by the time that the plan is confirmed.
  if (undoing) id.update(`${undoing.subject.undoes} ${undoing.cluster}\n`);
  let total = 0;
  let planned = 0;
  for (const step of steps((path) => lost.push(path))) {
    const { path, what, writes, advances = [] } = step;
    counter.add(path, what);
    total += advances.reduce((sum, { count }) => sum + count, writes.length === 0 ? 0 : 1);
    const refusal = review.check(step);
    if (refusal !== null) return fail(refusal);
    if (what === 'changed' || what === 'removed' || (undoing && what === 'added')) addToId(id, step);
    planned += 1;
    if (planned % stepsPerTurn === 0) await nextTurn();
    if (reporter.signal.aborted) return fail(cancelled());
  }
  const reviewed = await review.finish(unfinished);
  if (!reviewed.ok) return reviewed;
  const { warnings, ...impact } = reviewed.value;
  const difference = { ...counter.difference, ...warningsField(warnings) };
  if (!reader.isOwner || unreadable.count > 0) difference.unreadable = unreadable;
  if (lost.length > 0 && purpose !== 'compare')
    difference.lostCounters = { count: lost.length, paths: lost.slice(0, lostCountersListedMax) };
  // A move deletes the only znode that has the counter.
  const losesCounters = purpose === 'move' && lost.length > 0;
  if (losesCounters) id.update(`${source.origin} ${lost.join(' ')}`);
  // With `unchanged`, each write repeats one that a client made on the same version.
  const losesData = existing !== 'unchanged' && review.losesData;
  const decisions = decisionsOf(warnings, request, { ...reader, widensAccess: newAcls.value.widensAccess });
  for (const { kind, paths } of decisions) id.update(`${kind} ${paths.join(' ')}\n`);
  const assumesParent = source.note === 'parentNotRecorded' && total > 0;
  const isDecision = assumesParent || decisions.length > 0 || (undoing !== undefined && total > 0);
  const destroys = losesData || losesCounters || isDecision;
  const { placement } = source;
  const plan = {
    id: id.digest('hex').slice(0, 12),
    difference,
    destroys,
    ...(placement && { placement }),
    ...impact,
  };
  return ok({ plan, decisions, identities: identities.value, unfinished, total, steps });
}

/** Adjusts the two trees in memory, so that the planner sees only the differences that it should remove. */
async function prepare(
  reader: TreeReader,
  request: MergeRequest,
  destination: Destination &
    Pick<MergePlan, 'identities'> & { readonly newAcls: NewAcls; readonly earlier: EarlierWrites },
) {
  const { source, to, existing, purpose } = request;
  const { earlier, identities } = destination;
  const into: SubtreeRef = { tree: destination.tree, path: to, hasSystemZnodes: reader.isOwner };
  const hidden = source.unreadable
    .filter((path) => isWithin(path, source.path))
    .map((path) => relativePath(path, source.path));
  const unreadable: UnreadableZnodes = { count: 0, listed: [] };
  for (const path of [
    ...hidden.map((below) => absolutePath(below, source.origin)),
    ...destination.unreadable,
  ])
    addUnreadable(unreadable, { path, why: 'noAuth' });
  const { choose } = destination.newAcls;
  preserveUnspecified(source, into, choose);
  const unfinished = new Set<string>();
  let compared = 0;
  for (const { below, what, before, after } of compareTrees(into, source)) {
    compared += 1;
    if (compared % stepsPerTurn === 0) await nextTurn();
    if (after === undefined || what === 'skipped') continue;
    const { acl } = after.acl;
    if (isMasked(acl) && !reader.isOwner)
      addUnreadable(unreadable, { path: resolveInSubtree({ path: source.origin }, below), why: 'maskedAcl' });
    if (before === undefined || what !== 'changed') continue;
    // ACLs that differ only in a masked password hash count as equal, so that a mask never replaces a hash.
    if ((isMasked(acl) || isMasked(before.acl.acl)) && isSameAcl(maskAcl(acl), maskAcl(before.acl.acl)))
      source.tree.setAcl(after, { acl: before.acl.acl, aversion: after.aversion });
    else if (purpose !== 'compare' && hasTemporaryEntry({ copy: before, original: after }, identities)) {
      unfinished.add(resolveInSubtree(into, below));
      into.tree.setAcl(before, { acl, aversion: before.aversion });
    }
  }
  // An undo file has a system znode only if the user has written that znode, such as the limits of a quota.
  const protectsSystem =
    !reader.isOwner && !source.undoing && reader.chroot === '' && !isSystemZnode(reader, to);
  const excluded = new Set([
    ...hidden.map((below) => absolutePath(below, to)),
    ...maskedPaths(source, to),
    ...destination.unreadable,
    ...earlier.deleted,
    ...(protectsSystem ? [systemPath] : []),
  ]);
  const merge = { source, into, excluded, isInPlace: source.origin === to, aclOfAncestor: choose };
  const isInterrupted = ({ acl }: Znode) => isInterimAcl(acl.acl, identities);
  function* steps(onCounterLost: (path: string) => void = () => undefined): Generator<MergeStep, void> {
    const planned =
      existing === 'unchanged'
        ? mergeHistory({ ...merge, onCounterLost, isInterrupted }, source.changes ?? new Map())
        : mergeTrees({ ...merge, existing, onCounterLost });
    for (const step of source.undoing?.refine(planned) ?? planned) {
      if (protectsSystem && step.path !== '/' && isSpecialPath(step.path)) continue;
      yield (reader.isOwner ? withOwnerVersions : withVersions)(step, request, earlier.versions);
    }
  }
  return { steps, unreadable, unfinished };
}

/** The id covers what would be lost and what would replace it. A value that stays may change meanwhile. */
function addToId(id: Hash, { path, what, before, writes }: MergeStep): void {
  const keepsValue = writes.every(({ kind }) => kind === 'setAcl');
  id.update(`${what} ${path} ${keepsValue ? before?.czxid : before?.mzxid} ${before?.aversion}\n`);
  for (const write of writes) id.update(contentOf(write));
}

function contentOf(write: TreeWrite): string | Uint8Array {
  if (write.kind === 'setData') return write.data ?? '';
  return write.kind === 'setAcl' ? JSON.stringify(write.acl) : '';
}
