/**
 * Plans a forced quorum recovery, which makes one survivor's log authoritative. The plan lists the entries
 * that are kept, those that are lost, and those that may be committed for the first time.
 */

import { type DisplayText, joinText } from '../../base/i18n/message.ts';
import { walMessages } from '../../base/i18n/messages/wal.en.ts';
import { type LogIndex, logIndex, type MemberId, nextIndex, type Term, term } from '../../base/ids.ts';
import { type Membership, removedSeatsMax, type Seat, seatsOf } from '../../base/membership.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { type LogPoint, laterPoint } from '../point.ts';
import { type Comparison, firstDifference, type Survey } from './compare.ts';
import type { Inspection } from './inspect.ts';

/** Both ends are inclusive. */
export interface EntryRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
}

export interface RecoveryPlan {
  readonly survivor: string;
  readonly seat: Seat;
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
  | { readonly kind: 'unreadable'; readonly survey: Extract<Survey, { kind: 'unreadable' }> }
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
  const chosen = comparison.surveys.find(({ name }) => name === options.survivor);
  if (chosen === undefined) return fail({ kind: 'unknownSurvivor', name: options.survivor });
  if (chosen.kind === 'unreadable') return fail({ kind: 'unreadable', survey: chosen });
  const survivor = chosen.inspection;
  const readable = comparison.surveys.filter((survey) => survey.kind === 'readable');
  const stranger = readable.find(
    ({ inspection }) => inspection.identity.cluster !== survivor.identity.cluster,
  );
  if (stranger !== undefined) return fail({ kind: 'otherEnsemble', name: stranger.name });
  if (survivor.last.index === 0) return fail({ kind: 'empty', name: chosen.name });
  const inspections = readable.map(({ inspection }) => inspection);
  const committedAtLeast = logIndex(
    Math.max(0, ...inspections.map(({ snapshots }) => snapshots.list()[0]?.index ?? 0)),
  );
  const others = readable.filter(({ name }) => name !== chosen.name);
  const seat: Seat = { id: survivor.identity.member, incarnation: survivor.identity.incarnation };
  return ok({
    survivor: chosen.name,
    seat,
    last: survivor.last,
    committedAtLeast,
    lost: others.flatMap(({ name, inspection }) => lostFrom(name, inspection, survivor)),
    mayCommit: unproven(
      survivor,
      others.map(({ inspection }) => inspection),
      committedAtLeast,
    ),
    term: term(highestTerm(inspections, options.termOf) + termsUnseenMax),
    membership: { voters: [seat], outgoing: [], learners: [], removed: removedSeats(seat, inspections) },
    warnings: warningsOf(survivor, comparison),
    isDone: isRecovered(survivor, seat),
  });
}

/** The entries that `other` has and the survivor lacks. */
function lostFrom(holder: string, other: Inspection, survivor: Inspection): readonly LostEntries[] {
  const parting = firstDifference(survivor, other)?.index ?? nextIndex(survivor.last.index);
  if (other.last.index < parting) return [];
  return [{ holder, from: parting, to: other.last.index }];
}

/** The survivor's trailing entries that cannot be shown to exist on a majority of voters. */
function unproven(
  survivor: Inspection,
  others: readonly Inspection[],
  committedAtLeast: LogIndex,
): EntryRange | null {
  const { voters } = survivor.membership.membership;
  const needed = Math.floor(voters.length / 2) + 1;
  const isVoter = (id: MemberId) => voters.some((seat) => seat.id === id);
  const held = others
    .filter(({ identity }) => isVoter(identity.member))
    .map((other) => sharedUpTo(survivor, other))
    .concat(isVoter(survivor.identity.member) ? [survivor.last.index] : [])
    .sort((left, right) => right - left);
  const proven = Math.max(committedAtLeast, held[needed - 1] ?? 0);
  if (proven >= survivor.last.index) return null;
  return { from: logIndex(proven + 1), to: survivor.last.index };
}

function sharedUpTo(left: Inspection, right: Inspection): LogIndex {
  const parting = firstDifference(left, right);
  if (parting !== null) return logIndex(parting.index - 1);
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
function removedSeats(survivor: Seat, inspections: readonly Inspection[]): readonly Seat[] {
  const seats = new Map<string, Seat>();
  const add = (seat: Seat) => void seats.set(`${seat.id} ${seat.incarnation}`, seat);
  for (const { membership } of inspections) for (const seat of membership.membership.removed) add(seat);
  for (const { membership } of inspections) for (const seat of seatsOf(membership.membership)) add(seat);
  for (const { identity } of inspections) add({ id: identity.member, incarnation: identity.incarnation });
  seats.delete(`${survivor.id} ${survivor.incarnation}`);
  return [...seats.values()].slice(-removedSeatsMax);
}

function warningsOf(survivor: Inspection, { surveys, partings }: Comparison): readonly DisplayText[] {
  const warnings: DisplayText[] = [];
  for (const survey of surveys)
    if (survey.kind === 'unreadable')
      warnings.push(walMessages.directorySkipped({ name: survey.name, reason: survey.error.what }));
  const known = seatsOf(survivor.membership.membership).length;
  if (surveys.length < known)
    warnings.push(
      walMessages.directoriesMissing({ members: known, count: surveys.length }),
    );
  if (survivor.votingBound !== null) warnings.push(walMessages.survivorUnderRepair);
  if (survivor.fenced !== null) warnings.push(walMessages.survivorFenced({ reason: survivor.fenced }));
  for (const { names, index, difference } of partings)
    if (difference === 'content')
      warnings.push(walMessages.conflictingEntries({ names: joinText(names, ' and '), index }));
  return warnings;
}

function isRecovered({ membership: { membership, cause, index }, last }: Inspection, seat: Seat): boolean {
  const [only, ...others] = membership.voters;
  return (
    cause === 'recovered' &&
    index === last.index &&
    others.length === 0 &&
    only?.incarnation === seat.incarnation
  );
}
