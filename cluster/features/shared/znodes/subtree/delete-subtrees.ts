/** Previews and runs a recursive delete. */

import type { Outcome } from '#api/errors.ts';
import { grants, isMasked, type KnownIdentity } from '#api/tree/acl.ts';
import type { Deletion, SubtreeScan } from '#api/tree/tree-operations.ts';
import { addUnreadable, type UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { isWithin, parentPath, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import type { Acl } from '#engine/store/records.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import type { UndoRecord } from '#features/shared/znodes/undo/files/undo-format.ts';
import { encodeOld, UndoSize } from '#features/shared/znodes/undo/files/undo-records.ts';
import { previewUndo } from '#features/shared/znodes/undo/files/undo-space.ts';
import { bulkWriteErrors, bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import { type DeleteCandidate, deleteZnodes, emptyDeletion, recordKept } from './delete-znodes.ts';
import { afterWrites, loadLimits, tooLarge } from './errors.ts';
import { impactOf } from './impact.ts';
import { PackedStack } from './packed-stack.ts';
import { readQuotas } from './quotas.ts';
import { outermost } from './roots.ts';
import type { TreeReader, TreeTarget, VisitedZnode } from './target.ts';
import { type UndoLog, withUndoLog } from './undo-log.ts';
import { resultWarnings, Warnings, warningsField } from './warnings.ts';
import { childrenCreated, isSystemZnode, ownerOf } from './znode-facts.ts';

const pathsListedMax = 200;
const ownersListedMax = 10;

export async function scanSubtrees(
  reader: TreeReader,
  roots: readonly string[],
  reporter: Reporter,
): Outcome<SubtreeScan> {
  const zxid = await reader.sync(roots[0] ?? rootPath);
  if (!zxid.ok) return zxid;
  const identities = await reader.identities();
  if (!identities.ok) return identities;
  const warnings = await quotaWarnings(reader, roots, reporter);
  if (!warnings.ok) return warnings;
  const owners = new Map<string, number>();
  const unreadable: UnreadableZnodes = { count: 0, listed: [] };
  const subtrees: SubtreeScan['subtrees'] = [];
  const paths: string[] = [];
  const totals = { znodes: 0, dataBytes: 0, ephemerals: 0, guarded: 0 };
  const undoSize = new UndoSize();
  // DELETE permission applies to the children of a znode.
  const checkParent = (path: string, acl: readonly Acl[], children: number): void => {
    if (children === 0 || grants(acl, 'delete', [])) return;
    totals.guarded += children;
    if (!grants(acl, 'delete', identities.value)) warnings.value.add('denied', path, children);
  };
  for (const root of outermost(roots)) {
    const subtree = {
      path: root,
      znodes: 0,
      ephemerals: 0,
      dataBytes: 0,
      isReserved: isReserved(reader, root),
    };
    subtrees.push(subtree);
    if (subtree.isReserved) continue;
    const visit = (znode: VisitedZnode) => {
      const { path, stat } = znode;
      const owner = stat === null ? null : ownerOf(stat);
      for (const sums of [subtree, totals]) {
        sums.znodes += 1;
        sums.dataBytes += stat?.dataLength ?? 0;
        sums.ephemerals += owner === null ? 0 : 1;
      }
      if (owner !== null) owners.set(owner, (owners.get(owner) ?? 0) + 1);
      if (paths.length < pathsListedMax) paths.push(path);
      if (znode.isReadable) checkParent(path, znode.acl, znode.children.length);
      else addUnreadable(unreadable, { path, why: 'noAuth' });
      undoSize.add(path, stat?.dataLength ?? 0, [znode.acl]);
      const isReadable = znode.isReadable && !isAdminOnly(znode.acl, identities.value);
      if (reader.undoFolder?.isEnabled) noteUnsaved({ ...znode, isReadable }, warnings.value);
      return totals.znodes > loadLimits.znodes && !reader.isOwner ? tooLarge(root) : undefined;
    };
    const walked = await reader.walk({ ...reporter, from: root, includeData: false, visit });
    if (!walked.ok) return walked;
    const parentAcl = await reader.aclOf(parentPath(root));
    if (!parentAcl.ok) return parentAcl;
    if (parentAcl.value !== null) checkParent(parentPath(root), parentAcl.value, Math.min(1, subtree.znodes));
  }
  const topOwners = [...owners].sort(([, count], [, other]) => other - count).slice(0, ownersListedMax);
  const { warnings: ofUndo, ...undo } = previewUndo(reader.undoFolder, undoSize);
  return ok({
    zxid: String(zxid.value),
    subtrees,
    ...totals,
    owners: topOwners.map(([session, znodes]) => ({ session, znodes })),
    ownersTotal: owners.size,
    paths,
    unreadable,
    ...warningsField([...warnings.value.list, ...ofUndo]),
    impact: impactOf({ deleted: totals.znodes, ...undo }),
  });
}

/** `getACL` needs READ or ADMIN, so its success does not prove that the value is readable. */
const isAdminOnly = (acl: readonly Acl[], identities: readonly KnownIdentity[]): boolean =>
  grants(acl, 'admin', identities) && !grants(acl, 'read', identities);

/** Warns if an undo could not put the znode back after its deletion. */
function noteUnsaved(
  { path, stat, acl, isReadable }: Pick<VisitedZnode, 'path' | 'stat' | 'acl' | 'isReadable'>,
  warnings: Warnings,
): void {
  // An unreadable parent is not deleted.
  if (stat === null || (!isReadable && stat.numChildren > 0)) return;
  if (ownerOf(stat) !== null) warnings.add('ephemeralsDeleted', path);
  else if (!isReadable || isMasked(acl ?? [])) warnings.add('notSaved', path);
}

interface Selection {
  readonly paths: readonly string[];
  readonly seen: string;
  readonly notSaved?: number | undefined;
  readonly undo?: UndoRule;
}

/** Keeps the znodes that were written after the zxid `seen`. Reads all subtrees before the first delete. */
export async function deleteSubtrees(
  target: TreeTarget,
  selection: Selection,
  reporter: Reporter,
): Outcome<Deletion & { readonly undo?: string }> {
  const [path = rootPath, ...others] = outermost(selection.paths);
  const subject = {
    operation: 'delete',
    path,
    ...(others.length > 0 && { more: others.length }),
    signal: reporter.signal,
    rule: selection.undo,
  } as const;
  const logged = await withUndoLog(target, subject, (log) =>
    saveAndDelete(target, { ...selection, log }, reporter),
  );
  if (!logged.ok) return logged;
  const { written, warnings, ...undo } = logged.value;
  return ok({ ...written, ...resultWarnings(written.warnings, warnings), ...undo });
}

async function saveAndDelete(
  target: TreeTarget,
  { paths, seen, notSaved = 0, log }: Selection & { readonly log: UndoLog },
  reporter: Reporter,
): Outcome<Deletion> {
  reporter.step('looking');
  const synced = await target.sync(rootPath);
  if (!synced.ok) return synced;
  const warnings = await quotaWarnings(target, paths, reporter);
  if (!warnings.ok) return warnings;
  const deletion = emptyDeletion();
  const candidates = new PackedStack<DeleteCandidate>();
  for (const root of outermost(paths).filter((path) => !isReserved(target, path))) {
    const visit = (znode: VisitedZnode) => {
      const { path, stat, isReadable } = znode;
      if (stat === null || (!isReadable && stat.numChildren > 0))
        recordKept(deletion, { path, why: 'unreadable' });
      else if (stat.mzxid > Number(seen)) recordKept(deletion, { path, why: 'changed' });
      else {
        candidates.push({ path, mzxid: stat.mzxid, aversion: stat.aversion });
        if (log.isSaving) {
          noteUnsaved(znode, warnings.value);
          log.save(recordOf(znode));
        }
      }
      return candidates.length > loadLimits.znodes && !target.isOwner ? tooLarge(root) : undefined;
    };
    const walked = await target.walk({ ...reporter, from: root, includeData: log.isSaving, visit });
    if (!walked.ok) return walked;
  }
  // An ACL can have changed since the preview, and a script may have had no preview.
  const hidden = warnings.value.list.find(({ kind }) => kind === 'notSaved');
  if (hidden !== undefined && hidden.count > notSaved) {
    const problem = bulkWriteMessages.undoHidden({ path: hidden.paths.join(', ') });
    return fail(bulkWriteErrors.undoNotSaved({ problem }));
  }
  const unsaved = await log.commit();
  if (unsaved !== null) return fail(unsaved);
  const deleted = await deleteZnodes(target, { candidates, deletion, log }, reporter);
  return deleted.ok
    ? ok({ ...deleted.value, ...warnings.value.field })
    : fail(afterWrites(deleted.error, deletion.deleted));
}

/** A znode that cannot be put back is recorded too, so that an undo reports it. */
function recordOf(znode: VisitedZnode): UndoRecord {
  const { path } = znode;
  if (znode.stat?.ephemeralOwner) return { path, change: 'deleted', isEphemeral: true };
  if (!znode.isReadable) return { path, change: 'deleted', version: znode.stat?.version };
  const { data, acl, stat } = znode;
  const { version, aversion } = stat;
  return {
    path,
    change: 'deleted',
    old: encodeOld({ data, acl, version, aversion, sequence: childrenCreated(stat) }),
  };
}

async function quotaWarnings(
  reader: TreeReader,
  roots: readonly string[],
  reporter: Reporter,
): Outcome<Warnings> {
  const quotas = await readQuotas(reader, reporter);
  if (!quotas.ok) return quotas;
  const warnings = new Warnings();
  for (const { path } of quotas.value ?? [])
    if (roots.some((root) => isWithin(path, root))) warnings.add('quotasLeft', path);
  return ok(warnings);
}

function isReserved(reader: TreeReader, path: string): boolean {
  return path === rootPath || isSystemZnode(reader, path);
}
