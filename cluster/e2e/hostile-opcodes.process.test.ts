/** Sends truncated, padded and mutated bodies for every opcode. The ensemble must keep accepting writes. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createSeededRandom } from '../base/seeded-random.ts';
import { opcodes } from '../zk/wire/opcodes.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { openSession, type RawSocket, replyHead, request } from './testing/raw-socket.ts';
import { type RequestBody, requestBodies } from './testing/request-bodies.ts';

const random = createSeededRandom('hostile opcodes');
const members = [1, 2, 3];
const bentPerOperation = 60;
/** Allows for uncollected garbage. */
const growthBytesMax = 64 * 1024 * 1024;

class Pest {
  readonly #port: number;
  #socket: RawSocket | null = null;
  #xid = 0;

  constructor(port: number) {
    this.#port = port;
  }

  /** Returns false if the server closed the connection instead of responding. */
  async ask(opcode: number, body: Uint8Array): Promise<boolean> {
    this.#socket ??= (await openSession(this.#port)).socket;
    this.#xid += 1;
    const answer = await replyHead(this.#socket.send(request(this.#xid, opcode, body)));
    if (answer === null) this.#socket = null;
    return answer !== null;
  }

  leave(): void {
    this.#socket?.socket.destroy();
  }
}

function bent(body: Buffer): Buffer {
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

  async function torment(member: number, { opcode, body }: RequestBody): Promise<void> {
    const pest = new Pest(target.clientPort(member));
    for (let length = 0; length < body.length; length += 1) await pest.ask(opcode, body.subarray(0, length));
    for (let round = 0; round < bentPerOperation; round += 1) await pest.ask(opcode, bent(body));
    pest.leave();
  }

  it.each(requestBodies)('survives truncated and mutated $operation requests', async (asked) => {
    await Promise.all(members.map((member) => torment(member, asked)));
  });

  it('keeps accepting writes after a reconfig with an empty body', async () => {
    for (const member of members) {
      const pest = new Pest(target.clientPort(member));
      for (let round = 0; round < 20; round += 1) await pest.ask(opcodes.reconfig, Buffer.alloc(0));
      pest.leave();
    }
  });

  it('leaks no memory on repeated malformed requests', async () => {
    const round = async (): Promise<number> => {
      for (const asked of requestBodies) await torment(1, asked);
      return target.memoryBytes(1);
    };
    const once = await round();
    const again = Math.min(await round(), await round(), await round());
    expect(again - once).toBeLessThan(growthBytesMax);
  });
});
