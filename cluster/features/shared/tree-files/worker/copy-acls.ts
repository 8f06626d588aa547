/** The ACLs that keep a local copy of a tree as protected as its original. */

import { findUnmatchable, grants, isOpenToAll } from '#api/tree/acl.ts';
import { childPathOf, rootPath } from '#base/path.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { digestIdentity } from '#engine/store/digest-auth.ts';
import type { SpecifiedFields } from '#engine/store/merge/compare-trees.ts';
import { type Acl, permissions } from '#engine/store/records.ts';
import type { Tree } from '#engine/store/tree.ts';

/** A masked hash matches no client. An ACL needs at least one entry. */
const nobody: Acl = { scheme: 'digest', id: 'muster:x', permissions: permissions.all };

/**
 * The entries that mean the same on this computer. Every local user has the loopback address, and the other schemes
 * need the providers of the original servers.
 */
const portableEntries = (acl: readonly Acl[]) =>
  acl.filter((entry) => ['world', 'digest'].includes(entry.scheme) && findUnmatchable([entry]) === null);

/** The ACL for the file of a copy. `isHidden` means that clients without a login cannot reach the znode. */
export function exportedAcl(acl: readonly Acl[], isHidden: boolean): readonly Acl[] {
  const kept = portableEntries(acl).filter(({ scheme }) => !isHidden || scheme !== 'world');
  return kept.length === 0 ? [nobody] : kept;
}

/**
 * Gives `credential` all permissions on each znode that is not open to all. Below a znode that not
 * everyone can read, the identities that can read it replace `world`.
 * A znode without an ACL in the file needs the login.
 */
export function protectCopy(
  { tree, specified }: { readonly tree: Tree; readonly specified: SpecifiedFields | null },
  credential: string,
): void {
  const own: Acl = { ...digestIdentity(encodeUtf8(credential)), permissions: permissions.all };
  // `readers` is null while every ancestor is readable without a login.
  const pending: { path: string; readers: readonly Acl[] | null }[] = [{ path: rootPath, readers: null }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { path, readers } = next;
    const znode = tree.get(path);
    if (znode === undefined) continue;
    const entries = (specified?.has(path) ? [] : portableEntries(znode.acl.acl)).flatMap((entry) =>
      entry.scheme === 'world' && readers !== null
        ? readers.map((reader) => ({ ...reader, permissions: entry.permissions }))
        : [entry],
    );
    // A server removes duplicates, so the import could not verify an ACL that has some.
    const distinct = new Map([...entries, own].map((entry) => [`${entry.permissions} ${entry.id}`, entry]));
    tree.setAcl(znode, {
      acl: isOpenToAll(entries) ? entries : [...distinct.values()],
      aversion: znode.aversion,
    });
    const below = grants(entries, 'read', [])
      ? null
      : entries.filter((entry) => (entry.permissions & permissions.read) !== 0);
    for (const name of znode.childNames()) pending.push({ path: childPathOf(path, name), readers: below });
  }
}
