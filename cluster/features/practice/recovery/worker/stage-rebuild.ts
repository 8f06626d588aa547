/** Stages a rebuild from a backup: a new data directory with an identical log for every member. */

import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { RebuildSource, RebuildSummary, RecoveryRefusal as Refusal } from '#api/recovery/recovery.ts';
import type { Entry } from '#base/entry.ts';
import { clusterId, incarnation, memberId, type Term, term } from '#base/ids.ts';
import type { MemberIdentity, Membership } from '#base/membership.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { withFileContext } from '#control/jobs/unusable-file.ts';
import type { EnsembleRecord, MemberRecord, Tombstone } from '#control/supervisor/ensemble-file.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { randomIncarnation } from '#control/supervisor/plan.ts';
import { encodeHardState } from '#engine/consensus/hard-state-codec.ts';
import type { DiskFailure } from '#engine/ports/disk.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { exportSnapshot } from '#engine/store/snapshot-file/export-snapshot.ts';
import { diskErrorResult, type WalError } from '#engine/wal/error.ts';
import { initialise } from '#engine/wal/initialise.ts';
import { openWal } from '#engine/wal/open.ts';
import { withTombstones } from '#features/practice/membership/member-status.ts';
import { rebuildPlanChanged } from '#features/practice/recovery/errors.ts';
import { commitRebuild, rebuildFolders } from '#features/practice/recovery/install-rebuild.ts';
import { type LoadedTree, openFile, treeFingerprint } from '#features/shared/tree-files/worker/load-tree.ts';
import { concatText, type DisplayText, joinText } from '#i18n/message.ts';
import { recoveryErrors, recoveryMessages } from '#i18n/messages/recovery.en.ts';
import { buildBootstrapLog } from './bootstrap-log.ts';
import { latestTermOf } from './directory-content.ts';
import type { DirectoryFinding, FolderScan } from './folder-scan.ts';
import { hashPlan, termMarginOf } from './force.ts';
import { checkRebuild } from './preconditions.ts';

/** Gives writes of a few megabytes. */
const entriesPerWrite = 100;
/** Higher epochs from imported data are not carried over, because terms have only 21 bits. */
const epochMax = 2 ** 20;

export interface RebuildOptions extends Pick<RebuildSource, 'epoch' | 'discardSurvivor'> {
  /** The data folder. */
  readonly path: string;
  readonly scan: FolderScan;
  /** The highest term that members reported to the supervisor. */
  readonly termSeen: number;
  /** The confirmed plan ID, or null for a preview. */
  readonly plan: string | null;
}

/**
 * Stages and commits the rebuild; `finishRebuild` installs it. `file` is a backup or an Apache ZooKeeper
 * snapshot. Throws `UnusableFile`.
 */
export async function stageRebuild(
  file: string,
  options: RebuildOptions,
): Promise<Result<RebuildSummary, Refusal>> {
  const { path, scan, epoch } = options;
  const [refusal] = checkRebuild(scan, options);
  if (refusal !== undefined) return fail(refusal);
  const tree = await openFile(file);
  if (tree.exportRoot !== null) return fail(recoveryErrors.subtreeOnly({ file }));
  // Excludes the term, which failed elections can raise without affecting the plan.
  const plan = hashPlan({ from: treeFingerprint(tree), epoch }, scan);
  if (options.plan !== null && options.plan !== plan) return fail(rebuildPlanChanged(options.plan));
  const nowMs = Date.now();
  const initialTerm = epoch === 'new' ? termForNewEpoch(tree, options) : termForKeptEpoch(tree);
  const record = rebuiltRecord(scan.record, { initialTerm, nowMs });
  const membership = membershipOf(record.members);
  const { beginImage, toOriginalId } = tree;
  const snapshot = exportSnapshot(beginImage, { zxid: tree.zxid, toOriginalId });
  const buildLog = async () => buildBootstrapLog({ membership, term: initialTerm, snapshot, nowMs });
  const { entries, store } = await withFileContext(file, buildLog);
  if (options.plan !== null) {
    const prepared = await prepareFolder(path, { record, membership, entries, initialTerm });
    if (!prepared.ok) return prepared;
  }
  const archived = scan.members.flatMap(({ member, finding }) => (finding.kind === 'absent' ? [] : [member]));
  return ok({
    plan,
    zxid: String(tree.zxid),
    znodes: store.znodeCount,
    term: initialTerm,
    preconditions: preconditionsOf(scan, archived),
    members: record.members.map(({ id }) => id),
    archived,
  });
}

/** A term above any that clients may have seen, with a margin for unrecorded elections. */
function termForNewEpoch(tree: LoadedTree, { scan: { record, members }, termSeen }: RebuildOptions): Term {
  const storedTerms = members.map(({ finding }) =>
    finding.kind === 'foreign' || finding.kind === 'readable' ? latestTermOf(finding.inspection) : 0,
  );
  const epoch = epochOf(tree);
  return term(
    Math.max(epoch > epochMax ? 0 : epoch, record.recoveredTerm, termSeen, ...storedTerms) +
      termMarginOf(record),
  );
}

/** A term from which the first election returns to the backup's epoch. */
function termForKeptEpoch(tree: LoadedTree): Term {
  return term(Math.max(1, Math.min(epochOf(tree), epochMax) - 1));
}

function epochOf({ zxid }: LoadedTree): number {
  return Math.floor(zxid / 2 ** 32);
}

/** A new cluster ID and secret keep members with old directories from connecting, even without tombstones. */
function rebuiltRecord(
  record: EnsembleRecord,
  { initialTerm, nowMs }: { readonly initialTerm: Term; readonly nowMs: number },
): EnsembleRecord {
  const tombstones: Tombstone[] = record.members.map(({ id, incarnation: incarnationId }) => ({
    member: id,
    incarnation: incarnationId,
    why: 'recovered',
    atMs: nowMs,
    archive: null,
  }));
  return {
    ...record,
    state: 'created',
    clusterId: randomBytes(6).readUIntBE(0, 6),
    secret: randomBytes(32).toString('hex'),
    members: record.members.map((member) => ({
      ...member,
      incarnation: randomIncarnation(),
      membership: 'voter' as const,
    })),
    removed: withTombstones(record.removed, tombstones),
    recoveredTerm: Math.max(record.recoveredTerm, initialTerm),
    change: null,
  };
}

function membershipOf(members: readonly MemberRecord[]): Membership {
  const voters: MemberIdentity[] = members.map(({ id, incarnation: incarnationId }) => ({
    id: memberId(id),
    incarnation: incarnation(incarnationId),
  }));
  return { voters, outgoing: [], learners: [], removed: [] };
}

interface Bootstrap {
  readonly record: EnsembleRecord;
  readonly membership: Membership;
  readonly entries: readonly Entry[];
  readonly initialTerm: Term;
}

/** Removes the draft of any earlier attempt, and its own draft on failure. */
async function prepareFolder(path: string, bootstrap: Bootstrap): Promise<Result<null, WalError>> {
  const { draft } = rebuildFolders(path);
  const clear = (): void => rmSync(draft, { recursive: true, force: true });
  clear();
  try {
    for (const member of bootstrap.record.members) {
      const created = await makeDirectory(path, { ...bootstrap, member });
      if (!created.ok) return created;
    }
    commitRebuild(path, bootstrap.record);
    return ok(null);
  } finally {
    clear();
  }
}

async function makeDirectory(
  path: string,
  { record, member, membership, entries, initialTerm }: Bootstrap & { readonly member: MemberRecord },
): Promise<Result<null, WalError>> {
  const folder = join(rebuildFolders(path).draft, String(member.id));
  makeFolder(folder);
  const disk = createDisk(folder);
  const identity = {
    cluster: clusterId(record.clusterId),
    member: memberId(member.id),
    incarnation: incarnation(member.incarnation),
  };
  const hardState = encodeHardState({ term: initialTerm, votedFor: null });
  const created = initialise(disk, identity, { membership, hardState });
  if (!created.ok) return created;
  const opened = openWal(disk, identity);
  if (!opened.ok) return opened;
  const { wal } = opened.value;
  // Initialization has already written the first entry.
  for (let index = 1; index < entries.length; index += entriesPerWrite) {
    const batch = { hardState: null, entries: entries.slice(index, index + entriesPerWrite) };
    const failure = await new Promise<DiskFailure | null>((resolve) => wal.append([batch], resolve));
    if (failure !== null) return diskErrorResult(failure);
  }
  wal.close();
  return ok(null);
}

/** Includes the read error: it may be temporary, which the operator must know before confirming. */
function describeDirectory(finding: DirectoryFinding): DisplayText {
  return finding.kind === 'unreadable'
    ? recoveryMessages.unreadable({ problem: finding.error.what })
    : finding.kind;
}

function preconditionsOf(
  { members, running }: FolderScan,
  archived: readonly number[],
): RebuildSummary['preconditions'] {
  const states = members.map(({ member, finding }) => concatText`${member} (${describeDirectory(finding)})`);
  return [
    {
      kind: 'permanence',
      state: 'yours',
      what: recoveryMessages.confirmPermanentLoss({ states: joinText(states, ', ') }),
    },
    {
      kind: 'fence',
      state: running.length === 0 ? 'holds' : 'planned',
      what:
        running.length === 0
          ? recoveryMessages.newIdentity
          : recoveryMessages.newIdentityAfterStop({ members: running.join(', ') }),
    },
    {
      kind: 'backup',
      state: 'planned',
      what:
        archived.length === 0
          ? recoveryMessages.nothingToArchive
          : recoveryMessages.archiveRemaining({ members: archived.join(', ') }),
    },
  ];
}
