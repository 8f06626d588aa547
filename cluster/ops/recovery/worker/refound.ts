/** Stages a rebuild from a backup: a new data directory with an identical log for every member. */
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { RebuildSource, Refounding, RecoveryRefusal as Refusal } from '../../../api/recovery.ts';
import type { Entry } from '../../../base/entry.ts';
import { concatText, type DisplayText, joinText } from '../../../base/i18n/message.ts';
import { recoveryMessages } from '../../../base/i18n/messages/recovery.en.ts';
import { clusterId, incarnation, memberId, type Term, term } from '../../../base/ids.ts';
import type { Membership, Seat } from '../../../base/membership.ts';
import { fail, ok, type Result } from '../../../base/result.ts';
import { createDisk } from '../../../node/disk.ts';
import type { DiskFailure } from '../../../ports/disk.ts';
import { encodeHardState } from '../../../raft/codec.ts';
import type { EnsembleRecord, MemberRecord, Tombstone } from '../../../supervisor/ensemble-file.ts';
import { makeFolder } from '../../../supervisor/make-folder.ts';
import { drawIncarnation } from '../../../supervisor/plan.ts';
import { failedDisk, type WalError } from '../../../wal/error.ts';
import { initialise } from '../../../wal/initialise.ts';
import { openWal } from '../../../wal/open.ts';
import { snapshotOf } from '../../../zk/snapshot-file/snapshot-of.ts';
import { identityOf, type OpenTree, openFile } from '../../backup/worker/open-source.ts';
import { reading } from '../../backup/worker/unusable-file.ts';
import { withTombstones } from '../../membership/standings.ts';
import { decideRefounding, refoundingFolders } from '../refounding.ts';
import { refoundingChanged } from '../refusals.ts';
import { termOf } from './directory-content.ts';
import { idOfPlan, unseenTerms } from './force.ts';
import { foundingLog } from './founding-log.ts';
import { againstRefounding } from './preconditions.ts';
import type { Finding, Survey } from './survey.ts';

/** Gives writes of a few megabytes. */
const entriesPerWrite = 100;
/** Higher epochs from imported data are not carried over, because terms have only 21 bits. */
const epochMax = 2 ** 20;

export interface RebuildOptions extends Pick<RebuildSource, 'epoch'> {
  /** The data folder. */
  readonly path: string;
  readonly survey: Survey;
  /** The highest term that members reported to the supervisor. */
  readonly termSeen: number;
  /** The confirmed plan ID, or null for a preview. */
  readonly plan: string | null;
}

/**
 * Stages and commits the rebuild; `finishRebuild` installs it. `file` is a backup or an Apache ZooKeeper
 * snapshot. Throws `UnusableFile`.
 */
export async function refoundFrom(file: string, wish: RebuildOptions): Promise<Result<Refounding, Refusal>> {
  const { path, survey, epoch } = wish;
  const [refusal] = againstRefounding(survey);
  if (refusal !== undefined) return fail(refusal);
  const tree = await openFile(file);
  if (tree.partOf !== null) return fail(onlyPart(file));
  // Excludes the term, which failed elections can raise without affecting the plan.
  const plan = idOfPlan({ from: identityOf(tree), epoch }, survey);
  if (wish.plan !== null && wish.plan !== plan) return fail(refoundingChanged(wish.plan));
  const nowMs = Date.now();
  const begun = epoch === 'new' ? termAbove(tree, wish) : termBefore(tree);
  const record = recordAfter(survey.record, { begun, nowMs });
  const membership = membershipOf(record.members);
  const { beginImage, nameOf } = tree;
  const snapshot = snapshotOf(beginImage, { zxid: tree.zxid, nameOf });
  const founding = async () => foundingLog({ membership, term: begun, snapshot, nowMs });
  const { entries, store } = await reading(file, founding);
  if (wish.plan !== null) {
    const prepared = await prepareFolder(path, { record, membership, entries, begun });
    if (!prepared.ok) return prepared;
  }
  const archived = survey.members.flatMap(({ member, finding }) =>
    finding.kind === 'absent' ? [] : [member],
  );
  return ok({
    plan,
    zxid: String(tree.zxid),
    znodes: store.znodeCount,
    term: begun,
    preconditions: preconditionsOf(survey, archived),
    members: record.members.map(({ id }) => id),
    archived,
  });
}

/** A term above any that clients may have seen, with a margin for unrecorded elections. */
function termAbove(tree: OpenTree, { survey: { record, members }, termSeen }: RebuildOptions): Term {
  const left = members.map(({ finding }) => (finding.kind === 'foreign' ? termOf(finding.inspection) : 0));
  const epoch = epochOf(tree);
  return term(Math.max(epoch > epochMax ? 0 : epoch, record.recoveredTerm, termSeen, ...left) + unseenTerms);
}

/** A term from which the first election returns to the backup's epoch. */
function termBefore(tree: OpenTree): Term {
  return term(Math.max(1, Math.min(epochOf(tree), epochMax) - 1));
}

function epochOf({ zxid }: OpenTree): number {
  return Math.floor(zxid / 2 ** 32);
}

/** A new cluster ID and secret keep members with old directories from connecting, even without tombstones. */
function recordAfter(
  record: EnsembleRecord,
  { begun, nowMs }: { readonly begun: Term; readonly nowMs: number },
): EnsembleRecord {
  const buried: Tombstone[] = record.members.map(({ id, incarnation: life }) => ({
    member: id,
    incarnation: life,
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
      incarnation: drawIncarnation(),
      standing: 'voter' as const,
    })),
    removed: withTombstones(record.removed, buried),
    recoveredTerm: Math.max(record.recoveredTerm, begun),
    change: null,
  };
}

function membershipOf(members: readonly MemberRecord[]): Membership {
  const voters: Seat[] = members.map(({ id, incarnation: life }) => ({
    id: memberId(id),
    incarnation: incarnation(life),
  }));
  return { voters, outgoing: [], learners: [], removed: [] };
}

interface Founding {
  readonly record: EnsembleRecord;
  readonly membership: Membership;
  readonly entries: readonly Entry[];
  readonly begun: Term;
}

/** Removes the draft of any earlier attempt, and its own draft on failure. */
async function prepareFolder(path: string, founding: Founding): Promise<Result<null, WalError>> {
  const { draft } = refoundingFolders(path);
  const clear = (): void => rmSync(draft, { recursive: true, force: true });
  clear();
  try {
    for (const member of founding.record.members) {
      const made = await makeDirectory(path, { ...founding, member });
      if (!made.ok) return made;
    }
    decideRefounding(path, founding.record);
    return ok(null);
  } finally {
    clear();
  }
}

async function makeDirectory(
  path: string,
  { record, member, membership, entries, begun }: Founding & { readonly member: MemberRecord },
): Promise<Result<null, WalError>> {
  const folder = join(refoundingFolders(path).draft, String(member.id));
  makeFolder(folder);
  const disk = createDisk(folder);
  const identity = {
    cluster: clusterId(record.clusterId),
    member: memberId(member.id),
    incarnation: incarnation(member.incarnation),
  };
  const hardState = encodeHardState({ term: begun, votedFor: null });
  const made = initialise(disk, identity, { membership, hardState });
  if (!made.ok) return made;
  const opened = openWal(disk, identity);
  if (!opened.ok) return opened;
  const { wal } = opened.value;
  // Initialization has already written the first entry.
  for (let at = 1; at < entries.length; at += entriesPerWrite) {
    const batch = { hardState: null, entries: entries.slice(at, at + entriesPerWrite) };
    const failure = await new Promise<DiskFailure | null>((done) => wal.append([batch], done));
    if (failure !== null) return failedDisk(failure);
  }
  wal.close();
  return ok(null);
}

function onlyPart(file: string): Refusal {
  return {
    code: 'onlyPart',
    what: recoveryMessages.subtreeOnly({ file }),
    meaning: recoveryMessages.subtreeOnlyDetail,
    todo: recoveryMessages.subtreeOnlyAdvice,
  };
}

/** Includes the read error: it may be temporary, which the operator must know before confirming. */
function stateOf(finding: Finding): DisplayText {
  return finding.kind === 'unreadable'
    ? recoveryMessages.unreadable({ problem: finding.error.what })
    : finding.kind;
}

function preconditionsOf(
  { members, running }: Survey,
  archived: readonly number[],
): Refounding['preconditions'] {
  const states = members.map(({ member, finding }) => concatText`${member} (${stateOf(finding)})`);
  return [
    {
      kind: 'permanence',
      state: 'yours',
      what: recoveryMessages.confirmPermanentLoss({ states: joinText(states, ', ') }),
    },
    {
      kind: 'fence',
      state: running.length === 0 ? 'holds' : 'planned',
      what: running.length === 0 ? recoveryMessages.newIdentity : recoveryMessages.newIdentityAfterStop({ members: running.join(', ') }),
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
