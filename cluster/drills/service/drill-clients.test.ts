import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { ok } from '#base/result.ts';
import {
  ServerDirectory,
  shellMarkerPath,
  writeServerFile,
} from '#control/drivers/zookeeper/server-directory.ts';
import type { ClientRole } from '#engine/store/wire/connect-client.ts';
import { Scene } from '#features/practice/account/testing/scene.ts';
import { DrillClients } from './drill-clients.ts';

type Listener = Parameters<Supervisor['onTraffic']>[0];

interface Options {
  /** Whether the log has the writes. */
  readonly isLogged?: boolean;
  /** The player uses a shell before this session begins. */
  readonly shellBefore?: number;
  /** The shell is that of a server, in a terminal of the player's own. */
  readonly isServerShell?: boolean;
  /** All sessions belong to this process. */
  readonly pid?: number;
}

/** No system has this pid, so the environment of the process cannot be read. */
const unreadablePid = 2 ** 30;

/** The paths of `/shop` that count as written by another client. `writers` are the sessions that wrote `/shop/a`. */
async function sharedPaths(
  roles: readonly ClientRole[],
  writers: readonly number[],
  { isLogged = true, shellBefore, isServerShell = false, pid }: Options = {},
): Promise<readonly string[]> {
  const dataFolder = mkdtempSync(join(tmpdir(), 'muster-clients-'));
  onTestFinished(() => rmSync(dataFolder, { recursive: true }));
  const scene = new Scene();
  const listeners: Listener[] = [];
  const changes = writers.map((id) => ({ path: '/shop/a', session: String(id), atMs: Number.MAX_VALUE }));
  const supervisor = {
    dataFolder,
    view: () => scene.view,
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
  if (pid !== undefined) scene.owners.set('client', { pid, program: 'service' });
  for (const [index, role] of roles.entries()) {
    if (index + 1 === shellBefore && isServerShell)
      writeServerFile(join(new ServerDirectory(dataFolder, 2).path, shellMarkerPath), '');
    else if (index + 1 === shellBefore) clients.markShellUse();
    scene.client(index + 1, 1, { role }).client(index + 1, 2);
  }
  await new Promise((resolve) => setImmediate(resolve));
  clients.markInjection('start');
  scene.write(writers.map((session, counter) => ({ session, counter, path: '/shop/a' })));
  return (await clients.readOtherWrites('/shop')).map(({ path }) => path);
}

it('knows an acknowledged write of another client that the log no longer has', async () => {
  expect(await sharedPaths(['workload', 'application'], [1, 2], { isLogged: false })).toEqual(['/shop/a']);
  expect(await sharedPaths(['workload', 'application'], [1], { isLogged: false })).toEqual([]);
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

it.each([{}, { isLogged: false }, { isServerShell: true }])(
  'excuses an unidentified client only if it has connected before the use of a shell, with %j',
  async (options) => {
    const roles = ['application', 'application'] as const;
    expect(await sharedPaths(roles, [1], { ...options, shellBefore: 2 })).toEqual(['/shop/a']);
    expect(await sharedPaths(roles, [2], { ...options, shellBefore: 2 })).toEqual([]);
  },
);

it('excuses the later sessions of a process that has connected before the use of a shell', async () => {
  const [roles, pid] = [['application', 'application'] as const, unreadablePid];
  expect(await sharedPaths(roles, [2], { shellBefore: 2, pid })).toEqual(['/shop/a']);
  expect(await sharedPaths(roles, [2], { shellBefore: 1, pid })).toEqual([]);
});
