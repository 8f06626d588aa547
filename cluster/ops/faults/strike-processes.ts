/** Faults of processes: killed, stopped, or standing still. */
import type { ApiError } from '../../api/errors.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { unknownMember } from '../../supervisor/failures.ts';
import type { Member } from '../../supervisor/member.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';

type Outcome<Value> = Promise<Result<Value, ApiError>>;

/** Does the same to everybody who is struck; the first failure counts. */
export async function strikeEach(
  site: FaultSite,
  hand: FaultInHand,
  strike: (member: Member) => Outcome<unknown>,
): Outcome<null> {
  const outcomes = await Promise.all(
    hand.members.map((id) => {
      const member = site.memberProcesses.get(id);
      return member === null ? Promise.resolve(fail(unknownMember(id))) : strike(member);
    }),
  );
  return outcomes.find((outcome) => !outcome.ok) ?? ok(null);
}

/** Ends a member's process, if it has one; healing starts it again. */
export async function endProcess(
  site: FaultSite,
  hand: FaultInHand,
  { member, how }: { readonly member: Member; readonly how: 'kill' | 'stop' },
): Outcome<'ended' | 'wasDown'> {
  const { id, launches: launch } = member;
  if (member.isDown) {
    hand.did(faultsMessages.downAlready, id);
    return ok('wasDown');
  }
  const owed = hand.owe({ kind: 'start', member: id, launch });
  if (!owed.ok) return owed;
  const unseen = site.drill === null ? 'asked' : 'unseen';
  const ended = how === 'kill' ? await member.kill(unseen) : await member.stop();
  // It ended by itself at that very moment.
  if (!ended.ok && !member.isDown) return ended;
  hand.did(how === 'kill' ? faultsMessages.killed : faultsMessages.stopped, id);
  return ok('ended');
}

/** After a strike that needed it down. That it refuses may be what was wanted. */
export async function startAgain(hand: FaultInHand, member: Member): Promise<void> {
  if (hand.isCalledOff || !member.isDown) return;
  const started = await member.start();
  hand.did(
    started.ok ? faultsMessages.startedAgain : faultsMessages.didNotStart({ what: started.error.what }),
    member.id,
  );
}

export function pauseProcess(site: FaultSite, hand: FaultInHand, member: Member): Result<null, ApiError> {
  const { id, launches: launch } = member;
  if (member.isDown || member.isStill) {
    hand.did(member.isDown ? faultsMessages.downAlready : faultsMessages.stoodStillAlready, id);
    return ok(null);
  }
  const owed = hand.owe({ kind: 'resume', member: id, launch });
  if (!owed.ok) return owed;
  const paused = member.pause(site.drill === null ? 'asked' : 'unseen');
  if (paused.ok) hand.did(faultsMessages.standsStill, id);
  return paused;
}
