/** What a client can derive from a znode's Stat and ACL. */
import { isMasked } from '#api/tree/acl.ts';
import { isWithin, systemPath } from '#base/path.ts';
import { maskAcl } from '#engine/store/acl.ts';
import { isSameAcl } from '#engine/store/merge/compare-trees.ts';
import type { Acl, Stat } from '#engine/store/records.ts';

/** Returns the decimal id of the session that owns an ephemeral znode. */
export function ownerOf({ ephemeralOwner, foreignOwner }: Stat): string | null {
  return ephemeralOwner === 0 ? null : String(foreignOwner ?? ephemeralOwner);
}

/** The next sequence number. `cversion` counts both the creations and the deletions of children. */
export function childrenCreated({ cversion, numChildren }: Stat): number {
  return Math.max(0, Math.floor((cversion + numChildren) / 2));
}

/** Under a chroot, `/zookeeper` is an ordinary znode. */
export function isSystemZnode({ chroot }: { readonly chroot: string }, path: string): boolean {
  return chroot === '' && isWithin(path, systemPath);
}

/** Without ADMIN permission, the password hashes of `current` are masked and cannot be compared. */
export function matchesAcl(current: readonly Acl[], acl: readonly Acl[]): boolean {
  return isMasked(current) || isMasked(acl)
    ? isSameAcl(maskAcl(current), maskAcl(acl))
    : isSameAcl(current, acl);
}

export const childrenDeleted = (stat: Stat): number => childrenCreated(stat) - stat.numChildren;
