/**
 * Ends the session of another client. ZooKeeper has no command for that, so this resumes the session with its password
 * and closes it. The server logs the same transaction as for an expiry, and tells the client that it has expired.
 */

import type { Outcome } from '../../../../api/errors.ts';
import { zxid } from '../../../../base/ids.ts';
import { fail, ok } from '../../../../base/result.ts';
import { openServerConnection } from '../../../../client/server-connection.ts';
import { encodeConnectRequest } from '../../../../engine/store/wire/connect-client.ts';
import { opcodes } from '../../../../engine/store/wire/opcodes.ts';
import { encodePacket } from '../../../../engine/store/wire/packet.ts';
import { queryFailed, queryTimeoutMs, type ServerAddress } from './read-word.ts';

/** Resolves once the request is sent. The caller must check that the session has ended. */
export function closeSession(
  { id, port }: ServerAddress,
  { session, password = '' }: { readonly session: string; readonly password?: string | undefined },
): Outcome<null> {
  const credentials = { id: Buffer.alloc(8), password: Buffer.from(password, 'hex') };
  credentials.id.writeBigUInt64BE(BigInt(session));
  const request = encodePacket((writer) => {
    writer.writeInt32(1);
    writer.writeInt32(opcodes.closeSession);
  });
  return new Promise((resolve) => {
    const connection = openServerConnection({
      server: { host: '127.0.0.1', port },
      security: { tls: null, tunnel: null, probe: null, login: null },
      hello: encodeConnectRequest({ lastZxidSeen: zxid(0), timeoutMs: queryTimeoutMs, session: credentials }),
      connectTimeoutMs: queryTimeoutMs,
      events: {
        opened() {
          connection.send(request);
          setTimeout(() => connection.close(), queryTimeoutMs).unref();
          resolve(ok(null));
        },
        received: () => connection.close(),
        drained: () => undefined,
        lost: ({ message }) => resolve(fail(queryFailed(id, message))),
      },
    });
  });
}
