/** Expires a client session immediately and waits for the result. */
import type { ApiError } from '../../api/errors.ts';
import { inspectMessages } from '../../base/i18n/messages/inspect.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { actionLate } from '../../supervisor/failures.ts';
import { requestOf } from '../../supervisor/member-asks.ts';
import { refusedByMember } from '../membership/refusals.ts';
import { askMember, type LookEnvironment } from './ask.ts';
import { nobodyExpires, noSession } from './refusals.ts';

const timeoutMs = 5_000;
/** Committing the expiry takes one round trip and an fsync. */
const lookAgainMs = 20;

export async function expireSession(
  environment: LookEnvironment,
  session: string,
): Promise<Result<{ readonly ephemerals: number; readonly tookMs: number }, ApiError>> {
  const { leader } = environment.view();
  const member = leader === null ? null : environment.memberProcesses.get(leader);
  if (leader === null || member === null) return fail(nobodyExpires());
  const question = { kind: 'showSession', id: session, namesMax: 1 } as const;
  const before = await askMember(environment, leader, question);
  if (!before.ok) return before;
  const known = before.value.finding.session;
  if (known === null) return fail(noSession(session));
  const startedMs = performance.now();
  const asked = await requestOf(member, { kind: 'expireSession', session });
  if (!asked.ok) return asked;
  if (asked.value !== null) return fail(refusedByMember({ asked: leader, about: leader }, asked.value));
  for (;;) {
    const now = await askMember(environment, leader, question);
    const tookMs = Math.round(performance.now() - startedMs);
    if (now.ok && now.value.finding.session === null) return ok({ ephemerals: known.ephemerals, tookMs });
    if (tookMs > timeoutMs || environment.isClosing())
      return fail(actionLate(inspectMessages.expiryTimeout, timeoutMs));
    await new Promise((settle) => setTimeout(settle, lookAgainMs));
  }
}
