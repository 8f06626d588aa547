/** Resolves a fault target, such as `leader` or `random:2`, to member IDs. */

import type { FaultTarget } from '#api/faults/definition/settings.ts';
import { majorityOf } from '#base/majority.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Random } from '#engine/ports/random.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';

export interface TargetCandidates {
  readonly members: readonly number[];
  readonly voters: readonly number[];
  /** Random selection prefers these members. */
  readonly running: readonly number[];
  readonly leader: number | null;
}

/** Returns at least one ID, in ascending order, or an error message. */
export function resolveTarget(
  target: FaultTarget,
  candidates: TargetCandidates,
  random: Pick<Random, 'below'>,
): Result<readonly number[], DisplayText> {
  const { members, voters, leader } = candidates;
  const draw = (count: number, from: readonly number[]): Result<readonly number[], DisplayText> => {
    if (from.length < count)
      return fail(faultsMessages.targetTooLarge({ target, count, available: from.length }));
    const drawn = runningFirst(shuffled(from, random), candidates).slice(0, count);
    return drawn.length === 0 ? fail(emptyTargetError(target)) : ok(drawn.sort(ascending));
  };
  const followers = voters.filter((id) => id !== leader);
  const quorum = majorityOf(voters.length);
  switch (target) {
    case 'leader':
      return leader === null ? fail(faultsMessages.noLeader) : ok([leader]);
    case 'follower':
      return draw(1, followers);
    case 'followers':
      return draw(followers.length, followers);
    case 'minority':
      return draw(voters.length - quorum, voters);
    case 'majority':
      return draw(quorum, voters);
    case 'all':
      return draw(members.length, members);
    default: {
      if (target.startsWith('random')) return draw(Number(target.split(':')[1] ?? 1), voters);
      const names = target.split(',');
      const unknown = names.find((name) => !members.includes(Number(name)));
      if (unknown !== undefined) return fail(faultsMessages.unknownMember({ member: unknown }));
      return ok([...new Set(names.map(Number))].sort(ascending));
    }
  }
}

function emptyTargetError(target: FaultTarget): DisplayText {
  return faultsMessages.targetEmpty({ target });
}

function runningFirst(ids: readonly number[], { running }: TargetCandidates): number[] {
  return [...ids.filter((id) => running.includes(id)), ...ids.filter((id) => !running.includes(id))];
}

/** Fisher-Yates shuffle. */
function shuffled(ids: readonly number[], random: Pick<Random, 'below'>): readonly number[] {
  const order = [...ids];
  for (let left = order.length; left > 1; left -= 1) {
    const [drawn] = order.splice(random.below(left), 1);
    if (drawn !== undefined) order.push(drawn);
  }
  return order;
}

function ascending(left: number, right: number): number {
  return left - right;
}
