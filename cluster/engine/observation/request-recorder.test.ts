// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ByteWriter } from '#base/bytes.ts';
import { zxid } from '#base/ids.ts';
import { mayBeWithin } from '#base/path-pattern.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import { sampleSize } from '#build/sample-size.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { encodeReply } from '#engine/store/wire/reply.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { encodeWatchEvent } from '#engine/store/wire/watch-event.ts';
import { patternKey, Tallies } from './tallies.ts';
import { connect } from './testing/observed-connection.ts';

const missing = { kind: 'error', error: 'noNode' } as const;
const listing = { kind: 'children', names: [], stat: null } as const;
const children = (path: string, watch = false) =>
  ({ kind: 'getChildren', path, watch, withStat: false }) as const;
const create = (path: string, mode: 'persistent' | 'ephemeralSequential') =>
  ({
    kind: 'create',
    path,
    data: encodeUtf8('secret'),
    acl: [{ permissions: 31, scheme: 'digest', id: 'a:secret' }],
    mode,
    wantsStat: false,
  }) as const;

function recordOf({ traffic }: ReturnType<typeof connect>) {
  const { requests = [] } = traffic.finish().record ?? {};
  const listed = requests.flatMap((it) => it.listed);
  return {
    listed,
    lines: listed.map(({ operation, path, result }) => [operation, path, result].filter(Boolean).join(' ')),
    counted: requests.flatMap((it) => it.counted),
    pings: requests.reduce((sum, { pings }) => sum + pings, 0),
  };
}

function outOfOrder({ deliver }: ReturnType<typeof connect>, xid: number, request: ClientRequest): void {
  const writer = new ByteWriter();
  appendRequest(writer, { xid, request });
  deliver('fromClient', writer.finish());
  deliver('toClient', encodeReply({ xid, zxid: zxid(0), response: { kind: 'empty' } }));
}

it.each([1, 7, 1_000])(
  'lists the life of a connection from chunks of %i bytes, without a secret',
  (chunkBytes) => {
    const client = connect({ chunkBytes });
    outOfOrder(client, -4, { kind: 'auth', scheme: 'digest', credential: encodeUtf8('a:secret') });
    outOfOrder(client, -4, { kind: 'auth', scheme: 'a:secret', credential: new Uint8Array() });
    outOfOrder(client, -2, { kind: 'ping' });
    client.exchange(children('/配置', true), missing, 3);
    client.exchange(create('/l/n-', 'ephemeralSequential'), {
      kind: 'created',
      path: '/l/n-0000000001',
      stat: null,
    });
    client.deliver('toClient', encodeWatchEvent({ kind: 'nodeDeleted', path: '/a' }, null));
    client.send(children('/late'));
    client.connection.closed('closedByClient');
    client.connection.closed('closedByServer');
    const record = recordOf(client);
    expect(record.listed.at(-1)?.reason).toBe('closedByClient');
    expect(record.lines).toEqual([
      'createSession ok',
      'auth ok',
      'auth ok',
      'getChildren /配置 noNode',
      'create /l/n-0000000001 ok',
      'notification /a nodeDeleted',
      'getChildren /late noReply',
      'disconnect dropped',
    ]);
    expect(record.listed[3]).toMatchObject({
      watch: true,
      durationMs: 3,
      requestBytes: 20,
      replyBytes: 16,
      xid: 1,
    });
    expect(record.pings).toBe(1);
    expect(JSON.stringify(record, (_, it) => (it instanceof Uint8Array ? decodeUtf8(it) : it))).not.toContain(
      'secret',
    );
  },
);

it('gives a multi the path and the result of the operation that has failed', () => {
  const client = connect();
  const parts = ['/a', '/b', '/c'].map((path) => ({ kind: 'delete', path, version: 1 }) as const);
  const results = [
    { kind: 'rolledBack' },
    { kind: 'error', error: 'badVersion' },
    { kind: 'error', error: 'runtimeInconsistency' },
  ] as const;
  client.exchange({ kind: 'multi', parts }, { kind: 'multi', parts: results });
  const multi = recordOf(client).listed[1];
  expect(multi).toMatchObject({ path: '/b', result: 'badVersion', partCount: 3 });
  expect(multi?.parts?.map(({ result }) => result)).toEqual([
    'rolledBack',
    'badVersion',
    'runtimeInconsistency',
  ]);
});

it('lists a refused handshake, an expired session and the requests of a read-only connection', () => {
  expect(recordOf(connect({ granted: { timeoutMs: 0 } })).lines).toEqual(['createSession sessionExpired']);
  const client = connect({ granted: { readOnly: true } });
  client.exchange(children('/a'), listing);
  client.traffic.refused('127.0.0.1', { words: 'too many connections' });
  expect(recordOf(client).lines).toEqual(['createSession ok', 'getChildren /a ok', 'createSession refused']);
});

const large = { kind: 'setData', path: '/配置', data: new Uint8Array(2_000_000), version: -1 } as const;
it.each([
  { request: large, arrived: 1_000, line: 'setData /配置 noReply' },
  { request: large, arrived: 18, line: 'setData noReply' },
  {
    request: { ...create('/big', 'persistent'), data: large.data },
    arrived: 500,
    line: 'create /big noReply',
  },
  { request: { kind: 'multi', parts: [large, large] }, arrived: 65_536, line: 'multi /配置 noReply' },
] as const)('lists $line if the connection ends after $arrived bytes', ({ request, arrived, line }) => {
  const client = connect();
  const writer = new ByteWriter();
  appendRequest(writer, { xid: 1, request });
  const packet = writer.finish();
  client.deliver('fromClient', packet.subarray(0, arrived));
  client.connection.closed({ words: 'too large' });
  const { lines, listed } = recordOf(client);
  expect(lines).toEqual(['createSession ok', line, 'disconnect dropped']);
  expect(listed.slice(1)).toMatchObject([
    { requestBytes: packet.length - 4 },
    { reason: { words: 'too large' } },
  ]);
});

it.each([
  { first: [0x16, 3, 1], reply: null, reasons: ['tls'] },
  { first: [0x16, 3, 1], reply: [0x16, 3, 3], reasons: [] },
  { first: [...encodeUtf8('ruok')], reply: null, reasons: [] },
])('lists only a TLS handshake without an answer as refused: %j', ({ first, reply, reasons }) => {
  const client = connect();
  const other = client.traffic.observe('other');
  other.fromClient(Uint8Array.from(first));
  if (reply !== null) other.toClient(Uint8Array.from(reply));
  other.closed('closedByServer');
  other.closed('closedByClient');
  expect(recordOf(client).listed.flatMap(({ reason }) => reason ?? [])).toEqual(reasons);
});

it('still lists a failure when the successes are only counted', () => {
  const client = connect();
  for (let i = 0; i < 3_000; i += 1) client.exchange(children(`/apps/7/k${i}`), listing);
  client.exchange(children('/typo'), missing);
  const { lines, counted } = recordOf(client);
  expect(lines.at(-1)).toBe('getChildren /typo noNode');
  expect(counted).toMatchObject([{ path: '/apps/7/k*', count: 3_002 - lines.length }]);
});

it('lists or counts each request once, under a pattern that covers its path', () => {
  const name = fc.oneof(fc.stringMatching(/^[a1g9é-]{1,4}$/), fc.uuid(), fc.constantFrom('k1', 'k10', 'k'));
  const path = fc.array(name, { minLength: 1, maxLength: 2 }).map((names) => `/${names.join('/')}`);
  const requests = fc.array(fc.tuple(path, fc.boolean(), fc.boolean()), { maxLength: 60, size: 'max' });
  fc.assert(
    fc.property(requests, (chosen) => {
      const client = connect();
      client.traffic.finish();
      // The allowance of a member with many active connections is small.
      client.traffic.requests.rowsPerSecond = 0;
      for (const [it, watch, fails] of chosen)
        client.exchange(children(it, watch), fails ? missing : listing);
      const { listed, counted } = recordOf(client);
      const all = [...listed.map((it) => ({ ...it, count: 1 })), ...counted];
      expect(all.reduce((sum, { count }) => sum + count, 0)).toBe(chosen.length);
      for (const [it, watch, fails] of chosen) {
        const alike = all.filter((row) => row.watch === watch && (row.result === 'noNode') === fails);
        expect(alike.some((row) => mayBeWithin(row.path ?? '', it))).toBe(true);
      }
    }),
    { numRuns: sampleSize({ quick: 100, full: 3_000 }) },
  );
});

it('keeps the sum of the counts beyond the limit on patterns', () => {
  const tallies = new Tallies();
  const letters = (number: number) =>
    [...String(number)].map((digit) => 'ghijklmnop'[Number(digit)]).join('');
  const figures = {
    count: 2,
    atMs: 0,
    untilMs: 0,
    durationMs: 0,
    durationMaxMs: 0,
    requestBytes: 0,
    replyBytes: 0,
  };
  for (let i = 0; i < 2_000; i += 1)
    tallies.add({
      operation: 'getData',
      path: `/${letters(i % 300)}/${letters(i)}`,
      watch: false,
      result: 'ok',
      ...figures,
    });
  const all = [...tallies.all];
  expect([all.length, all.reduce((sum, { count }) => sum + count, 0), all.at(-1)?.path]).toEqual([
    201,
    4_000,
    '/**',
  ]);
  expect(patternKey('/a/**')).not.toBe(patternKey('/a/1'));
});
