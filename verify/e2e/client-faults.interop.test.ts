/** The faults that target one client, judged by what that client and another one get on each engine. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { engineNames } from '#api/engine/engines.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { readPorts } from '#control/drivers/zookeeper/server-ports.ts';
import { sendCommand } from './testing/instance-console.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const patiently = { timeout: 60_000, interval: 200 };

for (const engine of engineNames) {
  describe.skipIf(engine === 'zookeeper' && isZooKeeperMissing)(
    `a fault of one client on ${engine}`,
    { tags: engine === 'paxos' ? ['exhaustive'] : [] },
    () => {
      let home: MusterHome;
      let instance: StartedInstance;
      beforeAll(async () => {
        home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
        instance = await home.up('--engine', engine);
      });
      afterAll(() => home.cleanUp());

      async function muster(line: string): Promise<string> {
        const { code, stdout, stderr } = await home.run(line.split(' '));
        return `${code}: ${stdout}${stderr}`;
      }

      async function register(path: string, servers = instance.ready.connect) {
        const client = createZkClient({ servers, sessionTimeoutMs: 30_000 });
        onTestFinished(() => client.close());
        expect(await client.create({ path, mode: 'ephemeral' })).toMatchObject({ ok: true });
        const states: string[] = [];
        client.onState(({ kind }) => states.push(kind));
        return { client, states };
      }

      const latest = async () => (await sendCommand(instance, 'account.list', { run: null })).at(-1);
      const outstanding = async () =>
        (await latest())?.account.outstanding.map(({ kind, path }) => `${kind} ${path}`);

      it('drops a connection and expires a session, and reports the losses until they are back', async () => {
        const [target, other] = [await register('/target'), await register('/other')];
        await target.client.exists('/config', () => undefined);
        expect(await muster('fault inject client /target')).toMatch(/^0/);
        await expect.poll(() => target.states, patiently).toEqual(['disconnected', 'connected']);
        expect(await muster('explain --check')).toMatch(/^0: Recovered/);
        expect(await muster('session expire /target')).toMatch(/^0.*deleted 1 ephemeral znode/);
        await expect.poll(() => target.states, patiently).toContain('expired');
        await expect.poll(outstanding, patiently).toEqual(['ephemeral /target', 'watch /config']);
        expect(await muster('explain --check --timeout 1s')).toMatch(/^1.*\/target.*\/config/s);
        expect(await muster('explain --check --path /other')).toMatch(/^0/);
        await (await register('/target')).client.exists('/config', () => undefined);
        expect(await muster('explain --check')).toMatch(/^0/);
        expect(other.states).toEqual([]);
      });

      it('applies the next write in a subtree and loses only its reply', async () => {
        const { client } = await register('/writer');
        await client.create({ path: '/lock' });
        const contend = () => client.create({ path: '/lock/lock-', mode: 'ephemeralSequential' });
        expect(await muster('fault inject client /writer mode=loseReply path=/lock')).toMatch(/^0/);
        expect(await muster('explain --check --timeout 1s')).toMatch(/^1.*still waits for a write/s);
        expect(await client.create({ path: '/lock-free' })).toMatchObject({ ok: true });
        expect(await contend()).toMatchObject({ error: { code: 'connectionLoss' } });
        expect(await contend()).toMatchObject({ value: '/lock/lock-0000000001' });
        await expect.poll(outstanding, patiently).toEqual(['ownLock /lock']);
        await client.delete({ path: '/lock/lock-0000000000' });
        expect(await muster('explain --check')).toMatch(/^0/);
      });

      it("cuts off the holder of the experiment's lock, which is told only after the repair", async () => {
        await sendCommand(instance, 'experiment.cutLockHolder', {});
        const step = () => sendCommand(instance, 'recovery.next', {});
        await expect.poll(step, patiently).toMatchObject({ kind: 'wait', dueAtMs: expect.any(Number) });
        const answer = async () => String((await latest())?.answer);
        await expect.poll(answer, patiently).toMatch(/client-b got the lock.*No member can tell client-a/);
        expect(await muster('explain')).toContain('Repair the network of client-a');
        expect(await muster('fault repair clientLinks')).toMatch(/^0: Repaired/);
        await expect.poll(answer, patiently).toContain('client-a was told');
        expect(await muster('explain --check')).toMatch(/^0/);
      });

      it('injects nothing for a target that it cannot affect', async () => {
        const before = await sendCommand(instance, 'fault.list', {});
        expect(await muster('fault inject client 0xffffffffffffffff')).toMatch(/^1.*does not exist/);
        expect(await muster('fault inject client /zookeeper')).toMatch(/^1.*No session owns/);
        expect(await muster('fault inject client leader')).toMatch(/^[12].*names members/);
        expect(await muster('fault inject kill /zookeeper')).toMatch(/^[12].*names a client/);
        expect(await muster('fault inject client /a --connection staging')).toMatch(/^2.*never in a remote/s);
        if (engine === 'zookeeper') {
          const ports = readPorts(join(home.folder, 'data-zookeeper'));
          await register('/direct', `127.0.0.1:${ports.ok && ports.value.server(1, 'client')}`);
          expect(await muster('fault inject client /direct')).toMatch(/^1.*cannot read the packets/);
        }
        expect(await sendCommand(instance, 'fault.list', {})).toHaveLength(before.length);
      });
    },
  );
}
