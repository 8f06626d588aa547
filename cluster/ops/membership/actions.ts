/** Operator actions that leave the membership unchanged: transfer leadership, campaign and take a snapshot. */
import type { ActionOutcome, ActionPlan, ActionRequest } from '../../api/changes.ts';
import type { EnsembleView, MemberView } from '../../api/ensemble.ts';
import type { ApiError } from '../../api/errors.ts';
import { unreachable } from '../../base/assert.ts';
import { membershipMessages } from '../../base/i18n/messages/membership.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { MemberOperationRequest } from '../../member/protocol/member-operations.ts';
import { actionLate, closing, nobodyRuns, unknownMember } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import { agreedOf, isMajority } from './agreed.ts';
import { type ChangeEnvironment, nextLook } from './environment.ts';
import {
  leaderWorks,
  mayPass,
  noLeader,
  notRunning,
  nowhereToHandOver,
  refusedByMember,
} from './refusals.ts';

/** Covers the target's catch-up and an election. The leader aborts a transfer after one election timeout. */
const leadTimeoutMs = 8_000;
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
        members: named(request.to),
        leader,
        refusals: againstTransfer(request.to, view),
      };
    case 'campaign':
      return {
        kind: 'campaign',
        members: [request.member],
        leader,
        refusals: againstCampaign(request.member, view),
      };
    case 'snapshot': {
      const members = view.members.filter(({ id }) => request.member === null || id === request.member);
      const up = members.filter(({ process }) => process.kind === 'up').map(({ id }) => id);
      return {
        kind: 'snapshot',
        members: up,
        leader,
        refusals: againstSnapshot(request.member, { members, up }),
      };
    }
    default:
      return unreachable(request);
  }
}

/** Resolves when the action has taken effect or timed out. */
export async function act(
  environment: Environment,
  request: ActionRequest,
): Promise<Result<ActionOutcome, ApiError>> {
  const refusal = await refusalThatLasts(environment, request);
  if (refusal !== null) return fail(refusal);
  switch (request.kind) {
    case 'transfer':
      return lead(environment, { ask: environment.view().leader ?? 0, to: request.to, operation: request });
    case 'campaign':
      return lead(environment, { ask: request.member, to: request.member, operation: { kind: 'campaign' } });
    case 'snapshot':
      return takeSnapshots(environment, request);
    default:
      return unreachable(request);
  }
}

/** Waits up to `settleMs` for transient refusals to clear. */
async function refusalThatLasts(environment: Environment, request: ActionRequest): Promise<ApiError | null> {
  for (const startedMs = performance.now(); ; await nextLook(environment)) {
    const [refusal] = planAction(request, environment.view()).refusals;
    if (refusal === undefined) return null;
    if (!mayPass(refusal) || environment.isClosing() || performance.now() - startedMs > settleMs)
      return refusal;
  }
}

async function lead(
  environment: Environment,
  asked: { readonly ask: number; readonly to: number | null; readonly operation: MemberOperationRequest },
): Promise<Result<ActionOutcome, ApiError>> {
  const startedMs = performance.now();
  const before = environment.view().leader;
  for (;;) {
    const taken = await ask(environment, { member: asked.ask, operation: asked.operation });
    if (taken.ok) break;
    if (!mayPass(taken.error) || performance.now() - startedMs > settleMs) return taken;
    await nextLook(environment);
  }
  for (let askedMs = performance.now(); ; ) {
    if (environment.isClosing()) return fail(closing());
    const { leader, term } = environment.view();
    const tookMs = Math.round(performance.now() - startedMs);
    const isThere = asked.to === null ? leader !== before : leader === asked.to;
    if (leader !== null && isThere) return ok({ kind: 'leads', member: leader, term, tookMs });
    if (tookMs > leadTimeoutMs) {
      const what =
        asked.to === null
          ? membershipMessages.noNewLeader
          : membershipMessages.notElected({ member: asked.to });
      return fail(actionLate(what, leadTimeoutMs));
    }
    // With manual elections a member does not repeat a campaign that timed out, on a slow disk for example.
    if (
      asked.operation.kind === 'campaign' &&
      leader === null &&
      performance.now() - askedMs > campaignRetryMs
    ) {
      const repeated = await ask(environment, { member: asked.ask, operation: asked.operation });
      if (!repeated.ok && environment.view().leader === null) return repeated;
      askedMs = performance.now();
    }
    await nextLook(environment);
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
    const answer = await ask(environment, { member: id, operation: { kind: 'snapshot' } });
    if (answer.ok) waiting.set(id, before);
    // `nothingApplied` means that the latest snapshot is already current.
    else if (answer.error.facts['reason'] !== 'nothingApplied') return answer;
  }
  for (;;) {
    if (environment.isClosing()) return fail(closing());
    const view = environment.view();
    const open = [...waiting].filter(
      ([id, before]) => (newestSnapshot(view.members, id)?.index ?? 0) <= before,
    );
    if (open.length === 0)
      return ok({ kind: 'snapshots', taken: members.flatMap((id) => describe(view, id)) });
    if (performance.now() - startedMs > snapshotTimeoutMs) {
      const names = open.map(([id]) => id).join(', ');
      return fail(actionLate(membershipMessages.snapshotIncomplete({ members: names }), snapshotTimeoutMs));
    }
    await nextLook(environment);
  }
}

async function ask(
  { memberProcesses }: Environment,
  { member, operation }: { readonly member: number; readonly operation: MemberOperationRequest },
): Promise<Result<null, ApiError>> {
  const asked = memberProcesses.get(member);
  if (asked === null) return fail(unknownMember(member));
  const answer = await requestOf(asked, operation);
  if (!answer.ok) return answer;
  return answer.value === null
    ? ok(null)
    : fail(refusedByMember({ asked: member, about: member }, answer.value));
}

function againstTransfer(to: number | null, view: EnsembleView): ApiError[] {
  const agreed = agreedOf(view);
  if (agreed === null) return [noLeader()];
  const { leader, membership, heard } = agreed;
  const candidates = membership.voters.map(({ id }) => id).filter((id) => id !== leader && heard.has(id));
  if (to === null) {
    return candidates.length > 0 ? [] : [nowhereToHandOver(leader)];
  }
  if (!view.members.some(({ id }) => id === to)) return [unknownMember(to)];
  if (to === leader) return [refusedByMember({ asked: leader, about: to }, 'alreadyLeader')];
  if (!membership.voters.some(({ id }) => id === to)) {
    return [refusedByMember({ asked: leader, about: to }, 'notVoter')];
  }
  return heard.has(to) ? [] : [refusedByMember({ asked: leader, about: to }, 'lagging')];
}

function againstCampaign(member: number, { members, leader }: EnsembleView): ApiError[] {
  const found = members.find(({ id }) => id === member);
  if (found === undefined) return [unknownMember(member)];
  const { process, standing, report } = found;
  if (process.kind !== 'up') return [notRunning(member, process.kind)];
  if (leader === member) return [refusedByMember({ asked: member, about: member }, 'alreadyLeader')];
  if (standing !== 'voter') return [refusedByMember({ asked: member, about: member }, 'notVoter')];
  const agreed = agreedOf({ members, leader });
  // Voters in contact with a leader do not grant votes.
  if (agreed !== null && isMajority(agreed.membership, agreed.heard))
    return [leaderWorks(member, agreed.leader)];
  const mayLead =
    report === null || (!report.repairing && report.fenced === null && report.disk.kind === 'ok');
  return mayLead ? [] : [refusedByMember({ asked: member, about: member }, 'mayNotLead')];
}

function againstSnapshot(
  member: number | null,
  { members, up }: { readonly members: readonly MemberView[]; readonly up: readonly number[] },
): ApiError[] {
  const [first] = members;
  if (member === null) return up.length > 0 ? [] : [nobodyRuns()];
  if (first === undefined) return [unknownMember(member)];
  return up.length > 0 ? [] : [notRunning(member, first.process.kind)];
}

function newestSnapshot(members: readonly MemberView[], id: number) {
  return members.find((member) => member.id === id)?.report?.snapshots[0] ?? null;
}

function describe({ members }: EnsembleView, id: number) {
  const newest = newestSnapshot(members, id);
  return newest === null ? [] : [{ member: id, index: newest.index, sizeBytes: newest.sizeBytes }];
}

function named(member: number | null): number[] {
  return member === null ? [] : [member];
}
