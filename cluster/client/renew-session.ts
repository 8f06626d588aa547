/** Restarts the timeout of another client's session. */

import { once } from 'node:events';
import { connect } from 'node:net';
import { zxid } from '#base/ids.ts';
import { encodeConnectRequest, renewalTimeoutMs } from '#engine/store/wire/connect-client.ts';

/** Resumes the session with this decimal id on the first server that responds in time, and disconnects at once. */
export async function renewSession(
  { id, password }: { readonly id: string; readonly password: Uint8Array },
  servers: readonly { readonly host: string; readonly port: number }[],
  timeoutMs: number,
): Promise<void> {
  const session = { id: Buffer.from(BigInt(id).toString(16).padStart(16, '0'), 'hex'), password };
  for (const { host, port } of servers) {
    const socket = connect(port, host);
    socket.write(encodeConnectRequest({ lastZxidSeen: zxid(0), timeoutMs: renewalTimeoutMs, session }));
    const isAnswered = await Promise.race([
      once(socket, 'data', { signal: AbortSignal.timeout(timeoutMs) }).then(() => true),
      once(socket, 'close').then(() => false),
    ]).catch(() => false);
    socket.destroy();
    if (isAnswered) return;
  }
}
