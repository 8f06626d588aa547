/** Membership commands as an operator gets them wrong: a member that nobody reaches, or one that is there already. */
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
 * One more voter, whose process then listens elsewhere than the others were told. It takes part for a moment
 * first: nobody becomes a voter here that was never reached.
 */
export async function addUnreachable(site: FaultSite, hand: FaultInHand): Outcome {
  const request = { kind: 'add', promote: true } as const;
  const planned = site.changes.plan(request);
  if (!planned.ok) return planned;
  const { member } = planned.value;
  // Not who was named is struck, but who is added.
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
  hand.did(faultsMessages.addedAndVoter, id);
  const joined = site.memberProcesses.get(id);
  return joined === null
    ? fail(notAdded(id))
    : misconfigure(site, hand, { member: joined, what: 'ownAddress' });
}

/** The leader is asked to take in who is there; it refuses. */
export async function addTwice(site: FaultSite, hand: FaultInHand): Outcome {
  const leader = site.memberProcesses.get(site.view().leader ?? 0);
  if (leader === null) return fail(noLeader());
  for (const member of hand.members) {
    const seat = { member, incarnation: drawIncarnation() };
    const answer = await requestOf(leader, { kind: 'addLearner', seat });
    if (!answer.ok) return answer;
    hand.did(
      answer.value === null
        ? faultsMessages.takenInTwice
        : faultsMessages.refusedSecondTime({ value: answer.value }),
      member,
    );
  }
  return ok(null);
}

function notAdded(member: number): ApiError {
  return operationFailed(member, {
    what: faultsMessages.memberNotAdded({ member }),
    meaning: faultsMessages.changeMembersEnded,
    todo: faultsMessages.lookAtMuster3,
  });
}
