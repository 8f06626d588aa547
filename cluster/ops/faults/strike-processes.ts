/** Process faults: kill, stop and pause. */
import type { ApiError } from '../../api/errors.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { unknownMember } from '../../supervisor/failures.ts';
import type { Member } from '../../supervisor/member.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';

type Outcome<Value> = Promise<Result<Value, ApiError>>;

/** Runs concurrently on all targets and returns the first failure. */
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

/** Kills or stops a running member, after recording an undo step that starts it. */
export async function endProcess(
  site: FaultSite,
  hand: FaultInHand,
  { member, how }: { readonly member: Member; readonly how: 'kill' | 'stop' },
): Outcome<'ended' | 'wasDown'> {
  const { id, launches: launch } = member;
  if (member.isDown) {
    hand.did(faultsMessages.alreadyDown, id);
    return ok('wasDown');
  }
  const owed = hand.owe({ kind: 'start', member: id, launch });
  if (!owed.ok) return owed;
  const unseen = site.drill === null ? 'asked' : 'unseen';
  const ended = how === 'kill' ? await member.kill(unseen) : await member.stop();
  // Ignore the error if the process exited on its own in the meantime.
  if (!ended.ok && !member.isDown) return ended;
  hand.did(how === 'kill' ? faultsMessages.killed : faultsMessages.stopped, id);
  return ok('ended');
}

/** A failed start is only logged, because it may be the intended effect of the fault. */
export async function startAgain(hand: FaultInHand, member: Member): Promise<void> {
  if (hand.isCalledOff || !member.isDown) return;
  const started = await member.start();
  hand.did(
    started.ok ? faultsMessages.restarted : faultsMessages.startFailed({ reason: started.error.what }),
    member.id,
  );
}

export function pauseProcess(site: FaultSite, hand: FaultInHand, member: Member): Result<null, ApiError> {
  const { id, launches: launch } = member;
  if (member.isDown || member.isStill) {
    hand.did(member.isDown ? faultsMessages.alreadyDown : faultsMessages.alreadyPaused, id);
    return ok(null);
  }
  const owed = hand.owe({ kind: 'resume', member: id, launch });
  if (!owed.ok) return owed;
  const paused = member.pause(site.drill === null ? 'asked' : 'unseen');
  if (paused.ok) hand.did(faultsMessages.paused, id);
  return paused;
}
