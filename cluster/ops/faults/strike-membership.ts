/** Simulates membership mistakes (fault F22): adding an unreachable member, or adding a member twice. */
import type { ApiError } from '../../api/errors.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import { drawIncarnation } from '../../supervisor/plan.ts';
import { noLeader } from '../membership/refusals.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { misconfigure } from './misconfigure.ts';

type Outcome = Promise<Result<null, ApiError>>;

/**
 * Adds a voter, then restarts it on the wrong address. It has to join normally first, because an unreachable
 * learner is never promoted.
 */
export async function addUnreachable(site: FaultSite, hand: FaultInHand): Outcome {
  const request = { kind: 'add', promote: true } as const;
  const planned = site.changes.plan(request);
  if (!planned.ok) return planned;
  const { member } = planned.value;
  // The fault affects the new member, regardless of the requested target.
  const { record } = hand.entry;
  const owed = hand.prepare({
    record: { ...record, members: [member] },
    owed: [{ kind: 'takeOut', member }],
  });
  if (!owed.ok) return owed;
  const added = await site.changes.carryOut(request);
  if (!added.ok) return added;
  const { state, error, member: id } = added.value;
  if (state !== 'done') return fail(error ?? notAdded(id));
  hand.did(faultsMessages.voterAdded, id);
  const joined = site.memberProcesses.get(id);
  return joined === null
    ? fail(notAdded(id))
    : misconfigure(site, hand, { member: joined, what: 'ownAddress' });
}

/** Asks the leader to add existing members, which it is expected to reject. */
export async function addTwice(site: FaultSite, hand: FaultInHand): Outcome {
  const leader = site.memberProcesses.get(site.view().leader ?? 0);
  if (leader === null) return fail(noLeader());
  for (const member of hand.members) {
    const seat = { member, incarnation: drawIncarnation() };
    const answer = await requestOf(leader, { kind: 'addLearner', seat });
    if (!answer.ok) return answer;
    hand.did(
      answer.value === null
        ? faultsMessages.duplicateAdded
        : faultsMessages.duplicateRejected({ reason: answer.value }),
      member,
    );
  }
  return ok(null);
}

function notAdded(member: number): ApiError {
  return operationFailed(member, {
    what: faultsMessages.addFailed({ member }),
    meaning: faultsMessages.addFailedDetail,
    todo: faultsMessages.retryHint,
  });
}
