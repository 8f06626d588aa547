/** Determines from the current state whether a step is complete, which makes changes resumable. */
import type { ChangeStep } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { unreachable } from '#base/assert.ts';
import type { ChangeRecord, EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { includesIdentity, isInMembership, type LeaderView, type RecordedIdentity } from './leader-view.ts';

/** Maximum lag for promotion: a few milliseconds of heavy writing. The leader makes the final check. */
const caughtUpEntriesMax = 500;

export interface StepContext {
  readonly change: ChangeRecord;
  readonly record: EnsembleRecord;
  /** Null if there is no leader. */
  readonly leaderView: LeaderView | null;
  readonly view: Pick<EnsembleView, 'members'>;
}

export function isStepDone(step: ChangeStep, context: StepContext): boolean {
  const { change, record, leaderView, view } = context;
  const oldIdentity = identityOf(change.member, change.oldIncarnation);
  const newIdentity = identityOf(change.member, change.newIncarnation);
  const existing = record.members.find(({ id }) => id === change.member) ?? null;
  // Once the new incarnation is recorded, the old directory has been archived.
  const isNew = newIdentity !== null && existing?.incarnation === newIdentity.incarnation;
  const hasLeft = change.kind === 'remove' ? existing === null : isNew;
  const state = view.members.find(({ id }) => id === change.member)?.process.kind ?? 'stopped';
  switch (step) {
    case 'handOver':
      return hasLeft || oldIdentity === null || (leaderView !== null && leaderView.leader !== change.member);
    case 'removeMember':
      return hasLeft || oldIdentity === null || isRemoved(oldIdentity, leaderView);
    case 'stopProcess':
      return hasLeft || state === 'stopped' || state === 'crashed';
    case 'archive':
      return hasLeft;
    case 'makeDirectory':
      return isNew && existing?.membership !== 'creating' && state === 'up';
    case 'introduce':
      // This step is cheap and idempotent.
      return false;
    case 'addLearner':
      return leaderView?.settled === true && isMember(newIdentity, leaderView);
    case 'catchUp':
      return (
        isVoter(newIdentity, leaderView) ||
        (isMember(newIdentity, leaderView) && isCaughtUp(change.member, leaderView))
      );
    case 'promote':
      return leaderView?.settled === true && isVoter(newIdentity, leaderView);
    default:
      return unreachable(step);
  }
}

/** A learner's replication progress according to the leader, or null if unknown. */
export function catchUpProgress(
  member: number,
  leaderView: LeaderView | null,
): { readonly done: number; readonly total: number } | null {
  const follower = leaderView?.report.followers.find(({ id }) => id === member);
  if (leaderView === null || follower === undefined) return null;
  return { done: Math.min(follower.match, leaderView.report.commit), total: leaderView.report.commit };
}

function isCaughtUp(member: number, leaderView: LeaderView | null): boolean {
  const progress = catchUpProgress(member, leaderView);
  return progress !== null && progress.done > 0 && progress.total - progress.done <= caughtUpEntriesMax;
}

function isVoter(identity: RecordedIdentity | null, leaderView: LeaderView | null): boolean {
  return identity !== null && leaderView !== null && includesIdentity(leaderView.membership.voters, identity);
}

function isMember(identity: RecordedIdentity | null, leaderView: LeaderView | null): boolean {
  return identity !== null && leaderView !== null && isInMembership(leaderView.membership, identity);
}

function isRemoved(identity: RecordedIdentity, leaderView: LeaderView | null): boolean {
  return leaderView?.settled === true && !isInMembership(leaderView.membership, identity);
}

function identityOf(id: number, incarnation: number | null): RecordedIdentity | null {
  return incarnation === null ? null : { id, incarnation };
}
