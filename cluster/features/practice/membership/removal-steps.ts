/** Steps that remove a member: transfer leadership, remove it, stop its process, archive its directory. */
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { archiveDirectory } from '#control/supervisor/data-folder.ts';
import type { ChangeRecord, MemberRecord, Tombstone } from '#control/supervisor/ensemble-file.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { errorText } from '#i18n/error.ts';
import { membershipMessages } from '#i18n/messages/membership.en.ts';
import { isInMembership } from './leader-view.ts';
import { withTombstones } from './member-status.ts';
import { stepFailed } from './refusals.ts';
import { submitToLeader } from './submit-to-leader.ts';

type Outcome = Promise<Result<null, ApiError>>;

export function transferLeadership(environment: ChangeEnvironment, { member }: ChangeRecord): Outcome {
  return submitToLeader(environment, {
    member,
    operation: { kind: 'transfer', to: null },
    isDone: ({ leader }) => leader !== member,
    timeoutMessage: membershipMessages.leadershipNotTransferred({ member }),
  });
}

export function removeFromMembership(
  environment: ChangeEnvironment,
  { member, oldIncarnation }: ChangeRecord,
): Outcome {
  const identity = { id: member, incarnation: oldIncarnation ?? 0 };
  return submitToLeader(environment, {
    member,
    operation: { kind: 'remove', members: [member] },
    isDone: ({ settled, membership }) => settled && !isInMembership(membership, identity),
    timeoutMessage: membershipMessages.notRemoved({ member }),
  });
}

/** A removed member may already have exited on its own. */
export async function stopProcess({ memberProcesses }: ChangeEnvironment, { member }: ChangeRecord): Outcome {
  await memberProcesses.get(member)?.stop('removed');
  return ok(null);
}

/** Archives the data directory, then records a tombstone for the old incarnation. */
export async function archive(
  { ensembleStore, memberProcesses }: ChangeEnvironment,
  change: ChangeRecord,
): Outcome {
  const { member, kind } = change;
  const archived = moveToArchive(ensembleStore.path, change);
  if (!archived.ok) return archived;
  const removed = withTombstones(
    ensembleStore.record.removed,
    tombstonesOf(change, { archived: archived.value, existing: ensembleStore.member(member) }),
  );
  const members = membersAfter(ensembleStore.record.members, change);
  const saved = ensembleStore.update({ members, removed });
  if (!saved.ok) return fail(recordSaveFailed(saved.error));
  if (kind === 'remove') await memberProcesses.unregister(member);
  void memberProcesses.broadcastPeers();
  return ok(null);
}

function moveToArchive(
  path: string,
  { member, archive: target }: ChangeRecord,
): Result<string | null, ApiError> {
  try {
    return ok(target !== null && archiveDirectory(path, member, target) ? target : null);
  } catch (failure) {
    const problem = errorText(failure);
    const what = membershipMessages.archiveFailed({ member, problem });
    return fail(stepFailed(member, what));
  }
}

function tombstonesOf(
  { member, kind, oldIncarnation: incarnation, startedAtMs: atMs }: ChangeRecord,
  { archived, existing }: { readonly archived: string | null; readonly existing: MemberRecord | null },
): readonly Tombstone[] {
  if (incarnation === null) return [];
  const why = kind === 'remove' ? 'removed' : 'replaced';
  const ports =
    existing === null ? {} : { endpoints: { clientPort: existing.clientPort, peerPort: existing.peerPort } };
  return [{ member, incarnation, why, atMs, archive: archived, ...ports }];
}

function membersAfter(
  members: readonly MemberRecord[],
  { member, kind, newIncarnation }: ChangeRecord,
): MemberRecord[] {
  if (kind === 'remove' || newIncarnation === null) return members.filter(({ id }) => id !== member);
  return members.map((existing) =>
    existing.id === member ? { ...existing, incarnation: newIncarnation, membership: 'creating' } : existing,
  );
}
