/**
 * A client that gives up its session during an outage finds that session's ephemeral znodes afterwards, for one more
 * session timeout. A short timeout would hide that, so Muster renews such a session until the full timeout has passed.
 */

import { once } from 'node:events';
import { connect } from 'node:net';
import { assert } from '#base/assert.ts';
import { parseServers } from '#base/connect-string.ts';
import { zxid } from '#base/ids.ts';
import { fail, ok } from '#base/result.ts';
import { renewalTimeoutMs } from '#engine/observation/traffic-report.ts';
import { encodeConnectRequest } from '#engine/store/wire/connect-client.ts';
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
  const { ephemerals } = ensemble.explanations.clients.sessions;
  const isAway = ({ id, end, connection }: ObservedSession) =>
    end === null && connection.closedAtMs !== null && ephemerals.pathsOf(id).length > 0;
  let kept = sessions.filter((it) => it.connection.requestedTimeoutMs !== undefined && isAway(it));
  // A renewal would disturb a client that resumes its session at the same moment, so the clients go first.
  await observation.until(
    () => observation.connected.length >= sessions.length,
    kept.length === 0 ? 0 : sessionTimeoutMs / 3,
  );
  while (kept.length > 0 && clock.nowMs() < untilMs && !application.hasEnded()) {
    if (kept.some(({ end }) => end?.kind === 'expired')) return fail(messages.notKept);
    kept = kept.filter(isAway);
    await Promise.all(kept.map((session) => renew(session, ensemble.view().connect)));
    await observation.until(() => !kept.some(isAway), sessionTimeoutMs / renewalsPerTimeout);
  }
  return ok(null);
}

/** Resumes the session on the first member that responds, and disconnects. If none does, the caller sees the expiry. */
async function renew({ id, connection }: ObservedSession, connectString: string): Promise<void> {
  const servers = parseServers(connectString);
  assert(servers.ok, 'the ensemble has no connection string');
  const session = {
    id: Buffer.from(BigInt(id).toString(16).padStart(16, '0'), 'hex'),
    password: connection.password,
  };
  for (const { host, port } of servers.value) {
    const socket = connect(port, host);
    socket.write(encodeConnectRequest({ lastZxidSeen: zxid(0), timeoutMs: renewalTimeoutMs, session }));
    const signal = AbortSignal.timeout(Math.ceil(connection.timeoutMs / renewalsPerTimeout));
    const isAnswered = await Promise.race([
      once(socket, 'data', { signal }).then(() => true),
      once(socket, 'close').then(() => false),
    ]).catch(() => false);
    socket.destroy();
    if (isAnswered) return;
  }
}
