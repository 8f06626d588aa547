/** Finds out how far a client gets on one port of a server: a response, a TLS handshake, a session and a read. */
import { connect, type SecureVersion } from 'node:tls';
import type { ServerAddress } from '../base/connect-string.ts';
import { rootPath } from '../base/path.ts';
import { sendFourLetterWord } from './four-letter-word.ts';
import { inSession, type SessionTarget } from './short-session.ts';
import type { ClientTls } from './socket.ts';

export const accessStages = [
  'tls12',
  'tls13',
  'anonymousTls',
  'connection',
  'session',
  'request',
  'read',
] as const;
export type AccessStage = (typeof accessStages)[number];

const timeoutMs = 15_000;

/**
 * Both sides have agreed on a version and a cipher once there is a key, even if the server then demands a certificate.
 * The probe sends only `srvr` and trusts no answer, so it does not verify the server's certificate.
 */
function probeVersion(server: ServerAddress, stage: 'tls12' | 'tls13'): Promise<readonly AccessStage[]> {
  return new Promise((resolve) => {
    const reached = new Set<AccessStage>();
    const version: SecureVersion = stage === 'tls12' ? 'TLSv1.2' : 'TLSv1.3';
    const options = { ...server, minVersion: version, maxVersion: version, rejectUnauthorized: false };
    const socket = connect(options, () => socket.write('srvr'));
    const timer = setTimeout(() => socket.destroy(), timeoutMs);
    socket.on('keylog', () => reached.add(stage));
    socket.on('data', () => reached.add('anonymousTls'));
    // The stages that were not reached are the result of an error.
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      clearTimeout(timer);
      resolve([...reached]);
    });
  });
}

/** Returns the stages that a TLS client without a certificate reaches. */
export async function probeHandshakes(server: ServerAddress): Promise<readonly AccessStage[]> {
  return [...new Set([...(await probeVersion(server, 'tls12')), ...(await probeVersion(server, 'tls13'))])];
}

/** Opens a session, which the ensemble logs. `request` needs no permission, and `read` does. */
export async function probeRequests(
  server: ServerAddress,
  target: SessionTarget & { readonly tls: ClientTls | null },
): Promise<readonly AccessStage[]> {
  const response = await sendFourLetterWord(server, { word: 'srvr', tls: target.tls, deadlineMs: timeoutMs });
  if (!response.ok || response.value.text === '') return [];
  const { hasSession, result } = await inSession(
    target,
    (client) => Promise.all([client.sync(rootPath), client.getData(rootPath)]),
    timeoutMs,
  );
  const reached = { connection: true, session: hasSession, request: result[0].ok, read: result[1].ok };
  return (['connection', 'session', 'request', 'read'] as const).filter((stage) => reached[stage]);
}
