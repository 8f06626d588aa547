/** Operator actions that leave the membership unchanged: transfer leadership, campaign and take a snapshot. */

import type { ActionOutcome, ActionPlan, ActionRequest } from '#api/ensemble/changes.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { actionTimedOut } from '#control/supervisor/failures.ts';
import { requestMemberOperation } from '#control/supervisor/member-calls.ts';
import type { MemberOperationRequest } from '#engine/member/protocol/member-operations.ts';
import { membershipErrors, membershipMessages } from '#i18n/messages/membership.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { isMajority, leaderViewOf } from './leader-view.ts';
import { isTransient, notRunning, refusedByMember } from './refusals.ts';

/** Covers the target's catch-up and an election. The leader aborts a transfer after one election timeout. */
const leaderTimeoutMs = 8_000;
const campaignRetryMs = 2_000;
/** Large snapshots are written incrementally, and continue after this timeout. */
const snapshotTimeoutMs = 12_000;

/** Time for a newly elected leader to contact all members. */
const settleMs = 2_000;

type Environment = Pick<ChangeEnvironment, 'memberProcesses' | 'view' | 'onChange' | 'isClosing'>;

/** Returns the members involved and any reasons to reject the action. */
export function planAction(request: ActionRequest, view: EnsembleView): ActionPlan {
  const { leader } = view;
  switch (request.kind) {
    case 'transfer':
      return {
        kind: 'transfer',
        members: toList(request.to),
        leader,
        refusals: validateTransfer(request.to, view),
      };
    case 'campaign':
      return {
        kind: 'campaign',
        members: [request.member],
        leader,
        refusals: validateCampaign(request.member, view),
      };
    case 'snapshot': {
      const members = view.members.filter(({ id }) => request.member === null || id === request.member);
      const up = members.filter(({ process }) => process.kind === 'up').map(({ id }) => id);
      return {
        kind: 'snapshot',
        members: up,
        leader,
        refusals: validateSnapshot(request.member, { members, up }),
      };
    }
    default:
      return unreachable(request);
  }
}

/** Resolves when the action has taken effect or timed out. */
export async function runMemberAction(
  environment: Environment,
  request: ActionRequest,
): Promise<Result<ActionOutcome, ApiError>> {
  const refusal = await persistentRefusal(environment, request);
  if (refusal !== null) return fail(refusal);
  switch (request.kind) {
    case 'transfer':
      return changeLeader(environment, {
        recipient: environment.view().leader ?? 0,
        to: request.to,
        operation: request,
      });
    case 'campaign':
      return changeLeader(environment, {
        recipient: request.member,
        to: request.member,
        operation: { kind: 'campaign' },
      });
    case 'snapshot':
      return takeSnapshots(environment, request);
    default:
      return unreachable(request);
  }
}

/** Waits up to `settleMs` for transient refusals to clear. */
async function persistentRefusal(environment: Environment, request: ActionRequest): Promise<ApiError | null> {
  for (const startedMs = performance.now(); ; await nextChangeOrPoll(environment)) {
    const [refusal] = planAction(request, environment.view()).refusals;
    if (refusal === undefined) return null;
    if (!isTransient(refusal) || environment.isClosing() || performance.now() - startedMs > settleMs)
      return refusal;
  }
}

async function changeLeader(
  environment: Environment,
  request: {
    readonly recipient: number;
    readonly to: number | null;
    readonly operation: MemberOperationRequest;
  },
): Promise<Result<ActionOutcome, ApiError>> {
  const startedMs = performance.now();
  const before = environment.view().leader;
  for (;;) {
    const accepted = await sendOperation(environment, {
      member: request.recipient,
      operation: request.operation,
    });
    if (accepted.ok) break;
    if (!isTransient(accepted.error) || performance.now() - startedMs > settleMs) return accepted;
    await nextChangeOrPoll(environment);
  }
  for (let sentMs = performance.now(); ; ) {
    if (environment.isClosing()) return fail(supervisorErrors.shuttingDown());
    const { leader, term } = environment.view();
    const tookMs = Math.round(performance.now() - startedMs);
    const hasChanged = request.to === null ? leader !== before : leader === request.to;
    if (leader !== null && hasChanged) return ok({ kind: 'leads', member: leader, term, tookMs });
    if (tookMs > leaderTimeoutMs) {
      const what =
        request.to === null
          ? membershipMessages.noNewLeader
          : membershipMessages.notElected({ member: request.to });
      return fail(actionTimedOut(what, leaderTimeoutMs));
    }
    // With manual elections a member does not repeat a campaign that timed out, on a slow disk for example.
    if (
      request.operation.kind === 'campaign' &&
      leader === null &&
      performance.now() - sentMs > campaignRetryMs
    ) {
      const repeated = await sendOperation(environment, {
        member: request.recipient,
        operation: request.operation,
      });
      if (!repeated.ok && environment.view().leader === null) return repeated;
      sentMs = performance.now();
    }
    await nextChangeOrPoll(environment);
  }
}

async function takeSnapshots(
  environment: Environment,
  { member }: { readonly member: number | null },
): Promise<Result<ActionOutcome, ApiError>> {
  const { members } = planAction({ kind: 'snapshot', member }, environment.view());
  const startedMs = performance.now();
  /** The previous snapshot index of each member that accepted the request. */
  const waiting = new Map<number, number>();
  for (const id of members) {
    const before = newestSnapshot(environment.view().members, id)?.index ?? 0;
    const response = await sendOperation(environment, { member: id, operation: { kind: 'snapshot' } });
    if (response.ok) waiting.set(id, before);
    // `nothingApplied` means that the latest snapshot is already current.
    else if (response.error.facts['reason'] !== 'nothingApplied') return response;
  }
  for (;;) {
    if (environment.isClosing()) return fail(supervisorErrors.shuttingDown());
    const view = environment.view();
    const pending = [...waiting].filter(
      ([id, before]) => (newestSnapshot(view.members, id)?.index ?? 0) <= before,
    );
    if (pending.length === 0)
      return ok({ kind: 'snapshots', taken: members.flatMap((id) => snapshotSummary(view, id)) });
    if (performance.now() - startedMs > snapshotTimeoutMs) {
      const names = pending.map(([id]) => id).join(', ');
      return fail(
        actionTimedOut(membershipMessages.snapshotIncomplete({ members: names }), snapshotTimeoutMs),
      );
    }
    await nextChangeOrPoll(environment);
  }
}

async function sendOperation(
  { memberProcesses }: Environment,
  { member, operation }: { readonly member: number; readonly operation: MemberOperationRequest },
): Promise<Result<null, ApiError>> {
  const recipient = memberProcesses.get(member);
  if (recipient === null) return fail(supervisorErrors.unknownMember({ member }));
  const response = await requestMemberOperation(recipient, operation);
  if (!response.ok) return response;
  return response.value === null
    ? ok(null)
    : fail(refusedByMember({ asked: member, about: member }, response.value));
}

function validateTransfer(to: number | null, view: EnsembleView): ApiError[] {
  const leaderView = leaderViewOf(view);
  if (leaderView === null) return [membershipErrors.noLeader()];
  const { leader, membership, reachable } = leaderView;
  const candidates = membership.voters.map(({ id }) => id).filter((id) => id !== leader && reachable.has(id));
  if (to === null) {
    return candidates.length > 0 ? [] : [membershipErrors.noSuccessor({ member: leader })];
  }
  if (!view.members.some(({ id }) => id === to)) return [supervisorErrors.unknownMember({ member: to })];
  if (to === leader) return [refusedByMember({ asked: leader, about: to }, 'alreadyLeader')];
  if (!membership.voters.some(({ id }) => id === to)) {
    return [refusedByMember({ asked: leader, about: to }, 'notVoter')];
  }
  return reachable.has(to) ? [] : [refusedByMember({ asked: leader, about: to }, 'lagging')];
}

function validateCampaign(member: number, { members, leader }: EnsembleView): ApiError[] {
  const candidate = members.find(({ id }) => id === member);
  if (candidate === undefined) return [supervisorErrors.unknownMember({ member })];
  const { process, membership: status, report } = candidate;
  if (process.kind !== 'up') return [notRunning(member, process.kind)];
  if (leader === member) return [refusedByMember({ asked: member, about: member }, 'alreadyLeader')];
  if (status !== 'voter') return [refusedByMember({ asked: member, about: member }, 'notVoter')];
  const leaderView = leaderViewOf({ members, leader });
  // Voters in contact with a leader do not grant votes.
  if (leaderView !== null && isMajority(leaderView.membership, leaderView.reachable))
    return [membershipErrors.leaderActive({ member, leader: leaderView.leader })];
  const mayLead =
    report === null || (!report.repairing && report.fenced === null && report.disk.kind === 'ok');
  return mayLead ? [] : [refusedByMember({ asked: member, about: member }, 'mayNotLead')];
}

function validateSnapshot(
  member: number | null,
  { members, up }: { readonly members: readonly MemberView[]; readonly up: readonly number[] },
): ApiError[] {
  const [first] = members;
  if (member === null) return up.length > 0 ? [] : [supervisorErrors.noMemberRunning()];
  if (first === undefined) return [supervisorErrors.unknownMember({ member })];
  return up.length > 0 ? [] : [notRunning(member, first.process.kind)];
}

function newestSnapshot(members: readonly MemberView[], id: number) {
  return members.find((member) => member.id === id)?.report?.snapshots[0] ?? null;
}

function snapshotSummary({ members }: EnsembleView, id: number) {
  const newest = newestSnapshot(members, id);
  return newest === null ? [] : [{ member: id, index: newest.index, sizeBytes: newest.sizeBytes }];
}

function toList(member: number | null): number[] {
  return member === null ? [] : [member];
}
