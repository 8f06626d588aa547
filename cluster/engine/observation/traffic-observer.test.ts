// @module-tag sampled

import fc from 'fast-check';
import { assert, expect, it } from 'vitest';
import { ByteWriter } from '#base/bytes.ts';
import { sessionId, zxid } from '#base/ids.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import { openAcl } from '#engine/store/acl.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { createStore } from '#engine/store/store.ts';
import { encodeConnectResponse } from '#engine/store/wire/connect.ts';
import { encodeConnectRequest, renewalTimeoutMs } from '#engine/store/wire/connect-client.ts';
import { DelayedWriteReply, encodeReply } from '#engine/store/wire/reply.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';
import { encodeWatchEvent } from '#engine/store/wire/watch-event.ts';
import { connect } from './testing/observed-connection.ts';
import { watchBits } from './watched-paths.ts';
import { WriteCursor, writeKinds } from './write-records.ts';

const remove = { kind: 'delete', path: '/旧', version: -1 } as const;
const lock = {
  kind: 'create',
  path: '/l/lock-',
  data: encodeUtf8('worker-a'),
  acl: openAcl,
  mode: 'ephemeralSequential',
  wantsStat: false,
} as const;
const locked = { kind: 'created', path: '/l/lock-0000000003', stat: null } as const;
const missing = { kind: 'error', error: 'noNode' } as const;

it.each([1, 3, 7, 30, 1_000])(
  'records only the acknowledged writes, from chunks of %i bytes',
  (chunkBytes) => {
    const { exchange, state, reports } = connect({ chunkBytes });
    exchange(lock, locked);
    exchange(remove, missing);
    exchange(
      { kind: 'multi', parts: [lock, remove] },
      { kind: 'multi', parts: [{ kind: 'rolledBack' }, missing] },
    );
    exchange(
      { kind: 'multi', parts: [lock, remove] },
      { kind: 'multi', parts: [locked, { kind: 'deleted' }] },
    );
    expect(state()).toMatchObject({ session: '7', writes: 2, label: 'worker-a', waiting: null });
    const writes: unknown[] = [];
    for (const write = new WriteCursor(reports[0]?.writes ?? new Uint8Array()); write.next(); )
      writes.push([write.zxid - 2 ** 32, write.session, write.kind, write.path, decodeUtf8(write.value)]);
    expect(writes).toEqual([
      [1, '7', writeKinds.createEphemeral, locked.path, 'worker-a'],
      [4, '7', writeKinds.createEphemeral, locked.path, 'worker-a'],
      [4, '7', writeKinds.delete, '/旧', ''],
    ]);
  },
);

it('finds every path of a multi', () => {
  const stat = createStore().stat('/');
  assert(stat !== null);
  const operations = [
    [lock, locked],
    [
      { ...lock, data: null, wantsStat: true, mode: { ttlMs: 5, isSequential: true } },
      { ...locked, stat },
    ],
    [
      { ...remove, kind: 'setData', data: lock.data },
      { kind: 'stat', stat },
    ],
    [{ ...remove, kind: 'check' }, { kind: 'checked' }],
    [remove, { kind: 'deleted' }],
  ] as const;
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...operations)), (chosen) => {
      const { exchange, traffic } = connect();
      exchange(
        { kind: 'multi', parts: chosen.map(([part]) => part) },
        { kind: 'multi', parts: chosen.map(([, result]) => result) },
      );
      const paths: string[] = [];
      for (const write = new WriteCursor(traffic.writes.take()); write.next(); ) paths.push(write.path);
      expect(paths).toEqual(
        chosen.flatMap(([{ kind, path }]) =>
          kind === 'check' ? [] : kind === 'create' ? locked.path : path,
        ),
      );
    }),
  );
});

it('does not name a client after data that an ACL protects', () => {
  const { exchange, state } = connect({ role: 'workload' });
  exchange({ ...lock, acl: [{ permissions: 31, scheme: 'digest', id: 'a:b' }] }, locked);
  expect(state()).toMatchObject({ label: null, role: 'workload' });
});

it('keeps a watch until it fires, and a persistent watch after that', () => {
  const { exchange, deliver, state } = connect();
  for (const path of ['/fired', '/kept']) exchange({ kind: 'exists', path, watch: true }, missing);
  exchange({ kind: 'getData', path: '/refused', watch: true }, missing);
  exchange({ kind: 'addWatch', path: '/persistent', mode: 'persistent' }, { kind: 'watchAdded' });
  for (const path of ['/fired', '/persistent'])
    deliver('toClient', encodeWatchEvent({ kind: 'nodeCreated', path }, null));
  expect(state()?.watches).toEqual({ count: 2, paths: ['/kept', '/persistent'] });
});

it('measures the wait for a response, but neither idle time nor a ping', () => {
  const { exchange, state } = connect();
  exchange({ kind: 'ping' }, { kind: 'empty' }, 5_000);
  exchange(remove, missing, 10);
  expect(state()?.waited).toBeNull();
  exchange(remove, missing, 900);
  expect(state()?.waited).toEqual({ fromMs: 6_010, toMs: 6_910, isUpperBound: false });
});

it('gives an upper bound for a request that arrived while the process was suspended', () => {
  const { exchange, state, traffic, clock } = connect();
  traffic.tick(200);
  clock.nowMs += 3_000;
  traffic.tick(200);
  exchange(remove, missing);
  expect(state()?.waited).toEqual({ fromMs: 1_000, toMs: 4_000, isUpperBound: true });
});

it('reports a connection with a slow handshake as soon as the client uses it', () => {
  const { exchange, state } = connect({ handshakeMs: 2_000 });
  expect(state()).toBeUndefined();
  exchange({ kind: 'ping' }, { kind: 'empty' }, 500);
  expect(state()).toMatchObject({ openedAtMs: 3_000 });
});

it('reports each write at once, and announces when it starts to batch them', async () => {
  const { exchange, reports } = connect();
  for (let count = 0; count < 500; count += 1) {
    exchange(remove, { kind: 'deleted' });
    await Promise.resolve();
  }
  expect(reports.map(({ isBatching }) => isBatching)).toEqual([...new Array(59).fill(false), true]);
});

it('reports the first write of an epoch, and the first after a pause, at once while it batches', async () => {
  const { clock, traffic, send, deliver, reports } = connect();
  const isPrompt = async (epoch: number) => {
    for (let count = 0; count < 100; count += 1) traffic.reportSoon();
    await Promise.resolve();
    reports.length = 0;
    const reply = { xid: send(remove), zxid: zxid(epoch * 2 ** 32), response: { kind: 'deleted' } } as const;
    deliver('toClient', encodeReply(reply));
    await Promise.resolve();
    return reports.some(({ writes }) => writes.length > 0);
  };
  const beforePause = [await isPrompt(1), await isPrompt(1), await isPrompt(2), await isPrompt(2)];
  for (const _period of [1, 2]) {
    clock.nowMs += 200;
    traffic.tick();
  }
  expect([...beforePause, await isPrompt(2)]).toEqual([true, false, true, false, true]);
});

it('dates the first write of an epoch by its reply, and a later one by its report', async () => {
  const { clock, exchange, reports } = connect();
  for (const _write of [1, 2]) {
    exchange(remove, { kind: 'deleted' });
    clock.nowMs += 5;
    await Promise.resolve();
  }
  expect(reports.map(({ atMs }) => atMs)).toEqual([1_000, 1_010]);
});

it.each([
  { after: 'closedByClient', unconfirmed: [null, 1_000], confirmed: [] },
  { after: 'closedAll', unconfirmed: [null], confirmed: [1_000] },
  { after: 'time', unconfirmed: [null], confirmed: [null] },
] as const)('announces a reconnection at once while it batches, and settles it after $after', async (row) => {
  const { traffic, reports, clock } = connect();
  for (let count = 0; count < 100; count += 1) traffic.reportSoon();
  await Promise.resolve();
  const session = { id: Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 8), password: new Uint8Array(16) };
  const resumed = traffic.observe('resumed');
  resumed.fromClient(encodeConnectRequest({ lastZxidSeen: zxid(0), timeoutMs: 4_000, session }));
  const { password } = session;
  resumed.toClient(
    encodeConnectResponse({ timeoutMs: 4_000, sessionId: sessionId(8), password, readOnly: false }),
  );
  await Promise.resolve();
  expect(reports.at(-1)).toMatchObject({
    isBatching: true,
    connections: [],
    unconfirmed: [{ session: '8' }],
  });
  if (row.after !== 'time') resumed.closed(row.after);
  clock.nowMs += 1_000;
  traffic.flush();
  const closes = (list: 'connections' | 'unconfirmed') =>
    reports.flatMap((it) => it[list] ?? []).flatMap((it) => (it.session === '8' ? [it.closedAtMs] : []));
  expect([closes('unconfirmed'), closes('connections')]).toEqual([row.unconfirmed, row.confirmed]);
});

it('reports an idle connection that has outlasted its slow handshake', () => {
  const { clock, state } = connect({ handshakeMs: 600 });
  const before = state();
  clock.nowMs += 1_000;
  expect([before, state()?.openedAtMs]).toEqual([undefined, 1_600]);
});

it('records a write under its own zxid, although its reply has a later one', () => {
  const { connection, traffic, send } = connect();
  const reply = { xid: send(remove), zxid: zxid(9), response: { kind: 'deleted' } } as const;
  const packet = DelayedWriteReply.encode(reply, zxid(5));
  connection.toClient(packet);
  const write = new WriteCursor(traffic.finish().writes);
  expect([write.next(), write.zxid, [...packet]]).toEqual([true, 5, [...encodeReply(reply)]]);
});

it('survives any request that the server acknowledges', () => {
  fc.assert(
    fc.property(fc.integer({ min: -11, max: 107 }), fc.uint8Array({ maxLength: 40 }), (opcode, body) => {
      const { deliver, state } = connect();
      deliver('fromClient', Uint8Array.of(0, 0, 0, 8 + body.length, 0, 0, 0, 1, 0, 0, 0, opcode, ...body));
      deliver('toClient', encodeReply({ xid: 1, zxid: zxid(1), response: { kind: 'empty' } }));
      deliver('fromClient', body);
      expect(state()?.session).toBe('7');
    }),
  );
});

it('delivers the replies before a lost one, and never the whole of that one, in chunks of any size', () => {
  const exchanges = [
    [lock, missing],
    [remove, { kind: 'deleted' }],
    [lock, locked],
    [remove, { kind: 'deleted' }],
  ] as const;
  const replies = exchanges.map(([, response], i) =>
    encodeReply({ xid: i + 1, zxid: zxid(i + 1), response }),
  );
  const stream = Uint8Array.from(replies.flatMap((reply) => [...reply]));
  const bytesOf = (count: number) => replies.slice(0, count).reduce((sum, { length }) => sum + length, 0);
  for (let chunkBytes = 1; chunkBytes <= stream.length; chunkBytes += 1) {
    const { connection, deliver, state } = connect({ chunkBytes });
    connection.gate = {
      isTraced: false,
      withholds: ({ writtenPaths }) => writtenPaths.some((path) => path.startsWith('/l/')),
    };
    const writer = new ByteWriter();
    for (const [i, [request]] of exchanges.entries()) appendRequest(writer, { xid: i + 1, request });
    deliver('fromClient', writer.finish());
    let delivered = 0;
    for (let at = 0; at < stream.length; at += chunkBytes)
      delivered += connection.toClient(stream.subarray(at, at + chunkBytes));
    expect(delivered).toBeGreaterThanOrEqual(bytesOf(2));
    expect(delivered).toBeLessThan(bytesOf(3));
    expect(state()).toMatchObject({ writes: 1, lostReply: expect.any(Uint8Array) });
  }
});

it('reports each request of a traced connection, and loses the reply to the first answered one of a kind', () => {
  const { connection, exchange, state } = connect();
  connection.gate = {
    isTraced: true,
    withholds: ({ answered }) => answered?.kind === 'create-ephemeral-sequential',
  };
  exchange({ kind: 'exists', path: '/zookeeper/config', watch: true }, { kind: 'error', error: 'noNode' });
  exchange({ kind: 'exists', path: '/l', watch: true }, { kind: 'error', error: 'noNode' });
  exchange(lock, { kind: 'error', error: 'noNode' });
  exchange(lock, { kind: 'created', path: '/l/lock-0000000001', stat: null });
  expect(state()).toMatchObject({
    timeoutMs: 4_000,
    requests: [
      { kind: 'exists-watch', path: '/l', outcome: 'answered' },
      { kind: 'create-ephemeral-sequential', path: '/l/lock-', outcome: 'refused', error: 'noNode' },
      { kind: 'create-ephemeral-sequential', path: '/l/lock-0000000001', outcome: 'lost' },
    ],
  });
  expect(connection.toClient(Uint8Array.of(0))).toBe(0);
});

it('counts the equal requests that a traced connection has sent before it got a reply', () => {
  const { connection, send, deliver, state } = connect();
  connection.gate = { isTraced: true, withholds: () => false };
  const xids = ['/a', '/b', '/a', '/a'].map((path) => send({ kind: 'exists', path, watch: false }));
  for (const xid of xids)
    deliver('toClient', encodeReply({ xid, zxid: zxid(1), response: { kind: 'error', error: 'noNode' } }));
  expect(state()?.requests?.map(({ overlaps }) => overlaps)).toEqual([2, undefined, 1, undefined]);
});

it('reports a timeout that was not granted, and no connection with which Muster renews a session', () => {
  expect(connect({ timeoutMs: 30_000 }).state()).toMatchObject({
    timeoutMs: 4_000,
    requestedTimeoutMs: 30_000,
  });
  expect(connect({ timeoutMs: renewalTimeoutMs }).state()).toBeUndefined();
});

it('loses no reply to a refused write, and follows nothing after a lost reply', () => {
  const { connection, exchange, send, deliver, state } = connect();
  exchange({ kind: 'exists', path: '/a', watch: true }, { kind: 'error', error: 'noNode' });
  connection.gate = { isTraced: false, withholds: ({ writtenPaths }) => writtenPaths.length > 0 };
  exchange(remove, { kind: 'error', error: 'noNode' });
  expect(state()).toMatchObject({ lostReply: null, watchChanges: [['/a', watchBits.creation]] });
  const reply = encodeReply({ xid: send(remove), zxid: zxid(1), response: { kind: 'deleted' } });
  deliver(
    'toClient',
    Uint8Array.of(...reply, ...encodeWatchEvent({ kind: 'nodeCreated', path: '/a' }, null)),
  );
  expect(state()).toMatchObject({ lostReply: expect.any(Uint8Array), watchChanges: [] });
});

it('marks a watch that the client has checked, until it is set again', () => {
  const { exchange, state } = connect();
  const watch = () => exchange({ kind: 'addWatch', path: '/a', mode: 'persistent' }, { kind: 'watchAdded' });
  watch();
  exchange({ kind: 'checkWatches', path: '/a', watcherKind: 'any' }, { kind: 'empty' });
  expect(state()?.watchChanges).toEqual([['/a', watchBits.persistent | watchBits.checked]]);
  watch();
  expect(state()?.watchChanges).toEqual([['/a', watchBits.persistent]]);
});

it.each([
  ['a refused session', { granted: { timeoutMs: 0 } }],
  ['a read-only session', { granted: { readOnly: true } }],
  ['a connection that is closed before its client has confirmed it', { handshakeMs: 2_000 }],
])('never reports %s', (_, options) => {
  const { connection, exchange, state } = connect(options);
  if ('granted' in options) exchange(lock, locked);
  connection.closed('closedByClient');
  exchange(lock, locked);
  expect([state(), connection.isAwaiting]).toEqual([undefined, false]);
});

it('ignores a four-letter word, and knows a client from its handshake', () => {
  const { traffic, connection, state } = connect({ role: 'console' });
  const word = traffic.observe('other');
  word.fromClient(encodeUtf8('ruok'));
  expect(word.toClient(encodeUtf8('imok'))).toBe(4);
  expect([word, connection, connect().connection].map((it) => [it.sessionId, it.isApplication])).toEqual([
    [null, false],
    ['7', false],
    ['7', true],
  ]);
  expect(state()).toMatchObject({ role: 'console', closedAtMs: null, isClosing: false });
});

it('reports when a connection was cut, until it is restored', () => {
  const { connection, state, clock } = connect();
  connection.setCut(true);
  clock.nowMs += 100;
  connection.setCut(true);
  expect(state()).toMatchObject({ cutAtMs: 1_000 });
  connection.setCut(false);
  expect(state()).toMatchObject({ cutAtMs: null });
});

it('reports a request once it is overdue, and reports nothing twice', () => {
  const { send, answer, state, clock, reports } = connect();
  const id = send(remove);
  clock.nowMs += 100;
  expect(state()).toMatchObject({ waiting: null });
  clock.nowMs += 100;
  expect(state()).toMatchObject({ waiting: { fromMs: 1_000 } });
  state();
  expect(reports).toHaveLength(2);
  answer(id + 1, missing);
  expect(state()).toMatchObject({ waiting: { fromMs: 1_000 } });
  answer(id, missing);
  expect(state()).toMatchObject({ waiting: null, waited: { fromMs: 1_000, toMs: 1_200 } });
});

it('keeps the longest wait of requests that overlap', () => {
  const { send, answer, exchange, state, clock } = connect();
  const ids = [send(remove), send(remove)];
  clock.nowMs += 900;
  for (const id of ids) answer(id, { kind: 'deleted' });
  exchange(remove, missing, 300);
  expect(state()).toMatchObject({ writes: 2, waiting: null, waited: { fromMs: 1_000, toMs: 1_900 } });
});

it.each<ClientRequest>([
  { kind: 'auth', scheme: 'digest', credential: encodeUtf8('a:b') },
  { kind: 'sasl', token: new Uint8Array() },
])('lets no reply wait behind $kind', (request) => {
  const { send, exchange, state } = connect();
  send(request);
  exchange(remove, { kind: 'deleted' });
  expect(state()).toMatchObject({ writes: 1 });
});

it.each([
  ['the close', [], 1_500, false],
  ['an unanswered request', [remove], 1_000, false],
  ['the request that ends its session', [{ kind: 'closeSession' } as const], 1_000, true],
])('lets the client of a closed connection wait since %s', (_, requests, fromMs, isClosing) => {
  const { connection, send, answer, state, clock } = connect();
  const ids = requests.map(send);
  clock.nowMs += 500;
  connection.closed('closedByClient');
  clock.nowMs += 500;
  connection.closed('closedByClient');
  for (const id of ids) answer(id, { kind: 'deleted' });
  expect(state()).toMatchObject({ closedAtMs: 1_500, waiting: { fromMs }, isClosing, writes: 0 });
  expect(connection.isAwaiting).toBe(false);
});

it.each([[[]], [['/persistent']]])(
  'restores the watches of a reconnection before its reply, with %j',
  (persistent) => {
    const { send, state } = connect();
    const paths = { data: ['/data'], exist: [], child: [], persistent, persistentRecursive: [] };
    send({ kind: 'setWatches', relativeZxid: zxid(0), ...paths });
    expect(state()?.watches.paths).toEqual(['/data', ...persistent]);
  },
);

it.each(['application', 'console'] as const)(
  'follows only the reads that set a watch, for the role %s',
  (role) => {
    const { exchange, state } = connect({ role });
    const stat = createStore().stat('/');
    assert(stat !== null);
    for (const watch of [true, false]) {
      exchange({ kind: 'exists', path: `/missing-${watch}`, watch }, missing);
      exchange({ kind: 'exists', path: `/denied-${watch}`, watch }, { kind: 'error', error: 'noAuth' });
      exchange({ kind: 'exists', path: `/present-${watch}`, watch }, { kind: 'stat', stat });
      exchange(
        { kind: 'getChildren', path: `/parent-${watch}`, watch, withStat: true },
        { kind: 'children', names: [], stat },
      );
    }
    const changes = [
      ['/missing-true', watchBits.creation],
      ['/present-true', watchBits.change],
      ['/parent-true', watchBits.children],
    ];
    expect(state()).toMatchObject({
      watches: { count: 3 },
      watchChanges: role === 'application' ? changes : [],
    });
  },
);

it.each([
  [7, 'worker-a'],
  [8, null],
])('names a client after its first lock that follows %i other ephemeral znodes', (count, label) => {
  const { exchange, state } = connect();
  const other = { ...lock, path: '/services/orders', data: encodeUtf8('other') };
  for (let index = 0; index < count; index += 1) {
    exchange({ ...other, mode: 'persistent' }, { ...locked, path: other.path });
    exchange({ ...other, mode: 'ephemeral' }, { ...locked, path: other.path });
  }
  exchange(lock, locked);
  exchange({ ...lock, data: other.data }, locked);
  expect(state()?.label).toBe(label);
});
