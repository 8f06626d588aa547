/** Submits an operation to the current leader and retries until it takes effect, is rejected or times out. */
import type { ApiError } from '../../api/errors.ts';
import { concatText, type DisplayText } from '../../base/i18n/message.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { MemberOperationRequest, OperationRefusal } from '../../member/protocol/member-operations.ts';
import { closing } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import { type Agreed, agreedOf } from './agreed.ts';
import { type ChangeEnvironment, nextLook } from './environment.ts';
import { noLeader, refusedByMember, stepLate } from './refusals.ts';

/** Allows for an election and both phases of joint consensus on a slow disk. */
const agreeTimeoutMs = 15_000;
/** An accepted request is repeated if it has no effect by then, because its leader may have failed. */
const repeatAfterMs = 2_000;

/** Refusals that are temporary or caused by stale reports. */
const passing: ReadonlySet<OperationRefusal> = new Set([
  'notLeader',
  'full',
  'handingOver',
  'changing',
  'lagging',
  'unknownMember',
  'alreadyMember',
  'notLearner',
]);
/** A new leader responds with `wouldLoseQuorum` until it has contacted its followers. */
const newLeaderMs = 3_000;

export interface Agreement {
  readonly member: number;
  readonly operation: MemberOperationRequest;
  readonly isDone: (agreed: Agreed) => boolean;
  /** For example "Member 3 was not removed". The elapsed time is appended. */
  readonly otherwise: DisplayText;
}

export async function agree(
  environment: ChangeEnvironment,
  { member, operation, isDone, otherwise }: Agreement,
): Promise<Result<null, ApiError>> {
  const startedMs = performance.now();
  let askedMs = Number.NEGATIVE_INFINITY;
  let last: ApiError = noLeader();
  for (;;) {
    if (environment.isClosing()) return fail(closing());
    const agreed = agreedOf(environment.view());
    if (agreed !== null && isDone(agreed)) return ok(null);
    const nowMs = performance.now();
    if (nowMs - startedMs > agreeTimeoutMs) return fail(late(member, { otherwise, last }));
    const leader = agreed === null ? null : environment.memberProcesses.get(agreed.leader);
    if (leader !== null && agreed?.settled === true && nowMs - askedMs > repeatAfterMs) {
      const answer = await requestOf(leader, operation);
      if (answer.ok && answer.value === null) askedMs = nowMs;
      else if (answer.ok && answer.value !== null) {
        last = refusedByMember({ asked: leader.id, about: member }, answer.value);
        const isNewLeader = answer.value === 'wouldLoseQuorum' && nowMs - startedMs < newLeaderMs;
        if (!isNewLeader && !passing.has(answer.value)) return fail(last);
      } else if (!answer.ok) last = answer.error;
    }
    await nextLook(environment);
  }
}

function late(
  member: number,
  { otherwise, last }: { readonly otherwise: DisplayText; readonly last: ApiError },
): ApiError {
  const waited = stepLate(member, { what: otherwise, waitedMs: agreeTimeoutMs });
  return { ...waited, meaning: concatText`${last.what} ${waited.meaning}` };
}
