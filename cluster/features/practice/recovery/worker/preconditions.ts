/** Safety checks for forced quorum recovery and for rebuilding from a backup. */

import type { RebuildSource, RecoveryRefusal as Refusal } from '#api/recovery/recovery.ts';
import { majorityOf } from '#base/majority.ts';
import { isVoter, type Membership, wasRemoved } from '#base/membership.ts';
import type { Inspection } from '#engine/wal/offline/inspect.ts';
import { termText } from '#i18n/message.ts';
import { recoveryErrors, recoveryMessages } from '#i18n/messages/recovery.en.ts';
import { directoryName, type FolderScan, type ScannedMember } from './folder-scan.ts';

/** Returns the reasons to reject this survivor, if any. */
export function checkRecovery(survivor: number, scan: FolderScan): readonly Refusal[] {
  const chosen = scan.members.find(({ member }) => member === survivor);
  if (chosen === undefined) return [unknownMember(survivor, scan)];
  const running = scan.isSupervised ? [] : scan.running.map(stillRunning);
  const best = recommendedSurvivor(scan);
  const refusal = checkSurvivor(chosen, best);
  if (refusal !== null) return [...running, refusal];
  const quorum = startableQuorum(scan);
  if (quorum !== null) return [...running, quorumAvailable(quorum)];
  if (best !== null && best !== survivor) return [...running, survivorBehind(survivor, best)];
  return running;
}

/** A usable data directory can have writes that a backup lacks, so a rebuild discards it only on request. */
export function checkRebuild(
  scan: FolderScan,
  { discardSurvivor }: Pick<RebuildSource, 'discardSurvivor'> = {},
): readonly Refusal[] {
  const running = scan.isSupervised ? [] : scan.running.map(stillRunning);
  const quorum = startableQuorum(scan);
  const best = recommendedSurvivor(scan);
  if (quorum !== null) return [...running, quorumAvailable(quorum)];
  return best === null || discardSurvivor
    ? running
    : [...running, recoveryErrors.survivorExists({ survivor: best })];
}

/** The same rule for ZooKeeper servers: returns the server whose readable tree forbids the rebuild, or null. */
export function serverAgainstRebuild(
  readable: readonly number[],
  { servers, discardSurvivor }: { readonly servers: number } & Pick<RebuildSource, 'discardSurvivor'>,
): number | null {
  return discardSurvivor && readable.length < majorityOf(servers) ? null : (readable[0] ?? null);
}

/** The most up-to-date readable member. Ties go to an undamaged directory. */
export function recommendedSurvivor({ comparison, members }: FolderScan): number | null {
  return members.find(({ member }) => directoryName(member) === comparison.recommended)?.member ?? null;
}

/** A learner qualifies if it is the most up to date, because it then has every surviving acknowledged write. */
function checkSurvivor({ member, record, finding }: ScannedMember, best: number | null): Refusal | null {
  if (record.membership === 'lost') return recoveryErrors.memberRemoved({ member });
  if (finding.kind === 'absent' || finding.kind === 'empty')
    return recoveryErrors.directoryMissing({ member, state: termText(finding.kind) });
  if (finding.kind === 'foreign') return recoveryErrors.identityMismatch({ member });
  if (finding.kind === 'unreadable') {
    const { what, meaning, file } = finding.error;
    return {
      code: 'unreadable',
      what: recoveryMessages.directoryUnreadable({ member, problem: what, file }),
      meaning,
      todo: recoveryMessages.damagedSurvivorAdvice,
    };
  }
  const { identity, membership: logged } = finding.inspection;
  const memberIdentity = { id: identity.member, incarnation: identity.incarnation };
  if (wasRemoved(logged.membership, memberIdentity)) return recoveryErrors.memberRemoved({ member });
  if (member !== best && !isVoter(logged.membership, memberIdentity.id))
    return recoveryErrors.notVoter({ member });
  return finding.state.ok ? null : recoveryErrors.replayFailed({ member, problem: finding.state.error });
}

/** Returns the startable members if they form a quorum and at least one can lead without first being repaired. */
export function startableQuorum(scan: FolderScan): readonly number[] | null {
  const best = scan.members.find(({ member }) => member === recommendedSurvivor(scan))?.finding;
  if (best?.kind !== 'readable') return null;
  const { membership } = best.inspection.membership;
  const startable = scan.members.filter((candidate) =>
    canStartAndVote(candidate, { membership, last: best.inspection.last }),
  );
  if (!startable.some(mayLead)) return null;
  const quorum = startable.map(({ member }) => member);
  const isMajority = (identities: Membership['voters']): boolean =>
    identities.filter(({ id }) => quorum.includes(id)).length >= majorityOf(identities.length);
  const hasOutgoingQuorum = membership.outgoing.length === 0 || isMajority(membership.outgoing);
  return isMajority(membership.voters) && hasOutgoingQuorum ? quorum : null;
}

/**
 * Whether the member can start and vote for the most up-to-date member, whose log must cover any entries it
 * lost.
 */
function canStartAndVote(
  { member, finding, record, lastBootCount }: ScannedMember,
  best: { readonly membership: Membership; readonly last: Inspection['last'] },
): boolean {
  if (finding.kind !== 'readable' || record.membership === 'lost' || !finding.state.ok) return false;
  const { identity, fenced, votingBound, lives }: Inspection = finding.inspection;
  if (lives < lastBootCount) return false;
  const isCurrentVoter = [...best.membership.voters, ...best.membership.outgoing].some(
    (voter) => voter.id === member && voter.incarnation === identity.incarnation,
  );
  return isCurrentVoter && fenced === null && satisfiesVotingBound(votingBound, best.last);
}

/** As in Raft's `mayCampaign`, a member that needs repair cannot be a candidate. */
function mayLead({ finding }: ScannedMember): boolean {
  return finding.kind === 'readable' && finding.inspection.votingBound === null;
}

function satisfiesVotingBound(bound: Inspection['votingBound'], last: Inspection['last']): boolean {
  if (bound === null) return true;
  if (bound.kind === 'unknown') return false;
  return last.term > bound.term || (last.term === bound.term && last.index >= bound.index);
}

function unknownMember(member: number, { members }: FolderScan): Refusal {
  return recoveryErrors.unknownMember({
    member,
    members: members.map((candidate) => candidate.member).join(', '),
  });
}

function stillRunning(member: number): Refusal {
  return recoveryErrors.stillRunning({ member });
}

function quorumAvailable(members: readonly number[]): Refusal {
  return recoveryErrors.quorumAvailable({ count: members.length, members: members.join(', ') });
}

function survivorBehind(survivor: number, best: number): Refusal {
  return {
    code: 'notFurthest',
    what: recoveryMessages.survivorBehind({ recommended: best, survivor }),
    meaning: recoveryMessages.survivorBehindDetail,
    todo: recoveryMessages.recoverFromSurvivor({ survivor: best }),
  };
}
