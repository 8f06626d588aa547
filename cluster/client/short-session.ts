/** Opens a session for a few requests, and closes it. */
import { createZkClient } from './client.ts';

type Client = ReturnType<typeof createZkClient>;

export interface SessionTarget {
  /** A connection string. */
  readonly address: string;
  readonly clientOptions: Omit<Parameters<typeof createZkClient>[0], 'servers'>;
  /** `USER:PASSWORD` for the digest scheme. */
  readonly credential: string | null;
}

/** A server that requires a login grants the session and then rejects its requests, so `hasSession` is no success. */
export async function inSession<Value>(
  { address, clientOptions, credential }: SessionTarget,
  send: (client: Client) => Promise<Value>,
  timeoutMs = 15_000,
): Promise<{ readonly result: Value; readonly hasSession: boolean }> {
  const limits = {
    requestTimeoutMs: timeoutMs,
    connectTimeoutMs: timeoutMs,
    sessionTimeoutMs: 2 * timeoutMs,
  };
  const client = createZkClient({ ...clientOptions, ...limits, servers: address });
  try {
    const [, result] = await Promise.all([
      credential && client.addAuth({ scheme: 'digest', credential: Buffer.from(credential) }),
      send(client),
    ]);
    return { result, hasSession: client.sessionId !== 0 };
  } finally {
    await client.close();
  }
}
