/** Unauthenticated or malformed peer connections must be rejected without causing an election. */
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { clusterId, type Incarnation, incarnation, memberId } from '#base/ids.ts';
import { peerFrameBytesMax, peerHandshakesMax } from '#base/limits.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { readEnsembleFile } from '#control/supervisor/ensemble-file.ts';
import { slowElectionTiming } from '#control/supervisor/testing/test-ensemble.ts';
import {
  answerChallenge,
  challengeBytes,
  makeHello,
  type PeerCredentials,
  proofBytes,
} from '#engine/runtime/peer-handshake.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { int32, RawSocket } from './testing/raw-socket.ts';

const random = createSeededRandom('hostile peers');

describe('peer port', () => {
  let target: HostileTarget;
  let identity: PeerCredentials;
  let term: number;

  beforeAll(async () => {
    target = await startHostileTarget({}, slowElectionTiming);
    const record = readEnsembleFile(join(target.dataFolder, 'ensemble.json'));
    if (!record.ok) throw new Error(String(record.error.problem));
    const { clusterId: cluster, secret } = record.value;
    const peerIncarnation = incarnationOf(2);
    identity = {
      cluster: clusterId(cluster),
      self: memberId(2),
      incarnation: peerIncarnation,
      secret: Buffer.from(secret, 'hex'),
    };
    term = target.instance.supervisor.view().term;
  });
  afterEach(async () => {
    await target.expectUnharmed();
    expect(target.instance.supervisor.view().term).toBe(term);
  });
  afterAll(() => target.close());

  function incarnationOf(member: number): Incarnation {
    const view = target.instance.supervisor.view().members.find(({ id }) => id === member);
    return incarnation(Number.parseInt(view?.report?.incarnation ?? '', 16));
  }

  /** Waits for the challenge. Rejects if the member closes the connection instead. */
  async function sendHello(
    hello: Uint8Array,
  ): Promise<{ readonly socket: RawSocket; readonly challenge: Buffer }> {
    const socket = await new RawSocket(target.peerPort(1)).connected();
    const challenge = new Promise<Buffer>((resolve, reject) => {
      let bytes: Buffer = Buffer.alloc(0);
      socket.socket.on('data', (chunk) => {
        bytes = Buffer.concat([bytes, chunk]);
        if (bytes.length >= challengeBytes) resolve(bytes);
      });
      socket.socket.once('close', () => reject(new Error('closed without a challenge')));
    });
    socket.send(hello);
    return { socket, challenge: await challenge };
  }

  it('closes the connection on random bytes', async () => {
    for (let round = 0; round < 10; round += 1) {
      const sockets = Array.from({ length: 20 }, () => new RawSocket(target.peerPort(1)));
      for (const { socket } of sockets) socket.end(random.bytes(1 + random.below(4_000)));
      await Promise.all(sockets.map((socket) => socket.closed()));
    }
  });

  it('rejects a hello with the wrong cluster, sender or recipient', async () => {
    const self = memberId(1);
    const hellos = [
      makeHello({ ...identity, cluster: clusterId((identity.cluster + 1) % 2 ** 48) }, self),
      makeHello({ ...identity, self, incarnation: incarnationOf(1) }, self),
      makeHello(identity, memberId(3)),
    ];
    for (const hello of hellos) await expect(sendHello(hello)).rejects.toThrow('closed without a challenge');
  });

  it('closes the connection on an invalid or replayed proof', async () => {
    const hello = makeHello(identity, memberId(1));
    const first = await sendHello(hello);
    const response = answerChallenge(hello, first.challenge, identity.secret);
    if (response === null) throw new Error('the member sent an invalid challenge');
    const replayed = await sendHello(hello);
    await replayed.socket.send(response.proof).closed();
    const guessed = await sendHello(hello);
    await guessed.socket.send(random.bytes(proofBytes)).closed();
    first.socket.socket.destroy();
    const wrong = { ...identity, secret: random.bytes(32) };
    expect(answerChallenge(hello, first.challenge, wrong.secret)).toBeNull();
  });

  it('times out a flood of unauthenticated connections', async () => {
    const hello = makeHello(identity, memberId(1));
    const idle = Array.from({ length: 4 * peerHandshakesMax }, () => new RawSocket(target.peerPort(1)));
    const startedMs = performance.now();
    await Promise.all(idle.map((socket) => socket.closed()));
    const { socket } = await sendHello(hello);
    await socket.closed();
    // Two one-second handshake timeouts, plus a margin for a busy machine.
    expect(performance.now() - startedMs).toBeLessThan(15_000);
  });

  it('survives invalid messages and frame lengths from an authenticated peer', async () => {
    for (let round = 0; round < 100; round += 1) {
      const hello = makeHello(identity, memberId(1));
      const { socket, challenge } = await sendHello(hello);
      const response = answerChallenge(hello, challenge, identity.secret);
      if (response === null) throw new Error('the member sent an invalid challenge');
      const bytes = random.bytes(random.below(200));
      socket
        .send(response.proof)
        .send(int32(bytes.length))
        .send(bytes)
        .send(int32(peerFrameBytesMax + 1));
      await socket.closed();
    }
  });
});
