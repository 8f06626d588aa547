/**
 * A client that gives up its session during an outage finds that session's ephemeral znodes afterwards, for one more
 * session timeout. A short timeout would hide that, so Muster renews such a session until its own full timeout has passed.
 */

import { assert } from '#base/assert.ts';
import { parseServers } from '#base/connect-string.ts';
import { fail, ok } from '#base/result.ts';
import { renewSession } from '#client/renew-session.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import type { Observation } from './observation.ts';
import type { Tested } from './round-options.ts';
import { fullTimeoutMs } from './rules/run-record.ts';
import type { TestedApplication } from './tested-application.ts';

const renewalsPerTimeout = 4;

/** Call when the quorum has returned. Resolves one granted timeout before the last session expires. */
export async function keepAbandonedSessions(
  observation: Observation,
  sessions: readonly ObservedSession[],
  {
    application,
    renew = renewSession,
  }: { readonly application: TestedApplication; readonly renew?: typeof renewSession },
): Tested {
  const { clock, ensemble } = observation;
  const returnedAtMs = clock.nowMs();
  const servers = parseServers(ensemble.view().connect);
  assert(servers.ok, 'the ensemble has no connection string');
  const { ephemerals } = ensemble.accounts.clients.sessions;
  const isAway = ({ id, end, connection }: ObservedSession) =>
    end === null && connection.closedAtMs !== null && ephemerals.pathsOf(id).length > 0;
  let kept = sessions.filter((it) => it.connection.requestedTimeoutMs !== undefined && isAway(it));
  if (kept.length === 0) return ok(null);
  const shortestMs = Math.min(...kept.map(({ connection }) => connection.timeoutMs));
  const pauseMs = Math.ceil(shortestMs / renewalsPerTimeout);
  const lastRenewalMs = ({ connection }: ObservedSession) =>
    returnedAtMs + fullTimeoutMs(connection) - connection.timeoutMs;
  // A renewal would disturb a client that resumes its session at the same moment, so the clients go first.
  await observation.until(() => observation.connected.length >= sessions.length, shortestMs / 3);
  kept = kept.filter((it) => lastRenewalMs(it) > clock.nowMs());
  while (kept.length > 0 && !application.hasEnded()) {
    // A renewal that no member has answered shows here.
    if (kept.some(({ end }) => end?.kind === 'expired')) return fail(messages.notKept);
    kept = kept.filter(isAway);
    await Promise.all(
      kept.map(({ id, connection: { password } }) => renew({ id, password }, servers.value, pauseMs)),
    );
    kept = kept.filter((it) => lastRenewalMs(it) > clock.nowMs());
    const dueMs = Math.min(pauseMs, ...kept.map((it) => lastRenewalMs(it) - clock.nowMs()));
    await observation.until(() => !kept.some(isAway), dueMs);
  }
  return ok(null);
}
