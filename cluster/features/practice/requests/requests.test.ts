import { describe, expect, it } from 'vitest';
import { messageBytesMax } from '#api/protocol.ts';
import { eventExchange } from '#engine/observation/exchange.ts';
import { tallyOf } from '#engine/observation/tallies.ts';
import { rowsMax } from '../client-history/request-rows.ts';
import { WriteStages } from '../client-history/write-stages.ts';
import { RequestScene } from './testing/request-scene.ts';

const zxidOf = (counter: number) => 2 * 2 ** 32 + counter;

async function withClients(engine: 'raft' | 'zookeeper' = 'raft'): Promise<RequestScene> {
  const scene = new RequestScene(engine);
  await scene.open(1, 51);
  await scene.open(2, 52);
  await scene.open(3, null, { role: 'console' });
  return scene;
}

describe('the record', () => {
  it("keeps a quiet client's rows and a busy client's failures, and counts what it drops", async () => {
    const scene = (await withClients()).send(1, [{ path: '/quiet' }]).send(2, [{ result: 'noNode' }]);
    const count = rowsMax.successes + 10;
    scene.send(
      2,
      Array.from({ length: count }, (_, i) => ({ path: `/lock/n-${String(i).padStart(10, '0')}` })),
    );
    expect((await scene.ask('request.list', { client: '51' })).rows).toMatchObject([
      { path: '/quiet', isListed: true },
    ]);
    expect((await scene.ask('request.list', { result: 'failed' })).rows).toMatchObject([{ isListed: true }]);
    for (const path of [null, '/lock', '/lock/n-*'])
      expect((await scene.ask('request.groups', { path, count: 1 })).groups).toMatchObject([
        { path: '/lock/n-*', count },
      ]);
    const [sum, first] = (await scene.ask('request.list', { path: '/lock', after: 0, count: 1 })).rows;
    expect([sum?.isListed, sum?.count]).toEqual([false, Number(first?.path?.slice(-10))]);
  });

  it.each([
    [{}, '/app/1/a /app/2/b /apple /app/*/c'],
    [{ withConsole: true }, '/app/1/a /app/2/b /apple /app/*/c /own'],
    [{ path: '/app' }, '/app/1/a /app/2/b /app/*/c'],
    [{ path: '/app/1' }, '/app/1/a /app/*/c'],
    [{ path: '/app/*/b' }, '/app/2/b'],
    [{ path: '/part' }, '/apple'],
    [{ result: 'NOAUTH' }, '/app/2/b'],
    [{ operation: 'multi' }, '/apple'],
    [{ client: 'ORDERS.py (pid 51)' }, '/app/1/a /app/2/b'],
    [{ client: 'orders', count: 2 }, '/apple /app/*/c'],
  ])('filters by %j', async (filter, expected) => {
    const scene = await withClients();
    const parts = [{ operation: 'delete', path: '/part/x', watch: false, result: 'ok' }] as const;
    const counted = { ...tallyOf(eventExchange('getData', 'ok', scene.nowMs)), path: '/app/*/c', count: 5 };
    scene.send(1, [{ path: '/app/1/a' }, { path: '/app/2/b', result: 'noAuth' }]);
    scene.send(2, [{ path: '/apple', operation: 'multi', parts }], [counted]).send(3, [{ path: '/own' }]);
    expect((await scene.ask('request.list', filter)).rows.map(({ path }) => path).join(' ')).toBe(expected);
  });

  it('gives a follower each row once, and refuses an unknown client', async () => {
    const scene = (await withClients()).send(1, [{ xid: 1 }, { xid: 2 }, { xid: 3 }]);
    const first = await scene.ask('request.list', { after: 0, count: 2 });
    const second = await scene.send(1, [{ xid: 4 }]).ask('request.list', { after: first.next, count: 2 });
    expect([first, second].map(({ rows, hasMore }) => `${rows.map(({ xid }) => xid)} ${hasMore}`)).toEqual([
      '1,2 true',
      '3,4 false',
    ]);
    await expect(scene.ask('request.list', { client: 'nobody' })).rejects.toThrow(
      'No client matches "nobody".',
    );
  });

  it('fits a page of the largest rows into one message', async () => {
    const part = { operation: 'delete', path: `/${'配'.repeat(999)}`, watch: false, result: 'ok' } as const;
    const scene = (await withClients()).send(1, new Array(20).fill({ parts: new Array(100).fill(part) }));
    const page = await scene.ask('request.list');
    expect(Buffer.byteLength(JSON.stringify(page))).toBeLessThan(messageBytesMax);
    expect([page.hasMore, page.rows.length > 0]).toEqual([true, true]);
  });

  it('marks the last moment of a killed member, and lists the connections that it has dropped', async () => {
    const scene = (await withClients()).run(1).send(1, [{}]);
    const fromMs = scene.nowMs;
    const { rows, gaps } = await scene.wait(150).killLeader().ask('request.list', { client: '51' });
    expect(gaps).toMatchObject([{ kind: 'memberExited', member: 1, fromMs, toMs: fromMs + 150 }]);
    expect(`${rows.at(-1)?.operation}: ${rows.at(-1)?.reason}`).toBe('disconnect: The member exited.');
  });
});

describe('the trace of a write', () => {
  it('has the stages of each member, and the notifications with its zxid', async () => {
    const scene = await withClients();
    const { nowMs } = scene;
    const stamps = Float64Array.of(1, zxidOf(4), zxidOf(6), nowMs + 2, 2, zxidOf(6), zxidOf(6), nowMs + 9);
    const notified = (counter: number) =>
      ({
        operation: 'notification',
        result: 'nodeDataChanged',
        zxid: zxidOf(counter),
        atMs: nowMs + 4,
      }) as const;
    scene.traffic({ member: 2, record: { requests: [], stamps, isLast: false } });
    scene.send(1, [{ operation: 'setData', zxid: zxidOf(5) }]).send(2, [notified(5), notified(6)]);
    expect(await scene.ask('request.trace', { zxid: String(zxidOf(5)) })).toMatchObject({
      members: [{ storedMs: null }, { storedMs: 2, committedMs: null }, { storedMs: null }],
      deliveries: [{ client: { process: { pid: 52 } }, sentMs: 4 }],
    });
  });

  it('assigns notifications without a zxid by their order', async () => {
    const scene = await withClients('zookeeper');
    const counters = [5, 6, 7];
    scene.write(counters.map((counter) => ({ session: 1, counter, path: '/a', kind: 'setData' })));
    scene.send(
      1,
      counters.map((counter) => ({ operation: 'setData', zxid: zxidOf(counter) })),
    );
    scene.send(
      2,
      [1, 2].map((ms) => ({
        operation: 'notification',
        result: 'nodeDataChanged',
        afterZxid: zxidOf(4),
        atMs: scene.nowMs + ms,
      })),
    );
    const traces = await Promise.all(
      counters.map((it) => scene.ask('request.trace', { zxid: String(zxidOf(it)) })),
    );
    expect(traces.map(({ deliveries }) => deliveries.map(({ sentMs }) => sentMs))).toEqual([[1], [2], []]);
    expect(traces[0]?.members).toEqual([]);
  });

  it('keeps the stages of a listed write when it drops those of the others', () => {
    const stages = new WriteStages(() => [7]);
    stages.add(1, Float64Array.of(1, 5, 8, 10, 1, 9, 9, 11));
    stages.add(1, new Float64Array(1_100_000).fill(100_000));
    expect([stages.of(7).get(1), stages.of(9).get(1)]).toEqual([{ stored: 10 }, undefined]);
  });
});
