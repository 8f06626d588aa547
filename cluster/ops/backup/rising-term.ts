/**
 * A tree that comes in names transactions of its own past. Clients take them for moments of this ensemble, so its
 * zxids have to lie above: the leader begins a term that is higher than any of them.
 */
import type { ApiError } from '../../api/errors.ts';
import { backupMessages } from '../../base/i18n/messages/backup.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { actionLate, closing } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import { type ChangeEnvironment, nextLook } from '../membership/environment.ts';
import { mayPass, noLeader, refusedByMember } from '../membership/refusals.ts';

/** An election takes some milliseconds; one that nobody wins is repeated after its timeout. */
const timeoutMs = 15_000;
/** Terms have 21 bits. A tree that has seen as many elections keeps its znodes, and not their zxids. */
const termsMax = 2 ** 21 - 1_000;

/** Settles when a leader works in a higher term than the one of this zxid, and than the present one. */
export async function riseAbove(
  environment: ChangeEnvironment,
  zxid: number,
): Promise<Result<null, ApiError>> {
  const { memberProcesses, view, isClosing } = environment;
  const above = Math.max(view().term, Math.min(Math.floor(zxid / 2 ** 32), termsMax));
  const untilMs = performance.now() + timeoutMs;
  for (;;) {
    if (isClosing()) return fail(closing());
    const { leader, members } = view();
    const report = members.find(({ id }) => id === leader)?.report;
    const member = leader === null ? null : memberProcesses.get(leader);
    if (
      report?.role === 'leader' &&
      report.term > above &&
      report.serving &&
      Number(report.zxid) >= report.term * 2 ** 32
    )
      return ok(null);
    if (performance.now() > untilMs)
      return fail(leader === null ? noLeader() : actionLate(backupMessages.noNewTerm, timeoutMs));
    if (leader !== null && member !== null && report?.role === 'leader' && report.term <= above) {
      const asked = await requestOf(member, { kind: 'newTerm', above });
      if (asked.ok && asked.value !== null) {
        const refusal = refusedByMember({ asked: leader, about: leader }, asked.value);
        // Who just lost its place is asked no more: whoever leads now is next.
        if (asked.value !== 'notLeader' && !mayPass(refusal)) return fail(refusal);
      }
    }
    await nextLook(environment);
  }
}
