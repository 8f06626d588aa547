/** Malformed and abusive input on the client port must not crash a member. */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import {
  connectRequest,
  frame,
  int32,
  nextReplyHeader,
  openSession,
  RawSocket,
  readConnectResponse,
  request,
  text,
} from './testing/raw-socket.ts';

const random = createSeededRandom('hostile input');
const badLengths = [-1, -(2 ** 31), 2 ** 31 - 1, clientFrameBytesMax + 1];

describe('client port', () => {
  let target: HostileTarget;

  beforeAll(async () => {
    target = await startHostileTarget();
  });
  afterEach(() => target.expectUnharmed());
  afterAll(() => target.close());

  it('closes the connection on random bytes', async () => {
    const sockets = Array.from({ length: 300 }, () => new RawSocket(target.clientPort(1)));
    for (const socket of sockets) socket.socket.end(random.bytes(1 + random.below(4_000)));
    await Promise.all(sockets.map((socket) => socket.closed()));
  });

  it('closes the connection on invalid frame lengths, before and after the handshake', async () => {
    for (const length of badLengths) {
      await new RawSocket(target.clientPort(1)).send(int32(length)).closed();
      const { socket } = await openSession(target.clientPort(1));
      await socket.send(int32(length)).closed();
    }
    await new RawSocket(target.clientPort(1)).send(frame()).closed();
    const { socket } = await openSession(target.clientPort(1));
    await socket.send(frame(int32(1))).closed();
  });

  it.each([0, 12_345])(
    'returns the readOnly field only if the client sent it (session %d)',
    async (session) => {
      for (const [requestBytes, responseBytes] of [
        [44, 36],
        [45, 37],
      ] as const) {
        const hello = Buffer.alloc(requestBytes);
        hello.writeInt32BE(4_000, 12);
        hello.writeInt32BE(session, 20);
        hello.writeInt32BE(16, 24);
        const client = new RawSocket(target.clientPort(1)).send(frame(hello));
        expect(await client.frame()).toHaveLength(responseBytes);
        client.socket.destroy();
      }
    },
  );

  it('discards incomplete frames', async () => {
    for (let round = 0; round < 50; round += 1) {
      const { socket } = await openSession(target.clientPort(2));
      socket.send(int32(clientFrameBytesMax)).send(Buffer.alloc(200_000));
      socket.socket.end();
      await socket.closed();
    }
  });

  it('serves a client that sends one byte at a time', async () => {
    const socket = await new RawSocket(target.clientPort(1)).connected();
    socket.socket.setNoDelay(true);
    const bytes = Buffer.concat([connectRequest(), request(1, opcodes.exists, text('/'), Buffer.alloc(1))]);
    for (const byte of bytes) {
      socket.send(Uint8Array.of(byte));
      await sleep(1);
    }
    expect(await readConnectResponse(socket)).toMatchObject({ timeoutMs: 10_000 });
    expect(await nextReplyHeader(socket)).toEqual({ xid: 1, error: 0 });
    socket.socket.destroy();
  });

  it('times out stalled handshakes and survives connection resets', async () => {
    const idle = Array.from({ length: 100 }, () => new RawSocket(target.clientPort(1)));
    const slow = Array.from({ length: 100 }, () => new RawSocket(target.clientPort(1)).send(Buffer.alloc(3)));
    for (let round = 0; round < 100; round += 1) {
      const { socket } = await openSession(target.clientPort(1));
      socket.send(request(1, opcodes.getData, text('/'), Buffer.alloc(1))).socket.resetAndDestroy();
    }
    await Promise.all([...idle, ...slow].map((socket) => socket.closed()));
  });

  it('enforces the connection limit without dropping existing connections', async () => {
    const surplus = 200;
    const { socket: existing } = await openSession(target.clientPort(3));
    const flood = Array.from(
      { length: defaultSettings.clients.connectionsPerAddressMax + surplus },
      () => new RawSocket(target.clientPort(3)),
    );
    await expect.poll(() => flood.filter(({ isClosed }) => isClosed).length).toBeGreaterThan(surplus);
    // The console and the first client also count towards the limit.
    expect(flood.filter(({ isClosed }) => isClosed).length).toBeLessThan(surplus + 5);
    expect(
      await nextReplyHeader(existing.send(request(1, opcodes.exists, text('/'), Buffer.alloc(1)))),
    ).toEqual({
      xid: 1,
      error: 0,
    });
    for (const { socket } of [...flood, existing]) socket.destroy();
  });

  it('rejects a forged session ID or password', async () => {
    const { socket: owner, session } = await openSession(target.clientPort(1));
    const ids = [-1n, -(2n ** 63n), 1n, 2n ** 53n, 2n ** 53n + 1n, 2n ** 63n - 1n, session.sessionId + 1n];
    const passwords = [
      int32(-1),
      int32(0),
      Buffer.concat([int32(15), Buffer.alloc(15)]),
      Buffer.concat([int32(16), Buffer.alloc(16)]),
      Buffer.concat([int32(500_000), Buffer.alloc(500_000)]),
      Buffer.concat([int32(17), session.password.subarray(4), Buffer.alloc(1)]),
    ];
    const forged = [
      ...ids.map((sessionId) => ({ sessionId, password: session.password })),
      ...passwords.map((password) => ({ sessionId: session.sessionId, password })),
    ];
    for (const claim of forged) {
      const impostor = new RawSocket(target.clientPort(2)).send(connectRequest(claim));
      expect(await readConnectResponse(impostor)).toMatchObject({ timeoutMs: 0, sessionId: 0n });
      await impostor.closed();
    }
    for (const password of [int32(-2), int32(2 ** 31 - 1), int32(17)]) {
      const { sessionId } = session;
      await new RawSocket(target.clientPort(2)).send(connectRequest({ sessionId, password })).closed();
    }
    expect(await nextReplyHeader(owner.send(request(1, opcodes.exists, text('/'), Buffer.alloc(1))))).toEqual(
      {
        xid: 1,
        error: 0,
      },
    );
    owner.socket.destroy();
  });

  it('clamps session timeouts and rejects clients that have seen a newer zxid', async () => {
    for (const [timeoutMs, granted] of [
      [-(2 ** 31), 4_000],
      [0, 4_000],
      [2 ** 31 - 1, 40_000],
    ] as const) {
      const socket = new RawSocket(target.clientPort(1)).send(
        connectRequest({ timeoutMs, lastZxidSeen: -1n }),
      );
      expect((await readConnectResponse(socket))?.timeoutMs).toBe(granted);
      socket.socket.destroy();
    }
    const aheadOfServer = new RawSocket(target.clientPort(1)).send(
      connectRequest({ lastZxidSeen: 2n ** 63n - 1n }),
    );
    expect(await readConnectResponse(aheadOfServer)).toBeNull();
  });
});
