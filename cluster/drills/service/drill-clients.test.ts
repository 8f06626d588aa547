import { expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { ok } from '#base/result.ts';
import type { ClientRole } from '#engine/store/wire/connect-client.ts';
import { Scene } from '#features/practice/account/testing/scene.ts';
import { DrillClients } from './drill-clients.ts';

type Listener = Parameters<Supervisor['onTraffic']>[0];

/**
 * The paths of `/shop` that count as written by another client. `writers` are the sessions that wrote `/shop/a`,
 * and the log has their writes only if `isLogged`.
 */
async function sharedPaths(
  roles: readonly ClientRole[],
  writers: readonly number[],
  isLogged = true,
): Promise<readonly string[]> {
  const scene = new Scene();
  const listeners: Listener[] = [];
  const changes = writers.map((id) => ({ path: '/shop/a', session: String(id), atMs: Number.MAX_VALUE }));
  const supervisor = {
    accounts: scene.service,
    onTraffic: (listener: Listener) => listeners.push(listener),
    history: {
      ask: async () => ok({ changes: isLogged ? changes.toReversed() : [], upTo: '9', next: null }),
    },
  };
  const clients = new DrillClients(supervisor as unknown as Supervisor, 'application');
  const { traffic } = scene;
  scene.traffic = (report) => {
    traffic.call(scene, report);
    for (const listener of listeners)
      listener({ connections: [], writes: new Uint8Array(), ...report } as Parameters<Listener>[0]);
    return scene;
  };
  for (const [index, role] of roles.entries()) scene.client(index + 1, 1, { role }).client(index + 1, 2);
  clients.markInjection('start');
  scene.write(writers.map((session, counter) => ({ session, counter, path: '/shop/a' })));
  return (await clients.readOtherWrites('/shop')).map(({ path }) => path);
}

it('knows an acknowledged write of another client that the log no longer has', async () => {
  expect(await sharedPaths(['workload', 'application'], [1, 2], false)).toEqual(['/shop/a']);
  expect(await sharedPaths(['workload', 'application'], [1], false)).toEqual([]);
});

it.each(['workload', 'console', 'load'] as const)(
  'does not take a session of the %s for another client after its reconnection',
  async (role) => expect(await sharedPaths([role, 'application'], [1])).toEqual([]),
);

it.each([
  ['workload', ['/shop/a']],
  ['console', []],
] as const)(
  'after a write of the %s during the injection, lists %j for the write of another client',
  async (role, paths) => expect(await sharedPaths([role, 'application'], [1, 2])).toEqual(paths),
);
