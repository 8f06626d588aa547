/** Plans and validates a membership change, without side effects. */

import type {
  ChangePlan,
  ChangeRequest,
  ChangeStep,
  MemberEndpoints,
  PlannedStep,
} from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { ensembleMembersMax } from '#base/limits.ts';
import { majorityOf } from '#base/majority.ts';
import { archiveName, memberFolders } from '#control/supervisor/data-folder.ts';
import type { ChangeRecord, EnsembleRecord, MemberRecord } from '#control/supervisor/ensemble-file.ts';
import { randomIncarnation } from '#control/supervisor/plan.ts';
import { membershipErrors, membershipMessages } from '#i18n/messages/membership.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { includesIdentity, isInMembership, type LeaderView, leaderViewOf } from './leader-view.ts';
import { reconcileMemberStatuses } from './member-status.ts';
import { changeRunning, changeUnfinished, notLearner, portInUse, wouldLoseQuorum } from './refusals.ts';
import { isStepDone } from './step-done.ts';
import { stepsOf } from './steps.ts';

export interface PlanContext {
  readonly record: EnsembleRecord;
  readonly view: Pick<EnsembleView, 'leader' | 'members'>;
  /** The data folder. */
  readonly path: string;
  readonly nowMs: number;
}

export interface PlannedChange {
  readonly plan: ChangePlan;
  readonly change: ChangeRecord;
}

export function planChange(request: ChangeRequest, recorded: PlanContext): PlannedChange {
  // A change ends once the leader reports it, which can be before the record has the member's new status.
  const leaderView = leaderViewOf(recorded.view);
  const statuses = leaderView && reconcileMemberStatuses(recorded.record, leaderView, recorded.nowMs);
  const context = { ...recorded, record: { ...recorded.record, ...statuses } };
  const change = changeOf(request, context);
  const { kind, member } = change;
  const refusals = refusalsOf(request, { change, context });
  return { plan: { kind, member, steps: plannedSteps(change, context), refusals }, change };
}

export function plannedSteps(change: ChangeRecord, context: PlanContext): PlannedStep[] {
  const { record, view } = context;
  const leaderView = leaderViewOf(view);
  return stepsOf(change).map((step) => ({
    step,
    done: isStepDone(step, { change, record, leaderView, view }),
    facts: factsOf(step, { change, context }),
  }));
}

function changeOf(request: ChangeRequest, { record, nowMs }: PlanContext): ChangeRecord {
  const endpoints = request.kind === 'add' ? request.endpoints : undefined;
  const member = request.kind === 'add' ? (endpoints?.member ?? nextMemberId(record)) : request.member;
  const existing = record.members.find(({ id }) => id === member) ?? null;
  const lastRemoval = record.removed.findLast((tombstone) => tombstone.member === member) ?? null;
  const leaves = request.kind === 'remove' || request.kind === 'replace';
  const enters = request.kind === 'add' || request.kind === 'replace';
  const base = { kind: request.kind, promote: promotes(request, existing) };
  return {
    ...base,
    id: `${nowMs.toString(36)}-${randomIncarnation().toString(36)}`,
    member,
    state: 'running',
    step: stepsOf(base)[0] ?? 'promote',
    progress: null,
    cut: null,
    error: null,
    startedAtMs: nowMs,
    by: 'operator',
    archive: leaves ? archiveName(member, nowMs) : null,
    oldIncarnation: leaves ? (existing?.incarnation ?? lastRemoval?.incarnation ?? null) : null,
    newIncarnation: enters ? randomIncarnation() : leaves ? null : (existing?.incarnation ?? null),
    endpoints: endpoints ?? null,
  };
}

function promotes(request: ChangeRequest, existing: MemberRecord | null): boolean {
  switch (request.kind) {
    case 'add':
      return request.promote;
    case 'promote':
      return true;
    case 'remove':
      return false;
    case 'replace':
      // A replaced learner remains a learner.
      return existing?.membership !== 'learner';
    default:
      return unreachable(request);
  }
}

/** IDs of removed members stay reserved, so that those members can be replaced later. */
function nextMemberId({ members, removed }: EnsembleRecord): number {
  return Math.max(0, ...members.map(({ id }) => id), ...removed.map(({ member }) => member)) + 1;
}

interface Proposal {
  readonly change: ChangeRecord;
  readonly context: PlanContext;
}

function refusalsOf(request: ChangeRequest, { change, context }: Proposal): ApiError[] {
  const { record, view } = context;
  const refusals: ApiError[] = [];
  const before = record.change;
  if (before !== null) {
    const toError = before.state === 'running' ? changeRunning : changeUnfinished;
    refusals.push(toError(before.kind, before.member));
  }
  refusals.push(...validateMember(request, context));
  const leaderView = leaderViewOf(view);
  if (leaderView === null) refusals.push(membershipErrors.noLeader());
  else if (refusals.length === 0) refusals.push(...validateQuorum({ change, context }, leaderView));
  return refusals;
}

function validateMember(request: ChangeRequest, { record }: PlanContext): ApiError[] {
  if (request.kind === 'add') return validateAddition(request.endpoints ?? null, record);
  const { member } = request;
  const existing = record.members.find(({ id }) => id === member);
  const wasRemoved = record.removed.some((tombstone) => tombstone.member === member);
  if (existing === undefined) {
    if (!wasRemoved) return [supervisorErrors.unknownMember({ member })];
    if (request.kind === 'replace') return [];
    return [supervisorErrors.memberRemoved({ member })];
  }
  if (request.kind === 'promote' && existing.membership !== 'learner')
    return [notLearner(member, existing.membership)];
  return [];
}

function validateAddition(endpoints: MemberEndpoints | null, { members }: EnsembleRecord): ApiError[] {
  if (members.length >= ensembleMembersMax)
    return [membershipErrors.tooManyMembers({ limit: ensembleMembersMax }, { most: ensembleMembersMax })];
  if (endpoints === null) return [];
  if (members.some(({ id }) => id === endpoints.member))
    return [membershipErrors.alreadyMember({ member: endpoints.member })];
  const requestedPorts = [endpoints.clientPort, endpoints.peerPort];
  const holder = members.find(({ clientPort, peerPort }) =>
    requestedPorts.some((port) => port === clientPort || port === peerPort),
  );
  return holder === undefined
    ? []
    : [portInUse(endpoints.member, membershipMessages.portUsedByMember({ member: holder.id }))];
}

function validateQuorum({ change }: Proposal, leaderView: LeaderView): ApiError[] {
  if (!leaderView.settled) return [membershipErrors.changeUncommitted()];
  const { member, oldIncarnation } = change;
  if (oldIncarnation === null) return [];
  const identity = { id: member, incarnation: oldIncarnation };
  if (!includesIdentity(leaderView.membership.voters, identity)) return [];
  const remaining = leaderView.membership.voters.filter(({ id }) => id !== member);
  if (remaining.length === 0) return [membershipErrors.lastVoter({ member })];
  const reachable = remaining.filter(({ id }) => leaderView.reachable.has(id)).length;
  if (reachable < majorityOf(remaining.length))
    return [wouldLoseQuorum(member, { reachable, remaining: remaining.length })];
  if (leaderView.leader === member && reachable === 0) return [membershipErrors.noSuccessor({ member })];
  return [];
}

function factsOf(step: ChangeStep, { change, context }: Proposal): PlannedStep['facts'] {
  const { member, oldIncarnation, archive } = change;
  switch (step) {
    case 'removeMember':
      return { member, incarnation: (oldIncarnation ?? 0).toString(16), ...votersLeft(change, context) };
    case 'archive':
      return { member, from: memberFolders(context.path, member).data, to: archive ?? '' };
    case 'makeDirectory':
      return { member, folder: memberFolders(context.path, member).data };
    case 'catchUp':
      return { member, entries: leaderViewOf(context.view)?.report.commit ?? 0 };
    default:
      return { member };
  }
}

function votersLeft({ member, oldIncarnation }: ChangeRecord, { view }: PlanContext): PlannedStep['facts'] {
  const leaderView = leaderViewOf(view);
  if (leaderView === null || oldIncarnation === null) return {};
  if (!isInMembership(leaderView.membership, { id: member, incarnation: oldIncarnation })) return {};
  const remaining = leaderView.membership.voters.filter(({ id }) => id !== member);
  return { votersLeft: remaining.map(({ id }) => id).join(',') };
}
