// @module-tag slow-file
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { peerFrameBytesMax, peerHandshakesMax } from '#base/limits.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import {
  answerChallenge,
  helloBytes,
  makeChallenge,
  makeHello,
  type PeerCredentials,
  proofBytes,
} from './peer-handshake.ts';
import {
  cluster,
  connectAsPeer,
  connectRaw,
  encodeFrame,
  freePort,
  id1,
  id2,
  incarnationOf,
  scope,
  secret,
  start,
  until,
} from './testing/peers.ts';

/** The handshake timeout, with a margin for a busy machine. */
const handshakeMs = { min: 800, max: 2_500 };

afterEach(() => scope.close());

describe('the peer port', () => {
  const credentials: PeerCredentials = { cluster, self: id2, incarnation: incarnationOf(id2), secret };

  it('rejects an initiator with the wrong secret and drops its frames', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const { socket, closed } = await connectRaw(member.port);
    socket.write(makeHello(credentials, id1));
    socket.write(new Uint8Array(proofBytes));
    socket.write(encodeFrame('let me in'));
    await closed;
    expect({ received: member.received, logged: member.logged }).toEqual({
      received: [],
      logged: ['peerRefused: wrong cluster secret'],
    });
  });

  it('sends no proof to a responder with the wrong secret', async () => {
    let hellos = 0;
    let proofs = 0;
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.on('data', (bytes) => {
        if (bytes.length === helloBytes) {
          hellos += 1;
          socket.write(
            makeChallenge(bytes, { incarnation: incarnationOf(id2), secret: encodeUtf8('a guess') }),
          );
        } else proofs += 1;
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    scope.add(() => void server.close());
    await start({ self: id1, peer: id2, peerPort: (server.address() as AddressInfo).port });
    await until('the second hello arrives', () => hellos >= 2);
    expect(proofs).toBe(0);
  });

  it('closes immediately on invalid input, without responding', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const { socket, closed, bytes } = await connectRaw(member.port);
    socket.write('GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n'.repeat(3_000));
    expect(await closed).toBeLessThan(handshakeMs.min);
    expect({ bytes: bytes(), logged: member.logged }).toEqual({
      bytes: 0,
      logged: ['peerRefused: invalid hello or wrong ensemble'],
    });
  });

  it('enforces the handshake timeout even if bytes keep arriving', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const idle = await connectRaw(member.port);
    const trickling = await connectRaw(member.port);
    const hello = makeHello(credentials, id1);
    let i = 0;
    const drip = setInterval(() => trickling.socket.write(hello.subarray(i, ++i)), 60);
    scope.add(() => clearInterval(drip));
    for (const durationMs of await Promise.all([idle.closed, trickling.closed])) {
      expect(durationMs).toBeGreaterThan(handshakeMs.min);
      expect(durationMs).toBeLessThan(handshakeMs.max);
    }
    expect([idle.bytes(), trickling.bytes()]).toEqual([0, 0]);
  });

  it('limits unauthenticated connections', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const pending = [];
    for (let count = 0; count < peerHandshakesMax; count += 1) pending.push(await connectRaw(member.port));
    const refused = await Promise.all([await connectRaw(member.port), await connectRaw(member.port)]);
    for (const { closed } of refused) expect(await closed).toBeLessThan(handshakeMs.min);
    for (const { closed } of pending) expect(await closed).toBeGreaterThan(handshakeMs.min);
    const socket = await connectAsPeer(member.port, credentials, id1);
    socket.write(encodeFrame('hello'));
    await until('a frame from a valid peer arrives', () => member.received.includes('2: hello'));
  });

  it('accepts a peer in the event loop iteration in which a flood times out', async () => {
    const member = await start({ self: id1, peer: id1, peerPort: 0 });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    scope.add(() => void vi.useRealTimers());
    for (let count = 0; count < peerHandshakesMax; count += 1) await connectRaw(member.port);
    await (await connectRaw(member.port)).closed;
    // Node runs timers, then accepts connections, and only then emits `close` events.
    await sleep(1);
    vi.runOnlyPendingTimers();
    const { socket, closed } = await connectRaw(member.port);
    const challenged = new Promise((resolve) => socket.once('data', () => resolve('challenged')));
    socket.write(makeHello(credentials, id1));
    expect(await Promise.race([challenged, closed.then(() => 'closed')])).toBe('challenged');
  });

  it('closes on an oversized frame after delivering earlier ones', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const socket = await connectAsPeer(member.port, credentials, id1);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, peerFrameBytesMax + 1);
    socket.write(encodeFrame('fine'));
    await until('the first frame arrives', () => member.received.length === 1);
    socket.write(length);
    await closed;
    socket.write(encodeFrame('too late'));
    expect({ received: member.received, logged: member.logged }).toEqual({
      received: ['2: fine'],
      logged: [expect.stringContaining('peerFrameRefused: frame length 8388609')],
    });
  });

  it('delivers frames that arrive in the same packet as the proof', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const { socket } = await connectRaw(member.port);
    const hello = makeHello(credentials, id1);
    const challenge = new Promise<Uint8Array>((resolve) => socket.once('data', (bytes) => resolve(bytes)));
    socket.write(hello);
    const proof = answerChallenge(hello, await challenge, secret)?.proof ?? new Uint8Array(0);
    socket.write(Buffer.concat([proof, encodeFrame('first'), encodeFrame('second')]));
    await until('both frames arrive', () => member.received.length === 2);
    expect(member.received).toEqual(['2: first', '2: second']);
  });

  it('closes its connections on stop', async () => {
    const member = await start({ self: id1, peer: id2, peerPort: await freePort() });
    const authenticated = await connectAsPeer(member.port, credentials, id1);
    const pending = await connectRaw(member.port);
    const closed = new Promise((resolve) => authenticated.once('close', resolve));
    await member.stop();
    await Promise.all([closed, pending.closed]);
  });
});
