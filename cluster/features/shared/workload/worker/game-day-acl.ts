/**
 * Chooses the ACL of a game day's znodes, so that they are as protected as their parent. The workload also needs CREATE
 * and DELETE, and is their only user. So it adds its own login where `inheritanceError` would refuse a write.
 */
import { grants, isMasked, type KnownIdentity, permissionBits } from '#api/tree/acl.ts';
import { type Acl, permissions } from '#engine/store/records.ts';
import type { RemoteAccess } from '#features/shared/workload/messages.ts';

const needed = ['read', 'write', 'create', 'delete'] as const;
/** The server replaces it with the identities of the session. */
const creator: Acl = { scheme: 'auth', id: '', permissions: permissions.all };

/** `parent` is null if the server hides it. Returns null if no such ACL would let the workload use its znodes. */
export function gameDayAcl(
  parent: readonly Acl[] | null,
  { digest, sasl, tls }: Pick<RemoteAccess, 'digest' | 'sasl' | 'tls'>,
): readonly Acl[] | null {
  const acl = parent === null || isMasked(parent) ? [] : parent;
  const known: KnownIdentity[] =
    digest === null ? [] : [{ scheme: 'digest', id: digest.replace(/:.*/s, '') }];
  if (needed.every((permission) => grants(acl, permission, known))) return acl;
  if (digest !== null || sasl !== null || tls?.own) return [...acl, creator];
  // Only the server knows whether an `ip` entry matches this computer.
  return needed.every((name) => acl.some((entry) => entry.permissions & permissionBits[name])) ? acl : null;
}
