import { expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { ok } from '#base/result.ts';
import type { ClientRole } from '#engine/store/wire/connect-client.ts';
import { Scene } from '#features/practice/account/testing/scene.ts';
import { DrillClients } from './drill-clients.ts';

type Listener = Parameters<Supervisor['onTraffic']>[0];

/** The paths of `/shop` that count as written by another client. `writers` are the sessions that wrote `/shop/a`. */
async function sharedPaths(
  roles: readonly ClientRole[],
  writers: readonly number[],
): Promise<readonly string[]> {
  const scene = new Scene();
  const listeners: Listener[] = [];
  const changes = writers.map((id) => ({ path: '/shop/a', session: String(id), atMs: Date.now() + 1 }));
  const supervisor = {
    accounts: scene.service,
    onTraffic: (listener: Listener) => listeners.push(listener),
    history: { ask: async () => ok({ changes: changes.toReversed(), upTo: '9', next: null }) },
  };
  const clients = new DrillClients(supervisor as unknown as Supervisor, 'application');
  const connect = (id: number, member: number, role: ClientRole) => {
    scene.client(id, member, { role });
    const report = { connections: [{ session: String(id), role }] };
    for (const listener of listeners) listener(report as unknown as Parameters<Listener>[0]);
  };
  for (const [index, role] of roles.entries()) {
    connect(index + 1, 1, role);
    connect(index + 1, 2, 'application');
  }
  clients.markInjection('start');
  await clients.catchUp();
  return clients.writes.within('/shop').map(({ path }) => path);
}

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
