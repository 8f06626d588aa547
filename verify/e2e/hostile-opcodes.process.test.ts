/** Sends truncated, padded and mutated bodies for every opcode. The ensemble must keep accepting writes. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createSeededRandom } from '#base/seeded-random.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { nextReplyHeader, openSession, type RawSocket, request } from './testing/raw-socket.ts';
import { type RequestBody, requestBodies } from './testing/request-bodies.ts';

const random = createSeededRandom('hostile opcodes');
const members = [1, 2, 3];
const mutationsPerOpcode = 60;
/** Allows for uncollected garbage. */
const growthBytesMax = 64 * 1024 * 1024;

class ReconnectingClient {
  readonly #port: number;
  #socket: RawSocket | null = null;
  #xid = 0;

  constructor(port: number) {
    this.#port = port;
  }

  /** Returns false if the server closed the connection instead of responding. */
  async send(opcode: number, body: Uint8Array): Promise<boolean> {
    this.#socket ??= (await openSession(this.#port)).socket;
    this.#xid += 1;
    const response = await nextReplyHeader(this.#socket.send(request(this.#xid, opcode, body)));
    if (response === null) this.#socket = null;
    return response !== null;
  }

  close(): void {
    this.#socket?.socket.destroy();
  }
}

function mutate(body: Buffer): Buffer {
  const copy = Buffer.concat([body, random.bytes(random.below(8))]);
  for (let change = 0; change < 3 && copy.length > 0; change += 1) {
    copy[random.below(copy.length)] = random.pick([0, 1, 0x7f, 0x80, 0xff, random.below(256)]);
  }
  return copy;
}

describe('opcode handling', () => {
  let target: HostileTarget;

  beforeAll(async () => {
    target = await startHostileTarget();
  });
  afterEach(() => target.expectUnharmed());
  afterAll(() => target.close());

  async function sendMalformed(member: number, { opcode, body }: RequestBody): Promise<void> {
    const client = new ReconnectingClient(target.clientPort(member));
    for (let length = 0; length < body.length; length += 1)
      await client.send(opcode, body.subarray(0, length));
    for (let round = 0; round < mutationsPerOpcode; round += 1) await client.send(opcode, mutate(body));
    client.close();
  }

  it('survives truncated and mutated requests of every opcode, each sent to one member', async () => {
    await Promise.all(
      members.map(async (member, share) => {
        for (const sample of requestBodies.filter((_, index) => index % members.length === share))
          await sendMalformed(member, sample);
      }),
    );
  });

  it.each(requestBodies)(
    'survives truncated and mutated $operation requests on all members',
    { tags: ['exhaustive'] },
    async (sample) => {
      await Promise.all(members.map((member) => sendMalformed(member, sample)));
    },
  );

  it('keeps accepting writes after a reconfig with an empty body', async () => {
    for (const member of members) {
      const client = new ReconnectingClient(target.clientPort(member));
      for (let round = 0; round < 20; round += 1) await client.send(opcodes.reconfig, Buffer.alloc(0));
      client.close();
    }
  });

  it('leaks no memory on repeated malformed requests', { tags: ['exhaustive'] }, async () => {
    const round = async (): Promise<number> => {
      for (const sample of requestBodies) await sendMalformed(1, sample);
      return target.memoryBytes(1);
    };
    const baselineBytes = await round();
    const finalBytes = Math.min(await round(), await round(), await round());
    expect(finalBytes - baselineBytes).toBeLessThan(growthBytesMax);
  });
});
