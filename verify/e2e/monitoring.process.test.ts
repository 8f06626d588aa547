/** The admin port of running members. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { readExposition } from '#engine/replica/testing/exposition.ts';
import { MusterHome } from './testing/muster-process.ts';

const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
afterAll(() => home.cleanUp());

it('serves commands and metrics on the admin ports in the ready line, which persist across restarts', async () => {
  const first = await home.up();
  const portsOf = ({ ready }: typeof first): readonly number[] =>
    ready.members.map(({ adminPort }) => adminPort);
  const ports = portsOf(first);
  expect(new Set(ports).size).toBe(3);
  const states = await Promise.all(
    ports.map(async (port) => {
      const response = await fetch(`http://127.0.0.1:${port}/commands/srvr`);
      const { server_stats: stats } = (await response.json()) as { server_stats: { server_state: string } };
      const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
      const families = readExposition(metrics);
      expect(families.get('quorum_size')?.samples.get('')).toBe(3);
      // The supervisor and the console open client connections only on demand.
      expect(families.get('num_alive_connections')?.samples.get('')).toBe(0);
      expect(families.get('global_sessions')?.samples.get('')).toBe(0);
      return stats.server_state;
    }),
  );
  expect(states.sort()).toEqual(['follower', 'follower', 'leader']);
  first.child.kill('SIGTERM');
  await first.ended;
  expect(portsOf(await home.up())).toEqual(ports);
});
