/**
 * A new parent's ACL may deny its creator, so the znode has an additional entry until its children exist. An
 * interrupted operation can leave the entry behind, and the next one recognizes it.
 */
import { grants, type KnownIdentity, permissionBits } from '../../../api/acl.ts';
import { hasSameData, isSameAcl } from '../../../engine/store/merge/compare-trees.ts';
import type { MergeStep } from '../../../engine/store/merge/merge-trees.ts';
import type { Acl } from '../../../engine/store/records.ts';
import type { Znode } from '../../../engine/store/znode.ts';

/** To find the znode again after an interruption, to create children, and to advance the sequence counter. */
const needed = ['read', 'create', 'delete'] as const;
/** ADMIN is for setting the final ACL. */
const temporaryPermissions = needed.reduce((bits, name) => bits | permissionBits[name], permissionBits.admin);

/** Whether these identities could add the children of a znode that has this ACL. */
export function allowsCompletion(acl: readonly Acl[], identities: readonly KnownIdentity[]): boolean {
  return needed.every((name) => grants(acl, name, identities));
}

/** The caller's identities are not trusted here: an entry with the same user name may have another password. */
export function needsTemporaryEntry({ after, writes: [write], advances = [] }: MergeStep): boolean {
  const isParent = after !== undefined && (after.childCount > 0 || advances.length > 0);
  return isParent && write?.kind === 'create' && !allowsCompletion(write.acl, []);
}

export const isAuthenticated = (identities: readonly KnownIdentity[]): boolean =>
  identities.some(({ scheme }) => scheme !== 'ip');

export function withTemporaryEntry(
  acl: readonly Acl[],
  identities: readonly KnownIdentity[],
): readonly Acl[] {
  const identity = isAuthenticated(identities)
    ? { scheme: 'auth', id: '' }
    : { scheme: 'world', id: 'anyone' };
  return [...acl, { ...identity, permissions: temporaryPermissions }];
}

/** Whether `copy` is `original` as this caller creates it, with the temporary entry still in place. */
export function hasTemporaryEntry(
  { copy, original }: { readonly copy: Znode; readonly original: Znode },
  identities: readonly KnownIdentity[],
): boolean {
  const { acl } = copy.acl;
  const { length } = original.acl.acl;
  // The server replaces `auth` with one entry for each of the caller's identities.
  return (
    copy.aversion === 0 &&
    acl.length > length &&
    acl
      .slice(length)
      .every((entry) => entry.permissions === temporaryPermissions && grants([entry], 'admin', identities)) &&
    isSameAcl(acl.slice(0, length), original.acl.acl) &&
    hasSameData(copy, original)
  );
}
