/**
 * Plans a forced quorum recovery, which makes one survivor's log authoritative. The plan lists the entries
 * that are kept, those that are lost, and those that may be committed for the first time.
 */

import { type LogIndex, logIndex, type MemberId, nextIndex, type Term, term } from '#base/ids.ts';
import { majorityOf } from '#base/majority.ts';
import {
  type MemberIdentity,
  type Membership,
  memberIdentities,
  removedMembersMax,
} from '#base/membership.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { walMessages } from '#i18n/messages/wal.en.ts';
import { type LogPoint, laterPoint } from '../point.ts';
import { type Comparison, type DirectoryScan, firstDifference } from './compare.ts';
import type { Inspection } from './inspect.ts';

/** Both ends are inclusive. */
export interface EntryRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
}

export interface RecoveryPlan {
  readonly survivor: string;
  readonly identity: MemberIdentity;
  /** The survivor's last entry. Everything up to it is kept. */
  readonly last: LogPoint;
  /** The highest snapshot index in any directory, which is a lower bound on the commit index. */
  readonly committedAtLeast: LogIndex;
  /**
   * Entries that only other members have. Those up to `committedAtLeast` were certainly acknowledged; later
   * ones may have been.
   */
  readonly lost: readonly LostEntries[];
  /** Trailing entries not known to be on a majority. Recovery commits them regardless. */
  readonly mayCommit: EntryRange | null;
  /** Higher than every earlier term, so zxids keep increasing. */
  readonly term: Term;
  /** The survivor is the only voter, and every other known member is removed. */
  readonly membership: Membership;
  readonly warnings: readonly DisplayText[];
  /** True if the survivor's log already ends with this recovery's membership entry. */
  readonly isDone: boolean;
}

export interface LostEntries extends EntryRange {
  readonly holder: string;
}

export type PlanRefusal =
  | { readonly kind: 'unknownSurvivor'; readonly name: string }
  | { readonly kind: 'unreadable'; readonly scan: Extract<DirectoryScan, { kind: 'unreadable' }> }
  | { readonly kind: 'otherEnsemble'; readonly name: string }
  | { readonly kind: 'empty'; readonly name: string };

/**
 * Lost members may have reached terms that no survivor saw, and reusing one would duplicate zxids. This
 * margin exceeds any realistic number of missed elections, yet is small against 2²¹ available terms.
 */
const termsUnseenMax = 1_000;

/** Decodes the term from a hard state. Returns null if it is malformed. */
export type TermOf = (hardState: Uint8Array) => Term | null;

export function planRecovery(
  comparison: Comparison,
  options: { readonly survivor: string; readonly termOf: TermOf },
): Result<RecoveryPlan, PlanRefusal> {
  const chosen = comparison.scans.find(({ name }) => name === options.survivor);
  if (chosen === undefined) return fail({ kind: 'unknownSurvivor', name: options.survivor });
  if (chosen.kind === 'unreadable') return fail({ kind: 'unreadable', scan: chosen });
  const survivor = chosen.inspection;
  const readable = comparison.scans.filter((scan) => scan.kind === 'readable');
  const mismatch = readable.find(
    ({ inspection }) => inspection.identity.cluster !== survivor.identity.cluster,
  );
  if (mismatch !== undefined) return fail({ kind: 'otherEnsemble', name: mismatch.name });
  if (survivor.last.index === 0) return fail({ kind: 'empty', name: chosen.name });
  const inspections = readable.map(({ inspection }) => inspection);
  const committedAtLeast = logIndex(
    Math.max(0, ...inspections.map(({ snapshots }) => snapshots.list()[0]?.index ?? 0)),
  );
  const others = readable.filter(({ name }) => name !== chosen.name);
  const member: MemberIdentity = { id: survivor.identity.member, incarnation: survivor.identity.incarnation };
  return ok({
    survivor: chosen.name,
    identity: member,
    last: survivor.last,
    committedAtLeast,
    lost: others.flatMap(({ name, inspection }) => lostFrom(name, inspection, survivor)),
    mayCommit: unconfirmedEntries(
      survivor,
      others.map(({ inspection }) => inspection),
      committedAtLeast,
    ),
    term: term(highestTerm(inspections, options.termOf) + termsUnseenMax),
    membership: {
      voters: [member],
      outgoing: [],
      learners: [],
      removed: removedMembers(member, inspections),
    },
    warnings: warningsOf(survivor, comparison),
    isDone: isRecovered(survivor, member),
  });
}

/** The entries that `other` has and the survivor lacks. */
function lostFrom(holder: string, other: Inspection, survivor: Inspection): readonly LostEntries[] {
  const divergence = firstDifference(survivor, other)?.index ?? nextIndex(survivor.last.index);
  if (other.last.index < divergence) return [];
  return [{ holder, from: divergence, to: other.last.index }];
}

/** The survivor's trailing entries that cannot be shown to exist on a majority of voters. */
function unconfirmedEntries(
  survivor: Inspection,
  others: readonly Inspection[],
  committedAtLeast: LogIndex,
): EntryRange | null {
  const { voters } = survivor.membership.membership;
  const quorum = majorityOf(voters.length);
  const isVoter = (id: MemberId) => voters.some((member) => member.id === id);
  const matchIndexes = others
    .filter(({ identity }) => isVoter(identity.member))
    .map((other) => sharedUpTo(survivor, other))
    .concat(isVoter(survivor.identity.member) ? [survivor.last.index] : [])
    .sort((left, right) => right - left);
  const confirmed = Math.max(committedAtLeast, matchIndexes[quorum - 1] ?? 0);
  if (confirmed >= survivor.last.index) return null;
  return { from: logIndex(confirmed + 1), to: survivor.last.index };
}

function sharedUpTo(left: Inspection, right: Inspection): LogIndex {
  const divergence = firstDifference(left, right);
  if (divergence !== null) return logIndex(divergence.index - 1);
  return logIndex(Math.min(left.last.index, right.last.index));
}

function highestTerm(inspections: readonly Inspection[], termOf: TermOf): Term {
  const terms = inspections.flatMap(({ last, hardState, votingBound }) => [
    last.term,
    hardState === null ? term(0) : (termOf(hardState) ?? term(0)),
    votingBound?.kind === 'point' ? laterPoint(votingBound, last).term : last.term,
  ]);
  return term(Math.max(0, ...terms));
}

/** All known members except the survivor, newest last. */
function removedMembers(
  survivor: MemberIdentity,
  inspections: readonly Inspection[],
): readonly MemberIdentity[] {
  const members = new Map<string, MemberIdentity>();
  const add = (member: MemberIdentity) => void members.set(`${member.id} ${member.incarnation}`, member);
  for (const { membership } of inspections) for (const member of membership.membership.removed) add(member);
  for (const { membership } of inspections)
    for (const member of memberIdentities(membership.membership)) add(member);
  for (const { identity } of inspections) add({ id: identity.member, incarnation: identity.incarnation });
  members.delete(`${survivor.id} ${survivor.incarnation}`);
  return [...members.values()].slice(-removedMembersMax);
}

function warningsOf(survivor: Inspection, { scans, divergences }: Comparison): readonly DisplayText[] {
  const warnings: DisplayText[] = [];
  for (const scan of scans)
    if (scan.kind === 'unreadable')
      warnings.push(walMessages.directorySkipped({ name: scan.name, reason: scan.error.what }));
  const memberCount = memberIdentities(survivor.membership.membership).length;
  if (scans.length < memberCount)
    warnings.push(walMessages.directoriesMissing({ members: memberCount, count: scans.length }));
  if (survivor.votingBound !== null) warnings.push(walMessages.survivorUnderRepair);
  if (survivor.fenced !== null) warnings.push(walMessages.survivorFenced({ reason: survivor.fenced }));
  for (const { names, index, difference } of divergences)
    if (difference === 'content')
      warnings.push(walMessages.conflictingEntries({ names: joinText(names, ' and '), index }));
  return warnings;
}

function isRecovered(
  { membership: { membership, cause, index }, last }: Inspection,
  member: MemberIdentity,
): boolean {
  const [only, ...others] = membership.voters;
  return (
    cause === 'recovered' &&
    index === last.index &&
    others.length === 0 &&
    only?.incarnation === member.incarnation
  );
}
