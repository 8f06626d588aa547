/** Malformed and abusive input on the admin port and the TLS client port. */
import { request as httpRequest } from 'node:http';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { adminConnectionsMax, adminHeaderBytesMax } from '#base/limits.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { connectRequest, RawSocket } from './testing/raw-socket.ts';

const random = createSeededRandom('hostile admin');
const growthBytesMax = 64 * 1024 * 1024;

interface AdminRequest {
  readonly path: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
}

describe('admin and TLS ports', () => {
  let target: HostileTarget;

  beforeAll(async () => {
    target = await startHostileTarget({ clients: { tlsPortBase: 0 } });
  });
  afterEach(async ({ expect }) => {
    // The test's connections may still be closing.
    await expect.poll(() => fetchStatus({ path: '/commands/ruok' })).toBe(200);
    await target.expectUnharmed();
  });
  afterAll(() => target.close());

  /** Returns the HTTP status, or null if the connection closed without a response. */
  function fetchStatus({ path, method = 'GET', headers = {}, body }: AdminRequest): Promise<number | null> {
    return new Promise((resolve) => {
      const request = httpRequest(
        { host: '127.0.0.1', port: target.adminPort(1), path, method, headers, agent: false },
        (response) => {
          response.resume();
          response.on('close', () => resolve(response.statusCode ?? null));
        },
      );
      // The server may close the connection before the body is fully sent.
      request.on('error', () => resolve(null));
      request.end(body);
    });
  }

  it('close the connection on random bytes', async () => {
    for (const port of [target.adminPort(1), target.tlsPort(1)]) {
      const sockets = Array.from({ length: 40 }, () => new RawSocket(port));
      for (const socket of sockets) socket.socket.end(random.bytes(1 + random.below(4_000)));
      await Promise.all(sockets.map((socket) => socket.closed()));
    }
  });

  it('reject oversized headers and invalid paths, methods and hosts', async () => {
    const long = 'x'.repeat(2 * adminHeaderBytesMax);
    expect(await fetchStatus({ path: '/commands', headers: { long } })).toBe(431);
    expect(await fetchStatus({ path: `/${long}` })).toBe(431);
    const invalidPaths = ['/commands/../../etc/passwd', '/commands/%00', '/%', '//', '/metrics/..'];
    // As in ZooKeeper, an unknown command returns 200 with an error in the body.
    for (const path of invalidPaths) expect([200, 404]).toContain(await fetchStatus({ path }));
    expect(await fetchStatus({ path: '/commands', method: 'DELETE' })).toBe(405);
    expect(await fetchStatus({ path: '/commands', headers: { Host: 'example.org' } })).toBe(403);
  });

  it('require authentication for snapshot and restore', async () => {
    const body = random.bytes(4 * 1024 * 1024);
    expect(await fetchStatus({ path: '/commands/snapshot' })).toBe(401);
    expect([401, null]).toContain(await fetchStatus({ path: '/commands/restore', method: 'POST', body }));
  });

  it('reject a restore from an invalid snapshot', async () => {
    const headers = { Authorization: 'ip' };
    const body = random.bytes(200_000);
    const statusCode = await fetchStatus({ path: '/commands/restore', method: 'POST', headers, body });
    expect(statusCode === null || statusCode >= 400).toBe(true);
  });

  // These two tests wait for timeouts on different members.
  it.concurrent('close plaintext connections and stalled TLS handshakes', async () => {
    await new RawSocket(target.tlsPort(2)).send(connectRequest()).closed();
    const hello = Buffer.from([0x16, 3, 1, 0x40, 0, 1, 0, 0x3f, 0xfc, 3, 3]);
    const slow = Array.from({ length: 50 }, () => new RawSocket(target.tlsPort(2)).send(hello));
    await Promise.all(slow.map((socket) => socket.closed()));
  });

  it.concurrent('stay available and leak no memory during a flood of stalled requests', async ({
    expect,
  }) => {
    const before = await target.memoryBytes(1);
    for (let round = 0; round < 3; round += 1) {
      const flood = Array.from({ length: 3 * adminConnectionsMax }, () => new RawSocket(target.adminPort(1)));
      for (const socket of flood) socket.send(Buffer.from('POST /commands/restore HTTP/1.1\r\nContent-Len'));
      const closedCount = () => flood.filter(({ isClosed }) => isClosed).length;
      await expect.poll(closedCount).toBeGreaterThanOrEqual(2 * adminConnectionsMax);
      await expect.poll(() => fetchStatus({ path: '/commands/ruok' }), { timeout: 15_000 }).toBe(200);
      for (const { socket } of flood) socket.destroy();
    }
    expect((await target.memoryBytes(1)) - before).toBeLessThan(growthBytesMax);
  });
});
