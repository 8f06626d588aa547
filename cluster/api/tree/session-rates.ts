/** Derives request rates from the packet counts in two lists of sessions. Pings count as requests. */

import type { SessionView } from './sessions.ts';

export interface RatedSession extends SessionView {
  /** Null if the session is not connected, or until its packets have been counted twice. */
  readonly perSecond: number | null;
}

export function withRates(
  sessions: readonly SessionView[],
  previous: readonly RatedSession[],
): RatedSession[] {
  const byId = new Map(previous.map((session) => [session.id, session]));
  return sessions.map((session) => ({ ...session, perSecond: rateOf(session, byId.get(session.id)) }));
}

function rateOf({ client }: SessionView, before: RatedSession | undefined): number | null {
  if (client.kind !== 'connected' || before?.client.kind !== 'connected') return null;
  const intervalMs = (client.countedAtMs ?? 0) - (before.client.countedAtMs ?? 0);
  // The responses of a remote server are reused for some seconds.
  if (intervalMs <= 0) return before.perSecond;
  // The count restarts with each connection, and after `crst`.
  const hasRestarted = client.address !== before.client.address || client.received < before.client.received;
  return ((client.received - (hasRestarted ? 0 : before.client.received)) * 1_000) / intervalMs;
}
