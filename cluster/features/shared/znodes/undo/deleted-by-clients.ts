/**
 * Finds the missing znodes that a client has deleted after Muster created them, so that a repeated import or undo does
 * not bring them back.
 */
import { parentPath } from '#base/path.ts';
import type { RunRequest } from '#features/shared/znodes/client/request-runner.ts';
import { childrenDeleted } from '#features/shared/znodes/subtree/znode-facts.ts';
import { digestOf } from '#features/shared/znodes/undo/files/undo-format.ts';
import type { FoundFile } from './list-files.ts';
import { readUnlessDamaged, type SavedWrite, type SavedZnode } from './saved-write.ts';

interface Search {
  /** From the newest to the oldest. */
  readonly files: readonly FoundFile[];
  readonly isMissing: (path: string) => boolean;
  /** Whether this record created the znode that would now be created again. */
  readonly isSameZnode: (path: string, record: SavedZnode, file: FoundFile) => boolean;
  /** The missing znodes that existed after this write if it was completed, even if it did not create them. */
  readonly leftBy?: (file: FoundFile) => Iterable<string>;
  readonly existing: (path: string) => { readonly czxid: number; readonly digest: string } | undefined;
  /** Without it, a znode counts as never created unless there is evidence that it was. */
  readonly request: RunRequest | null;
}

/** An application creates its missing parents with these values too. */
const emptyDigests: readonly (string | undefined)[] = [digestOf(null), digestOf(new Uint8Array())];

/** If Muster's last write to a missing znode created it, another client has deleted it. */
export async function findDeletedByClients(search: Search) {
  const { files, isMissing, isSameZnode, leftBy } = search;
  const deleted = new Set<string>();
  const deletedByMuster = new Set<string>();
  const unread: string[] = [];
  for (const found of files) {
    const saved = await readUnlessDamaged(found.file);
    if (saved === null) {
      unread.push(found.file);
      continue;
    }
    for (const [path, record] of await createdBy(saved, search))
      if (isMissing(path) && !deletedByMuster.has(path) && isSameZnode(path, record, found))
        deleted.add(path);
    if (saved.isComplete)
      for (const path of leftBy?.(found) ?? []) if (!deletedByMuster.has(path)) deleted.add(path);
    for (const [path, { change }] of saved.znodes) if (change === 'deleted') deletedByMuster.add(path);
  }
  return { deleted, unread };
}

/**
 * A transaction without a response was applied if one of its values is in the tree, or if two of its znodes have the
 * same `czxid`. It may have been applied if the parents of its missing znodes have lost enough children since.
 */
async function createdBy(saved: SavedWrite, { existing, request }: Search) {
  const { znodes, confirmed, lastAnnounced, lastParent, zxid } = saved;
  const created = [...znodes].filter(([, { change }]) => change === 'created');
  const announced = created.slice(0, created.findIndex(([path]) => path === lastAnnounced) + 1);
  const unanswered = announced.filter(([path]) => !confirmed.has(path));
  const remaining = unanswered.flatMap(([path, { value }]) => {
    const { czxid = 0, digest } = existing(path) ?? {};
    return czxid > zxid
      ? { path, czxid, hasValue: digest === value?.digest && !emptyDigests.includes(digest) }
      : [];
  });
  const wasApplied =
    remaining.some(({ hasValue }) => hasValue) ||
    new Set(remaining.map(({ czxid }) => czxid)).size < remaining.length;
  const answered = created.filter(([path]) => confirmed.has(path));
  const missingBelow = (records: typeof created, parent: string) =>
    records.filter(([path]) => parentPath(path) === parent && existing(path) === undefined).length;
  const parents = [
    ...(lastParent === undefined ? [] : [lastParent]),
    ...remaining.map(({ path, czxid }) => ({ path, czxid, childrenDeleted: 0 })),
  ].flatMap(({ path, czxid, childrenDeleted: before }) => {
    const missing = missingBelow(unanswered, path);
    const deletionsMin = Math.max(before, missingBelow(answered, path)) + missing;
    return missing === 0 ? [] : { path, czxid, deletionsMin };
  });
  const mayBeApplied =
    wasApplied || (parents.length > 0 && request !== null && (await allowDeletions(parents, request)));
  return [...answered, ...(mayBeApplied ? unanswered : [])];
}

/** Whether each parent may have lost that many children. One that is gone or cannot be read may have. */
async function allowDeletions(
  parents: readonly { readonly path: string; readonly czxid: number; readonly deletionsMin: number }[],
  request: RunRequest,
): Promise<boolean> {
  const allowed = await Promise.all(
    parents.map(async ({ path, czxid, deletionsMin }) => {
      const read = await request(path, (client) => client.exists(path));
      const stat = read.ok ? read.value : null;
      return stat?.czxid !== czxid || childrenDeleted(stat) >= deletionsMin;
    }),
  );
  return !allowed.includes(false);
}
