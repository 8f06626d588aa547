import { type AddressInfo, createServer } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { peerFrameBytesMax, peerHandshakesMax } from '../base/limits.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import {
  answerChallenge,
  helloBytes,
  type Identity,
  makeChallenge,
  makeHello,
  proofBytes,
} from './peer-handshake.ts';
import {
  cluster,
  framed,
  freePort,
  incarnationOf,
  join,
  knock,
  one,
  scope,
  secret,
  start,
  two,
  until,
} from './testing/peers.ts';

/** The handshake timeout, with a margin for a busy machine. */
const handshakeMs = { min: 800, max: 2_500 };

afterEach(() => scope.close());

describe('the peer port', () => {
  const stranger: Identity = { cluster, self: two, incarnation: incarnationOf(two), secret };

  it('rejects an initiator with the wrong secret and drops its frames', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const { socket, closed } = await knock(member.port);
    socket.write(makeHello(stranger, one));
    socket.write(new Uint8Array(proofBytes));
    socket.write(framed('let me in'));
    await closed;
    expect({ received: member.received, told: member.told }).toEqual({
      received: [],
      told: ['peerRefused: wrong cluster secret'],
    });
  });

  it('sends no proof to a responder with the wrong secret', async () => {
    let asked = 0;
    let proofs = 0;
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.on('data', (bytes) => {
        if (bytes.length === helloBytes) {
          asked += 1;
          socket.write(
            makeChallenge(bytes, { incarnation: incarnationOf(two), secret: encodeUtf8('a guess') }),
          );
        } else proofs += 1;
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    scope.add(() => void server.close());
    await start({ self: one, peer: two, peerPort: (server.address() as AddressInfo).port });
    await until('the second hello arrives', () => asked >= 2);
    expect(proofs).toBe(0);
  });

  it('closes immediately on invalid input, without responding', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const { socket, closed, bytes } = await knock(member.port);
    socket.write('GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n'.repeat(3_000));
    expect(await closed).toBeLessThan(handshakeMs.min);
    expect({ bytes: bytes(), told: member.told }).toEqual({
      bytes: 0,
      told: ['peerRefused: invalid hello or wrong ensemble'],
    });
  });

  it('enforces the handshake timeout even if bytes keep arriving', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const silent = await knock(member.port);
    const trickling = await knock(member.port);
    const hello = makeHello(stranger, one);
    let at = 0;
    const drip = setInterval(() => trickling.socket.write(hello.subarray(at, ++at)), 60);
    scope.add(() => clearInterval(drip));
    for (const durationMs of await Promise.all([silent.closed, trickling.closed])) {
      expect(durationMs).toBeGreaterThan(handshakeMs.min);
      expect(durationMs).toBeLessThan(handshakeMs.max);
    }
    expect([silent.bytes(), trickling.bytes()]).toEqual([0, 0]);
  });

  it('limits unauthenticated connections', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const pending = [];
    for (let count = 0; count < peerHandshakesMax; count += 1) pending.push(await knock(member.port));
    const refused = await Promise.all([await knock(member.port), await knock(member.port)]);
    for (const { closed } of refused) expect(await closed).toBeLessThan(handshakeMs.min);
    for (const { closed } of pending) expect(await closed).toBeGreaterThan(handshakeMs.min);
    const socket = await join(member.port, stranger, one);
    socket.write(framed('hello'));
    await until('a frame from a valid peer arrives', () => member.received.includes('2: hello'));
  });

  it('closes on an oversized frame after delivering earlier ones', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const socket = await join(member.port, stranger, one);
    const closed = new Promise((resolve) => socket.once('close', resolve));
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, peerFrameBytesMax + 1);
    socket.write(framed('fine'));
    await until('the first frame arrives', () => member.received.length === 1);
    socket.write(length);
    await closed;
    socket.write(framed('too late'));
    expect({ received: member.received, told: member.told }).toEqual({
      received: ['2: fine'],
      told: [expect.stringContaining('peerFrameRefused: frame length 8388609')],
    });
  });

  it('delivers frames that arrive in the same packet as the proof', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const { socket } = await knock(member.port);
    const hello = makeHello(stranger, one);
    const challenge = new Promise<Uint8Array>((resolve) => socket.once('data', (bytes) => resolve(bytes)));
    socket.write(hello);
    const proof = answerChallenge(hello, await challenge, secret)?.proof ?? new Uint8Array(0);
    socket.write(Buffer.concat([proof, framed('first'), framed('second')]));
    await until('both frames arrive', () => member.received.length === 2);
    expect(member.received).toEqual(['2: first', '2: second']);
  });

  it('closes its connections on stop', async () => {
    const member = await start({ self: one, peer: two, peerPort: await freePort() });
    const [proven, pending] = [await join(member.port, stranger, one), await knock(member.port)];
    const closed = new Promise((resolve) => proven.once('close', resolve));
    await member.stop();
    await Promise.all([closed, pending.closed]);
  });
});
