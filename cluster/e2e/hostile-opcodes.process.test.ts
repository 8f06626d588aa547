/** Every operation code with its body cut short, drawn out and bent: an answer or an end, and writes go on. */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createSeededRandom } from '../base/seeded-random.ts';
import { opcodes } from '../zk/wire/opcodes.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { openSession, type RawSocket, replyHead, request } from './testing/raw-socket.ts';
import { type RequestBody, requestBodies } from './testing/request-bodies.ts';

const random = createSeededRandom('hostile opcodes');
const members = [1, 2, 3];
const bentPerOperation = 60;
/** What the collector may leave lying about. */
const growthBytesMax = 64 * 1024 * 1024;

/** A client that comes back whenever it is sent away. */
class Pest {
  readonly #port: number;
  #socket: RawSocket | null = null;
  #xid = 0;

  constructor(port: number) {
    this.#port = port;
  }

  /** True when it was answered, false when the connection was closed instead. */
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

describe('an operation', () => {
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

  it.each(requestBodies)('$operation harms nobody, cut short or bent', async (asked) => {
    await Promise.all(members.map((member) => torment(member, asked)));
  });

  it('reconfig with an empty body does not stop the writes', async () => {
    for (const member of members) {
      const pest = new Pest(target.clientPort(member));
      for (let round = 0; round < 20; round += 1) await pest.ask(opcodes.reconfig, Buffer.alloc(0));
      pest.leave();
    }
  });

  it('leaves no memory behind, however often it comes', async () => {
    const round = async (): Promise<number> => {
      for (const asked of requestBodies) await torment(1, asked);
      return target.memoryBytes(1);
    };
    const once = await round();
    const again = Math.min(await round(), await round(), await round());
    expect(again - once).toBeLessThan(growthBytesMax);
  });
});
