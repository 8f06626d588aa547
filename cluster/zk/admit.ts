/**
 * Well-formedness of writes (`PrepRequestProcessor`), apart from any tree. The origin admits a
 * request before the log; apply judges it again, because only there is a part of a `multi` answered
 * by itself, and because apply must be total whatever the log holds.
 */
import { aclEntriesMax, aclGrowthBytesMax, clientFrameBytesLimit } from '../base/limits.ts';
import { isSpecialPath, isValidPath } from '../base/path.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { isWellFormedAcl, openAcl, resolveAcl } from './acl.ts';
import type { ZkError } from './errors.ts';
import { isTtl } from './owner.ts';
import type { AuthId } from './records.ts';
import type { TreeWrite, WriteRequest } from './requests.ts';

/**
 * The request as it may enter the log: its ACLs resolved for a client with these identities. The
 * error of one that must not. A `multi`, even an empty one, always may: its malformed parts get
 * their errors at apply.
 */
export function admit(request: WriteRequest, auth: readonly AuthId[]): Result<WriteRequest, ZkError> {
  if (!hasBoundedAcls(request, auth)) return fail('invalidAcl');
  if (request.kind === 'multi') {
    return ok({ kind: 'multi', parts: request.parts.map((part) => withResolvedAcl(part, auth) ?? part) });
  }
  const flaw = findFlaw(request);
  if (flaw !== null) return fail(flaw);
  const resolved = withResolvedAcl(request, auth);
  return resolved === null ? fail('invalidAcl') : ok(resolved);
}

/**
 * Whether the request's ACLs stay within bounds once the client's identities take the place of `auth`.
 * Only the origin asks: what is in the log was judged, whatever the bounds were then.
 */
function hasBoundedAcls(request: WriteRequest, auth: readonly AuthId[]): boolean {
  const identityBytes = auth.reduce((sum, { id }) => sum + id.length, 0);
  const parts = request.kind === 'multi' ? request.parts : [request];
  let growthBytes = 0;
  for (const part of parts) {
    if ((part.kind !== 'create' && part.kind !== 'setAcl') || part.acl === openAcl) continue;
    const replaced = part.acl.filter(({ scheme }) => scheme === 'auth').length;
    if (part.acl.length + replaced * auth.length > aclEntriesMax) return false;
    growthBytes += replaced * identityBytes;
  }
  return growthBytes <= aclGrowthBytesMax;
}

/** What makes one write malformed on every tree, or null. An ACL may still say `auth`. */
export function findFlaw(write: TreeWrite): ZkError | null {
  switch (write.kind) {
    case 'create':
      return createFlaw(write);
    case 'delete':
      return isUsableForDelete(write.path) ? null : 'badArguments';
    case 'setData':
      return isValidPath(write.path) && isStorable(write.data) ? null : 'badArguments';
    case 'setAcl':
      if (!isValidPath(write.path)) return 'badArguments';
      return isWellFormedAcl(write.acl) ? null : 'invalidAcl';
    case 'check':
      return isValidPath(write.path) ? null : 'badArguments';
  }
}

/** Null when the ACL cannot be resolved: such a part keeps its ACL, which apply then refuses. */
function withResolvedAcl(write: TreeWrite, auth: readonly AuthId[]): TreeWrite | null {
  if (write.kind !== 'create' && write.kind !== 'setAcl') return write;
  const resolved = resolveAcl(write.acl, auth);
  return resolved.ok ? { ...write, acl: resolved.value } : null;
}

/** Only what ZooKeeper judges before it looks at the parent: the path is judged at apply, with its number. */
function createFlaw({
  mode,
  path,
  data,
  acl,
}: Extract<TreeWrite, { readonly kind: 'create' }>): ZkError | null {
  if (typeof mode === 'object' && !isTtl(mode.ttlMs)) return 'badArguments';
  if (!hasParent(path) || !isStorable(data)) return 'badArguments';
  return isWellFormedAcl(acl) ? null : 'invalidAcl';
}

function isStorable(data: Uint8Array | null): boolean {
  return data === null || data.length <= clientFrameBytesLimit;
}

/** `getParentPathAndValidate`: any other malformed path simply names no znode. */
function isUsableForDelete(path: string): boolean {
  return hasParent(path) && !isSpecialPath(path);
}

/** `validatePathForCreate`. */
function hasParent(path: string): boolean {
  return path.includes('/') && !path.includes('\0');
}
