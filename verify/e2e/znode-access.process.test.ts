/** Znode ACLs, authentication, history and change watches over the console protocol. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ApiError } from '#api/errors.ts';
import type { ChangesWatch, ObservedChange } from '#api/tree/znode-changes.ts';
import type { Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { digestIdentity } from '#engine/store/digest-auth.ts';
import { ChangeWatches } from '#features/shared/znodes/client/change-watches.ts';
import { MusterHome } from './testing/muster-process.ts';

let home: MusterHome;
let client: ConsoleClient;
let servers: string;

beforeAll(async () => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  const { ready } = await home.up('--members', '1');
  servers = ready.connect;
  const url = new URL(ready.console);
  const token = new URLSearchParams(url.hash.slice(1)).get('token') ?? '';
  const connected = await connectConsole({
    url: url.origin,
    token,
    connectTimeoutMs: 5_000,
    commandTimeoutMs: 20_000,
  });
  if (!connected.ok) throw new Error(connected.error.why);
  client = connected.value;
});

afterAll(async () => {
  client.close();
  await home.cleanUp();
});

const data = (text: string) => ({ base64: btoa(text), length: text.length });
const create = (path: string, text = '') =>
  client.command('znode.create', { path, data: data(text), mode: 'persistent', acl: null });

it('enforces ACLs as identities are added and removed, and exempts the owner', async () => {
  await create('/locked', 'secret');
  const { id } = digestIdentity(new TextEncoder().encode('ann:pw'));
  const acl = [{ permissions: 31, scheme: 'digest', id }];
  const lock = await client.command('znode.setAcl', { path: '/locked', acl, version: 0 });
  expect(lock).toMatchObject({ ok: true, value: { stat: { aversion: 1 } } });
  expect(await client.command('znode.get', { path: '/locked' })).toMatchObject({ error: { code: 'noAuth' } });
  const result = await client.command('znode.acls', { paths: ['/locked', '/nowhere'] });
  expect(result).toMatchObject({ value: [[{ id: 'ann:x' }], null] });

  const ann = { kind: 'digest', user: 'ann', password: 'pw' } as const;
  const login = await client.command('identity.add', { identity: ann });
  expect(login).toMatchObject({ value: { identities: [{ scheme: 'ip' }, { scheme: 'digest', id: 'ann' }] } });
  expect(await client.command('znode.get', { path: '/locked' })).toMatchObject({ ok: true });

  expect(await client.command('identity.forget', {})).toMatchObject({
    value: { identities: [{ scheme: 'ip' }] },
  });
  expect(await client.command('znode.get', { path: '/locked' })).toMatchObject({ ok: false });
  await client.command('identity.add', { identity: { kind: 'owner' } });
  expect(await client.command('znode.get', { path: '/locked' })).toMatchObject({ ok: true });
  await client.command('identity.forget', {});
});

it('returns the history of a znode and its earlier data', async () => {
  await create('/told', 'one');
  await client.command('znode.set', { path: '/told', data: data('two'), version: 0 });
  const history = await client.command('znode.history', { path: '/told', count: 10 });
  expect(history).toMatchObject({
    value: { reach: { index: 0 }, changes: [{ what: 'data', data: data('two') }, { what: 'created' }] },
  });
  const first = history.ok ? history.value.changes[1] : undefined;
  const past = await client.command('znode.getAt', { path: '/told', zxid: first?.zxid ?? '0' });
  expect(past).toMatchObject({ value: { version: 0, data: data('one') } });
});

it('reports subtree changes with old and new values', async () => {
  await create('/seen', 'a');
  const reader = createZkClient({ servers });
  const watches = new ChangeWatches(
    (_path, operation) => operation(reader) as Promise<Result<never, ApiError>>,
  );
  const changes: ObservedChange[] = [];
  let result: ChangesWatch | null = null;
  const stop = watches.add({ path: '/seen', below: true }, (watch) => {
    if (!watch.ok) return;
    result = watch.value;
    changes.push(...watch.value.changes);
  });
  await expect.poll(() => result).toMatchObject({ known: 1, complete: true });
  await client.command('znode.set', { path: '/seen', data: data('b'), version: -1 });
  await expect
    .poll(() => changes)
    .toMatchObject([{ before: { data: data('a') }, after: { data: data('b') } }]);
  await create('/seen/child', 'c');
  await expect.poll(() => changes[1]).toMatchObject({ path: '/seen/child', before: null, isNew: true });
  await client.command('znode.delete', { path: '/seen/child', version: -1 });
  await expect.poll(() => changes[2]).toMatchObject({ before: { data: data('c') }, after: null });
  stop();
  await reader.close();
});
