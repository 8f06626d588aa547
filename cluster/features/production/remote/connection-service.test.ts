import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { assert, expect, it, onTestFinished } from 'vitest';
import type { CommandInput, CommandName } from '#api/commands.ts';
import type { ConnectionView } from '#api/remote/connections.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { publishInstance, readInstances } from '#control/console-server/instance-file.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { defaultSettings } from '#features/production/connections/connection-target.ts';
import { writeEvidence } from '#features/production/outage/diagnosis/testing/outages.ts';
import { ConnectionService } from './connection-service.ts';
import { notServingText, srvrText, startWordServer, testConnection } from './testing/word-server.ts';

function openService(
  connections: readonly object[] = [],
  folder = writeEvidence({ 'connections.json': JSON.stringify({ format: 1, connections }) }),
) {
  const service = new ConnectionService({
    store: new ConnectionStore(join(folder, 'connections.json')),
    assetsFolder: folder,
    instancesFolder: join(folder, 'instances'),
    preferencesFile: join(folder, 'preferences.json'),
    terminal: { key: 'right', command: [] },
    onDefect: (defect) => expect.fail(String(defect)),
  });
  onTestFinished(() => service.close());
  return { service, folder, ...service.forConsole(null) };
}

it('monitors from the start, without a page, only the connections that were marked', async () => {
  const [marked, other] = [await startWordServer({ srvr: notServingText }), await startWordServer({})];
  onTestFinished(async () => void (await Promise.all([marked.stop(), other.stop()])));
  const { connection } = testConnection(other.address);
  const { service, health, list } = openService([
    connection,
    { ...connection, id: 'a', name: 'a', opensAtStart: true, servers: marked.address },
    { ...connection, id: 'b', name: 'b', opensAtStart: true, login: { scheme: 'sasl', user: 'ops' } },
  ]);
  await service.openAtStart();
  await expect
    .poll(() => health({ scope: 'computer' }), { timeout: 30_000 })
    .toMatchObject({ value: [{ id: 'a', health: { level: 'noLeader' } }] });
  expect([other.received, other.handshakes]).toEqual([[], 0]);
  expect(JSON.stringify(await list())).toMatch(/"startProblem":"[^"]*ops/);
});

it('tests hosts only with the key of the terminal', async () => {
  const request = { key: 'wrong', sources: ['invalid'], sudo: false };
  expect(JSON.stringify(await openService().testHosts(request))).toContain('does not run `ssh`');
});

it('does not save a host with a password', async () => {
  const connection = { ...defaultSettings('127.0.0.1:1'), hosts: ['ssh://ops:hunter22@zk-1'] };
  expect(await openService().save({ id: 'a', connection })).toMatchObject({
    error: { facts: { reason: 'invalidSource' } },
  });
});

it('needs the key of the terminal only for an SSH destination that is not saved', async () => {
  const { save, test } = openService();
  const connection = {
    name: 'a',
    servers: '127.0.0.1:1',
    environment: 'development',
    protection: 'off',
    tls: null,
    login: null,
    ssh: 'ssh://127.0.0.1:1',
  } as const;
  const refused = { ok: false, error: { code: 'refused' } };
  expect(await save({ id: 'a', connection, key: 'wrong' })).toMatchObject(refused);
  expect(await test({ connection, password: null })).toMatchObject(refused);
  expect(await save({ id: 'a', connection, key: 'right' })).toMatchObject({ ok: true });
  expect(await save({ id: 'a', connection: { ...connection, name: 'b' } })).toMatchObject({ ok: true });
  expect(await save({ id: 'a', connection: { ...connection, ssh: 'ssh://root@127.0.0.1:1' } })).toMatchObject(
    refused,
  );
});

it('needs the key of the terminal for a Kerberos ticket that is not for the named server', async () => {
  const { save } = openService();
  const withService = (service: string) =>
    ({ ...defaultSettings('127.0.0.1:1'), login: { scheme: 'kerberos', user: '', service } }) as const;
  expect(await save({ id: 'a', connection: withService('zk') })).toMatchObject({ ok: true });
  expect(await save({ id: 'a', connection: withService('HTTP/web') })).toMatchObject({ ok: false });
  expect(await save({ id: 'a', connection: withService('HTTP/web'), key: 'right' })).toMatchObject({
    ok: true,
  });
});

async function standalone(zxid: string) {
  const server = await startWordServer({ srvr: srvrText('standalone', { zxid }) });
  server.sessions = { serverId: 1, config: null, log: { zxid: Number(zxid) } };
  onTestFinished(() => server.stop());
  return server;
}

/** Opens a connection in a service. `ask` sends a command to the console that the list names. */
async function opened(connection: ConnectionView, folder?: string) {
  const { service, save, list, ...rest } = openService([connection], folder);
  await service.open({ id: connection.id, password: null, anew: false });
  const address = async () => {
    const listed = await list();
    assert(listed.ok);
    return listed.value[0]?.address ?? '';
  };
  async function ask<Name extends CommandName>(name: Name, input: CommandInput<Name>) {
    const [url = '', token = ''] = (await address()).split('#token=');
    const client = await connectConsole({ url, token, connectTimeoutMs: 30_000, commandTimeoutMs: 30_000 });
    assert(client.ok);
    return client.value.command(name, input).finally(() => client.value.close());
  }
  const edit = (changes: Partial<ConnectionView>) =>
    save({ id: connection.id, connection: { ...connection, ...changes } });
  return { service, address, ask, edit, folder: rest.folder };
}

it('opens the new servers with the new protection after an edit', async () => {
  const [old, next] = [await standalone('0x90'), await standalone('0x5')];
  const { service, address, ask, edit } = await opened(testConnection(old.address).connection);
  const reopened = new Promise((resolve) => service.untilClosed('test', resolve).then(resolve));
  await ask('remote.read', {});
  const before = await address();
  await edit({});
  expect(await address()).toBe(before);
  await edit({ servers: next.address, environment: 'production', protection: 'readOnly' });
  expect(await reopened).toBe(await address());
  const status = await ask('remote.read', {});
  expect(status).toMatchObject({ value: { servers: [{ address: next.address }] } });
  expect(status).not.toHaveProperty('value.health.dataLoss');
  expect(JSON.stringify(await ask('znode.delete', { path: '/a', version: 0 }))).toContain('read-only');
});

it('stays closed if it is closed while an edit opens it again', async () => {
  const { service, address, edit } = await opened(
    testConnection((await standalone('0x5')).address).connection,
  );
  const edited = edit({ environment: 'production' });
  await Promise.resolve();
  await service.forConsole(null).close({ id: 'test' });
  await edited;
  await expect.poll(address, { timeout: 10_000 }).toBe('');
});

it('closes the connection in another process that replaces its console meanwhile', async () => {
  const { connection } = testConnection((await standalone('0x5')).address);
  const other = await opened(connection);
  const [next] = readInstances(join(other.folder, 'instances'));
  assert(next !== undefined);
  const { close, folder } = openService([connection]);
  const publish = (url: string) =>
    publishInstance(join(folder, 'instances'), { ...next, url, pid: process.ppid });
  const previous = createServer((socket) => {
    withdraw();
    publish(next.url);
    socket.destroy();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void previous.close());
  await once(previous, 'listening');
  const withdraw = publish(`http://127.0.0.1:${(previous.address() as AddressInfo).port}/`);
  expect(await close({ id: connection.id })).toMatchObject({ ok: true });
  await expect.poll(other.address).toBe('');
});

it('reports data that went back between two runs, also after an edit, until it is accepted', async () => {
  const server = await standalone('0x90');
  const { connection } = testConnection(server.address);
  const first = await opened(connection);
  await first.ask('remote.read', {});
  await first.service.close();
  server.responses = { srvr: srvrText('standalone', { zxid: '0x5' }) };
  const { ask, edit } = await opened(connection, first.folder);
  const loss = { value: { health: { dataLoss: { from: '0x90', to: '0x5' } } } };
  expect(await ask('remote.read', {})).toMatchObject(loss);
  await edit({ name: 'renamed', environment: 'staging' });
  expect(await ask('remote.read', {})).toMatchObject(loss);
  await ask('remote.dismissLoss', {});
  expect(await ask('remote.read', {})).toMatchObject({ value: { health: { level: 'healthy' } } });
});
