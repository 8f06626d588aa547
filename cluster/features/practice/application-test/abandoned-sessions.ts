/**
 * A client that gives up its session during an outage finds that session's ephemeral znodes afterwards, for one more
 * session timeout. A short timeout would hide that, so Muster renews such a session until the full timeout has passed.
 */

import { assert } from '#base/assert.ts';
import { parseServers } from '#base/connect-string.ts';
import { fail, ok } from '#base/result.ts';
import { renewSession } from '#client/renew-session.ts';
import { applicationTestMessages as messages } from '#i18n/messages/application-test.en.ts';
import type { ObservedSession } from '../client-history/session-history.ts';
import type { Observation } from './observation.ts';
import type { Tested } from './round-options.ts';
import { fullTimeoutMs } from './rules/run-record.ts';
import type { TestedApplication } from './tested-application.ts';

const renewalsPerTimeout = 4;

/** Call when the quorum has returned. Resolves one granted timeout before the sessions expire. */
export async function keepAbandonedSessions(
  observation: Observation,
  sessions: readonly ObservedSession[],
  application: TestedApplication,
): Tested {
  const { record, clock, ensemble } = observation;
  const { sessionTimeoutMs } = record.state;
  const untilMs = clock.nowMs() + fullTimeoutMs(record) - sessionTimeoutMs;
  const pauseMs = Math.ceil(sessionTimeoutMs / renewalsPerTimeout);
  const servers = parseServers(ensemble.view().connect);
  assert(servers.ok, 'the ensemble has no connection string');
  const { ephemerals } = ensemble.accounts.clients.sessions;
  const isAway = ({ id, end, connection }: ObservedSession) =>
    end === null && connection.closedAtMs !== null && ephemerals.pathsOf(id).length > 0;
  let kept = sessions.filter((it) => it.connection.requestedTimeoutMs !== undefined && isAway(it));
  // A renewal would disturb a client that resumes its session at the same moment, so the clients go first.
  await observation.until(
    () => observation.connected.length >= sessions.length,
    kept.length === 0 ? 0 : sessionTimeoutMs / 3,
  );
  while (kept.length > 0 && clock.nowMs() < untilMs && !application.hasEnded()) {
    // A renewal that no member has answered shows here.
    if (kept.some(({ end }) => end?.kind === 'expired')) return fail(messages.notKept);
    kept = kept.filter(isAway);
    await Promise.all(
      kept.map(({ id, connection: { password } }) => renewSession({ id, password }, servers.value, pauseMs)),
    );
    await observation.until(() => !kept.some(isAway), pauseMs);
  }
  return ok(null);
}
