/**
 * Creates or resumes a session, like `ZooKeeperServer.processConnectRequest`. Without quorum, only clients
 * that accept read-only mode can connect.
 */
import { hex, sessionId } from '../../base/ids.ts';
import type { ConnectRequest, ConnectResponse } from '../../zk/requests.ts';
import type { ConnectionHost } from './connection-host.ts';
import { createLocalSession, isLocalSession } from './read-only.ts';

const passwordBytes = 16;

export type Greeting =
  | { readonly kind: 'welcome'; readonly welcome: ConnectResponse }
  /** Also used for an unknown session or a wrong password. */
  | { readonly kind: 'expired' }
  /** The client must try another member. */
  | { readonly kind: 'refused'; readonly reason: string };

export const expiredResponse: ConnectResponse = {
  timeoutMs: 0,
  sessionId: sessionId(0),
  password: new Uint8Array(passwordBytes),
  readOnly: false,
};

/** Calls back exactly once: immediately, or after the session's log entry is applied. */
export function greet(
  host: ConnectionHost,
  request: ConnectRequest,
  answer: (greeting: Greeting) => void,
): void {
  const { sessionTimeoutMinMs, sessionTimeoutMaxMs } = host.limits;
  const timeoutMs = Math.min(Math.max(request.timeoutMs, sessionTimeoutMinMs), sessionTimeoutMaxMs);
  if (host.service === 'none') {
    answer({ kind: 'refused', reason: 'this member has no working leader' });
  } else if (host.service === 'readOnly') {
    answer(behind(host, request) ?? greetReadOnly(host, { ...request, timeoutMs }));
  } else {
    greetFully(host, { ...request, timeoutMs }, answer);
  }
}

function greetFully(
  host: ConnectionHost,
  request: ConnectRequest,
  answer: (greeting: Greeting) => void,
): void {
  const { timeoutMs, password } = request;
  const session = request.sessionId;
  const refusal = session === 0 ? behind(host, request) : null;
  if (refusal !== null) {
    answer(refusal);
    return;
  }
  host.forwarder.submit(
    session === 0
      ? { kind: 'createSession', timeoutMs, password: host.random.bytes(passwordBytes) }
      : { kind: 'attachSession', session, password, timeoutMs },
    ({ command }) => {
      const outcome = command?.answer;
      if (outcome?.kind === 'sessionCreated') {
        answer(welcome({ timeoutMs, sessionId: outcome.session, password: outcome.password }));
      } else if (outcome?.kind === 'sessionAttached') {
        answer(behind(host, request) ?? welcome({ timeoutMs, sessionId: outcome.session, password }));
      } else {
        answer({ kind: 'expired' });
      }
    },
  );
}

function greetReadOnly(host: ConnectionHost, request: ConnectRequest): Greeting {
  if (!request.readOnly)
    return { kind: 'refused', reason: 'quorum is lost and the client does not accept read-only mode' };
  const { timeoutMs, password } = request;
  if (request.sessionId === 0) {
    const own = { sessionId: createLocalSession(host.random), password: host.random.bytes(passwordBytes) };
    return welcome({ timeoutMs, ...own, readOnly: true });
  }
  if (isLocalSession(request.sessionId)) return { kind: 'expired' };
  const known = host.store.session(request.sessionId);
  // This member may have missed the session's creation, so it cannot report it as expired.
  if (known === undefined || !areEqual(known.password, password))
    return {
      kind: 'refused',
      reason: `session ${hex(request.sessionId)} is unknown and cannot be validated without quorum`,
    };
  return welcome({ timeoutMs, sessionId: known.id, password, readOnly: true });
}

function welcome(response: Omit<ConnectResponse, 'readOnly'> & { readonly readOnly?: boolean }): Greeting {
  return { kind: 'welcome', welcome: { readOnly: false, ...response } };
}

/** A client must never read state older than it has already seen. */
function behind({ store }: ConnectionHost, { lastZxidSeen }: ConnectRequest): Greeting | null {
  if (lastZxidSeen <= store.zxid) return null;
  return { kind: 'refused', reason: `client has seen zxid ${hex(lastZxidSeen)}, ours is ${hex(store.zxid)}` };
}

function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
