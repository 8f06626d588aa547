/**
 * Creates or resumes a session, like `ZooKeeperServer.processConnectRequest`. Without quorum, only clients
 * that accept read-only mode can connect.
 */

import { sameBytes } from '#base/bytes.ts';
import { hex, sessionId } from '#base/ids.ts';
import type { ConnectRequest, ConnectResponse } from '#engine/store/requests.ts';
import type { ConnectionHost } from './connection-host.ts';
import { createLocalSession, isLocalSession } from './read-only.ts';

const passwordBytes = 16;

export type ConnectResult =
  | { readonly kind: 'accepted'; readonly response: ConnectResponse }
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
export function processConnect(
  host: ConnectionHost,
  request: ConnectRequest,
  done: (result: ConnectResult) => void,
): void {
  const { sessionTimeoutMinMs, sessionTimeoutMaxMs } = host.limits;
  const timeoutMs = Math.min(Math.max(request.timeoutMs, sessionTimeoutMinMs), sessionTimeoutMaxMs);
  if (host.service === 'none') {
    done({ kind: 'refused', reason: 'this member has no working leader' });
  } else if (host.service === 'readOnly') {
    done(rejectIfStale(host, request) ?? connectReadOnly(host, { ...request, timeoutMs }));
  } else {
    connectReadWrite(host, { ...request, timeoutMs }, done);
  }
}

function connectReadWrite(
  host: ConnectionHost,
  request: ConnectRequest,
  done: (result: ConnectResult) => void,
): void {
  const { timeoutMs, password } = request;
  const session = request.sessionId;
  const refusal = session === 0 ? rejectIfStale(host, request) : null;
  if (refusal !== null) {
    done(refusal);
    return;
  }
  host.forwarder.submit(
    session === 0
      ? { kind: 'createSession', timeoutMs, password: host.random.bytes(passwordBytes) }
      : { kind: 'attachSession', session, password, timeoutMs },
    ({ command }) => {
      const outcome = command?.response;
      if (outcome?.kind === 'sessionCreated') {
        done(accept({ timeoutMs, sessionId: outcome.session, password: outcome.password }));
      } else if (outcome?.kind === 'sessionAttached') {
        done(rejectIfStale(host, request) ?? accept({ timeoutMs, sessionId: outcome.session, password }));
      } else {
        done({ kind: 'expired' });
      }
    },
  );
}

function connectReadOnly(host: ConnectionHost, request: ConnectRequest): ConnectResult {
  if (!request.readOnly)
    return { kind: 'refused', reason: 'quorum is lost and the client does not accept read-only mode' };
  const { timeoutMs, password } = request;
  if (request.sessionId === 0) {
    const credentials = {
      sessionId: createLocalSession(host.random),
      password: host.random.bytes(passwordBytes),
    };
    return accept({ timeoutMs, ...credentials, readOnly: true });
  }
  if (isLocalSession(request.sessionId)) return { kind: 'expired' };
  const session = host.store.session(request.sessionId);
  // This member may have missed the session's creation, so it cannot report it as expired.
  if (session === undefined || !sameBytes(session.password, password))
    return {
      kind: 'refused',
      reason: `session ${hex(request.sessionId)} is unknown and cannot be validated without quorum`,
    };
  // No lease covers this connection, so a leader could expire the session and give its lock to another client. The
  // store has every znode that the client knows of, because a client that has seen a later zxid was refused.
  if (host.store.ephemeralCountOf(session.id) > 0)
    return {
      kind: 'refused',
      reason: `session ${hex(session.id)} owns ephemeral znodes and cannot be kept alive without quorum`,
    };
  return accept({ timeoutMs, sessionId: session.id, password, readOnly: true });
}

function accept(
  response: Omit<ConnectResponse, 'readOnly'> & { readonly readOnly?: boolean },
): ConnectResult {
  return { kind: 'accepted', response: { readOnly: false, ...response } };
}

/** A client must never read state older than it has already seen. */
function rejectIfStale({ store }: ConnectionHost, { lastZxidSeen }: ConnectRequest): ConnectResult | null {
  if (lastZxidSeen <= store.zxid) return null;
  return { kind: 'refused', reason: `client has seen zxid ${hex(lastZxidSeen)}, ours is ${hex(store.zxid)}` };
}
