/**
 * Finds the missing znodes that a client has deleted after Muster created them, so that a repeated import or undo does
 * not bring them back.
 */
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
}

/** An application creates its missing parents with these values too. */
const emptyDigests: readonly (string | undefined)[] = [digestOf(null), digestOf(new Uint8Array())];

/** If Muster's last write to a missing znode created it, another client has deleted it. */
export async function findDeletedByClients({ files, isMissing, isSameZnode, leftBy, existing }: Search) {
  const deleted = new Set<string>();
  const deletedByMuster = new Set<string>();
  const unread: string[] = [];
  for (const found of files) {
    const saved = await readUnlessDamaged(found.file);
    if (saved === null) {
      unread.push(found.file);
      continue;
    }
    for (const [path, record] of createdBy(saved, existing))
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
 * same `czxid`. Without such evidence, its znodes count as never created, so that the repetition loses nothing.
 */
function createdBy({ znodes, confirmed, lastAnnounced, zxid }: SavedWrite, existing: Search['existing']) {
  const created = [...znodes].filter(([, { change }]) => change === 'created');
  const announced = created.slice(0, created.findIndex(([path]) => path === lastAnnounced) + 1);
  const unanswered = announced.filter(([path]) => !confirmed.has(path));
  const remaining = unanswered.flatMap(([path, { value }]) => {
    const { czxid = 0, digest } = existing(path) ?? {};
    return czxid > zxid
      ? { czxid, hasValue: digest === value?.digest && !emptyDigests.includes(digest) }
      : [];
  });
  const wasApplied =
    remaining.some(({ hasValue }) => hasValue) ||
    new Set(remaining.map(({ czxid }) => czxid)).size < remaining.length;
  return [...created.filter(([path]) => confirmed.has(path)), ...(wasApplied ? unanswered : [])];
}
