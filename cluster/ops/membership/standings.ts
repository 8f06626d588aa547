/** Reconciles each member's recorded status (`standing`) with the committed membership. */
import type { Standing } from '../../api/membership.ts';
import { removedSeatsMax } from '../../base/membership.ts';
import type { EnsembleRecord, MemberRecord, Tombstone } from '../../supervisor/ensemble-file.ts';
import { type Agreed, has } from './agreed.ts';

/** Returns the updated fields of the record, or null if nothing changed. */
export function standingsAfter(
  record: EnsembleRecord,
  { settled, membership }: Pick<Agreed, 'settled' | 'membership'>,
  nowMs: number,
): Pick<EnsembleRecord, 'members' | 'removed'> | null {
  if (!settled || record.state === 'creating') return null;
  // The current change records its own member's removal.
  const changing = record.change?.member ?? null;
  const buried: Tombstone[] = [];
  const members = record.members.map((member) => {
    const standing = standingOf(member);
    if (standing === member.standing) return member;
    if (standing === 'lost') {
      if (member.id === changing) return member;
      const { id, incarnation } = member;
      buried.push({ member: id, incarnation, why: 'removed', atMs: nowMs, archive: null });
    }
    return { ...member, standing };
  });
  const isSame = members.every((member, at) => member === record.members[at]);
  return isSame ? null : { members, removed: withTombstones(record.removed, buried) };

  function standingOf(member: MemberRecord): Standing {
    if (member.standing === 'making' || member.standing === 'lost') return member.standing;
    if (has(membership.voters, member)) return 'voter';
    if (has(membership.learners, member)) return 'learner';
    return has(membership.removed, member) ? 'lost' : member.standing;
  }
}

/** Adds tombstones without duplicates, keeping the newest up to the limit that members use. */
export function withTombstones(known: readonly Tombstone[], more: readonly Tombstone[]): Tombstone[] {
  const fresh = more.filter(
    ({ member, incarnation }) =>
      !known.some((other) => other.member === member && other.incarnation === incarnation),
  );
  return [...known, ...fresh].slice(-removedSeatsMax);
}
