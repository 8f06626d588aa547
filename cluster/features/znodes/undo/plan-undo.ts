/**
 * Turns an undo file into a merge. It reads only the znodes in the file and their ancestors, and builds two trees of
 * them: the current state, and the same state without the write. A znode that another client has changed since is
 * equal in both, so the merge leaves it alone. Values that the merge does not write are null in both.
 */

import type { Outcome } from '../../../api/errors.ts';
import {
  grants,
  isMasked,
  type KnownIdentity,
  type Permission,
  permissionBits,
} from '../../../api/tree/acl.ts';
import type { UndoEntry } from '../../../api/tree/write-impact.ts';
import { subjectText } from '../../../api/tree/write-preview.ts';
import { zxid } from '../../../base/ids.ts';
import { absolutePath, isWithin, parentPath, relativePath, rootPath } from '../../../base/path.ts';
import { fail, ok } from '../../../base/result.ts';
import { catchFileErrors, withFileContext } from '../../../control/jobs/unusable-file.ts';
import type { MergeStep } from '../../../engine/store/merge/merge-trees.ts';
import { placeholderData } from '../../../engine/store/merge/znode-writes.ts';
import type { Acl } from '../../../engine/store/records.ts';
import { Tree } from '../../../engine/store/tree.ts';
import { bulkWriteErrors, bulkWriteMessages } from '../../../i18n/messages/bulk-write.en.ts';
import { insertZnode } from '../subtree/load-subtree.ts';
import type { TreeTarget } from '../subtree/target.ts';
import { extendsAcl } from '../subtree/temporary-acl.ts';
import type { Transfer } from '../subtree/transfer.ts';
import { Warnings } from '../subtree/warnings.ts';
import { childrenCreated, matchesAcl } from '../subtree/znode-facts.ts';
import type { Reporter } from '../tree-tasks.ts';
import type { UndoFolder } from './files/undo-folder.ts';
import { digestOf, type UndoRecord } from './files/undo-format.ts';
import { type CurrentZnode, readCurrent } from './read-current.ts';
import {
  isAclAsWritten,
  isValueAsWritten,
  readOldValues,
  readSavedWrite,
  type SavedZnode,
} from './saved-write.ts';

/** Why a znode does not return to its old state. Each is a kind of warning. */
type Obstacle = 'changedSince' | 'undoDenied' | 'notSaved';

interface Decision {
  /** What is put back. `delete` removes a znode that the write created. */
  readonly actions: readonly ('value' | 'acl' | 'create' | 'delete')[];
  readonly obstacle?: Obstacle;
}

interface Context {
  readonly current: ReadonlyMap<string, CurrentZnode>;
  readonly identities: readonly KnownIdentity[];
}

const nothing: Decision = { actions: [] };
const blocked = (obstacle: Obstacle): Decision => ({ actions: [], obstacle });
const placeholderDigest = digestOf(placeholderData);

export function findUndoFile(folder: UndoFolder, id: string): Outcome<UndoEntry & { laterUndos: string[] }> {
  return catchFileErrors(async () => {
    const { writes } = folder.list();
    const entry = writes.find((write) => write.id === id);
    if (entry === undefined)
      return fail(bulkWriteErrors.unknownUndo({ id, count: folder.limits.filesPerCluster }));
    const later = writes.filter(
      ({ undoes, savedAtMs }) => undoes !== undefined && savedAtMs >= entry.savedAtMs,
    );
    return ok({ ...entry, laterUndos: later.filter((write) => write !== entry).map(({ file }) => file) });
  });
}

/** The result is previewed and run like an import. */
export function undoTransfer(
  target: TreeTarget & { readonly undoFolder: UndoFolder },
  id: string,
  reporter: Reporter,
): Outcome<Transfer> {
  return catchFileErrors(async () => {
    const found = await findUndoFile(target.undoFolder, id);
    if (!found.ok) return found;
    const { file, laterUndos, savedAtMs, path } = found.value;
    const saved = await withFileContext(file, () => readSavedWrite(file, laterUndos));
    const synced = await target.sync(rootPath);
    if (!synced.ok) return synced;
    const identities = await target.identities();
    if (!identities.ok) return identities;
    const paths = withAncestors(saved.znodes.keys());
    const needsValue = (at: string) => {
      const znode = saved.znodes.get(at);
      return znode?.value !== undefined || znode?.change === 'deleted';
    };
    const current = await readCurrent(target, { paths, needsValue }, reporter);
    if (!current.ok) return current;
    const context = { current: current.value, identities: identities.value };
    const decisions = decideAll(paths, saved.znodes, context);
    keepOnlyCopies(decisions, found.value);
    keepParents(decisions, current.value);
    const { tree, destination } = buildTrees(paths, { saved: saved.znodes, decisions, ...context });
    const isWanted = ({ path: at }: UndoRecord) =>
      decisions.get(at)?.actions.some((it) => it === 'value' || it === 'create') === true;
    await withFileContext(file, () =>
      readOldValues(file, isWanted, (at, data, digest) => {
        const [znode, old] = [tree.get(at), saved.znodes.get(at)?.old];
        if (znode !== undefined && old?.digest === digest)
          tree.setData(znode, { data, version: old.version }, { zxid: zxid(0), timeMs: 0 });
      }),
    );
    const warnings = new Warnings();
    for (const [at, { obstacle }] of decisions) if (obstacle !== undefined) warnings.add(obstacle, at);
    if (!saved.isEnded) warnings.add('undoNotEnded', path);
    if (synced.value < saved.zxid) warnings.add('undoOtherHistory', path);
    const time = new Date(savedAtMs).toISOString();
    const from = {
      tree,
      path: rootPath,
      origin: rootPath,
      hasSystemZnodes: false,
      specified: null,
      unreadable: [],
      description: bulkWriteMessages.fromUndoFile({ write: subjectText(found.value), time }),
      undoing: {
        id,
        path,
        destination: { tree: destination, unreadable: [] },
        warnings: warnings.list,
        refine: (steps: Iterable<MergeStep>) => refineSteps(steps, saved.znodes, decisions),
      },
    };
    return ok({ from, to: rootPath, existing: 'replace' });
  });
}

/** Parents first. */
function withAncestors(paths: Iterable<string>): readonly string[] {
  const all = new Set([rootPath]);
  for (const path of paths) for (let at = path; !all.has(at); at = parentPath(at)) all.add(at);
  return [...all].sort();
}

/** `paths` has parents first. */
function decideAll(paths: readonly string[], saved: ReadonlyMap<string, SavedZnode>, context: Context) {
  const decisions = new Map<string, Decision>();
  for (const path of paths) {
    const znode = saved.get(path);
    if (znode === undefined) continue;
    const decision = decide(path, znode, context);
    const parent = context.current.get(parentPath(path));
    const ofParent = decisions.get(parentPath(path));
    const hasParent =
      parent === undefined ? ofParent?.actions.includes('create') : !parent.stat?.ephemeralOwner;
    const isOrphan = decision.actions.includes('create') && !hasParent;
    decisions.set(path, isOrphan ? blocked(ofParent?.obstacle ?? 'changedSince') : decision);
  }
  return decisions;
}

/** After a move, the copy of a znode that cannot return to its old path is the only one. */
function keepOnlyCopies(decisions: Map<string, Decision>, { from, path: to }: UndoEntry): void {
  if (from === undefined) return;
  for (const [path, { obstacle }] of decisions) {
    if (obstacle === undefined || !isWithin(path, from)) continue;
    const copy = absolutePath(relativePath(path, from), to);
    if (decisions.get(copy)?.actions.length) decisions.set(copy, blocked(obstacle));
  }
}

/** A znode can be deleted only together with all its children. `decisions` has parents first. */
function keepParents(decisions: Map<string, Decision>, current: Context['current']): void {
  const deletedChildren = new Map<string, number>();
  const keptChild = new Map<string, Obstacle>();
  for (const path of [...decisions.keys()].reverse()) {
    const isDeleted = () => decisions.get(path)?.actions.includes('delete');
    if (isDeleted() && current.get(path)?.stat?.numChildren !== (deletedChildren.get(path) ?? 0))
      decisions.set(path, blocked(keptChild.get(path) ?? 'changedSince'));
    const [parent, obstacle] = [parentPath(path), decisions.get(path)?.obstacle];
    if (isDeleted()) deletedChildren.set(parent, (deletedChildren.get(parent) ?? 0) + 1);
    else if (obstacle !== undefined) keptChild.set(parent, obstacle);
  }
}

function decide(path: string, saved: SavedZnode, { current, identities }: Context): Decision {
  const { change, old } = saved;
  const isDenied = (permission: Permission, at: string) =>
    isSurelyDenied(current.get(at), permission, identities);
  const now = current.get(path);
  if (now === undefined) {
    if (old === undefined) return nothing;
    if (change === 'changed') return blocked('changedSince');
    if (isMasked(old.acl)) return blocked('notSaved');
    return isDenied('create', parentPath(path)) ? blocked('undoDenied') : { actions: ['create'] };
  }
  const { stat, acl, digest } = now;
  if (stat === null || acl === null || digest === 'hidden') return blocked('undoDenied');
  if (stat.ephemeralOwner !== 0) return blocked('changedSince');
  // An interrupted write or undo can leave a new znode with a temporary ACL entry, or without its value.
  const isUnfinished = (original: readonly Acl[] = []) =>
    stat.aversion === 0 && extendsAcl(acl, original, identities);
  const isPlaceholder = digest === placeholderDigest;
  if (old === undefined) {
    const isAsWritten =
      (isPlaceholder || isValueAsWritten(saved, stat, digest)) &&
      (isUnfinished(saved.acl?.acl) || isAclAsWritten(saved, stat, acl));
    if (!isAsWritten) return blocked('changedSince');
    return isDenied('delete', parentPath(path)) ? blocked('undoDenied') : { actions: ['delete'] };
  }
  const hasOldValue = digest === old.digest || (change === 'changed' && saved.value === undefined);
  const hasOldAcl = matchesAcl(acl, old.acl) || (change === 'changed' && saved.acl === undefined);
  const actions = [...(hasOldValue ? [] : ['value' as const]), ...(hasOldAcl ? [] : ['acl' as const])];
  if (change === 'deleted')
    return (hasOldValue || isPlaceholder) && (hasOldAcl || isUnfinished(old.acl))
      ? { actions }
      : blocked('changedSince');
  if (
    (!hasOldValue && !isValueAsWritten(saved, stat, digest)) ||
    (!hasOldAcl && !isAclAsWritten(saved, stat, acl))
  )
    return blocked('changedSince');
  const allowed = actions.filter((action) => !isDenied(action === 'value' ? 'write' : 'admin', path));
  return allowed.length === actions.length ? { actions } : { actions: allowed, obstacle: 'undoDenied' };
}

/**
 * A denied write would end the undo, so such a znode is left out. Servers before 3.7 do not report the identities of
 * a session, of which only a digest user is then known. An entry of another scheme may still match.
 */
function isSurelyDenied(
  znode: CurrentZnode | undefined,
  permission: Permission,
  identities: readonly KnownIdentity[],
) {
  const acl = znode?.acl ?? null;
  const mayMatch = ({ scheme, permissions }: Acl) =>
    scheme !== 'digest' && (permissions & permissionBits[permission]) !== 0;
  return acl !== null && !grants(acl, permission, identities) && !acl.some(mayMatch);
}

function buildTrees(
  paths: readonly string[],
  plan: Context & {
    readonly saved: ReadonlyMap<string, SavedZnode>;
    readonly decisions: ReadonlyMap<string, Decision>;
  },
) {
  const [tree, destination] = [new Tree(), new Tree()];
  for (const path of paths) {
    const { actions = [] } = plan.decisions.get(path) ?? {};
    const { old, change } = plan.saved.get(path) ?? {};
    const now = plan.current.get(path);
    if (now !== undefined) {
      const losesValue = actions.includes('value') || actions.includes('delete');
      const znode = insertZnode(destination, { path, ...now, data: losesValue ? now.shortValue : null });
      if (znode !== null && losesValue && now.shortValue === undefined)
        destination.omitData(znode, now.stat?.dataLength ?? 0);
    }
    if (actions.includes('delete') || (now === undefined && !actions.includes('create'))) continue;
    const acl = actions.includes('acl') || now === undefined ? old?.acl : now.acl;
    const znode = insertZnode(tree, { path, stat: now?.stat ?? null, acl: acl ?? null });
    const counter = Math.max(
      change === 'deleted' ? (old?.sequence ?? 0) : 0,
      now?.stat ? childrenCreated(now.stat) : 0,
    );
    if (znode !== null) tree.setChildStats(znode, { childrenCreated: counter, pzxid: zxid(0) });
  }
  return { tree, destination };
}

/** Leaves out the ancestors, and lists the znodes that stay as they are. Only a deleted parent lost its counter. */
function* refineSteps(
  steps: Iterable<MergeStep>,
  saved: ReadonlyMap<string, SavedZnode>,
  decisions: ReadonlyMap<string, Decision>,
): Generator<MergeStep, void> {
  const isRecreated = (path: string) => saved.get(path)?.change === 'deleted';
  for (const step of steps) {
    const advances = step.advances?.filter(({ child }) => isRecreated(parentPath(child))) ?? [];
    const decision = decisions.get(step.path);
    if (decision !== undefined && (decision.obstacle === undefined || step.writes.length > 0))
      yield { ...step, advances };
  }
  for (const [path, { actions, obstacle }] of decisions)
    if (obstacle !== undefined && actions.length === 0)
      yield { path, what: 'kept', before: undefined, writes: [] };
}
