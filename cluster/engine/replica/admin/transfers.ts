/** Authorization, rate limits and execution of the snapshot and restore commands. */

import type { Zxid } from '#base/ids.ts';
import { adminTransferPeriodMs } from '#base/limits.ts';
import { rootPath } from '#base/path.ts';
import type { Result } from '#base/result.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { AdminRequest } from '#engine/ports/admin.ts';
import type { Clock } from '#engine/ports/clock.ts';
import { permits, superUser } from '#engine/store/acl.ts';
import { digestIdentity } from '#engine/store/digest-auth.ts';
import { type Acl, type AuthId, permissions } from '#engine/store/records.ts';
import type { Store } from '#engine/store/store.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ReplicaConfig } from '../config.ts';
import { type ExportedSnapshot, type ExportOptions, exportSnapshot } from '../snapshots/export.ts';
import { type ImportFailure, type ImportOptions, importSnapshot } from '../snapshots/import.ts';

/** Allows an expensive command once per period, like ZooKeeper's `server.RateLimiter`. */
class RateLimit {
  readonly #clock: Clock;
  readonly #periodMs: number;
  #lastRunMs = Number.NEGATIVE_INFINITY;

  constructor(options: { readonly clock: Clock; readonly periodMs: number }) {
    this.#clock = options.clock;
    this.#periodMs = options.periodMs;
  }

  /** Returns null and starts a new period if the command may run. */
  acquire(): AdminRejection | null {
    const nowMs = this.#clock.monotonicMs();
    const remainingMs = this.#lastRunMs + this.#periodMs - nowMs;
    if (remainingMs > 0)
      return { status: 429, error: `Too many requests: try again in ${Math.ceil(remainingMs / 1_000)} s` };
    this.#lastRunMs = nowMs;
    return null;
  }
}

export interface TransfersOptions extends ExportOptions, ImportOptions {
  readonly store: Store;
  readonly config: ReplicaConfig;
}

export class SnapshotTransfers {
  readonly snapshots: RateLimit;
  readonly restores: RateLimit;
  readonly #options: TransfersOptions;

  constructor(options: TransfersOptions) {
    this.#options = options;
    const limit = { clock: options.clock, periodMs: adminTransferPeriodMs };
    this.snapshots = new RateLimit(limit);
    this.restores = new RateLimit(limit);
  }

  /** Returns null if the request is authorized. */
  authorize(request: AdminRequest, transfer: Transfer): AdminRejection | null {
    const { store, config } = this.#options;
    const superDigests = [config.settings.identities.superDigest, config.ownerDigest];
    return authorize(request, { store, superDigests, transfer });
  }

  snapshot(): Promise<Result<ExportedSnapshot, DisplayText>> {
    return exportSnapshot(this.#options);
  }

  restore(body: AdminRequest['body']): Promise<Result<Zxid, ImportFailure>> {
    return importSnapshot(body, this.#options);
  }
}

type Transfer = 'snapshot' | 'restore';

interface AuthorizeOptions {
  readonly transfer: Transfer;
  readonly store: Store;
  /** The `digest` identities of superusers. */
  readonly superDigests: readonly (string | null)[];
}

/**
 * Authorizes the snapshot and restore commands. As in ZooKeeper, the caller needs all permissions on the root
 * znode (`Commands.handleAuthentication`, `handleAuthorization`). The root is usually open, so the caller also
 * needs permission for every znode that the command reads or replaces. The `Authorization` header is either
 * `digest user:password` or `ip`. Returns null if the request is authorized.
 */
function authorize(
  request: AdminRequest,
  { store, superDigests, transfer }: AuthorizeOptions,
): AdminRejection | null {
  if (request.authorization === null) return { status: 401, error: 'Auth info is missing for the command' };
  const identities = authenticate(request, superDigests);
  if (identities === null) return { status: 401, error: 'Not authenticated' };
  const root = store.read({ kind: 'getAcl', path: rootPath }, [superUser]);
  const hasAll = (acl: readonly Acl[], required: readonly number[]) =>
    required.every((bit) => permits(acl, bit, identities));
  if (root.kind !== 'acl' || !hasAll(root.acl, everyPermission))
    return { status: 403, error: 'Not authorized' };
  const required = (acl: readonly Acl[]) =>
    transfer === 'restore' ? everyPermission : permissionsToRead(acl);
  return store.aclsOfClients().every((acl) => hasAll(acl, required(acl)))
    ? null
    : { status: 403, error: 'Not authorized for every znode: authenticate as the superuser' };
}

const everyPermission = [
  permissions.read,
  permissions.write,
  permissions.create,
  permissions.delete,
  permissions.admin,
];

/** A snapshot has the password hashes, which `getACL` shows only with ADMIN. */
function permissionsToRead(acl: readonly Acl[]): readonly number[] {
  return acl.some(({ scheme }) => scheme === 'digest')
    ? [permissions.read, permissions.admin]
    : [permissions.read];
}

function authenticate(
  request: AdminRequest,
  superDigests: AuthorizeOptions['superDigests'],
): readonly AuthId[] | null {
  const [scheme = '', credential, ...extra] = (request.authorization ?? '').split(' ');
  if (extra.length > 0) return null;
  if (scheme === 'ip') return [{ scheme, id: request.remoteAddress.replace(/^::ffff:/, '') }];
  if (scheme.toLowerCase() !== 'digest' || credential === undefined) return null;
  const identity = digestIdentity(encodeUtf8(credential));
  return superDigests.includes(identity.id) ? [identity, superUser] : [identity];
}

/** The HTTP status and error message of a rejected admin request. */
export interface AdminRejection {
  readonly status: number;
  readonly error: string;
}
