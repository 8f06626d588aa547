/** The client against a real Apache ZooKeeper: every operation, watches, pipelining. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ClientPromise, createPart, createZkClient, type ZkClient } from './client.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from './testing/apache.ts';
import { expectSuccess, text } from './testing/outcomes.ts';
import type { WatchNotice } from './watches.ts';

const apache = findApache();
const title = apache.ok ? 'against Apache ZooKeeper' : `against Apache ZooKeeper: skipped, ${apache.error}`;

describe.skipIf(!apache.ok)(title, () => {
  let ensemble: ApacheEnsemble;
  let client: ZkClient;
  const others: ZkClient[] = [];

  beforeAll(async () => {
    ensemble = await startApacheEnsemble({ members: 1 });
    client = open();
  });

  afterAll(async () => {
    await Promise.all([client, ...others].map((each) => each.close()));
    await ensemble.close();
  });

  function open(
    options: { readonly sessionTimeoutMs?: number; readonly requestTimeoutMs?: number } = {},
  ): ZkClient {
    const opened = createZkClient({ servers: ensemble.connect, requestTimeoutMs: 60_000, ...options });
    others.push(opened);
    return opened;
  }

  it('creates in every mode', async () => {
    await expectSuccess(client.create({ path: '/modes' }));
    const other = open();
    const paths = [
      await expectSuccess(other.create({ path: '/modes/p', data: text('x'), mode: 'persistent' })),
      await expectSuccess(other.create({ path: '/modes/e', mode: 'ephemeral' })),
      await expectSuccess(other.create({ path: '/modes/s-', mode: 'persistentSequential' })),
      await expectSuccess(other.create({ path: '/modes/es-', mode: 'ephemeralSequential' })),
    ];
    expect(paths).toEqual(['/modes/p', '/modes/e', '/modes/s-0000000002', '/modes/es-0000000003']);
    await other.close();
    expect([...(await expectSuccess(client.getChildren('/modes')))].sort()).toEqual(['p', 's-0000000002']);
  });

  it('creates with a Stat, reads and writes data by version', async () => {
    const created = await expectSuccess(client.createWithStat({ path: '/data', data: text('one') }));
    expect(created).toMatchObject({ path: '/data', stat: { version: 0, dataLength: 3 } });
    const written = await expectSuccess(client.setData({ path: '/data', data: text('second'), version: 0 }));
    const read = await expectSuccess(client.getData('/data'));
    expect(read).toEqual({ data: text('second'), stat: written });
    expect(await expectSuccess(client.exists('/data'))).toEqual(written);
    expect(await client.setData({ path: '/data', data: text('x'), version: 0 })).toMatchObject({
      ok: false,
      error: { code: 'badVersion', outcome: 'notDone', path: '/data', what: 'setData /data: badVersion' },
    });
    expect(await expectSuccess(client.delete({ path: '/data', version: 1 }))).toBeNull();
    expect(await expectSuccess(client.exists('/data'))).toBeNull();
  });

  it('stores empty and large values and rejects oversized ones', async () => {
    const large = new Uint8Array(1_000_000).map((_, index) => index % 251);
    await expectSuccess(client.create({ path: '/large', data: large }));
    expect(bytesEqual((await expectSuccess(client.getData('/large'))).data, large)).toBe(true);
    await expectSuccess(client.setData({ path: '/large', data: new Uint8Array(0) }));
    expect((await expectSuccess(client.getData('/large'))).data).toEqual(new Uint8Array(0));
    const tooLarge = new Uint8Array(1_100_000);
    expect(await client.setData({ path: '/large', data: tooLarge })).toMatchObject({
      ok: false,
      error: { code: 'requestTooLarge' },
    });
    expect(client.state.kind).toBe('connected');
  });

  it("reports the server's error codes", async () => {
    await expectSuccess(client.create({ path: '/parent' }));
    await expectSuccess(client.create({ path: '/parent/child' }));
    await expectSuccess(client.create({ path: '/ephemeral', mode: 'ephemeral' }));
    const codes = await Promise.all(
      [
        client.create({ path: '/parent' }),
        client.create({ path: '/no/parent' }),
        client.create({ path: '/ephemeral/child' }),
        client.create({ path: 'no-slash' }),
        client.create({ path: '/acl', acl: [] }),
        client.delete({ path: '/parent' }),
        client.delete({ path: '/none' }),
        client.getData('/none'),
        client.getChildren('/none'),
        client.getAcl('/none'),
      ].map(async (pending: ClientPromise<unknown>) => {
        const outcome = await pending;
        return outcome.ok ? 'ok' : outcome.error.code;
      }),
    );
    expect(codes).toEqual([
      'nodeExists',
      'noNode',
      'noChildrenForEphemerals',
      'badArguments',
      'invalidAcl',
      'notEmpty',
      'noNode',
      'noNode',
      'noNode',
      'noNode',
    ]);
  });

  it('reads children with the Stat of their parent', async () => {
    await expectSuccess(client.create({ path: '/children' }));
    await expectSuccess(client.create({ path: '/children/ä ö' }));
    const { names, stat } = await expectSuccess(client.getChildrenWithStat('/children'));
    expect({ names, count: stat.numChildren }).toEqual({ names: ['ä ö'], count: 1 });
  });

  it('restricts a znode to the identity in its ACL', async () => {
    const owner = open();
    await expectSuccess(owner.addAuth({ scheme: 'digest', credential: text('ann:secret') }));
    await expectSuccess(
      owner.create({ path: '/guarded', acl: [{ permissions: 31, scheme: 'auth', id: '' }] }),
    );
    expect(await client.getData('/guarded')).toMatchObject({ ok: false, error: { code: 'noAuth' } });
    const { acl, stat } = await expectSuccess(owner.getAcl('/guarded'));
    expect(acl).toEqual([{ permissions: 31, scheme: 'digest', id: expect.stringMatching(/^ann:/) }]);
    expect(stat.aversion).toBe(0);
    const world = [{ permissions: 1, scheme: 'world', id: 'anyone' }];
    expect(await expectSuccess(owner.setAcl({ path: '/guarded', acl: world, version: 0 }))).toMatchObject({
      aversion: 1,
    });
    expect((await client.getData('/guarded')).ok).toBe(true);
  });

  it('reports a rejected credential', async () => {
    const other = open();
    await expectSuccess(other.sync('/'));
    expect(await other.addAuth({ scheme: 'nonsense', credential: text('x') })).toMatchObject({
      ok: false,
      error: { code: 'authFailed', outcome: 'notDone' },
    });
    expect(await other.sync('/')).toMatchObject({ ok: true });
  });

  it('applies a multi atomically', async () => {
    const parts = await expectSuccess(
      client.multi([
        createPart({ path: '/multi', data: text('a') }),
        createPart({ path: '/multi/s-', mode: 'persistentSequential' }),
        { kind: 'setData', path: '/multi', data: text('b'), version: 0 },
        { kind: 'check', path: '/multi', version: 1 },
        { kind: 'delete', path: '/multi/s-0000000000', version: -1 },
      ]),
    );
    expect(parts.map(({ kind }) => kind)).toEqual(['created', 'created', 'stat', 'checked', 'deleted']);
    const failed = await client.multi([
      { kind: 'setData', path: '/multi', data: text('c'), version: -1 },
      { kind: 'check', path: '/multi', version: 99 },
      { kind: 'delete', path: '/multi', version: -1 },
    ]);
    expect(failed).toMatchObject({ ok: false, error: { code: 'badVersion', part: 1, path: '/multi' } });
    expect((await expectSuccess(client.getData('/multi'))).data).toEqual(text('b'));
    expect(await expectSuccess(client.multi([]))).toEqual([]);
  });

  it('notifies a watcher once per create, data change, child change and delete', async () => {
    const notices: WatchNotice[] = [];
    const watcher = (notice: WatchNotice): void => {
      notices.push(notice);
    };
    const other = open();
    expect(await expectSuccess(client.exists('/watched', watcher))).toBeNull();
    await expectSuccess(other.create({ path: '/watched' }));
    await expectSuccess(client.sync('/'));
    await expectSuccess(client.getData('/watched', watcher));
    await expectSuccess(client.exists('/watched', watcher));
    await expectSuccess(other.setData({ path: '/watched', data: text('x') }));
    await expectSuccess(other.setData({ path: '/watched', data: text('y') }));
    await expectSuccess(client.sync('/'));
    await expectSuccess(client.getChildren('/watched', watcher));
    await expectSuccess(other.create({ path: '/watched/child' }));
    await expectSuccess(other.delete({ path: '/watched/child' }));
    await expectSuccess(client.sync('/'));
    await expectSuccess(client.getData('/watched', watcher));
    await expectSuccess(client.getChildren('/watched', watcher));
    await expectSuccess(other.delete({ path: '/watched' }));
    await expectSuccess(client.sync('/'));
    expect(notices.map((notice) => notice.kind)).toEqual([
      'nodeCreated',
      'nodeDataChanged',
      'nodeChildrenChanged',
      'nodeDeleted',
    ]);
  });

  it('matches responses to pipelined requests', async () => {
    await expectSuccess(client.create({ path: '/many' }));
    const count = 5_000;
    const pending = Array.from({ length: count }, (_, index) =>
      expectSuccess(client.create({ path: `/many/${index}`, data: text(String(index)) })),
    );
    expect(await Promise.all(pending)).toEqual(Array.from({ length: count }, (_, index) => `/many/${index}`));
    const read = await Promise.all(
      Array.from({ length: count }, (_, index) => expectSuccess(client.getData(`/many/${index}`))),
    );
    expect(read.every(({ data }, index) => bytesEqual(data, text(String(index))))).toBe(true);
  });
});

function bytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}
