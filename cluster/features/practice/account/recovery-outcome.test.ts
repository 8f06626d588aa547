// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type FaultRecord, faultRequest } from '#api/faults/faults.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import { Scene } from './testing/scene.ts';

const create = (scene: Scene, session: number, path: string) =>
  scene.wait(1).write([{ session, counter: 1, kind: 'createEphemeral', path }]);
const connect = (scene: Scene, session: number, watched: Record<string, keyof typeof watchBits> = {}) =>
  scene.client(session, 1, {
    watchChanges: Object.entries(watched).map(([path, kind]) => [path, watchBits[kind]]),
  });
const reconnect = (scene: Scene) => scene.wait(1).client(1, 2, { openedAtMs: scene.nowMs });
const check = (scene: Scene, path = '/') => scene.service.clients.check(path);

/** Lets the time for a reaction pass, including the reads from the leader. */
async function outstanding(scene: Scene): Promise<readonly string[]> {
  await scene.settle();
  await scene.settle();
  const items = scene.service.list().flatMap(({ account }) => account.outstanding ?? []);
  expect(check(scene).isRecovered).toBe(items.length === 0 && scene.activeFaults.length === 0);
  return items.map(({ kind, path }) => `${kind} ${path}`);
}

async function expire(scene: Scene, ...sessions: number[]): Promise<readonly string[]> {
  for (const session of sessions) scene.wait(1).client(session, 1, { closedAtMs: scene.nowMs });
  expect(check(scene).isRecovered).toBe(false);
  await scene.expire(sessions);
  return outstanding(scene);
}

describe('a lost ephemeral znode', () => {
  it('is outstanding once for each instance that has not registered again, however instances are named', async () => {
    const namings = [
      (instance: number) => `worker-${instance}`,
      (instance: number) => `10.0.0.1:808${instance}`,
      (_: number, session: number) => `node${String(session).padStart(10, '0')}`,
      (_: number, session: number) => `_c_${10_000_000 + session}-ab12-4cde-8f00-123456789abc-node`,
      (instance: number, session: number) => `w${instance}-0x1000a${session}`,
      (_: number, session: number) => `worker-${4_700 + session}`,
      (_: number, session: number) => `10.0.0.5:${41_200 + session}`,
      (_: number, session: number) => String.fromCharCode(103 + session).repeat(3),
      (_: number, session: number) => `orders-${String.fromCharCode(103 + session).repeat(5)}/alive`,
    ];
    const fates = fc.array(fc.constantFrom('stays', 'returns', 'fails'), { maxLength: 5 });
    await fc.assert(
      fc.asyncProperty(fc.constantFrom(...namings), fates, async (name, drawn) => {
        const scene = new Scene();
        const all = ['returns', ...drawn];
        const register = (instance: number, session: number) =>
          create(
            scene.client(session, 1, { openedAtMs: session > 10 ? scene.nowMs : 0 }),
            session,
            `/services/${name(instance, session)}`,
          );
        for (const i of all.keys()) register(i, i + 1);
        const expired = all.flatMap((fate, i) => (fate === 'stays' ? [] : i + 1));
        expect(await expire(scene, ...expired)).toHaveLength(expired.length);
        create(connect(scene, 99), 99, '/others/worker-99');
        for (const [i, fate] of all.entries()) if (fate === 'returns') register(i, i + 11);
        expect(await outstanding(scene)).toHaveLength(all.filter((fate) => fate === 'fails').length);
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it.each([
    ['/services/None/worker-1', true],
    ['/services/orders/worker-2', true],
    ['/services/orders/worker-1', false],
  ])('is named together with its successor %s: %s', async (successor, isNamed) => {
    const scene = create(connect(new Scene(), 1), 1, '/services/orders/worker-1');
    await expire(scene, 1);
    await outstanding(create(scene.client(2, 1, { openedAtMs: scene.nowMs }), 2, successor));
    const texts = [check(scene).notes, scene.account?.summary.notes.map(({ text }) => text)];
    const pair = `${successor} in place of /services/orders/worker-1.`;
    expect(texts.map((it) => String(it).includes(pair))).toEqual([isNamed, isNamed]);
    expect(String(scene.account?.summary.clients).includes('Recovered')).toBe(!isNamed);
  });

  it('is not replaced by the unrelated znode of a client that has stayed connected', async () => {
    const scene = connect(create(connect(new Scene(), 1), 1, '/services/orders'), 2);
    await expire(scene, 1);
    expect(await outstanding(create(scene, 2, '/services/billing'))).toEqual(['ephemeral /services/orders']);
  });

  it('is not replaced by a new instance of an application that has had its own parent before', async () => {
    const scene = new Scene();
    for (const [id, name] of ['orders', 'billing'].entries())
      create(connect(scene, id + 1), id + 1, `/services/${name}/a-1`);
    await expire(scene, 1);
    create(scene.client(3, 1, { openedAtMs: scene.nowMs }), 3, '/services/billing/a-2');
    expect(await outstanding(scene)).toEqual(['ephemeral /services/orders/a-1']);
  });

  it('is not replaced by a znode that returns before its own loss is found', async () => {
    const scene = new Scene();
    for (const id of [1, 2]) create(connect(scene, id), id, `/services/worker-${id}`);
    await expire(scene, 1);
    create(connect(scene, 3), 3, '/services/worker-2');
    expect(await expire(scene, 2)).toEqual(['ephemeral /services/worker-1']);
  });

  it.each([
    ['a lock that stays free', ['/l/lock-0000000001'], 0],
    ['a lock of an unknown recipe that passes on', ['/l/m0000000001', '/l/m0000000002'], 0],
    ['a semaphore', ['/s/leases/lease-0000000001'], 0],
    ['an election with fewer candidates', ['/e/latch-0000000001', '/e/latch-0000000002'], 1],
    ['an election that is built on a lock', ['/election/lock-0000000001'], 1],
    ['an election without candidates', ['/e/latch-0000000001'], 1],
  ])('is judged in %s', async (_, paths, count) => {
    const scene = new Scene();
    for (const [i, path] of paths.entries()) create(connect(scene, i + 1), i + 1, path);
    expect(await expire(connect(scene, 2, { [paths[0] ?? '']: 'change' }), 1)).toHaveLength(count);
  });

  it.each([
    { state: 'running', profile: 'kafka', lost: ['/app/a', '/muster-kafka/a'] },
    { state: 'running', profile: 'hdfs', lost: ['/app/a', '/muster-hdfs/a'] },
    { state: 'off', profile: 'kafka', lost: ['/app/a'] },
  ] as const)(
    'is not held against an application that Muster has stopped: $profile $state',
    async ({ state, profile, lost }) => {
      const scene = new Scene();
      scene.workload = { ...scene.workload, state, request: workloadRequest.parse({ profile }) };
      for (const [i, root] of ['/app', '/muster-kafka', '/muster-hdfs'].entries())
        create(connect(scene, i + 1), i + 1, `${root}/a`);
      expect(await expire(scene, 1, 2, 3)).toEqual(lost.map((path) => `ephemeral ${path}`));
    },
  );

  it.each(['/muster-kafka/controller', '/muster-hdfs'])(
    'is outstanding for a client that also watches %s of a stopped application',
    async (watched) => {
      const scene = create(connect(new Scene(), 1, { [watched]: 'change' }), 1, '/app/a');
      expect(await expire(scene, 1)).toContain('ephemeral /app/a');
    },
  );

  it('is not listed for the closed session of a stopped application', () => {
    const scene = create(connect(new Scene(), 1), 1, '/muster-kafka/a');
    scene.client(1, 1, { closedAtMs: scene.nowMs }).run(1);
    expect(scene.service.clients.sessions.get('1')).toMatchObject({ end: { kind: 'closed', loss: null } });
  });

  it('keeps the session of a connected client that watches only a stopped application', () => {
    const scene = connect(new Scene(), 1, { '/muster-kafka': 'creation' }).run(1);
    expect(check(scene).present.sessions).toBe(1);
  });

  it('is not held against a client that is cut off, another subtree or a dismissed failure', async () => {
    const scene = create(connect(new Scene(), 1), 1, '/a/b');
    const request = faultRequest.parse({ fault: { kind: 'client', mode: 'cut' }, target: '/a/b' });
    scene.activeFaults = [{ id: 'f1', request, client: { session: '1' } } as FaultRecord];
    expect(await expire(scene, 1)).toEqual([]);
    scene.activeFaults = [];
    expect(await outstanding(scene)).toEqual(['ephemeral /a/b']);
    create(connect(scene, 2), 2, '/ab');
    expect([check(scene, '/a').isRecovered, check(scene, '/ab').isRecovered]).toEqual([false, true]);
    scene.service.dismiss(1);
    expect(await outstanding(scene)).toEqual([]);
  });
});

describe('the evidence of a check', () => {
  it('lacks for a subtree in which no application has had a znode or a watch', async () => {
    const scene = create(connect(new Scene(), 1, { '/config/a': 'change' }), 1, '/app/a');
    await scene.write([{ session: 1, counter: 2, path: '/data/a' }]).settle();
    const paths = ['/app', '/config', '/data', '/apps', '/app/b'];
    expect(paths.filter((path) => check(scene, path).isRecovered)).toEqual(['/app', '/config', '/data']);
    expect(check(scene, '/app').present).toEqual({ sessions: 1, ephemerals: 1, watches: 0 });
  });

  it('has a note while no application is connected, or a lock stays free', async () => {
    const scene = create(connect(new Scene(), 1), 1, '/l/lock-0000000001');
    const notes = () => check(scene).notes.map(String);
    await expire(scene, 1);
    expect(notes()).toEqual(['No application is connected.', expect.stringMatching(/stayed free.*: \/l\.$/)]);
    create(connect(scene, 2), 2, '/l/lock-0000000002');
    expect(notes()).toEqual([]);
  });
});

describe('a lost watch', () => {
  it('is outstanding until a new watcher replaces it, unless the awaited event has happened', async () => {
    const scene = new Scene();
    for (const path of ['/alone', '/shared', '/tree/leaf', '/created']) scene.znodes.set(path, 0);
    connect(scene, 1, {
      '/alone': 'children',
      '/shared': 'change',
      '/tree/leaf': 'change',
      '/created': 'creation',
      '/deleted': 'change',
      '/absent': 'creation',
    });
    connect(scene, 2, { '/shared': 'change', '/tree': 'persistentRecursive' });
    const lost = ['watch /alone', 'watch /shared', 'watch /tree/leaf', 'watch /absent'];
    expect(await expire(scene, 1)).toEqual(lost);
    expect(await outstanding(connect(scene, 2, { '/shared': 'change' }))).toEqual(lost);
    connect(scene, 3, { '/alone': 'children', '/shared': 'change', '/tree': 'persistentRecursive' });
    expect(await outstanding(scene)).toEqual(['watch /absent']);
    expect(String(scene.account?.summary.clients)).toMatch(/^Not recovered: \/absent. Recovered: \/alone,/);
  });

  it.each([
    ['children', 'change', ['watch /list']],
    ['change', 'children', ['watch /list']],
    ['persistentRecursive', 'persistent', ['watch /list']],
    ['children', 'persistent', []],
    ['children', 'creation', []],
  ] as const)('of the kind %s, followed by one of the kind %s, leaves %j', async (lost, later, expected) => {
    const scene = connect(new Scene(), 1, { '/list': lost });
    scene.znodes.set('/list', 0);
    await expire(scene, 1);
    expect(await outstanding(connect(scene, 2, { '/list': later }))).toEqual(expected);
  });

  it('is outstanding once for each replica that has not watched again, also if the loss is found late', async () => {
    const scene = new Scene();
    for (const session of [1, 2, 3]) connect(scene, session, { '/config': 'creation' });
    for (const session of [1, 2]) scene.wait(1).client(session, 1, { closedAtMs: scene.nowMs });
    await connect(scene.wait(1), 4, { '/config': 'creation' }).expire([1, 2]);
    expect(await outstanding(scene)).toEqual(['watch /config']);
  });

  it('is not outstanding if the client has removed its watcher with checkWatches', async () => {
    const scene = new Scene().client(1, 1, {
      watchChanges: [['/cache', watchBits.persistent | watchBits.checked]],
    });
    expect(await outstanding(reconnect(scene))).toEqual([]);
  });

  it('is outstanding if a reconnection does not restore it, until the client closes its session', async () => {
    const scene = reconnect(connect(new Scene(), 1, { '/config': 'creation' }));
    const openedAtMs = scene.nowMs;
    expect(await outstanding(scene)).toEqual(['watch /config']);
    expect(
      await outstanding(scene.client(1, 2, { openedAtMs, closedAtMs: scene.nowMs, isClosing: true })),
    ).toEqual([]);
  });
});

describe('a session with two sequential znodes', () => {
  it.each([
    ['lock-', 'lost reconnect create', true],
    ['lock-', 'create reconnect create', true],
    ['lock-', 'create create reconnect', false],
    ['lock-', 'reconnect create create', false],
    ['lock-', 'lost reconnect', false],
    ['read-', 'lost reconnect create', false],
    ['job-', 'lost reconnect create', true],
    ['job-', 'create reconnect create', false],
  ])('named %s, after "%s", waits for itself: %s', async (name, steps, isFlagged) => {
    const scene = connect(new Scene(), 1);
    for (const [i, step] of steps.split(' ').entries()) {
      const path = `/q/${name}000000000${i}`;
      if (step === 'reconnect') reconnect(scene);
      else if (step === 'create') create(scene, 1, path);
      else scene.znodes.set(path, 1);
    }
    expect(await outstanding(scene)).toEqual(isFlagged ? ['ownLock /q'] : []);
  });
});
