/**
 * Turns an undo file into the source of an import. Only the znodes in the file and their ancestors are read, and
 * two trees are built of them: the current state, and the state that the undo must leave. A znode that must stay is
 * equal in both, so the merge leaves it alone. Values that the merge does not write are null in both.
 */

import type { Outcome } from '#api/errors.ts';
import type { UndoRequest } from '#api/tree/tree-operations.ts';
import { subjectText } from '#api/tree/write-preview.ts';
import { zxid } from '#base/ids.ts';
import { absolutePath, isWithin, parentPath, relativePath, rootPath } from '#base/path.ts';
import { fail, ok } from '#base/result.ts';
import { catchFileErrors, withFileContext } from '#control/jobs/unusable-file.ts';
import type { MergeStep } from '#engine/store/merge/merge-trees.ts';
import { noOwner } from '#engine/store/owner.ts';
import { Tree } from '#engine/store/tree.ts';
import { reservedPath } from '#features/shared/znodes/subtree/errors.ts';
import { insertZnode } from '#features/shared/znodes/subtree/load-subtree.ts';
import type { MergeSource } from '#features/shared/znodes/subtree/target.ts';
import type { Transfer } from '#features/shared/znodes/subtree/transfer.ts';
import { Warnings } from '#features/shared/znodes/subtree/warnings.ts';
import { childrenCreated, isSystemZnode } from '#features/shared/znodes/subtree/znode-facts.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import { connectionOf, digestOf } from '#features/shared/znodes/undo/files/undo-format.ts';
import { bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import { remoteTreeErrors } from '#i18n/messages/remote-tree.en.ts';
import { LaterWrites } from './later-writes.ts';
import { type FoundFile, findFile, type UndoTarget } from './list-files.ts';
import { type PlacedWrite, placeWrite } from './place-write.ts';
import { readCurrent } from './read-current.ts';
import { readOldValues } from './saved-write.ts';
import {
  copyOf,
  type Decision,
  originalOf,
  selectZnodes,
  type UndoState,
  writesValue,
} from './select-znodes.ts';

interface Undo extends UndoState, PlacedWrite, FoundFile {
  readonly decisions: ReadonlyMap<string, Decision>;
}

/** The result is previewed and run like an import. */
export function undoTransfer(
  target: UndoTarget,
  request: UndoRequest,
  reporter: Reporter,
): Outcome<Transfer> {
  const { id, to, existing, keepVersions, newAcl } = request;
  return catchFileErrors(async () => {
    const found = await findFile(target, id);
    if (!found.ok) return found;
    const placed = await placeWrite(found.value, to);
    const reserved = to && [...placed.saved.znodes.keys()].find((path) => isSystemZnode(target, path));
    if (reserved) return fail(reservedPath(reserved));
    const identities = await target.identities();
    if (!identities.ok) return identities;
    const current = await readCurrent(target, pathsToRead(placed), reporter);
    if (!current.ok) return current;
    if (!current.value.has(rootPath))
      return fail(remoteTreeErrors.chrootMissing({ chroot: target.chroot }, {}));
    const later = new LaterWrites(target, found.value);
    const state = {
      ...placed,
      current: current.value,
      setByOthers: await later.findOtherChanges({ ...placed, current: current.value }),
      deletedAgain: await later.findDeletedAgain({ ...placed, current: current.value }),
      identities: identities.value,
      overwrites: existing === 'overwrite',
      keepsVersions: keepVersions ?? to === undefined,
      createsParents: existing === 'overwrite' || to !== undefined,
    };
    const match = to === undefined && hasOtherHistory(state) ? 'other' : found.value.match;
    const undo = { ...state, ...found.value, match, decisions: selectZnodes(state) };
    const { header, isSingle, copies, placement } = undo;
    const { destination, ...source } = await buildTrees(undo);
    const from: MergeSource = {
      ...source,
      path: rootPath,
      origin: rootPath,
      hasSystemZnodes: false,
      unreadable: [],
      ...(to !== undefined && { placement }),
      description: bulkWriteMessages.fromUndoFile({
        write: subjectText(header),
        time: new Date(header.savedAtMs).toISOString(),
        connection: connectionOf(header),
      }),
      undoing: {
        // The undo of a move is a move in the other direction.
        subject: {
          operation: 'undo',
          undoes: id,
          path: to ?? header.path,
          more: to === undefined ? header.more : undefined,
          isSingle,
          copies: copies && { from: copies.to, to: copies.from },
        },
        cluster: undo.match,
        destination: { tree: destination, unreadable: [] },
        warnings: await warningsOf(undo, later),
        refine: (steps) => moveLeavesBack(refineSteps(steps, undo), { ...undo, destination }),
      },
    };
    return ok({ from, to: rootPath, existing: 'replace', keepVersions, newAcl });
  });
}

function pathsToRead({ saved: { znodes }, copies }: PlacedWrite) {
  const originals = new Set([...znodes.keys()].flatMap((path) => originalOf(path, copies) ?? []));
  const needsValue = (path: string) =>
    originals.has(path) || (znodes.get(path)?.value ?? znodes.get(path)?.old?.digest) !== undefined;
  const moved = [...znodes].flatMap(
    ([path, { change }]) => (change === 'deleted' && copyOf(path, copies)) || [],
  );
  return { paths: withAncestors([...znodes.keys(), ...originals, ...moved]), needsValue };
}

/** The result has parents first. */
function withAncestors(paths: Iterable<string>): readonly string[] {
  const all = new Set([rootPath]);
  for (const path of paths) for (let at = path; !all.has(at); at = parentPath(at)) all.add(at);
  return [...all].sort();
}

/**
 * A cluster that was started from another one's snapshot has the same known znodes. Its history still shows if a
 * znode lacks the saved value although no transaction since the start of the write has changed that znode.
 */
function hasOtherHistory({ saved, current }: UndoState): boolean {
  for (const [path, { old }] of saved.znodes) {
    const now = current.get(path);
    if (old?.digest === undefined || now?.digest === old.digest || now?.digest === 'hidden') continue;
    const changedAt = now === undefined ? current.get(parentPath(path))?.stat?.pzxid : now.stat?.mzxid;
    if (changedAt !== undefined && changedAt <= saved.zxid) return true;
  }
  return false;
}

async function warningsOf({ decisions, saved, header, match, copies }: Undo, later: LaterWrites) {
  const [ofFile, obstacles] = [new Warnings(), new Warnings()];
  if (match !== 'same')
    ofFile.add(match === 'other' ? 'undoOtherHistory' : 'undoUnknownCluster', header.path);
  if (!saved.isEnded) ofFile.add('undoNotEnded', header.path);
  for (const [path, { obstacle }] of decisions) if (obstacle !== undefined) obstacles.add(obstacle, path);
  const kept = obstacles.list.flatMap(({ paths }) => paths);
  const originals = kept.flatMap((path) => originalOf(path, copies) ?? copyOf(path, copies) ?? []);
  return [...ofFile.list, ...obstacles.list, ...(await later.warnAbout([...kept, ...originals]))];
}

/** Throws `UnusableFile`. */
async function buildTrees(undo: Undo) {
  const { saved, current, decisions } = undo;
  const tree = new Tree();
  const destination = new Tree({ sharesDataWith: tree });
  const specified = new Map<string, 'place'>();
  const isPresent = (path: string) => current.has(path) || decisions.get(path)?.actions.includes('create');
  for (const path of withAncestors([...decisions.keys()].filter(isPresent))) {
    const { actions = [] } = decisions.get(path) ?? {};
    const { old, change } = saved.znodes.get(path) ?? {};
    const now = current.get(path);
    // A merge skips ephemeral znodes, but an undo also puts back the value or ACL of one that still exists.
    const stat = now?.stat ? { ...now.stat, ephemeralOwner: noOwner } : null;
    if (now !== undefined) {
      const losesValue = actions.includes('value') || actions.includes('delete');
      const znode = insertZnode(destination, {
        path,
        stat,
        acl: now.acl,
        data: losesValue ? now.shortValue : null,
      });
      if (znode !== null && losesValue && now.shortValue === undefined)
        destination.omitData(znode, stat?.dataLength ?? 0);
    }
    if (actions.includes('delete')) continue;
    if (!isPresent(path)) specified.set(path, 'place');
    const acl = actions.includes('acl') || now === undefined ? old?.acl : now.acl;
    const data = specified.has(path) ? new Uint8Array() : null;
    const znode = insertZnode(tree, { path, stat, data, acl: acl ?? null });
    const lostCounter = change === 'deleted' || now === undefined ? (old?.sequence ?? 0) : 0;
    const counter = Math.max(lostCounter, stat === null ? 0 : childrenCreated(stat));
    if (znode !== null) tree.setChildStats(znode, { childrenCreated: counter, pzxid: zxid(0) });
  }
  await withFileContext(undo.file, () => loadOldValues(undo, { tree, destination }));
  return { tree, destination, specified };
}

function loadOldValues(
  { file, saved, decisions, placement }: Undo,
  { tree, destination }: Record<'tree' | 'destination', Tree>,
) {
  const inTree = (path: string) => absolutePath(relativePath(path, placement.from), placement.to);
  // A file can have a znode twice, and a shared value must not be replaced.
  const loaded = new Set<string>();
  const isWanted = (path: string) =>
    isWithin(path, placement.from) && writesValue(decisions.get(inTree(path)));
  return readOldValues(file, isWanted, (savedPath, data) => {
    const path = inTree(savedPath);
    const [znode, existing, old] = [tree.get(path), destination.get(path), saved.znodes.get(path)?.old];
    if (znode === undefined || loaded.has(path) || old?.digest !== digestOf(data)) return;
    loaded.add(path);
    tree.setData(znode, { data, version: old.version }, { zxid: zxid(0), timeMs: 0 });
    if (existing && data && decisions.get(path)?.actions.includes('version'))
      destination.shareData(existing, znode);
  });
}

/** Leaves out the unchanged ancestors, and lists the znodes that are not put back. */
function* refineSteps(
  steps: Iterable<MergeStep>,
  { saved, current, decisions, placement }: Undo,
): Generator<MergeStep, void> {
  // A parent that has existed since before the write still has its sequence counter.
  const hasCounter = (path: string) =>
    placement.from === placement.to &&
    saved.znodes.get(path)?.change !== 'deleted' &&
    (current.get(path)?.stat?.czxid ?? Number.POSITIVE_INFINITY) <= saved.zxid;
  const kept = new Set<string>();
  for (const [path, { actions, obstacle }] of decisions) if (obstacle && actions.length === 0) kept.add(path);
  for (const step of steps) {
    const advances = step.advances?.filter(({ child }) => !hasCounter(parentPath(child))) ?? [];
    if (decisions.has(step.path) || step.writes.length + advances.length > 0)
      yield { ...step, advances, what: kept.delete(step.path) ? 'kept' : step.what };
  }
  for (const path of kept) yield { path, what: 'kept', before: undefined, writes: [] };
}

/**
 * Deletes the copy of a moved leaf in the transaction that creates its original. A client that deletes the copy during
 * the undo then makes that transaction fail, and does not find the znode a second time.
 */
function* moveLeavesBack(
  steps: Iterable<MergeStep>,
  { saved, current, decisions, copies, destination }: Undo & { readonly destination: Tree },
): Generator<MergeStep, void> {
  const deleted = new Set<string>();
  for (const step of steps) {
    if (deleted.has(step.path)) continue;
    const isMoved = step.what === 'added' && saved.znodes.get(step.path)?.change === 'deleted';
    const path = isMoved && step.advances?.length === 0 ? copyOf(step.path, copies) : null;
    const before = path === null ? undefined : destination.get(path);
    yield step;
    if (path === null || before === undefined) continue;
    if (current.get(path)?.stat?.numChildren !== 0 || !decisions.get(path)?.actions.includes('delete'))
      continue;
    deleted.add(path);
    const writes = [{ kind: 'delete', path, version: before.version }] as const;
    yield { path, what: 'removed', before, writes, joinsPrevious: true };
  }
}
