/** Reconciles each member's recorded status (`standing`) with the committed membership. */
import type { MembershipStatus } from '#api/ensemble/membership.ts';
import { removedMembersMax } from '#base/membership.ts';
import type { EnsembleRecord, MemberRecord, Tombstone } from '#control/supervisor/ensemble-file.ts';
import { includesIdentity, type LeaderView } from './leader-view.ts';

/** Returns the updated fields of the record, or null if nothing changed. */
export function reconcileMemberStatuses(
  record: EnsembleRecord,
  { settled, membership }: Pick<LeaderView, 'settled' | 'membership'>,
  nowMs: number,
): Pick<EnsembleRecord, 'members' | 'removed'> | null {
  if (!settled || record.state === 'creating') return null;
  // The current change records its own member's removal.
  const changing = record.change?.member ?? null;
  const tombstones: Tombstone[] = [];
  const members = record.members.map((member) => {
    const status = statusOf(member);
    if (status === member.membership) return member;
    if (status === 'lost') {
      if (member.id === changing) return member;
      const { id, incarnation } = member;
      tombstones.push({ member: id, incarnation, why: 'removed', atMs: nowMs, archive: null });
    }
    return { ...member, membership: status };
  });
  const isSame = members.every((member, index) => member === record.members[index]);
  return isSame ? null : { members, removed: withTombstones(record.removed, tombstones) };

  function statusOf(member: MemberRecord): MembershipStatus {
    if (member.membership === 'creating' || member.membership === 'lost') return member.membership;
    if (includesIdentity(membership.voters, member)) return 'voter';
    if (includesIdentity(membership.learners, member)) return 'learner';
    return includesIdentity(membership.removed, member) ? 'lost' : member.membership;
  }
}

/** Adds tombstones without duplicates, keeping the newest up to the limit that members use. */
export function withTombstones(existing: readonly Tombstone[], added: readonly Tombstone[]): Tombstone[] {
  const fresh = added.filter(
    ({ member, incarnation }) =>
      !existing.some((other) => other.member === member && other.incarnation === incarnation),
  );
  return [...existing, ...fresh].slice(-removedMembersMax);
}
