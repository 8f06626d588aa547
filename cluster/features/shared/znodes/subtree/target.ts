/**
 * What the subtree operations need from an ensemble. A tree is read either with client requests
 * (`remote/tree/client-target.ts`) or from a member's files (`znodes/worker/owner-target.ts`). All writes are
 * client requests.
 */

import type { ApiError, Outcome } from '#api/errors.ts';
import type { ImportRule, NewAclRule, RestorePlan } from '#api/recovery/backups.ts';
import type { KnownIdentity } from '#api/tree/acl.ts';
import type { SearchHit } from '#api/tree/tree-operations.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { ClusterMatch } from '#api/tree/write-impact.ts';
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import type { SubtreeRef } from '#engine/store/merge/compare-trees.ts';
import type { MergeStep } from '#engine/store/merge/merge-trees.ts';
import type { Acl, Stat } from '#engine/store/records.ts';
import type { Tree } from '#engine/store/tree.ts';
import type { LoadedTree } from '#features/shared/tree-files/worker/load-tree.ts';
import type { RunRequest } from '#features/shared/znodes/client/request-runner.ts';
import type { Reporter } from '#features/shared/znodes/tree-tasks.ts';
import type { UndoFolder } from '#features/shared/znodes/undo/files/undo-folder.ts';
import type { WriteSubject } from '#features/shared/znodes/undo/files/undo-format.ts';
import type { DisplayText } from '#i18n/message.ts';

/** Why a list of children was not received. `responseBytes` is the size of the `getChildren` response. */
export type MissingListing =
  | { readonly why: 'tooLarge'; readonly responseBytes: number }
  | { readonly why: 'noResponse' };

export type VisitedZnode = {
  readonly path: string;
  /** Known only from files: a Stat does not identify container and TTL znodes. */
  readonly kind?: SearchHit['kind'];
} & (
  | {
      readonly isReadable: true;
      readonly stat: Stat;
      readonly acl: readonly Acl[];
      /** Null if the znode has null data, or if the data was not requested. May be a view of a larger buffer. */
      readonly data: Uint8Array | null;
      /** Sorted. */
      readonly children: readonly string[];
    }
  /** The descendants are not visited. Depending on its version, the server also withholds the Stat and the ACL. */
  | {
      readonly isReadable: false;
      readonly stat: Stat | null;
      readonly acl: readonly Acl[] | null;
      /** Absent if an ACL is the reason. */
      readonly listing?: MissingListing;
    }
);

export interface WalkOptions extends Pick<Reporter, 'signal' | 'progress'> {
  readonly from: string;
  readonly includeData: boolean;
  /** Also visits `/zookeeper` if it is a descendant of `from`. */
  readonly includeSystem?: boolean;
  /** A list of children that is too large to receive makes its znode unreadable, instead of ending the walk. */
  readonly skipsLargeListings?: boolean;
  /** Lets a walk with client requests omit the subtrees that are not needed. */
  readonly isNeeded?: ((path: string) => boolean) | undefined;
  /** A returned error ends the walk. */
  readonly visit: (znode: VisitedZnode) => ApiError | undefined;
}

/** The source of a copy, an import or a restore. */
export interface MergeSource
  extends SubtreeRef,
    Pick<LoadedTree, 'unreadable' | 'changes' | 'masked'>,
    Pick<RestorePlan, 'placement'> {
  /** The path that the root of the subtree had in its ensemble, without the chroot of the destination. */
  readonly origin: string;
  /** What the preview must say about the placement of a file. */
  readonly note?: 'chrootNotRecorded' | 'parentNotRecorded' | 'outsideChroot' | undefined;
  /** Where the data comes from. */
  readonly description?: DisplayText;
  /** Identifies the content of a file, so that a repeated import is recognized. */
  readonly fingerprint?: string;
  /** This field is set if the source was built from an undo file. */
  readonly undoing?: {
    /** The description of the undo for its own undo file. */
    readonly subject: WriteSubject;
    readonly cluster: ClusterMatch;
    /** The state that the source was built from. */
    readonly destination: Destination;
    readonly warnings: readonly TreeWarning[];
    refine(steps: Iterable<MergeStep>): Iterable<MergeStep>;
  };
}

export interface MergeRequest {
  readonly source: MergeSource;
  readonly to: string;
  readonly existing: ImportRule;
  readonly newAcl?: NewAclRule | undefined;
  readonly keepVersions?: boolean | undefined;
  readonly recreate?: boolean | undefined;
  /** `copy` and `move` have their source in the same ensemble. `compare` only lists the differences. */
  readonly purpose: 'import' | 'copy' | 'move' | 'compare';
}

/** What the undo files, or the log of a local ensemble, say about the destination of a merge. */
export interface EarlierWrites {
  /** The highest data version that each path has had, and the digest of the value at that version. */
  readonly versions: ReadonlyMap<string, { readonly version: number; readonly digest: string }>;
  /** The paths that an earlier import of the same file has left, and that a client has deleted since. */
  readonly deleted: ReadonlySet<string>;
  /** The files or folders that cannot be read. */
  readonly unread: readonly string[];
}

export interface Destination {
  /** Has the subtree at its own path, and its ancestors. */
  readonly tree: Tree;
  readonly unreadable: readonly string[];
}

export interface TreeReader {
  /** The name of the connection, which also makes plan ids differ between ensembles. */
  readonly name: string;
  /** Empty without a chroot. */
  readonly chroot: string;
  /**
   * The owner of a local ensemble reads its files and bypasses ACLs. It also restores versions and quotas, and
   * has no size limits, because its work runs in a separate process.
   */
  readonly isOwner: boolean;
  /** False if the servers are known to run an embedded engine. */
  readonly mayBeApache: boolean;
  /** A local ensemble has no undo folder, because it takes backups instead. */
  readonly undoFolder?: UndoFolder | undefined;
  readonly earlierWrites?: (request: MergeRequest, destination: Destination) => Outcome<EarlierWrites>;
  identities(): Outcome<readonly KnownIdentity[]>;
  /** The error to report if a server is too old for container and TTL znodes. */
  extendedTypesError(): Promise<ApiError | null>;
  /** Whether the server is known to accept a request of this size, which is above the default `jute.maxbuffer`. */
  acceptsPacket(bytes: number): Outcome<boolean>;
  /** Returns a zxid such that later reads include every write up to it. */
  sync(path: string): Outcome<number>;
  /** Visits depth-first in name order, and nothing if `from` does not exist. */
  walk(options: WalkOptions): Outcome<null>;
  /** Null if the znode does not exist or its ACL is hidden. */
  aclOf(path: string): Outcome<readonly Acl[] | null>;
  loadSource(root: string, reporter: Reporter): Outcome<MergeSource>;
  loadDestination(root: string, options: Reporter & { readonly source: MergeSource }): Outcome<Destination>;
}

export interface TreeTarget extends TreeReader {
  readonly request: RunRequest;
  /** The most writes to send at once. Defaults to `writesPerBatch`. */
  readonly batchSize?: number;
  /** Waits until the rate limit allows these requests, or until `signal` aborts. */
  throttle(requests: { readonly reads: number; readonly writes: number }, signal: AbortSignal): Promise<void>;
}

/** Describes the subtree at `path` of a loaded tree, whose root was at `origin`. */
export function mergeSource(
  {
    tree,
    exportRoot,
    specified,
    unreadable,
    changes,
    masked = [],
  }: Pick<LoadedTree, 'tree' | 'exportRoot' | 'specified' | 'unreadable' | 'changes' | 'masked'>,
  { path, origin } = { path: '/', origin: exportRoot ?? '/' },
): MergeSource {
  return { tree, path, origin, specified, unreadable, changes, masked, hasSystemZnodes: exportRoot === null };
}

/** The paths below `to` for which the source has a mask instead of a value. */
export function maskedPaths({ masked = [], path: root }: MergeSource, to: string): readonly string[] {
  return masked
    .filter((path) => isWithin(path, root))
    .map((path) => absolutePath(relativePath(path, root), to));
}

/** The exports of other programs have no versions. */
export function recordsVersions({ specified, undoing }: MergeSource): boolean {
  return !specified || undoing !== undefined;
}
