import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput, CommandName } from '#api/commands.ts';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import type { Result } from '#base/result.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { encodeBytes } from '#features/shared/znodes/client/znode-convert.ts';
import { ConnectionService } from './connection-service.ts';

const text = (value: string) => encodeBytes(Buffer.from(value));
const open = { mode: 'persistent', acl: null } as const;
const pollOptions = { timeout: 30_000, interval: 100 };

describe.skipIf(!findApache().ok)('a connection to Apache ZooKeeper', () => {
  let apache: ApacheEnsemble;
  let folder: string;
  let service: ConnectionService;
  const clients: ConsoleClient[] = [];

  beforeAll(async () => {
    apache = await startApacheEnsemble({ members: 3 });
  });
  afterAll(() => apache?.close());

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'muster-foreign-'));
    service = new ConnectionService({
      preferencesFile: join(folder, 'preferences.json'),
      assetsFolder: folder,
      instancesFolder: join(folder, 'instances'),
      store: new ConnectionStore(join(folder, 'connections.json')),
      onDefect: (defect) => {
        throw defect;
      },
    });
  });
  afterEach(async () => {
    for (const client of clients.splice(0)) client.close();
    await service.close();
    rmSync(folder, { recursive: true });
  });

  async function connect(change: Partial<ConnectionSettings> = {}, password: string | null = null) {
    const defaults = { environment: 'development', protection: 'off', tls: null, login: null } as const;
    const connection = { name: 'theirs', servers: apache.connect, ...defaults, ...change };
    const saved = await service.forConsole(null).save({ id: null, connection });
    if (!saved.ok) throw new Error(String(saved.error.what));
    const opened = await service.open({ id: saved.value.id, password, anew: false });
    if (!opened.ok) throw new Error(String(opened.error.what));
    const { origin, hash } = new URL(opened.value.address);
    const token = hash.replace('#token=', '');
    const connected = await connectConsole({
      url: `${origin}/`,
      token,
      connectTimeoutMs: 10_000,
      commandTimeoutMs: 20_000,
    });
    if (!connected.ok) throw new Error(connected.error.why);
    clients.push(connected.value);
    const run = <Name extends CommandName>(name: Name, input: CommandInput<Name>) =>
      connected.value.command(name, input);
    return { run, id: saved.value.id, connection };
  }

  function unwrap<Value>(response: Result<Value, unknown>): Value {
    if (!response.ok) throw new Error(JSON.stringify(response.error));
    return response.value;
  }

  it('browses, edits, searches and deletes znodes', async () => {
    const { run } = await connect();
    unwrap(await run('znode.create', { path: '/app', data: text('one'), ...open }));
    unwrap(await run('znode.create', { path: '/app/mine', data: text('x'), mode: 'ephemeral', acl: null }));
    const session = unwrap(await run('identity.read', {})).session;
    const listed = unwrap(
      await run('tree.children', {
        path: '/app',
        offset: 0,
        limit: 10,
        order: 'name',
        filter: '',
        filterAt: 'anywhere',
        around: null,
      }),
    );
    // Apache's session ids exceed JavaScript's safe integer range.
    expect(listed.children).toMatchObject([{ name: 'mine', stat: { ephemeralOwner: session } }]);
    expect(await run('znode.set', { path: '/app', data: text('two'), version: 7 })).toMatchObject({
      error: { code: 'badVersion' },
    });
    const { id } = unwrap(
      await run('tree.search', {
        from: { backup: null, upTo: null },
        path: '/',
        text: 'one',
        where: 'value',
        syntax: 'text',
        matchCase: true,
        kinds: [],
        owner: null,
      }),
    );
    await expect
      .poll(async () => unwrap(await run('tree.progress', { id, after: 0 })), pollOptions)
      .toMatchObject({ state: 'done', hits: [{ path: '/app', inValue: { found: 'one' } }] });
    const scan = unwrap(await run('tree.scan', { paths: ['/app'] }));
    expect(scan).toMatchObject({ znodes: 2, ephemerals: 1, owners: [{ session, znodes: 1 }] });
    const work = unwrap(
      await run('tree.begin', { kind: 'delete', paths: ['/app'], seen: scan.zxid, withBackup: false }),
    );
    await expect
      .poll(async () => unwrap(await run('tree.progress', { id: work.id, after: 0 })), pollOptions)
      .toMatchObject({ state: 'done', outcome: { deleted: 2, left: 0 } });
  });

  it('names a missing chroot as the reason for a missing znode', async () => {
    const { run } = await connect({ name: 'nowhere', servers: `${apache.connect}/nowhere` });
    const read = await run('znode.get', { path: '/a' });
    expect(read.ok || String(read.error.meaning)).toMatch(/chroot.*\/nowhere/);
  });

  it('applies the chroot and the digest login', async () => {
    const { run } = await connect();
    const ann = [{ permissions: 31, scheme: 'auth', id: '' }];
    unwrap(await run('identity.add', { identity: { kind: 'digest', user: 'ann', password: 'secret' } }));
    unwrap(await run('znode.create', { path: '/kafka', data: text(''), ...open }));
    unwrap(
      await run('znode.create', { path: '/kafka/own', data: text('hers'), mode: 'persistent', acl: ann }),
    );
    const chrooted = { name: 'below', servers: `${apache.connect}/kafka` };
    const anonymous = await connect(chrooted);
    expect(await anonymous.run('znode.get', { path: '/own' })).toMatchObject({ error: { code: 'noAuth' } });
    const login = { scheme: 'digest', user: 'ann' } as const;
    const authenticated = await connect({ ...chrooted, name: 'hers', login }, 'secret');
    expect(unwrap(await authenticated.run('znode.get', { path: '/own' }))).toMatchObject({
      data: text('hers'),
    });
  });

  it('rejects writes to production until the connection name is confirmed', async () => {
    const { run } = await connect({ environment: 'production' });
    const write = () => run('znode.create', { path: '/written', data: text(''), ...open });
    expect(await write()).toMatchObject({ error: { code: 'readOnly' } });
    const lower = (name: string) => run('connection.protect', { protection: 'confirm', name });
    expect(await lower('them')).toMatchObject({ error: { code: 'refused' } });
    unwrap(await lower('theirs'));
    unwrap(await write());
  });

  it('responds before closing when it is reopened from its own console after an edit', async () => {
    const { run, id, connection } = await connect();
    unwrap(await run('connection.save', { id, connection: { ...connection, environment: 'staging' } }));
    const opened = unwrap(await run('connection.open', { id, password: null, anew: true }));
    expect((await fetch(new URL('/', opened.address))).status).toBe(404);
    await expect.poll(async () => (await run('timeline.read', { after: 0 })).ok, pollOptions).toBe(false);
    expect(unwrap(await service.forConsole(null).list())).toMatchObject([{ id, address: opened.address }]);
  });

  it('rejects unsupported commands', async () => {
    const { run } = await connect();
    expect(await run('backup.list', {})).toMatchObject({ error: { code: 'refused' } });
    expect(await run('identity.add', { identity: { kind: 'owner' } })).toMatchObject({
      error: { code: 'refused' },
    });
  });

  it('fails over when a server is killed, and reports when none is reachable', async () => {
    const [first] = apache.servers;
    const { run } = await connect();
    unwrap(await run('znode.get', { path: '/' }));
    await first?.kill();
    await expect.poll(async () => (await run('znode.get', { path: '/' })).ok, pollOptions).toBe(true);
    await first?.start();
    const unreachable = await connect({ name: 'nobody', servers: '127.0.0.1:9' });
    expect(await unreachable.run('znode.get', { path: '/' })).toMatchObject({
      error: { code: 'unreachable' },
    });
  });
});
