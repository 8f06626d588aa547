import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { CommandInput, CommandName } from '../api/commands.ts';
import type { ConnectionSettings } from '../api/connections.ts';
import type { Result } from '../base/result.ts';
import { type ApacheEnsemble, findApache, startApacheEnsemble } from '../client/testing/apache.ts';
import { encodeBytes } from '../ops/znodes/client/znode-convert.ts';
import { type ConsoleClient, connectConsole } from '../server/console-client.ts';
import { ConnectionService } from './connection-service.ts';
import { ConnectionStore } from './connection-store.ts';

const text = (words: string) => encodeBytes(Buffer.from(words));
const open = { mode: 'persistent', acl: null } as const;
const patience = { timeout: 30_000, interval: 100 };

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
    const usual = { environment: 'development', protection: 'off', tls: null, login: null } as const;
    const connection = { name: 'theirs', servers: apache.connect, ...usual, ...change };
    const saved = await service.seenFrom(null).save({ id: null, connection });
    if (!saved.ok) throw new Error(String(saved.error.what));
    const opened = await service.open({ id: saved.value.id, password, anew: false });
    if (!opened.ok) throw new Error(String(opened.error.what));
    const { origin, hash } = new URL(opened.value.address);
    const token = hash.replace('#token=', '');
    const reached = await connectConsole({
      ...{ url: `${origin}/`, token, connectTimeoutMs: 10_000, commandTimeoutMs: 20_000 },
    });
    if (!reached.ok) throw new Error(reached.error.why);
    clients.push(reached.value);
    const ask = <Name extends CommandName>(name: Name, input: CommandInput<Name>) =>
      reached.value.command(name, input);
    return { ask, id: saved.value.id };
  }

  function got<Value>(answer: Result<Value, unknown>): Value {
    if (!answer.ok) throw new Error(JSON.stringify(answer.error));
    return answer.value;
  }

  it('browses, edits, searches and deletes znodes', async () => {
    const { ask } = await connect();
    got(await ask('znode.create', { path: '/app', data: text('one'), ...open }));
    got(await ask('znode.create', { path: '/app/mine', data: text('x'), mode: 'ephemeral', acl: null }));
    const session = got(await ask('identity.read', {})).session;
    const listed = got(
      await ask('tree.children', {
        ...{
          path: '/app',
          offset: 0,
          limit: 10,
          order: 'name',
          filter: '',
          filterAt: 'anywhere',
          around: null,
        },
      }),
    );
    // Apache's session ids exceed JavaScript's safe integer range.
    expect(listed.children).toMatchObject([{ name: 'mine', stat: { ephemeralOwner: session } }]);
    expect(await ask('znode.set', { path: '/app', data: text('two'), version: 7 })).toMatchObject({
      error: { code: 'badVersion' },
    });
    const { id } = got(
      await ask('tree.search', {
        ...{ from: { backup: null, upTo: null }, path: '/', text: 'one', where: 'value', syntax: 'text' },
        ...{ matchCase: true, kinds: [], owner: null },
      }),
    );
    await expect
      .poll(async () => got(await ask('tree.progress', { id, after: 0 })), patience)
      .toMatchObject({ state: 'done', hits: [{ path: '/app', inValue: { found: 'one' } }] });
    const seen = got(await ask('tree.survey', { paths: ['/app'] }));
    expect(seen).toMatchObject({ znodes: 2, ephemerals: 1, owners: [{ session, znodes: 1 }] });
    const work = got(
      await ask('tree.begin', { kind: 'delete', paths: ['/app'], seen: seen.zxid, withBackup: false }),
    );
    await expect
      .poll(async () => got(await ask('tree.progress', { id: work.id, after: 0 })), patience)
      .toMatchObject({ state: 'done', outcome: { deleted: 2, left: 0 } });
  });

  it('applies the chroot and the digest login', async () => {
    const { ask } = await connect();
    const ann = [{ permissions: 31, scheme: 'auth', id: '' }];
    got(await ask('identity.add', { identity: { kind: 'digest', user: 'ann', password: 'secret' } }));
    got(await ask('znode.create', { path: '/kafka', data: text(''), ...open }));
    got(await ask('znode.create', { path: '/kafka/own', data: text('hers'), mode: 'persistent', acl: ann }));
    const below = { name: 'below', servers: `${apache.connect}/kafka` };
    const stranger = await connect(below);
    expect(await stranger.ask('znode.get', { path: '/own' })).toMatchObject({ error: { code: 'noAuth' } });
    const login = { scheme: 'digest', user: 'ann' } as const;
    const hers = await connect({ ...below, name: 'hers', login }, 'secret');
    expect(got(await hers.ask('znode.get', { path: '/own' }))).toMatchObject({ data: text('hers') });
  });

  it('rejects writes to production until the connection name is confirmed', async () => {
    const { ask } = await connect({ environment: 'production' });
    const write = () => ask('znode.create', { path: '/written', data: text(''), ...open });
    expect(await write()).toMatchObject({ error: { code: 'readOnly' } });
    const lower = (name: string) => ask('connection.protect', { protection: 'confirm', name });
    expect(await lower('them')).toMatchObject({ error: { code: 'refused' } });
    got(await lower('theirs'));
    got(await write());
  });

  it('responds before closing when it is reopened from its own console', async () => {
    const { ask, id } = await connect();
    const opened = got(await ask('connection.open', { id, password: null, anew: true }));
    expect((await fetch(new URL('/', opened.address))).status).toBe(404);
    await expect.poll(async () => (await ask('timeline.read', { after: 0 })).ok, patience).toBe(false);
    expect(got(await service.seenFrom(null).list())).toMatchObject([{ id, address: opened.address }]);
  });

  it('rejects unsupported commands', async () => {
    const { ask } = await connect();
    expect(await ask('backup.list', {})).toMatchObject({ error: { code: 'refused' } });
    expect(await ask('identity.add', { identity: { kind: 'owner' } })).toMatchObject({
      error: { code: 'refused' },
    });
  });

  it('fails over when a server is killed, and reports when none is reachable', async () => {
    const [first] = apache.servers;
    const { ask } = await connect();
    got(await ask('znode.get', { path: '/' }));
    await first?.kill();
    await expect.poll(async () => (await ask('znode.get', { path: '/' })).ok, patience).toBe(true);
    await first?.start();
    const nobody = await connect({ name: 'nobody', servers: '127.0.0.1:9' });
    expect(await nobody.ask('znode.get', { path: '/' })).toMatchObject({ error: { code: 'unreachable' } });
  });
});
