/** Editable form of an ACL. Digest passwords stay in plain text until they are hashed on submit. */
import { findUnmatchable, permissionBits } from '#api/tree/acl.ts';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { allPermissions, digestId } from '#renderer/format/acl.ts';

export const schemes = ['world', 'auth', 'digest', 'ip', 'sasl', 'x509'] as const;
export type Scheme = (typeof schemes)[number];

export interface AclRow {
  /** Stable React key. */
  readonly key: number;
  /** A `Scheme`, or that of a server's own authentication provider. */
  readonly scheme: string;
  /** For `digest`, the user name only. */
  readonly id: string;
  /** The existing digest hash; null if there is none or the user name was edited. */
  readonly hash: string | null;
  /** If not empty, its hash replaces `hash`. */
  readonly password: string;
  readonly permissions: number;
}

export function aclToRows(acl: readonly ZnodeAcl[]): readonly AclRow[] {
  return acl.map(({ scheme, id, permissions }, key) => {
    const [user = '', ...hash] = id.split(':');
    const isDigest = scheme === 'digest';
    return {
      key,
      scheme,
      id: isDigest ? user : id,
      hash: isDigest ? hash.join(':') : null,
      password: '',
      permissions,
    };
  });
}

export function newRow(rows: readonly AclRow[], change: Partial<AclRow> = {}): AclRow {
  const key = Math.max(-1, ...rows.map((row) => row.key)) + 1;
  const row = {
    key,
    scheme: 'digest',
    id: '',
    hash: null,
    password: '',
    permissions: allPermissions,
  } as const;
  return { ...row, ...change };
}

/** Returns the invalid field, `nothing` if no permission is granted, or null for a valid row. */
export function rowProblem({
  scheme,
  id,
  hash,
  password,
  permissions,
}: AclRow): 'id' | 'password' | 'nothing' | null {
  if (permissions === 0) return 'nothing';
  if (scheme === 'world' || scheme === 'auth') return null;
  if (id.trim() === '' || (scheme === 'digest' && id.includes(':'))) return 'id';
  if (scheme !== 'digest')
    return findUnmatchable([{ scheme, id: id.trim(), permissions }]) === null ? null : 'id';
  const hasHash = hash !== null && findUnmatchable([{ scheme, id: `${id}:${hash}`, permissions }]) === null;
  return hasHash || password !== '' ? null : 'password';
}

export function rowsToAcl(rows: readonly AclRow[]): Promise<ZnodeAcl[]> {
  return Promise.all(
    rows.map(async ({ scheme, id, hash, password, permissions }) => {
      if (scheme === 'world') return { scheme, id: 'anyone', permissions };
      if (scheme === 'auth') return { scheme, id: '', permissions };
      if (scheme !== 'digest') return { scheme, id: id.trim(), permissions };
      const hashedId = password === '' ? `${id}:${hash ?? ''}` : await digestId(id, password);
      return { scheme, id: hashedId, permissions };
    }),
  );
}

/** Builds an ACL without password hashes, which is enough to preview permissions. */
export function previewAcl(rows: readonly AclRow[]): readonly ZnodeAcl[] {
  return rows.map(({ scheme, id, permissions }) => ({
    scheme,
    id: scheme === 'world' ? 'anyone' : id,
    permissions,
  }));
}

const { read } = permissionBits;

export const presets = {
  open: [{ scheme: 'world', permissions: allPermissions }],
  readable: [
    { scheme: 'world', permissions: read },
    { scheme: 'auth', permissions: allPermissions },
  ],
  own: [{ scheme: 'auth', permissions: allPermissions }],
  readOnly: [{ scheme: 'world', permissions: read }],
} as const satisfies Record<string, readonly Pick<AclRow, 'scheme' | 'permissions'>[]>;
export type Preset = keyof typeof presets;

export function presetRows(preset: Preset): readonly AclRow[] {
  return presets[preset].map((row, key) => newRow([], { ...row, key }));
}
