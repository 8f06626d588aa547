/** Builds a `session.list` response with any number of sessions. */
import type { SessionView } from '../../cluster/api/sessions.ts';
import { noon } from '../store/testing/samples.ts';

export function sessionList(total: number) {
  const sessions = Array.from({ length: total }, (_, at) => sampleSession(at));
  return { atMs: noon, member: 2, applied: 1, leads: true, total, next: null, sessions };
}

function sampleSession(at: number): SessionView {
  return {
    ...{ id: String(2 ** 32 + at), timeoutMs: 10_000, member: (at % 3) + 1, client: { kind: 'gone' } },
    ...{ expiresInMs: (at * 7_919) % 10_000, ephemerals: at % 5, isOwn: false },
  };
}
