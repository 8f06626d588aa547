import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { ByteWriter } from '#base/bytes.ts';
import { zxid } from '#base/ids.ts';
import { clientFrameBytesMax, clientUnsentBytesMax } from '#base/limits.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { createPart, createZkClient, openAcl } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { zkErrorCodes } from '#engine/store/errors.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { type HostileTarget, startHostileTarget } from './testing/hostile-target.ts';
import { frame, int32, int64, nextReplyHeader, openSession, request, text } from './testing/raw-socket.ts';

const random = createSeededRandom('hostile input');
const headerBytes = 8;
/** Allows for uncollected garbage. Leaking 15 rounds would use several times this amount. */
const growthBytesMax = 48 * 1024 * 1024;
const data = new Uint8Array([1, 2, 3]);
const acl = openAcl;
const version = -1;

/** A valid request of each type with a body, except auth: a malformed auth request closes the connection. */
const requests: readonly ClientRequest[] = [
  createPart({ path: '/cut', data }),
  { kind: 'create', wantsStat: true, path: '/cut', data, acl, mode: 'ephemeralSequential' },
  { kind: 'delete', path: '/cut', version },
  { kind: 'setData', path: '/cut', data, version },
  { kind: 'setAcl', path: '/cut', acl, version },
  { kind: 'check', path: '/cut', version },
  { kind: 'multi', parts: [createPart({ path: '/cut' }), { kind: 'delete', path: '/cut', version }] },
  { kind: 'exists', path: '/cut', watch: true },
  { kind: 'getData', path: '/cut', watch: true },
  { kind: 'getAcl', path: '/cut' },
  { kind: 'getChildren', path: '/cut', watch: true, withStat: false },
  { kind: 'getChildren', path: '/cut', watch: true, withStat: true },
  { kind: 'getAllChildrenNumber', path: '/cut' },
  { kind: 'multiRead', parts: [{ kind: 'getData', path: '/cut', watch: false }] },
  { kind: 'getEphemerals', prefix: '/cut' },
  { kind: 'addWatch', path: '/cut', mode: 'persistentRecursive' },
  { kind: 'checkWatches', path: '/cut', watcherKind: 'any' },
  { kind: 'removeWatches', path: '/cut', watcherKind: 'any' },
  { kind: 'sync', path: '/cut' },
  {
    kind: 'setWatches',
    relativeZxid: zxid(0),
    data: ['/a'],
    exist: ['/b'],
    child: ['/c'],
    persistent: [],
    persistentRecursive: [],
  },
];

/** Encodes a request without its length prefix. */
function encodeBody(sample: ClientRequest, xid: number): Uint8Array {
  const writer = new ByteWriter();
  appendRequest(writer, { xid, request: sample });
  return writer.finish().slice(4);
}

describe('established session', () => {
  let target: HostileTarget;

  beforeAll(async () => {
    target = await startHostileTarget();
  });
  afterEach(() => target.expectUnharmed());
  afterAll(() => target.close());

  it('returns an error for a body truncated at any offset and stays connected', async () => {
    const { socket } = await openSession(target.clientPort(1));
    let xid = 0;
    for (const sample of requests) {
      for (let length = headerBytes; length < encodeBody(sample, xid).length; length += 1) {
        xid += 1;
        socket.send(frame(encodeBody(sample, xid).subarray(0, length)));
        expect({ asked: sample.kind, length, ...(await nextReplyHeader(socket)) }).toEqual({
          asked: sample.kind,
          length,
          xid,
          error: zkErrorCodes.marshallingError,
        });
      }
    }
    socket.socket.destroy();
  });

  it('responds to mutated bodies and stays connected', async () => {
    const { socket } = await openSession(target.clientPort(1));
    for (let round = 0; round < 600; round += 1) {
      const bytes = encodeBody(random.pick(requests), round);
      for (let change = 0; change < 3; change += 1) {
        bytes[headerBytes + random.below(bytes.length - headerBytes)] = random.below(256);
      }
      expect(await nextReplyHeader(socket.send(frame(bytes)))).toMatchObject({ xid: round });
    }
    socket.socket.destroy();
  });

  it('returns "unimplemented" for unknown opcodes and disconnects, as ZooKeeper does', async () => {
    const known = new Set<number>(Object.values(opcodes));
    const numbers = [10, 23, 99, 108, 5_000, -9, -12, 2 ** 31 - 1, -(2 ** 31), opcodes.notification];
    for (const code of numbers.filter((number) => number === 0 || !known.has(number))) {
      const { socket } = await openSession(target.clientPort(1));
      const response = await nextReplyHeader(socket.send(request(3, code, random.bytes(50))));
      expect({ code, ...response }).toEqual({ code, xid: 3, error: zkErrorCodes.unimplemented });
      await socket.closed();
    }
  });

  it('validates malformed, deep and long paths', async () => {
    const { socket } = await openSession(target.clientPort(2));
    const deep = '/a'.repeat(200_000);
    const invalid = ['', 'relative', '/..', '/a\0b', '/a\u0001', '/a\ud800'];
    // As in ZooKeeper, the parent is looked up before the path is validated.
    const absent = [deep, `/${'x'.repeat(400_000)}/y`, '/a//b', '/a/', '/./a'];
    const worldAcl = Buffer.concat([int32(1), int32(31), text('world'), text('anyone')]);
    const create = (path: string): Buffer =>
      request(1, opcodes.create, text(path), int32(0), worldAcl, int32(0));
    const { badArguments, noNode } = zkErrorCodes;
    for (const path of invalid) {
      const response = await nextReplyHeader(socket.send(create(path)));
      expect({ path, ...response }).toEqual({ path, xid: 1, error: badArguments });
    }
    for (const path of absent) {
      expect(await nextReplyHeader(socket.send(create(path)))).toEqual({ xid: 1, error: noNode });
      const read = request(2, opcodes.getData, text(path), Buffer.alloc(1));
      expect(await nextReplyHeader(socket.send(read))).toEqual({ xid: 2, error: noNode });
    }
    const long = `/long-${'x'.repeat(500_000)}`;
    expect(await nextReplyHeader(socket.send(create(long)))).toEqual({ xid: 1, error: 0 });
    expect(await nextReplyHeader(socket.send(request(3, opcodes.delete, text(long), int32(-1))))).toEqual({
      xid: 3,
      error: 0,
    });
    socket.socket.destroy();
  });

  it('accepts packet-sized vectors and multis, and rejects false lengths and nested multis', async () => {
    const { socket } = await openSession(target.clientPort(2));
    const paths = Buffer.concat([
      int32(50_000),
      ...Array.from({ length: 50_000 }, (_, index) => text(`/w${index}`)),
    ]);
    socket.send(request(1, opcodes.setWatches, int64(0n), int32(0), paths, int32(0)));
    expect(await nextReplyHeader(socket)).toEqual({ xid: 1, error: 0 });
    const part = Buffer.concat([int32(opcodes.check), Buffer.alloc(1), int32(-1), text('/none'), int32(-1)]);
    const end = Buffer.concat([int32(-1), Buffer.of(1), int32(-1)]);
    socket.send(request(2, opcodes.multi, ...Array.from({ length: 20_000 }, () => part), end));
    expect(await nextReplyHeader(socket)).toMatchObject({ xid: 2 });
    socket.send(request(3, opcodes.multi, end));
    expect(await nextReplyHeader(socket)).toEqual({ xid: 3, error: 0 });
    const nested = Buffer.concat([int32(opcodes.multi), Buffer.alloc(1), int32(-1)]);
    for (const body of [
      [int64(0n), int32(2 ** 31 - 1)],
      [int64(0n), int32(-2)],
    ]) {
      socket.send(request(4, opcodes.setWatches, ...body));
      expect(await nextReplyHeader(socket)).toEqual({ xid: 4, error: zkErrorCodes.marshallingError });
    }
    socket.send(request(5, opcodes.multi, ...Array.from({ length: 1_000 }, () => nested), end));
    expect(await nextReplyHeader(socket)).toEqual({ xid: 5, error: zkErrorCodes.marshallingError });
    socket.socket.destroy();
  });

  it('applies backpressure to a client that stops reading, then delivers every response', async () => {
    const client = createZkClient({ servers: `127.0.0.1:${target.clientPort(1)}` });
    const big = new Uint8Array(1_000_000);
    await expectSuccess(client.create({ path: '/big', data: big }));
    await client.close();
    const { socket } = await openSession(target.clientPort(1));
    socket.socket.pause();
    const reads = Math.ceil((4 * clientUnsentBytesMax) / big.length);
    for (let xid = 1; xid <= reads; xid += 1) {
      socket.send(request(xid, opcodes.getData, text('/big'), Buffer.alloc(1)));
    }
    // In the output of `cons`, `[0]` marks a connection that the member has stopped reading.
    await expect
      .poll(() => fourLetterWord(target.clientPort(1), 'cons'))
      .toContain(`:${socket.socket.localPort}[0]`);
    socket.socket.resume();
    for (let xid = 1; xid <= reads; xid += 1)
      expect(await nextReplyHeader(socket)).toEqual({ xid, error: 0 });
    socket.socket.destroy();
  });

  it('responds in order to a flood of pipelined requests', async () => {
    const { socket } = await openSession(target.clientPort(3));
    const requestCount = 50_000;
    const malformed = Buffer.concat(
      Array.from({ length: requestCount }, (_, xid) => request(xid, opcodes.create, int32(-7))),
    );
    socket.send(malformed);
    const unexpected: unknown[] = [];
    for (let xid = 0; xid < requestCount; xid += 1) {
      const reply = await nextReplyHeader(socket);
      if (reply?.xid !== xid || reply.error !== zkErrorCodes.marshallingError)
        unexpected.push({ xid, reply });
    }
    expect(unexpected).toEqual([]);
    socket.socket.destroy();
  });

  it('leaks no memory on repeated abusive sessions', {
    tags: ['exhaustive', 'alone'],
    timeout: 600_000,
  }, async () => {
    const port = target.clientPort(1);
    const paths = Array.from({ length: 40_000 }, (_, index) => text(`/watched-${index}`));
    const watches = request(
      1,
      opcodes.setWatches,
      int64(0n),
      int32(0),
      int32(paths.length),
      ...paths,
      int32(0),
    );
    const malformed = Array.from({ length: 3_000 }, (_, xid) => request(xid, opcodes.create, int32(-7)));
    const attack = async (): Promise<void> => {
      const { socket } = await openSession(port);
      expect(await nextReplyHeader(socket.send(watches))).toEqual({ xid: 1, error: 0 });
      socket.send(Buffer.concat(malformed));
      for (const _ of malformed) expect(await nextReplyHeader(socket)).not.toBeNull();
      socket.send(int32(clientFrameBytesMax)).send(Buffer.alloc(clientFrameBytesMax - 1));
      socket.socket.end();
      await socket.closed();
    };
    const memoryAfter = async (rounds: number): Promise<number> => {
      for (let round = 0; round < rounds; round += 1) await attack();
      return target.memoryBytes(1);
    };
    // Uncollected garbage varies, so use the lower of two samples.
    const baselineBytes = await memoryAfter(20);
    await memoryAfter(40);
    const finalBytes = Math.min(await memoryAfter(10), await memoryAfter(10));
    expect(finalBytes - baselineBytes).toBeLessThan(growthBytesMax);
  });
});
