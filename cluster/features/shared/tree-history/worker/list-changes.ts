/** Lists the changes of a subtree, and finds the one that has removed a path. */
import {
  type ChangesPage,
  type ChangesRequest,
  changePositionAfter,
  type HistoryMark,
  marksListedMax,
  type TreeChange,
  type ZnodeFate,
} from '#api/tree/tree-history.ts';
import { isWithin } from '#base/path.ts';
import type { ChangeIndex } from './change-index.ts';
import type { TreeHistory } from './tree-history.ts';

type Filter = Parameters<ChangeIndex['filter']>[0];
type Found =
  | { readonly change: TreeChange }
  | { readonly mark: HistoryMark }
  /** All changes after the first state of this piece have been searched. */
  | { readonly searched: ChangeIndex };

/** A page ends after the piece in which this time has passed. */
const searchMs = 1_000;
/** The limits of one recursive delete: between two of its transactions, and in all. */
const deletionGapMsMax = 5_000;
const deletionMsMax = 600_000;

async function* newestFirst(
  history: TreeHistory,
  filter: Filter,
  before: { readonly zxid: number; readonly part: number },
): AsyncGenerator<Found, void> {
  let later: ChangeIndex | null = null;
  for (let index = await history.changesAt(before.zxid); index !== null; ) {
    const between = later && history.markBetween(index, later);
    if (between) yield { mark: between };
    const marks = index.marks.filter(({ zxid }) => Number(zxid) < before.zxid);
    const matches = index.filter(filter);
    const end = Math.min(index.countUpTo(before.zxid - 1) + before.part, index.countUpTo(before.zxid));
    for (let row = end - 1; row >= 0; row -= 1) {
      if (!matches(row)) continue;
      for (const mark of takeAfter(marks, index.zxidAt(row))) yield { mark };
      yield { change: index.at(row) };
    }
    for (const mark of takeAfter(marks, 0)) yield { mark };
    yield { searched: index };
    later = index;
    index = await history.changesBefore(index);
  }
}

/** Removes the marks after a moment, and returns them newest first. */
function takeAfter(marks: HistoryMark[], moment: number): readonly HistoryMark[] {
  return marks.splice(marks.findLastIndex(({ zxid }) => Number(zxid) <= moment) + 1).reverse();
}

export async function listChanges(
  history: TreeHistory,
  request: Omit<ChangesRequest, 'client'>,
): Promise<ChangesPage> {
  const { path, isRecursive, kind, count } = request;
  const sessions = request.sessions && new Set(request.sessions);
  const filter = { kind, sessions, path: (it: string) => (isRecursive ? isWithin(it, path) : it === path) };
  const { last } = await history.newest();
  const after = Number(request.after ?? -1);
  const [changes, marks]: [TreeChange[], HistoryMark[]] = [[], []];
  const page = (next: ChangesPage['next']) => ({ changes, marks, upTo: String(last), next });
  if (request.isOldestFirst)
    return { ...page(null), changes: await oldestFirst(history, filter, { after, count }) };
  const { zxid = last + 1, part = 0 } = request.before ?? {};
  const before = Number(zxid) > last ? { zxid: last + 1, part: 0 } : { zxid: Number(zxid), part };
  const deadlineMs = performance.now() + searchMs;
  for await (const found of newestFirst(history, filter, before)) {
    if ('searched' in found) {
      const { first } = found.searched;
      if (first <= after || first <= (history.pieces[0]?.from ?? 0)) break;
      if (performance.now() > deadlineMs && first < before.zxid)
        return page(changePositionAfter(String(first)));
    } else if (Number(('mark' in found ? found.mark : found.change).zxid) <= after) break;
    else if ('mark' in found) marks.push(...(marks.length < marksListedMax ? [found.mark] : []));
    else if (changes.length < count) changes.push(found.change);
    else return page({ zxid: found.change.zxid, part: found.change.part + 1 });
  }
  return page(null);
}

/** Searches the whole history for one znode. `more` counts the changes beyond `count`. */
export async function listAllChanges(history: TreeHistory, path: string, count: number) {
  let oldest = await history.newest();
  const upTo = oldest.last;
  const changes: TreeChange[] = [];
  let more = 0;
  for await (const found of newestFirst(
    history,
    { path: (it) => it === path },
    { zxid: upTo + 1, part: 0 },
  )) {
    if ('searched' in found) oldest = found.searched;
    else if ('change' in found && changes.length < count) changes.push(found.change);
    else more += Number('change' in found);
  }
  return { changes, more, oldest, upTo };
}

async function oldestFirst(
  history: TreeHistory,
  filter: Filter,
  { after, count }: { readonly after: number; readonly count: number },
): Promise<TreeChange[]> {
  const changes: TreeChange[] = [];
  let index = await history.changesAt(Math.max(after, history.pieces[0]?.from ?? 0));
  for (; index !== null; index = await history.changesAfter(index)) {
    const matches = index.filter(filter);
    for (let row = index.countUpTo(after); row < index.length; row += 1)
      if (matches(row) && changes.push(index.at(row)) === count) return changes;
  }
  return changes;
}

/** Throws `Refusal` if the tree of that moment is unknown. */
export async function findFate(history: TreeHistory, path: string, at: number | null): Promise<ZnodeFate> {
  const lookUp = (moment: number | null) =>
    history.withTrees([moment], (past) => ({ zxid: past.zxid, below: past.tree.get(path)?.znodesBelow }));
  const present = await lookUp(at);
  if (present.below !== undefined) return { kind: 'present' };
  const filter = { path: (it: string) => it === path, kind: 'deleted' } as const;
  let oldest = await history.newest();
  for await (const found of newestFirst(history, filter, { zxid: present.zxid + 1, part: 0 })) {
    if ('searched' in found) oldest = found.searched;
    else if ('change' in found) {
      const restorePoint = await startOfDeletion(history, found.change);
      const { below = 0 } = await lookUp(restorePoint);
      return { kind: 'deleted', change: found.change, restorePoint: String(restorePoint), znodes: below + 1 };
    } else if ((await lookUp(Number(found.mark.after))).below !== undefined)
      return { kind: 'vanished', mark: found.mark, restorePoint: found.mark.after };
  }
  const since = { zxid: String(oldest.first), atMs: oldest.firstTimeMs };
  return { kind: 'absent', since, isComplete: oldest.first === 0 };
}

/**
 * A recursive delete takes one transaction per znode, and from a shell script also one session per znode. It includes
 * the closely spaced deletions of its own session, and those of other sessions since the last creation in the subtree.
 */
async function startOfDeletion(history: TreeHistory, deletion: TreeChange): Promise<number> {
  const filter = { path: (it: string) => isWithin(it, deletion.path) };
  let [first, hasGrown] = [deletion, false];
  for await (const found of newestFirst(history, filter, { zxid: Number(deletion.zxid), part: 0 })) {
    if ('mark' in found) break;
    const atMs = 'change' in found ? found.change.atMs : (found.searched.firstTimeMs ?? first.atMs);
    if (first.atMs - atMs > deletionGapMsMax || deletion.atMs - atMs > deletionMsMax) break;
    if (!('change' in found) || found.change.isEphemeral) continue;
    const { kind, session, path } = found.change;
    const isOwn = session === deletion.session;
    if (kind === 'deleted' && (isOwn || !hasGrown)) first = found.change;
    else if (kind === 'created' && (isOwn || path === deletion.path)) break;
    else hasGrown ||= kind === 'created';
  }
  return Number(first.zxid) - 1;
}
