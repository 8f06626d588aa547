/** Simulates membership mistakes (fault F22): adding an unreachable member, or adding a member twice. */

import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { requestMemberOperation } from '#control/supervisor/member-calls.ts';
import { randomIncarnation } from '#control/supervisor/plan.ts';
import { faultsErrors, faultsMessages } from '#i18n/messages/faults.en.ts';
import { membershipErrors } from '#i18n/messages/membership.en.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultHandle } from './fault-handle.ts';
import { misconfigure } from './misconfigure.ts';

type Outcome = Promise<Result<null, ApiError>>;

/**
 * Adds a voter, then restarts it on the wrong address. It has to join normally first, because an unreachable
 * learner is never promoted.
 */
export async function addUnreachable(context: FaultContext, handle: FaultHandle): Outcome {
  const request = { kind: 'add', promote: true } as const;
  const planned = context.changes.plan(request);
  if (!planned.ok) return planned;
  const { member } = planned.value;
  // The fault affects the new member, regardless of the requested target.
  const { record } = handle.entry;
  const recorded = handle.writeAhead({
    record: { ...record, members: [member] },
    owed: [{ kind: 'takeOut', member }],
  });
  if (!recorded.ok) return recorded;
  const added = await context.changes.runToCompletion(request);
  if (!added.ok) return added;
  const { state, error, member: id } = added.value;
  if (state !== 'done') return fail(error ?? faultsErrors.addFailed({ member: id }));
  handle.log(faultsMessages.voterAdded, id);
  const joined = context.memberProcesses.get(id);
  return joined === null
    ? fail(faultsErrors.addFailed({ member: id }))
    : misconfigure(context, handle, { member: joined, setting: 'ownAddress' });
}

/** Asks the leader to add existing members, which it is expected to reject. */
export async function addTwice(context: FaultContext, handle: FaultHandle): Outcome {
  const leader = context.memberProcesses.get(context.view().leader ?? 0);
  if (leader === null) return fail(membershipErrors.noLeader());
  for (const member of handle.members) {
    const identity = { member, incarnation: randomIncarnation() };
    const response = await requestMemberOperation(leader, { kind: 'addLearner', identity });
    if (!response.ok) return response;
    handle.log(
      response.value === null
        ? faultsMessages.duplicateAdded
        : faultsMessages.duplicateRejected({ reason: response.value }),
      member,
    );
  }
  return ok(null);
}
