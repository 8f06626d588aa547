/** Steps that remove a member: transfer leadership, remove it, stop its process, archive its directory. */
import type { ApiError } from '../../api/errors.ts';
import { errorText } from '../../base/i18n/error.ts';
import { membershipMessages } from '../../base/i18n/messages/membership.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { archiveDirectory } from '../../supervisor/data-folder.ts';
import type { ChangeRecord, MemberRecord, Tombstone } from '../../supervisor/ensemble-file.ts';
import { notRecorded } from '../../supervisor/failures.ts';
import { agree } from './agree.ts';
import { belongs } from './agreed.ts';
import type { ChangeEnvironment } from './environment.ts';
import { stoppedInStep } from './refusals.ts';
import { withTombstones } from './standings.ts';

type Outcome = Promise<Result<null, ApiError>>;

export function handOver(environment: ChangeEnvironment, { member }: ChangeRecord): Outcome {
  return agree(environment, {
    member,
    operation: { kind: 'transfer', to: null },
    isDone: ({ leader }) => leader !== member,
    otherwise: membershipMessages.leadershipNotTransferred({ member }),
  });
}

export function removeSeat(
  environment: ChangeEnvironment,
  { member, oldIncarnation }: ChangeRecord,
): Outcome {
  const seat = { id: member, incarnation: oldIncarnation ?? 0 };
  return agree(environment, {
    member,
    operation: { kind: 'remove', members: [member] },
    isDone: ({ settled, membership }) => settled && !belongs(membership, seat),
    otherwise: membershipMessages.notRemoved({ member }),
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
  const archived = moveAside(ensembleStore.path, change);
  if (!archived.ok) return archived;
  const removed = withTombstones(
    ensembleStore.record.removed,
    tombstonesOf(change, { archived: archived.value, known: ensembleStore.member(member) }),
  );
  const members = membersAfter(ensembleStore.record.members, change);
  const saved = ensembleStore.update({ members, removed });
  if (!saved.ok) return fail(notRecorded(saved.error));
  if (kind === 'remove') await memberProcesses.dismiss(member);
  void memberProcesses.introduce();
  return ok(null);
}

function moveAside(path: string, { member, archive: target }: ChangeRecord): Result<string | null, ApiError> {
  try {
    return ok(target !== null && archiveDirectory(path, member, target) ? target : null);
  } catch (failure) {
    const problem = errorText(failure);
    const what = membershipMessages.archiveFailed({ member, problem });
    return fail(stoppedInStep(member, what));
  }
}

function tombstonesOf(
  { member, kind, oldIncarnation: incarnation, startedAtMs: atMs }: ChangeRecord,
  { archived, known }: { readonly archived: string | null; readonly known: MemberRecord | null },
): readonly Tombstone[] {
  if (incarnation === null) return [];
  const why = kind === 'remove' ? 'removed' : 'replaced';
  const place = known === null ? {} : { place: { clientPort: known.clientPort, peerPort: known.peerPort } };
  return [{ member, incarnation, why, atMs, archive: archived, ...place }];
}

function membersAfter(
  members: readonly MemberRecord[],
  { member, kind, newIncarnation }: ChangeRecord,
): MemberRecord[] {
  if (kind === 'remove' || newIncarnation === null) return members.filter(({ id }) => id !== member);
  return members.map((known) =>
    known.id === member ? { ...known, incarnation: newIncarnation, standing: 'making' } : known,
  );
}
